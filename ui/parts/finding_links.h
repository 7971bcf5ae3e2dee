#pragma once

#include "core/investigation/findings/finding.h"

#include <QLabel>

namespace brokerscope {

// The links of a finding; those that do not apply are left out. GUI thread.
class FindingLinks : public QLabel {
    Q_OBJECT

public:
    enum class Link : int { Timeline, Traffic, Evidence, Record };

    explicit FindingLinks(QWidget* parent);

    // `linksEvidence`: false where the evidence is shown already.
    void setFinding(const Finding& finding, bool linksEvidence = true);

Q_SIGNALS:
    void clicked(brokerscope::FindingLinks::Link link);
    void diagnosisRequested(const QString& address);

protected:
    void changeEvent(QEvent* event) override;

private:
    void activate(const QString& link);
    QString addressToDiagnose() const;  // empty: the next step is another

    QString m_next;
};

}  // namespace brokerscope
