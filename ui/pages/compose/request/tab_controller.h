#pragma once

#include "ui/pages/compose/tabs/current_tab.h"
#include "ui/pages/compose/tabs/request_tab_bar.h"
#include "ui/pages/compose/tabs/tab_store.h"

namespace brokerscope {

class DeliveryBar;
class RequestPane;
class TargetBox;

// Opens, closes and stores the tabs of Compose, and points the page's widgets at the current one. After the first
// open() there always is one. GUI thread.
class TabController : public QObject {
    Q_OBJECT

public:
    TabController(CurrentTab& current, RequestPane& request, TargetBox& target, DeliveryBar& delivery, QWidget* parent);

    RequestTabBar& bar() const { return *m_bar; }
    TabStore& store() { return m_store; }
    const SharedTab& current() const { return m_current.tab(); }
    QList<SharedTab> openAndClosed() const;  // with all steps
    // As RequestTabBar::latest(), among all steps of the open tabs.
    SharedTab latest(const std::function<bool(const RequestTab&)>& matches) const;

    // Without a body, the tab has the example. It is not opened yet.
    SharedTab makeTab(ComposedRequest request) const;
    SharedTab makeTab(std::shared_ptr<const ComposedRequest> request) const;
    SharedTab exampleTab(int apiKey, int version) const;  // a negative version: the newest common one
    // Shows a tab in place of `replaced`, else of a reusable one, else after the current one.
    void open(const SharedTab& tab, SharedTab replaced = nullptr);
    void openComposed(const ComposedRequest& request, const QString& origin);  // `origin` is shown for a response
    // The latest tab of that API, or its example. A negative version stands for any.
    void showApi(int apiKey, int version = -1);
    // Shows it as the last step of the tab that has `sibling`, without the steps that `isSpent`.
    void addStep(const SharedTab& step, const SharedTab& sibling,
                 const std::function<bool(const RequestTab&)>& isSpent);
    void select(SharedTab tab);  // a step takes the place of the one that its tab shows
    void step(int by);           // around the ends
    void addNew();
    void duplicate();
    void close(SharedTab tab);  // unless its request file lacks its edits: closingHeldBack() follows then
    void closeWithoutAsking(SharedTab tab);
    void closeOthers();
    void reopen();
    void keepCurrent();  // it is no longer reusable
    void capture();      // brings the current tab up to date with the widgets

Q_SIGNALS:
    void aboutToLoad();  // the new current tab into the widgets
    void currentChanged();
    void blankAdded();
    void closingHeldBack(const brokerscope::SharedTab& tab);
    void linkRestored(const std::shared_ptr<brokerscope::CollectionLink>& link);

private:
    void add(const SharedTab& tab);
    SharedTab ownerOf(const SharedTab& step) const;  // the step in the tab bar; null: it is not open
    void discard(const SharedTab& tab);
    int formApiOf(const ComposedRequest& request) const;
    void loadDraft(RequestTab& tab);
    void followEdit();
    bool hasUnsavedEdits(const RequestTab& tab);
    SharedTab restoredTab(const StoredTab& stored);
    StoredTabs collect();
    void restore(const StoredTabs& stored);

    CurrentTab& m_current;
    RequestPane& m_request;
    TargetBox& m_target;
    DeliveryBar& m_delivery;
    RequestTabBar* m_bar;
    QList<SharedTab> m_closed;
    bool m_isLoading = false;
    TabStore m_store;
};

}  // namespace brokerscope
