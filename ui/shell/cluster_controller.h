#pragma once

#include "ui/pages/cluster/cluster_page.h"
#include "ui/shell/page_controller.h"

namespace brokerscope {

// The Cluster page in the workspace.
class ClusterController : public PageController {
    Q_OBJECT

public:
    explicit ClusterController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    void restore(const WindowSettings& settings) override { m_page->setAddress(settings.bootstrap); }

private:
    ClusterPage* m_page;
};

}  // namespace brokerscope
