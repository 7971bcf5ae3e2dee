#include "ui/pages/compose/conversation/holding_bar.h"

#include "core/groups/timeline/member_names.h"
#include "core/text/formats/assignment_text.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/process_activity.h"

#include <QCheckBox>
#include <QLayout>
#include <QPushButton>

namespace brokerscope {
namespace {

StatusKind holdingKind(const Conversation& conversation) {
    return conversation.holding() == "transaction" && !conversation.state().empty() ? StatusKind::Warning
                                                                                    : StatusKind::Info;
}

QString transactionWording(const std::string& state) {
    if (state == "commitUnknown") {
        return HoldingBar::tr("Outcome unknown: your transaction %1 may be committed or still open");
    }
    if (state == "abortUnknown") {
        return HoldingBar::tr("Outcome unknown: your transaction %1 may be aborted or still open");
    }
    return state.empty() ? HoldingBar::tr("Your transaction %1 is open")
                         : HoldingBar::tr("Your transaction %1 may be open");
}

}  // namespace

HoldingBar::HoldingBar(Conversations& conversations, SharedConversation conversation, QWidget* parent)
    : MessageBar(parent), m_conversation(std::move(conversation)) {
    constexpr int kHeartbeatMs = 2000;  // a third of the shortest session that brokers allow by default
    const bool isMember = m_conversation->holding() != "transaction";
    hideCloseButton();
    showMessage(holdingKind(*m_conversation),
                isMember ? tr("You are joining a group.") : tr("You have a transaction."));
    // The message that takes its place has a close button at the right end.
    layout()->setContentsMargins(layout()->contentsMargins().left(), 2, controlHeight(), 2);
    const auto heartbeat = [this, &conversations] { conversations.heartbeat(m_conversation); };
    connect(&m_heartbeats, &QTimer::timeout, this, heartbeat);
    if (isMember) {
        QCheckBox* keeps = addOption(tr("Keep heartbeating"));
        keeps->setToolTip(tr("Without heartbeats, the coordinator removes you after the session timeout"));
        auto* activity = new ProcessActivity(QStringLiteral("Sending heartbeats"), this);
        connect(keeps, &QCheckBox::toggled, activity, &ProcessActivity::setActive);
        connect(keeps, &QCheckBox::toggled, this, [this, heartbeat](bool isOn) {
            m_heartbeats.stop();
            if (isOn) {
                m_heartbeats.start(kHeartbeatMs);
                heartbeat();
            }
        });
        connect(addLink(tr("Show in timeline")), &QPushButton::clicked, this,
                [this] { Q_EMIT timelineWanted(QString::fromStdString(m_conversation->value("group"))); });
    } else {
        m_heartbeats.start(kHeartbeatMs);  // a timeout or another client may end the transaction
    }
    connect(addLink(isMember ? tr("Leave group") : tr("Abort")), &QPushButton::clicked, this,
            [this, &conversations] { conversations.end(m_conversation); });
    connect(&conversations, &Conversations::changed, this, &HoldingBar::showState);
    showState();
}

bool HoldingBar::isOutdated() const {
    return kind() != holdingKind(*m_conversation);
}

void HoldingBar::showState() {
    const auto value = [this](const char* variable) { return QString::fromStdString(m_conversation->value(variable)); };
    if (m_conversation->holding() == "transaction") {
        setCause(tr("%1, as producer %2, epoch %3")
                     .arg(transactionWording(m_conversation->state()).arg(value("transaction")), value("producerId"),
                          value("producerEpoch")));
        return;
    }
    if (m_conversation->state() == "leaveUnknown") {
        setCause(tr("Outcome unknown: you may have left %1").arg(value("group")));
        return;
    }
    Assignment assigned;
    for (const CarriedPartition& one : m_conversation->partitions()) {
        assigned.push_back({one.topic, {}, TaskRole::Active, {one.partition}, {}});
    }
    const QString partitions =
        assigned.empty()
            ? tr("no partitions")
            : QString::fromStdString(assignmentText(std::make_shared<const Assignment>(normalized(assigned)), 12));
    const QString member = QString::fromStdString(shortMemberId(m_conversation->value("member")));
    setCause(value("generation").isEmpty()
                 ? tr("You are joining %1").arg(value("group"))
                 : (m_conversation->holding() == "classic" ? tr("You are %1 in %2, generation %3, with %4")
                                                           : tr("You are %1 in %2, epoch %3, with %4"))
                       .arg(member, value("group"), value("generation"), partitions));
    setToolTip(tr("Member ID: %1").arg(value("member")));
}

}  // namespace brokerscope
