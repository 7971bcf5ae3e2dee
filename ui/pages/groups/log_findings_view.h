#pragma once

#include "ui/parts/investigation_feed.h"

#include <QPointer>
#include <QWidget>

class QLabel;
class QPushButton;

namespace brokerscope {

class FindingsPanel;
class LogExcerptView;

// All findings of text logs, above the line that the selected one cites. It takes the place of the groups where
// there are none, or on request. GUI thread.
class LogFindingsView : public QWidget {
    Q_OBJECT

public:
    explicit LogFindingsView(QWidget* parent);

    void setFeed(InvestigationFeed* feed);  // may be null
    // Whether the feed is of logs alone and has findings.
    bool isAvailable() const;
    bool isActive() const;
    void setRequested(bool isRequested);
    FindingsPanel& panel() const { return *m_panel; }

Q_SIGNALS:
    void activeChanged();

private:
    bool hasGroups() const;
    void showSnapshot();
    void showCitedLine();
    void showCitation(const Citation& citation);

    QPointer<InvestigationFeed> m_feed;
    FindingsPanel* m_panel;
    LogExcerptView* m_lines;
    QLabel* m_sources;
    QPushButton* m_back;
    bool m_isRequested = false;
};

}  // namespace brokerscope
