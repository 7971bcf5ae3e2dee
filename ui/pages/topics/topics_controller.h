#pragma once

#include "core/records/writing/partitioner.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The Topics page in the workspace. A location names a topic, partition or record, or a group for its offset history.
class TopicsController : public PageController {
    Q_OBJECT

public:
    explicit TopicsController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    Location location() const override;
    QString manual() const override;
    Inspector* inspector() const override;
    void beforeFind() override;

protected:
    void setSource(const Source& source) override;
    void show(const Location& location) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    std::optional<Partitioner> partitionerOfKeys() const;
    Location selectedRecord() const;
    void askForFormats();
    void setUpProducing();
    bool canProduce() const;
    bool canResend() const;
    void produce();
    void resend();
    void reloadIfProduced();
    void showObject(const Location& location);

    TopicsPage* m_page;
    ExchangeId m_lastChecked = ExchangeId::None;  // by reloadIfProduced()
    bool m_wasGrowing = false;                    // the capture, when the page last read it
    bool m_wasLeft = false;
};

}  // namespace brokerscope
