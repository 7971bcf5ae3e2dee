#include "ui/pages/cluster/cluster_controller.h"

#include "core/workbench/connecting/failure_cause.h"
#include "ui/pages/cluster/scenario_panel.h"

#include <QAction>

namespace brokerscope {

ClusterController::ClusterController(PageContext& context)
    : PageController(Page::Cluster, ActionId::ShowCluster, context)
    , m_page(new ClusterPage(context.workbench, context.reading, &context.window)) {
    ClusterSession* const session = &context.session;
    on(ActionId::Connect, [this] { m_page->focusAddress(); });
    connect(session, &ClusterSession::readOnlyChanged, this, [this](bool isReadOnly) {
        if (isReadOnly && m_page->scenarios() != nullptr) {
            m_page->scenarios()->stop();
        }
    });
    connect(session, &ClusterSession::addressEntered, m_page, &ClusterPage::setAddress);
    connect(session, &ClusterSession::connecting, m_page, &ClusterPage::beginConnecting);
    connect(session, &ClusterSession::stateChanged, m_page, &ClusterPage::setState);
    connect(session, &ClusterSession::connecting, this, [this, &context] {
        m_hintSearch.cancel();
        m_beforeAttempt = ExchangeId{context.workbench.exchanges()->status().appended};
    });
    connect(session, &ClusterSession::connectFailed, this, &ClusterController::explainFailure);
    connect(session, &ClusterSession::clusterChanged, m_page, &ClusterPage::setCluster);
    connect(session, &ClusterSession::addressRefused, this, [this](const QString& message, bool isSyntax) {
        go({id()});
        m_page->showUnreadableAddress(message, isSyntax);
    });
    // Queued: whoever has connected may go straight to another page.
    connect(
        session, &ClusterSession::connected, this, [this] { show({}); }, Qt::QueuedConnection);
    connect(&session->monitor(), &ConnectionMonitor::healthChanged, this, &ClusterController::showAttention);
    m_refresh.callOnTimeout(this, [this] {
        if (!m_attention.isRunning()) {
            showAttention();
        }
    });
    connect(&m_page->attention(), &AttentionPanel::linkActivated, this, &ClusterController::follow);
    connect(m_page, &ClusterPage::connectRequested, this, [&context](const QString& bootstrap) {
        context.workspace.select(SourceId::Live);
        context.session.connectTo(bootstrap);
    });
    connect(m_page, &ClusterPage::profilesRequested, context.actions.action(ActionId::EditProfiles), &QAction::trigger);
    connect(m_page, &ClusterPage::disconnectRequested, context.actions.action(ActionId::Disconnect), &QAction::trigger);
    connect(m_page, &ClusterPage::composeWanted, this, [this](int apiKey) { go({Page::Compose, {.apiKey = apiKey}}); });
    connect(m_page, &ClusterPage::exchangeWanted, this, [this](const std::shared_ptr<const Exchange>& exchange) {
        go({.page = Page::Traffic, .object = {.exchange = exchange}, .source = SourceId::Live});
    });
}

void ClusterController::explainFailure() {
    const auto versions = malformedVersions(context().workbench.exchanges()->since(m_beforeAttempt));
    if (versions == nullptr) {
        return;
    }
    m_hintSearch.start(
        this, [versions](const CancelToken& /*cancel*/) { return encodingAdvice(*versions); },
        [this, versions](const std::string& advice) {
            if (context().session.state() == ClusterState::Failed) {
                m_page->showMalformedVersions(versions, QString::fromStdString(advice));
            }
        });
}

void ClusterController::show(const Location& /*location*/) {
    const auto& cluster = m_page->view().snapshot;
    if (isShown() && cluster != nullptr && !cluster->fromController) {
        Q_EMIT context().session.watchRequested();
    }
    showAttention();
}

void ClusterController::showAttention() {
    constexpr std::chrono::seconds kRefreshInterval{1};
    const auto& cluster = m_page->view().snapshot;
    if (!isShown() || cluster == nullptr) {
        m_refresh.stop();
        m_attention.cancel();
        return;
    }
    m_refresh.start(kRefreshInterval);
    m_attention.start(
        this,
        [cluster, groups = context().workspace.feed(SourceId::Live)->sharedSnapshot()](const CancelToken& cancel) {
            return cancel.isCancelled() ? std::vector<AttentionItem>() : attentionItems(*cluster, *groups);
        },
        [this](const std::vector<AttentionItem>& items) { showAttentionItems(items); });
}

void ClusterController::showAttentionItems(std::vector<AttentionItem> items) {
    if (context().session.monitor().health() != StatusKind::Ok) {
        std::erase_if(items, [](const AttentionItem& item) { return item.kind < StatusKind::Warning; });
        items.push_back(
            {StatusKind::Info, tr("Cluster"), tr("The current state is unknown until all brokers respond")});
    }
    m_page->attention().setItems(std::move(items));
}

void ClusterController::follow(const AttentionItem& item) {
    Location target{Page::Groups};
    if (item.link == AttentionItem::Link::None) {
        return;
    }
    if (item.link == AttentionItem::Link::Topic) {
        target = {Page::Topics, {.topic = item.subject}};
    } else if (item.link == AttentionItem::Link::Findings) {
        target = {.page = Page::Traffic, .view = {{QStringLiteral("findings"), true}}};
    } else if (item.link == AttentionItem::Link::Group) {
        target.object.group = item.subject;
    }
    target.source = SourceId::Live;
    go(target);
}

}  // namespace brokerscope
