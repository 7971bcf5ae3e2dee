#pragma once

#include "ui/pages/proxy/proxy_page.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The Proxy page in the workspace. Paused requests and active fault rules show on every page.
class ProxyController : public PageController {
    Q_OBJECT

public:
    explicit ProxyController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    void restore(const WindowSettings& settings) override;
    void store(WindowSettings& settings) const override;

private:
    void show(const Location& location) override;
    void showActiveRules();

    ProxyPage* m_page;
    MessageBar* m_rulesBar;
};

}  // namespace brokerscope
