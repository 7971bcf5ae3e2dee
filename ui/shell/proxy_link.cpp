#include "ui/shell/proxy_link.h"

#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/input_guard.h"
#include "ui/pages/compose/request_pane.h"
#include "ui/pages/proxy/proxy_page.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/shell/actions.h"
#include "ui/shell/groups_link.h"
#include "ui/shell/main_window.h"

#include <QAction>

namespace brokerscope {

void linkProxyPage(MainWindow& window, Actions& actions) {
    ProxyPage* const page = &window.proxy();
    actions.on(ActionId::ShowProxy, page, [&window] { window.showPage(Page::Proxy); });
    actions.on(ActionId::ShowFindings, page, [&window] {
        window.showPage(Page::Traffic);
        window.traffic().showFindings();
    });
    page->setEditedFrameSource([&window] {
        if (window.compose().inputGuard().blocks(MainWindow::tr("The request was not forwarded."))) {
            window.showPage(Page::Compose);
            return ByteBuffer();
        }
        return window.compose().request().frame();
    });
    QObject::connect(page, &ProxyPage::connectWanted, actions.action(ActionId::Connect), &QAction::trigger);
    QObject::connect(page, &ProxyPage::composeWanted, page, [&window](const std::shared_ptr<const Exchange>& exchange) {
        window.showPage(Page::Compose);
        window.compose().openPausedExchange(exchange);
    });
    QObject::connect(page, &ProxyPage::trafficWanted, page, [&window] {
        window.traffic().sources().showLive();
        window.showPage(Page::Traffic);
    });
    QObject::connect(page, &ProxyPage::started, page, [&window] {
        window.traffic().expectClients();
        window.groupsLink().pageShown();  // timelines cannot take in old exchanges later
    });
}

}  // namespace brokerscope
