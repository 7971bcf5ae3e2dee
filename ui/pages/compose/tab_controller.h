#pragma once

#include "ui/pages/compose/tabs/request_tab_bar.h"
#include "ui/pages/compose/tabs/tab_store.h"

namespace brokerscope {

class ComposePage;

// Opens, closes and stores the tabs of Compose, and points the page's widgets at the current one. After the first
// open() there always is one. GUI thread. It is a child of the page.
class TabController : public QObject {
    Q_OBJECT

public:
    explicit TabController(ComposePage& page);

    RequestTabBar& bar() const { return *m_bar; }
    TabStore& store() { return m_store; }
    const SharedTab& current() const { return m_current; }
    QList<SharedTab> openAndClosed() const { return m_bar->tabs() + m_closed; }

    // Without a body, the tab has the example. It is not opened yet.
    SharedTab makeTab(ComposedRequest request) const;
    SharedTab exampleTab(int apiKey, int version) const;  // a negative version: the newest common one
    // Shows a tab in place of `replaced`, else of a reusable one, else after the current one.
    void open(const SharedTab& tab, SharedTab replaced = nullptr);
    // The latest tab of that API, or its example. A negative version stands for any.
    void showApi(int apiKey, int version = -1);
    void select(SharedTab tab);
    void step(int by);  // around the ends
    void addNew();
    void duplicate();
    void close(SharedTab tab);
    void closeOthers();
    void reopen();
    void keepCurrent();  // it is no longer reusable
    void capture();      // brings the current tab up to date with the widgets
    // Equal for two states of the form that send the same request, whatever their correlation ids.
    std::string formFingerprint() const;

Q_SIGNALS:
    void currentChanged();

private:
    void add(const SharedTab& tab);
    void discard(const SharedTab& tab);
    void loadDraft(RequestTab& tab);
    void followEdit();
    StoredTabs collect();
    void restore(const StoredTabs& stored);

    ComposePage& m_page;
    RequestTabBar* m_bar;
    SharedTab m_current;
    QList<SharedTab> m_closed;
    bool m_isLoading = false;
    TabStore m_store;
};

}  // namespace brokerscope
