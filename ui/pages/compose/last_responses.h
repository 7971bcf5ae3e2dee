#pragma once

#include "ui/pages/compose/tabs/request_tab.h"

#include <QObject>

namespace brokerscope {

class CurrentTab;
class RequestHistory;
class TabController;

// Gives a tab of an earlier run its last response from the history, or says why there is none. That is read in the
// background, when the tab is first shown. GUI thread. It borrows its three parts.
class LastResponses : public QObject {
    Q_OBJECT

public:
    LastResponses(CurrentTab& current, TabController& tabs, RequestHistory& history, QObject* parent);

private:
    void lookUpShownTab();
    void lookUp(const SharedTab& tab);
    void restore(const SharedTab& tab, TabResponse response);
    void reportMissing(const SharedTab& tab, const QString& reason);
    void showIfCurrent(const SharedTab& tab);

    CurrentTab& m_current;
    RequestHistory& m_history;
};

}  // namespace brokerscope
