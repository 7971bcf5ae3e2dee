#pragma once

#include "core/findings/finding.h"

#include <QLabel>

namespace brokerscope {

// The links of a finding; those that do not apply are left out. GUI thread.
class FindingLinks : public QLabel {
    Q_OBJECT

public:
    enum class Link : int { Timeline, Traffic, Evidence, Record };

    explicit FindingLinks(QWidget* parent);

    void setFinding(const Finding& finding);

Q_SIGNALS:
    void clicked(brokerscope::FindingLinks::Link link);

protected:
    void changeEvent(QEvent* event) override;
};

}  // namespace brokerscope
