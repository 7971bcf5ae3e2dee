#include "ui/pages/compose/request/request_objects.h"

#include "core/base/strings/uuid.h"
#include "ui/models/draft/draft_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <array>

namespace brokerscope {
namespace {

constexpr qsizetype kMostObjects = 3;
constexpr int kMostNodes = 20'000;

struct ObjectTexts {
    Q_DECLARE_TR_FUNCTIONS(RequestObjects)
};

// Entities as definitions and overlays call them.
struct ObjectKind {
    const char* entity;
    const char* one;
    const char* many;
};
constexpr std::array kKinds{
    ObjectKind{"topicName", QT_TRANSLATE_NOOP("RequestObjects", "topic"),
               QT_TRANSLATE_NOOP("RequestObjects", "topics")},
    ObjectKind{"groupId", QT_TRANSLATE_NOOP("RequestObjects", "group"), QT_TRANSLATE_NOOP("RequestObjects", "groups")},
    ObjectKind{"transactionalId", QT_TRANSLATE_NOOP("RequestObjects", "transactional ID"),
               QT_TRANSLATE_NOOP("RequestObjects", "transactional IDs")},
    ObjectKind{"principal", QT_TRANSLATE_NOOP("RequestObjects", "principal"),
               QT_TRANSLATE_NOOP("RequestObjects", "principals")}};

class ObjectNames {
public:
    explicit ObjectNames(const EntityNames& known) : m_known(known) {}

    void visit(const NodeRef& node) {
        if (--m_left < 0) {
            return;
        }
        if (node.kind() == NodeKind::String && !node.isNull() && node.field() != nullptr) {
            add(entityOf(*node.field()->spec), QString::fromStdString(node.text()));
        } else if (node.kind() == NodeKind::Uuid && node.content().size() == sizeof(Uuid) && node.field() != nullptr &&
                   entityOf(*node.field()->spec) == "topicId") {
            addTopic(Uuid::fromBytes(node.content()));
        }
        for (std::size_t i = 0; i < node.childCount() && m_left > 0; ++i) {
            visit(node.child(i));
        }
    }

    QString text() const {
        QStringList parts;
        for (std::size_t kind = 0; kind < kKinds.size(); ++kind) {
            const QStringList& names = m_names.at(kind);
            if (names.isEmpty()) {
                continue;
            }
            const QString word = ObjectTexts::tr(names.size() == 1 ? kKinds.at(kind).one : kKinds.at(kind).many);
            const QString first = names.mid(0, kMostObjects).join(QLatin1String(", "));
            const qsizetype more = names.size() - kMostObjects;
            parts.append(more > 0 ? ObjectTexts::tr("%1 %2 and %3 more").arg(word, first).arg(more)
                                  : QStringLiteral("%1 %2").arg(word, first));
        }
        return parts.join(QStringLiteral(" · "));
    }

private:
    void addTopic(const Uuid& id) {
        if (id != Uuid()) {
            const QString text = QString::fromStdString(id.toString());
            add("topicName", m_known.topicById.value(text, text));
        }
    }

    void add(const std::string& entity, const QString& name) {
        for (std::size_t kind = 0; kind < kKinds.size(); ++kind) {
            if (entity == kKinds.at(kind).entity && !name.isEmpty() && !m_names.at(kind).contains(name)) {
                m_names.at(kind).append(name);
            }
        }
    }

    const EntityNames& m_known;
    std::array<QStringList, kKinds.size()> m_names;
    int m_left = kMostNodes;
};

}  // namespace

QString requestObjects(const NodeRef& frame, const EntityNames& known) {
    ObjectNames names(known);
    if (frame.isValid()) {
        names.visit(frame);
    }
    return names.text();
}

}  // namespace brokerscope
