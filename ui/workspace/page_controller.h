#pragma once

#include "ui/inspector/comparison_window.h"
#include "ui/inspector/search/message_search.h"
#include "ui/workspace/actions.h"
#include "ui/workspace/cluster_session.h"
#include "ui/workspace/quick_go.h"
#include "ui/workspace/status_line.h"
#include "ui/workspace/workspace.h"

#include "core/records/writing/partitioner.h"
#include <QBoxLayout>

namespace brokerscope {

class Inspector;
class MessageNavigator;
class PayloadSetup;
struct RecordView;
struct SaveContent;

// What a window shares with its pages.
struct PageContext {
    QWidget& window;
    Workbench& workbench;
    const ReadingContext& reading;
    Actions& actions;
    Workspace& workspace;
    ClusterSession& session;
    StatusLine& status;
    QBoxLayout& notices;                             // above every page
    std::function<ByteBuffer()> composedFrame = {};  // set by Compose; empty bytes: its input is invalid
    std::shared_ptr<PayloadSetup> payloads = {};
    // Set by Compose. Opens the Produce dialog, with a copy of `original` from `partition` unless that is null.
    std::function<void(const QString& topic, int partition, const RecordView* original,
                       std::optional<Partitioner> partitioner)>
        produce = {};
    std::function<void(std::shared_ptr<const ValueTree> response)> editResponse = {};  // set by Compose: a copy
    // Set by Traffic. Turns a fault rule on in the place of another, if there is one, and shows it.
    std::function<void(const QString& rule, const QString& replaced)> useRule = {};
    // Set by Compose. Saves the requests of the current source's exchanges, which are in time order.
    std::function<void(std::vector<std::shared_ptr<const Exchange>> exchanges)> saveToCollection = {};
};

// Connects one page to the workspace: it registers the page's actions, gives it the source, and translates between its
// selection and locations. Pages reach each other only through go(). GUI thread.
class PageController : public QObject {
    Q_OBJECT

public:
    Page id() const { return m_id; }
    virtual QWidget& widget() const = 0;

    // Brings the page to the current source and to `location`. A hidden page reads nothing until then.
    void enter(const Location& location);
    virtual Location location() const { return {m_id}; }
    virtual QString manual() const { return pageManual(m_id); }  // what F1 opens

    virtual void restore(const WindowSettings& /*settings*/) {}
    virtual void store(WindowSettings& /*settings*/) const {}
    virtual void limitsChanged() {}
    virtual void addDestinations(std::vector<Destination>& /*all*/) {}
    // What File > Save writes of the current source. False: it is still being read.
    virtual bool addTo(SaveContent& /*content*/) { return true; }
    virtual bool hasUnsavedChanges(const Source& /*source*/) { return false; }
    // Writes what the page stores by itself, before the window closes. Returns what would be lost; empty: nothing.
    virtual QString saveBeforeClosing() { return {}; }
    virtual QString status() const { return {}; }         // replaces the counts of the live cluster
    virtual std::uint64_t warnings() const { return 0; }  // the same
    virtual int problemCount() const { return 0; }        // on its icon and in the title, whichever page is shown

    // The message that Find, bookmarks and comparisons apply to; null: none.
    virtual Inspector* inspector() const { return nullptr; }
    virtual MessageNavigator* navigator() const;
    virtual ComparedMessage message() const;
    virtual void beforeFind() {}
    virtual void toggleSecrets();
    virtual void undo(bool /*isRedo*/) {}

Q_SIGNALS:
    void statusChanged();
    void destinationsChanged();
    void comparisonRequested(const brokerscope::ComparedMessage& before, const brokerscope::ComparedMessage& after);

protected:
    PageController(Page id, ActionId showAction, PageContext& context);

    PageContext& context() const { return m_context; }
    virtual void setSource(const Source& /*source*/) {}
    virtual void show(const Location& /*location*/) {}

    void go(Location location) const { m_context.workspace.go(std::move(location)); }
    bool isShown() const { return m_context.workspace.page() == m_id; }
    void on(ActionId action, std::function<void()> handler);         // shows the page first
    void whenShown(ActionId action, std::function<void()> handler);  // does nothing on other pages
    void requestConnect() const { m_context.actions.action(ActionId::Connect)->trigger(); }
    Destination destination(const QString& name, const QString& detail, const Location& location) const;

private:
    Page m_id;
    PageContext& m_context;
    std::pair<SourceId, int> m_source{SourceId::Live, 0};  // with its revision
    std::map<SourceId, Location> m_leftAt;
};

}  // namespace brokerscope
