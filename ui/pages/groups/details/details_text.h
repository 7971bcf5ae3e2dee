#pragma once

#include "ui/pages/groups/details/selection_details.h"
#include "ui/pages/groups/models/short_names.h"
#include "ui/pages/groups/timeline/member_tints.h"

#include <QTextBrowser>
#include <set>

namespace brokerscope {

// Shows SelectionDetails one below the other, with links to their evidence. GUI thread.
class DetailsText : public QTextBrowser {
    Q_OBJECT

public:
    DetailsText(const QString& accessibleName, QWidget* parent);

    // `timeline` has the members that the rows name; it may be null if they name none.
    void setDetails(std::vector<SelectionDetails> sections, SharedTimeline timeline);
    std::optional<EventEvidence> firstEvidence() const;
    bool isPointingAtLink() const;

Q_SIGNALS:
    void evidenceWanted(const brokerscope::EventEvidence& evidence);

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    QString rowsHtml(const SelectionDetails& details);
    void showHtml();

    std::vector<SelectionDetails> m_sections;
    std::vector<EventEvidence> m_links;  // of their rows, in order
    SharedTimeline m_timeline;
    MemberTintCache m_tints;
    ShortNames m_names;
    QString m_html;
    std::set<std::size_t> m_unfolded;  // positions of sections
};

}  // namespace brokerscope
