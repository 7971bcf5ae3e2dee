#include "ui/pages/compose/send_command.h"

#include "core/exchange/brokers/node_values.h"
#include "core/value/draft/draft_nulls.h"
#include "core/workbench/request_body.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/send_confirmation.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_notices.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/style/icons.h"
#include "ui/widgets/message_bar.h"

#include <QMenu>
#include <QToolButton>

namespace brokerscope {
namespace {

QString clusterButtonText(QString text) {
    return text.replace(u'&', QStringLiteral("&&"));
}

}  // namespace

SendCommand::SendCommand(CurrentTab& current, RequestSender& sender, ClusterAccess& access, const Parts& parts,
                         QObject* parent)
    : QObject(parent)
    , m_current(current)
    , m_sender(sender)
    , m_access(access)
    , m_parts(parts)
    , m_second(new QToolButton(&parts.header)) {
    m_second->setObjectName(QStringLiteral("alsoSendTo"));
    m_second->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_second->setPopupMode(QToolButton::InstantPopup);
    m_second->setMenu(new QMenu(m_second));
    m_second->menu()->addAction(tr("Stop sending to this cluster"), this, [this] { setSecondCluster({}); });
    m_second->hide();
    parts.header.addTools(*m_second);
    parts.tools.setSeriesGuard(std::bind_front(&SendCommand::holdsSeriesBack, this));
    connect(&parts.header.target(), &TargetBox::otherClusterSelected, this, &SendCommand::setSecondCluster);
    connect(&access, &ClusterAccess::othersChanged, this, &SendCommand::showSecondCluster);
    connect(&sender, &RequestSender::pairFinished, this, &SendCommand::showPair);
    connect(&parts.tabs, &TabController::currentChanged, this, [this] {
        stopConnecting();
        showSecondCluster();
        m_parts.response.restoreSize();
    });
}

SendCommand::~SendCommand() {
    if (m_connecting) {
        m_connecting->cancel();
    }
}

void SendCommand::setSecondCluster(const QString& profileId) {
    stopConnecting();
    m_parts.confirmation.withdraw();
    m_parts.messages.clear();
    m_current->stored.alsoSendTo = profileId.toStdString();
    m_seriesOnOwnCluster.reset();
    m_parts.tabs.keepCurrent();
    showSecondCluster();
    Q_EMIT secondClusterSelected(profileId);
}

void SendCommand::showSecondCluster() {
    showSecondButton();
    m_parts.header.target().setOtherClusters(m_access.others(), QString::fromStdString(m_current->stored.alsoSendTo));
}

void SendCommand::showSecondButton() {
    constexpr int kMaxNameLetters = 18;
    const ClusterLabel second = m_access.labelOf(QString::fromStdString(m_current->stored.alsoSendTo));
    m_second->setVisible(second.isSecond() && !m_current->isResponse());
    if (m_second->isHidden()) {
        return;
    }
    const QFontMetrics metrics = m_second->fontMetrics();
    const QString name = metrics.elidedText(second.name, Qt::ElideMiddle, kMaxNameLetters * metrics.averageCharWidth());
    if (m_current.secondClusterId().isEmpty()) {
        m_second->setText(tr("Not to %1").arg(clusterButtonText(name)));
        m_second->setToolTip(tr("This request is a write, and %1 gets only reads").arg(second.name));
    } else {
        m_second->setText(tr("+ %1").arg(clusterButtonText(name)));
        m_second->setToolTip(tr("Also send to %1").arg(second.name));
    }
    m_second->setIcon(second.tint ? clusterIcon(second) : icon(QStringLiteral("warning"), IconRole::Warning));
    m_second->setAccessibleName(m_second->toolTip());
}

bool SendCommand::isRefused() const {
    const DraftModel& draft = m_current.draft();
    const bool isForm = !m_current.isEditingBytes();
    if (isForm && (!draft.invalidFields().isEmpty() || !refuseUnwritableNulls(draft.writtenBody().root))) {
        return true;
    }
    const auto tree = m_current.tree();
    const bool refusesWrite = m_sender.workbench().settings().readOnly ||
                              (!m_current.isSentAsBytes() && !refuseMisleadingWrite(draft.problems())) ||
                              (tree != nullptr && !refuseMaskedSecret(bodyOf(tree)));
    return refusesWrite && m_current.isWrite();
}

void SendCommand::cancel() {
    stopConnecting();
    // A future that has finished would lose its result.
    for (auto* sending : {&m_current->sending, &m_current->sendingToSecond}) {
        if (sending->isRunning()) {
            sending->cancel();
        }
    }
}

void SendCommand::stopConnecting() {
    if (auto connecting = std::exchange(m_connecting, std::nullopt)) {
        connecting->cancel();
        if (m_parts.messages.cause() == m_connectingMessage) {
            m_parts.messages.clear();
        }
        Q_EMIT busyChanged();
    }
}

void SendCommand::connectThen(const QString& secondId, const std::function<void()>& then) {
    constexpr std::chrono::milliseconds kMessageDelay{300};
    stopConnecting();
    m_parts.confirmation.withdraw();
    m_parts.messages.clear();
    m_connecting.emplace();
    QTimer::singleShot(kMessageDelay, this, [this, secondId, connecting = *m_connecting] {
        if (!connecting.isCancelled()) {
            const bool isOwnConnected = m_sender.state() == ClusterState::Connected && !secondId.isEmpty();
            const ClusterLabel awaited = isOwnConnected ? m_access.labelOf(secondId) : m_access.ownLabel();
            m_connectingMessage = tr("Connecting to %1…").arg(awaited.name);
            m_parts.messages.showMessage(StatusKind::Info, m_connectingMessage);
        }
    });
    Q_EMIT busyChanged();
    m_access.reach(
        secondId, *m_connecting,
        [this, then](const std::optional<ClusterPair>& clusters) {
            stopConnecting();
            m_sender.setClusters(clusters);
            then();
        },
        [this](const QString& reason) {
            stopConnecting();
            m_parts.notices.report(tr("The request was not sent. %1").arg(reason));
        });
}

void SendCommand::sendOrCancel() {
    if (isBusy()) {
        cancel();
        return;
    }
    const bool hasSecond = !m_current.secondClusterId().isEmpty() && m_sender.state() != ClusterState::Disconnected;
    if (!hasSecond && !m_access.canConnectOwn()) {
        sendConnected();
    } else if (m_current->isResponse() || !m_parts.guard.problem().isEmpty()) {
        m_parts.notices.reportInvalidInput();
    } else {
        connectThen(m_current.secondClusterId(), [this] {
            if (m_sender.clusters() == nullptr || selectCommonVersion(*m_sender.clusters())) {
                sendConnected();
            }
        });
    }
}

void SendCommand::sendConnected() {
    m_current.draft().holdTopicIds(false);
    if (m_parts.notices.reportInvalidInput() || m_parts.tools.askAboutVariables()) {
        return;
    }
    if (m_sender.state() == ClusterState::Disconnected) {
        m_sender.send(false);
    } else {
        m_parts.confirmation.sendOrAsk();
    }
}

bool SendCommand::selectCommonVersion(const ClusterPair& clusters) {
    const SchemaRegistry& registry = m_current.context().registry();
    const int apiKey = m_current->apiKey;
    const int version = m_current.draft().version();
    std::optional<bool>& isChosen = m_current->stored.isVersionChosen;
    // A request that was pasted, opened or stored at an older version is about that version.
    isChosen = isChosen.value_or(version < m_current.newestVersion(apiKey));
    if (*isChosen || m_current.isSentAsBytes()) {
        return true;
    }
    if (const auto common = clusters.commonVersion(registry, apiKey)) {
        if (*common != version) {
            Q_EMIT versionWanted(*common);
        }
        return true;
    }
    m_parts.notices.report(
        tr("The request was not sent: the clusters have no version of %1 in common.").arg(m_current.sentApiName()));
    m_parts.messages.setNextStep(clusters.versionsText(registry, apiKey));
    connect(m_parts.messages.addAction(tr("Send v%1 anyway").arg(version)), &QPushButton::clicked, this, [this] {
        m_current->stored.isVersionChosen = true;
        sendOrCancel();
    });
    return false;
}

// What the second cluster did not get as the form shows it.
QStringList SendCommand::pairNotes() const {
    const ClusterPair* clusters = m_sender.clusters();
    if (clusters == nullptr || !clusters->second.failure.isEmpty()) {
        return {};
    }
    QStringList notes;
    const QString& own = clusters->own.label.name;
    const QString& second = clusters->second.label.name;
    const TargetKind target = m_parts.header.target().target().value_or(RequestTarget()).kind;
    if (target == TargetKind::Broker || target == TargetKind::Address) {
        notes.append(tr("The target applies to %1 only. On %2, the request is routed automatically.").arg(own, second));
    }

    return notes;
}

void SendCommand::showPair(const SharedTab& tab, const PairReport& report) {
    Q_EMIT busyChanged();
    if (!report.hasResult && !tab->isSending()) {
        tab->placeholder = tr("Neither cluster has responded.");
    }
    MessageBar& messages = m_parts.messages;
    if (tab != m_current.tab()) {
        if (!report.problems.isEmpty()) {
            messages.showMessage(StatusKind::Warning, m_parts.tabs.bar().title(*tab), report.problems.join(u'\n'));
        }
        return;
    }
    Q_EMIT pairArrived();
    if (m_parts.confirmation.isAsking()) {
        return;
    }
    QStringList lines = report.problems + (report.hasResult ? pairNotes() : QStringList());
    if (lines.isEmpty()) {
        return;
    }
    const ClusterPair* clusters = m_sender.clusters();
    if (clusters != nullptr && report.hasResult && !report.problems.isEmpty() && tab->stored.isVersionChosen == true) {
        const SchemaRegistry& registry = m_current.context().registry();
        if (clusters->commonVersion(registry, tab->apiKey).value_or(-1) < tab->version) {
            lines.append(clusters->versionsText(registry, tab->apiKey));
        }
    }
    messages.showMessage(report.problems.isEmpty() ? StatusKind::Info : StatusKind::Error, lines.first(),
                         lines.mid(1).join(u'\n'));
}

bool SendCommand::holdsSeriesBack(const QString& name, const std::function<void()>& retry) {
    if (m_current->isResponse()) {
        return false;
    }
    if (!m_current.secondClusterId().isEmpty() && m_seriesOnOwnCluster.lock() != m_current.tab()) {
        const QString own = m_access.ownLabel().name;
        m_parts.messages.showMessage(StatusKind::Info,
                                     tr("%1 works on one cluster, and leaves out %2.")
                                         .arg(name, m_access.labelOf(m_current.secondClusterId()).name));
        const QPushButton* accept = m_parts.messages.addAction(tr("Use %1 only").arg(clusterButtonText(own)));
        connect(accept, &QPushButton::clicked, this, [this, retry] {
            m_seriesOnOwnCluster = m_current.tab();
            m_parts.messages.clear();
            retry();
        });
        return true;
    }
    if (m_access.canConnectOwn()) {
        connectThen({}, retry);
        return true;
    }
    return false;
}

}  // namespace brokerscope
