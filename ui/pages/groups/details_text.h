#pragma once

#include "ui/pages/groups/selection_details.h"

#include <QTextBrowser>

namespace brokerscope {

// Shows SelectionDetails, with links to their evidence. GUI thread.
class DetailsText : public QTextBrowser {
    Q_OBJECT

public:
    DetailsText(const QString& accessibleName, QWidget* parent);

    // `timeline` has the members that the rows name; it may be null if they name none.
    void setDetails(SelectionDetails details, SharedTimeline timeline);
    std::optional<EventEvidence> firstEvidence() const;

Q_SIGNALS:
    void evidenceWanted(const brokerscope::EventEvidence& evidence);

protected:
    void changeEvent(QEvent* event) override;

private:
    QString rowsHtml() const;
    void showHtml();

    SelectionDetails m_details;
    SharedTimeline m_timeline;
    QString m_html;
};

}  // namespace brokerscope
