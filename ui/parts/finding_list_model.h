#pragma once

#include "core/investigation/findings/finding.h"
#include "ui/models/base/column_model.h"

namespace brokerscope {

// One row for each finding. GUI thread.
class FindingListModel : public ColumnModel<const Finding*> {
public:
    explicit FindingListModel(QObject* parent);

    const std::vector<Finding>& findings() const { return *m_findings; }
    // Not null. Views keep their scroll position and the number of their current row.
    void setFindings(std::shared_ptr<const std::vector<Finding>> findings);

private:
    std::size_t rowTotal() const override { return m_findings->size(); }
    const Finding* rowAt(int row) const override { return &m_findings->at(static_cast<std::size_t>(row)); }

    std::shared_ptr<const std::vector<Finding>> m_findings = std::make_shared<const std::vector<Finding>>();
};

}  // namespace brokerscope
