#include "ui/pages/compose/conversation/join_bar.h"

#include "core/codec/byte_writer.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/roles.h"
#include "ui/models/draft/draft_model.h"
#include "ui/widgets/behaviour/popup_click.h"
#include "ui/widgets/problem_outline.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QStringListModel>

namespace brokerscope {
namespace {

constexpr const char* kSubscriptionPath = "protocols[0].metadata";
constexpr const char* kSubscribedTopicPath = "subscribedTopicNames[0]";

// Every version of ConsumerProtocolSubscription starts with its version, the number of topics and their names.
QByteArray withFirstTopic(ByteView subscription, const QByteArray& topic) {
    constexpr std::size_t kLengthAt = sizeof(std::int16_t) + sizeof(std::int32_t);
    const auto oldLength = static_cast<std::size_t>(readInteger(FieldType::Int16, &subscription[kLengthAt]));
    ByteWriter out;
    out.putBytes(subscription.first(kLengthAt));
    out.putFixed(static_cast<std::uint64_t>(topic.size()), sizeof(std::int16_t));
    out.putBytes(viewOf(topic));
    out.putBytes(subscription.subspan(kLengthAt + sizeof(std::int16_t) + oldLength));
    return arrayOf(out.finish());
}

}  // namespace

JoinBar::JoinBar(DraftModel& draft, QWidget* parent) : QWidget(parent), m_draft(draft) {
    constexpr int kMaxTopicLength = 249;  // Kafka's limit
    (new QHBoxLayout(this))->setContentsMargins({});
    m_group = addField(tr("Group to join"), QStringLiteral("groupId"));
    m_topic = addField(tr("Topic"), QStringLiteral("topicName"));
    m_topic->setMaxLength(kMaxTopicLength);
    m_unknownTopic = new ProblemOutline(*m_topic);
    // Not textEdited: a completion changes the text too.
    connect(m_group, &QLineEdit::textChanged, this, [this](const QString& group) {
        if (!m_isReading) {
            m_draft.setData(valueAt("groupId"), group);
        }
    });
    connect(m_topic, &QLineEdit::textChanged, this, &JoinBar::writeTopic);
    connect(&draft, &DraftModel::draftChanged, this, &JoinBar::read);
    read();
}

QLineEdit* JoinBar::addField(const QString& label, const QString& entity) {
    auto* field = new QLineEdit(this);
    auto* names = new QStringListModel(field);
    auto* completer = new QCompleter(names, field);
    completer->setFilterMode(Qt::MatchContains);
    field->setCompleter(completer);
    field->setAccessibleName(label);
    passClicksThrough(*completer->popup());
    connect(field, &QLineEdit::textEdited, this,
            [this, names, entity] { names->setStringList(m_draft.offers().of(entity)); });
    layout()->addWidget(new QLabel(label, this));
    layout()->addWidget(field);
    return field;
}

void JoinBar::setOffered(bool isOffered) {
    m_isOffered = isOffered;
    read();
}

void JoinBar::focusGroup() {
    if (!isHidden()) {
        m_group->setFocus(Qt::OtherFocusReason);
        m_group->selectAll();
    }
}

QModelIndex JoinBar::valueAt(const char* path) const {
    return m_draft.indexOfPath(QLatin1String(path)).siblingAtColumn(TreeColumn::Value);
}

std::optional<QString> JoinBar::subscribedTopic() const {
    const NodeRef body = bodyOf(m_draft.preview());
    if (!body.isValid()) {
        return std::nullopt;
    }
    std::vector<NodeRef> topics = elementsField(body, "subscribedTopicNames");
    if (elementsField(body, "protocols").size() == 1 && textField(body, "protocolType") == "consumer") {
        const QByteArray bytes = valueAt(kSubscriptionPath).data(Qt::EditRole).toByteArray();
        const NodeRef subscription =
            consumerStructure(m_draft.registry(), "ConsumerProtocolSubscription", viewOf(bytes));
        topics = subscription.isValid() ? elementsField(subscription, "topics") : topics;
    }
    const bool isOne = topics.size() == 1 && !topics.front().isNull();
    return isOne ? std::optional(QString::fromStdString(topics.front().text())) : std::nullopt;
}

void JoinBar::read() {
    const int apiKey = m_draft.isEmpty() ? -1 : m_draft.body().spec->apiKey.value_or(-1);
    setVisible(m_isOffered && (apiKey == api_key::kJoinGroup || apiKey == api_key::kConsumerGroupHeartbeat ||
                               apiKey == api_key::kShareGroupHeartbeat));
    if (isHidden()) {
        return;
    }
    const QScopedValueRollback reading(m_isReading, true);
    const auto topic = subscribedTopic();
    for (const auto& [field, text] : {std::pair{m_group, valueAt("groupId").data(Qt::EditRole).toString()},
                                      std::pair{m_topic, topic.value_or(QString())}}) {
        if (field->text() != text) {
            field->setText(text);
        }
    }
    setEnabled(m_draft.invalidFields().isEmpty());  // writing could discard invalid input
    m_topic->setEnabled(topic.has_value());
    m_topic->setPlaceholderText(topic ? QString() : tr("As in the request"));
    const QStringList known = m_draft.offers().of(QStringLiteral("topicName"));
    const bool isUnknown = topic && !known.isEmpty() && !known.contains(*topic);
    m_unknownTopic->setProblem(isUnknown ? tr("This topic is not in the cluster's metadata.") : QString());
}

void JoinBar::writeTopic(const QString& topic) {
    if (m_isReading || !subscribedTopic()) {
        return;
    }
    if (m_draft.body().spec->apiKey == api_key::kJoinGroup) {
        const QModelIndex field = valueAt(kSubscriptionPath);
        m_draft.setData(field, withFirstTopic(viewOf(field.data(Qt::EditRole).toByteArray()), topic.toUtf8()));
    } else {
        m_draft.setData(valueAt(kSubscribedTopicPath), topic);
    }
}

}  // namespace brokerscope
