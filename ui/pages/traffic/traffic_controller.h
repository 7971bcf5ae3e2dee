#pragma once

#include "ui/inspector/copy_formats.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

class MessageBar;
class ProxyBar;

// The Traffic page in the workspace. A location names an exchange or a time; its view has the "filter".
// The proxy's paused requests and active fault rules show on the other pages too.
class TrafficController : public PageController {
    Q_OBJECT

public:
    explicit TrafficController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    Location location() const override;
    void restore(const WindowSettings& settings) override;
    void store(WindowSettings& settings) const override;
    void limitsChanged() override { m_page->exchange().decode(); }
    bool addTo(SaveContent& content) override;
    bool hasUnsavedChanges(const Source& source) override;
    QString status() const override;
    std::uint64_t warnings() const override;
    Inspector* inspector() const override { return &m_page->exchange().inspector(); }
    void undo(bool isRedo) override;
    ReplayWindow& replay();  // created at first use

protected:
    void setSource(const Source& source) override;
    void show(const Location& location) override;

private:
    void addActions();
    void addLinks();
    void addProxy();
    void showProxyNotices();
    void showProxy();
    void copyReport();
    void selectPending();
    void selectNearest(const Location& target);
    void replaceFeed(SourceId source, const InvestigationFeed* before);
    void showLogLine(const LogPlace& line);
    Location selectedExchange() const;

    TrafficPage* m_page;
    ProxyBar* m_proxy;
    MessageBar* m_rulesNotice;
    Copying m_copying{this};
    SourceId m_sourceId = SourceId::Live;  // that the page shows
    std::unique_ptr<ReplayWindow> m_replay;
    std::optional<Location> m_pending;  // until its capture is read
};

}  // namespace brokerscope
