#include "ui/pages/proxy/proxy_controller.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/proxy/fault_rules_panel.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/object_menu.h"

#include <QPushButton>
#include <QTableView>

namespace brokerscope {

namespace {

const QString kProxyState = QStringLiteral("proxy/state");

}  // namespace

ProxyController::ProxyController(PageContext& context)
    : PageController(Page::Proxy, ActionId::ShowProxy, context)
    , m_page(new ProxyPage(context.workbench, context.reading, &context.window))
    , m_rulesBar(new MessageBar(&context.window)) {
    ClusterSession* const session = &context.session;
    context.notices.addWidget(&m_page->pausedBar());
    context.notices.addWidget(m_rulesBar);
    m_rulesBar->hideCloseButton();
    m_page->setEditedFrameSource([&context] { return context.composedFrame(); });
    connect(session, &ClusterSession::leaving, m_page, &ProxyPage::stop);
    connect(session, &ClusterSession::leaving, this, &ProxyController::showActiveRules);
    connect(session, &ClusterSession::readOnlyChanged, m_page, &ProxyPage::setReadOnly);
    connect(session, &ClusterSession::stateChanged, this,
            [this](ClusterState state) { m_page->setConnected(state == ClusterState::Connected); });
    connect(&context.workspace, &Workspace::changed, this, &ProxyController::showActiveRules);
    connect(&session->monitor(), &ConnectionMonitor::healthChanged, this, [this, session] {
        if (session->monitor().health() == StatusKind::Ok &&
            m_page->messages().cause().toStdString() == m_page->status().outage) {
            m_page->messages().clear();
        }
    });
    connect(m_page, &ProxyPage::exchangesAppended, session, &ClusterSession::exchangesAppended);
    connect(m_page, &ProxyPage::started, session, &ClusterSession::proxyStarted);
    connect(m_page, &ProxyPage::connectWanted, this, &ProxyController::requestConnect);
    connect(m_page, &ProxyPage::trafficWanted, this, [this] {
        go({.page = Page::Traffic, .view = {{QStringLiteral("filter"), QString()}}, .source = SourceId::Live});
    });
    connect(m_page, &ProxyPage::composeWanted, this, [this](const std::shared_ptr<const Exchange>& exchange) {
        go({Page::Compose, {.exchange = exchange}, -1, {{QStringLiteral("paused"), true}}});
    });
    addObjectMenu(m_page->clientTable(), context, [this] {
        const ProxyPage::Client client = m_page->selectedClient();
        return Location{.object = {client.group, client.memberId, client.name,
                                   client.name == client.clientId ? client.clientId : QString()},
                        .source = SourceId::Live};
    });
}

void ProxyController::showActiveRules() {
    const std::size_t count = m_page->isRunning() && !isShown() ? m_page->rules().enabledRules().size() : 0;
    if (count == 0) {
        m_rulesBar->clear();
    } else if (m_rulesBar->cause().isEmpty()) {
        m_rulesBar->showMessage(
            StatusKind::Warning,
            tr("The proxy is injecting faults: %1.").arg(countText(count, tr("active rule"), tr("active rules"))));
        connect(m_rulesBar->addAction(tr("Show rules")), &QPushButton::clicked, this, [this] { go({id()}); });
    }
}

void ProxyController::restore(const WindowSettings& settings) {
    m_page->restoreState(settings.layouts.value(kProxyState));
}

void ProxyController::store(WindowSettings& settings) const {
    settings.layouts.insert(kProxyState, m_page->state());
}

void ProxyController::show(const Location& location) {
    if (const QString rule = location.view[u"rule"].toString();
        !rule.isEmpty() && !m_page->rules().texts().contains(rule)) {
        // After the page has taken the focus.
        QMetaObject::invokeMethod(
            m_page, [this, rule] { m_page->rules().editNewRule(rule); }, Qt::QueuedConnection);
    }
}

}  // namespace brokerscope
