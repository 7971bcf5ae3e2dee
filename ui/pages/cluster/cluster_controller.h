#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/cluster/attention_panel.h"
#include "ui/pages/cluster/cluster_page.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The Cluster page in the workspace.
class ClusterController : public PageController {
    Q_OBJECT

public:
    explicit ClusterController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    void restore(const WindowSettings& settings) override { m_page->setAddress(settings.bootstrap); }

protected:
    void show(const Location& location) override;

private:
    void explainFailure();
    void showAttention();
    void showAttentionItems(std::vector<AttentionItem> items);
    void follow(const AttentionItem& item);

    ClusterPage* m_page;
    QTimer m_refresh;                               // snapshots may come many times a second
    ExchangeId m_beforeAttempt = ExchangeId::None;  // the last one before connecting
    LatestWork m_attention;
    LatestWork m_hintSearch;
};

}  // namespace brokerscope
