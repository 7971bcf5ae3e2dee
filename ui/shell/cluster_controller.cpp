#include "ui/shell/cluster_controller.h"

#include <QAction>

namespace brokerscope {

ClusterController::ClusterController(PageContext& context)
    : PageController(Page::Cluster, ActionId::ShowCluster, context)
    , m_page(new ClusterPage(context.workbench, context.reading.registry(), &context.window)) {
    ClusterSession* const session = &context.session;
    on(ActionId::Connect, [this] { m_page->focusAddress(); });
    connect(session, &ClusterSession::addressEntered, m_page, &ClusterPage::setAddress);
    connect(session, &ClusterSession::connecting, m_page, &ClusterPage::beginConnecting);
    connect(session, &ClusterSession::stateChanged, m_page, &ClusterPage::setState);
    connect(session, &ClusterSession::clusterChanged, m_page, &ClusterPage::setCluster);
    connect(session, &ClusterSession::addressRefused, this, [this](const QString& message, bool isSyntax) {
        go({id()});
        m_page->showUnreadableAddress(message, isSyntax);
    });
    connect(&session->monitor(), &ConnectionMonitor::healthChanged, this, [this, session] {
        if (session->state() == ClusterState::Connected) {
            m_page->showOutage(session->monitor().health() == StatusKind::Error ? session->monitor().message()
                                                                                : QString());
        }
    });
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

}  // namespace brokerscope
