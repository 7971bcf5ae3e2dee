#include "ui/shell/destinations.h"

#include "core/collections/collection_template.h"
#include "ui/models/reference/reference_list_model.h"
#include "ui/pages/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/entity_directory.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/reference/reference_definition.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/shell/main_window.h"

#include <QAction>
#include <QMenu>

#include <utility>

namespace brokerscope {
namespace {

std::function<void()> onPageOf(MainWindow& window, Page page, std::function<void(MainWindow&)> then) {
    return [&window, page, then = std::move(then)] {
        window.showPage(page);
        then(window);
    };
}

// Each leads to the newest version that has it.
void addFieldsOf(MainWindow& window, const MessageSpec& message, const StructSpec& structure, int newest,
                 std::vector<Destination>& all) {
    const QString name = QString::fromStdString(message.name);
    for (const FieldSpec& field : structure.fields) {
        const int version = std::min<int>(newest, field.versions.max);
        const QString fieldName = QString::fromStdString(field.name);
        const QString place = version < message.validVersions.max
                                  ? Destinations::tr("field of %1 up to v%2").arg(name).arg(version)
                                  : Destinations::tr("field of %1").arg(name);
        all.push_back({fieldName, place, QStringLiteral("tag"),
                       onPageOf(window, Page::Reference, [name, version, fieldName](MainWindow& at) {
                           at.reference().showDefinition(name, version);
                           at.reference().definition().showField(fieldName, name.endsWith(u"Response"));
                       })});
        if (field.structure != nullptr) {
            addFieldsOf(window, message, *field.structure, version, all);
        }
    }
}

}  // namespace

Destinations::Destinations(MainWindow& window, QuickGo& palette, EntityDirectory& directory)
    : QObject(&directory), m_window(window), m_palette(palette), m_directory(directory) {
    connect(&directory, &EntityDirectory::changed, this, &Destinations::give);
    connect(&palette, &QuickGo::destinationsWanted, this, [this] {
        m_directory.ask();
        gatherFields();
        give();
    });
}

void Destinations::gatherFields() {
    if (std::exchange(m_hasAskedForFields, true)) {
        return;
    }
    const auto gathering = onPool([&window = m_window, &registry = m_window.registry()] {
        std::vector<Destination> fields;
        for (const ApiInfo& api : registry.apis()) {
            for (const auto& layout :
                 {registry.request(api.key, api.request.max), registry.response(api.key, api.response.max)}) {
                if (layout) {
                    addFieldsOf(window, *(*layout)->spec, (*layout)->spec->root, (*layout)->version, fields);
                }
            }
        }
        return fields;
    });
    whenDone(gathering, this, [this](const std::vector<Destination>& fields) {
        m_fields = fields;
        give();
    });
}

void Destinations::addOfCluster(std::vector<Destination>& all) const {
    for (const QString& topic : m_directory.offers().of(QStringLiteral("topicName"))) {
        all.push_back({topic, tr("topic"), pageIcon(Page::Topics),
                       onPageOf(m_window, Page::Topics, [topic](MainWindow& at) { at.topics().chooseTopic(topic); })});
    }
    for (const QString& group : m_directory.offers().of(QStringLiteral("groupId"))) {
        all.push_back({group, tr("group"), pageIcon(Page::Groups),
                       onPageOf(m_window, Page::Groups, [group](MainWindow& at) { at.groups().chooseGroup(group); })});
    }
}

void Destinations::addOfCompose(std::vector<Destination>& all) const {
    for (QAction* fault : m_window.compose().tools().faults().actions()) {
        all.push_back({tr("Malform: %1").arg(fault->text()), tr("command"), QStringLiteral("warning"),
                       onPageOf(m_window, Page::Compose, [fault](MainWindow&) { fault->trigger(); })});
    }
    for (const CollectionTemplate& chain : collectionTemplates()) {
        all.push_back({tr("Template: %1").arg(QString::fromStdString(chain.title)), tr("template"),
                       pageIcon(Page::Compose), onPageOf(m_window, Page::Compose, [&chain](MainWindow& at) {
                           at.compose().showCollection();
                           at.compose().collection().addTemplate(chain);
                       })});
    }
}

void Destinations::addOfReference(std::vector<Destination>& all) const {
    for (const ErrorCodeInfo& error : m_window.registry().errorCodes()) {
        all.push_back({QString::fromStdString(error.name), tr("error %1").arg(error.code), QStringLiteral("error"),
                       onPageOf(m_window, Page::Reference,
                                [code = error.code](MainWindow& at) { at.reference().showErrorCode(code); })});
    }
    const ReferenceListModel list(m_window.registry());
    for (int section = 0; section < list.rowCount(); ++section) {
        for (int row = 0; row < list.rowCount(list.index(section, 0)); ++row) {
            const QModelIndex entry = list.index(row, 0, list.index(section, 0));
            const auto target = ReferenceTarget::fromText(entry.data(ReferenceListModel::TargetRole).toString());
            const QString detail =
                tr("reference %1")
                    .arg(target->kind == ReferenceTarget::Kind::Primitives  ? tr("calculator: varint, string, uuid")
                         : target->kind == ReferenceTarget::Kind::Partition ? tr("calculator")
                                                                            : QString());
            all.push_back({entry.data().toString(), detail.trimmed(), pageIcon(Page::Reference),
                           onPageOf(m_window, Page::Reference,
                                    [target](MainWindow& at) { at.reference().showTarget(*target); })});
        }
    }
}

void Destinations::give() {
    if (m_palette.text().isEmpty()) {
        return;
    }
    std::vector<Destination> all;
    for (const Page page : kPages) {
        all.push_back(
            {pageTitle(page), tr("page"), pageIcon(page), [&window = m_window, page] { window.showPage(page); }});
    }
    for (const ApiInfo& api : m_window.registry().apis()) {
        if (!api.request.isEmpty()) {
            all.push_back(
                {QString::fromStdString(api.name), tr("API %1").arg(api.key), pageIcon(Page::Compose),
                 onPageOf(m_window, Page::Compose, [key = api.key](MainWindow& at) { at.compose().chooseApi(key); })});
        }
    }
    addOfCluster(all);
    addOfCompose(all);
    for (QAction* action : m_window.actions()) {
        if (action->isEnabled() && std::ranges::count(kPages, action->text(), pageTitle) == 0) {
            const QString keys = action->shortcut().toString(QKeySequence::NativeText);
            const QString detail = keys.isEmpty() ? tr("command") : keys;
            all.push_back({action->text(), detail, QStringLiteral("chevron-right"), [action] { action->trigger(); }});
        }
    }
    addOfReference(all);
    all.insert(all.end(), m_fields.begin(), m_fields.end());
    m_palette.setDestinations(std::move(all));
}

}  // namespace brokerscope
