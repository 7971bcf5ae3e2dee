#pragma once

#include "core/workbench/workbench.h"
#include "ui/inspector/comparison_view.h"
#include "ui/models/base/reading_context.h"
#include "ui/shell/page.h"
#include "ui/shell/window_parts.h"
#include "ui/shell/window_settings.h"
#include "ui/widgets/hand_sized.h"

#include <QWidget>

#include <functional>
#include <memory>

class QStackedWidget;

namespace brokerscope {

// The window: connection bar, page rail, pages and status line around one workbench. It joins them and does no work of
// its own. GUI thread.
class MainWindow : public QWidget {
    Q_OBJECT

public:
    // `registry` null: the embedded definitions.
    MainWindow(std::shared_ptr<const SchemaRegistry> registry, WindowSettings settings);
    ~MainWindow() override;

    // Takes up a cluster: "HOST:PORT[,HOST:PORT…]". What is wrong with the text is said on the Cluster page.
    void connectTo(const QString& bootstrap);
    // The cluster of a profile, unless it is connected so. Its name, client id and mappings hold for its address alone.
    void connectAs(const Profile& profile);
    void setReadOnly(bool readOnly);
    // Gives up all work, the connection and the pages, without waiting. Nothing but the destructor may follow.
    void retire();
    // Files and folders open on the Files page, packet captures in Traffic.
    void openFiles(const QStringList& paths);
    void showPage(Page page);
    Page page() const;
    bool isUnused() const;                       // it has never had a cluster or a file
    void takeLook(const WindowSettings& other);  // theme, font size, shortcuts and recent files
    void setTheme(Theme theme);
    void setFontSize(int pixels);  // of plain text; 0: as the desktop has it
    void setHexOptions(const HexOptions& options);
    // Of whatever is received and opened from now on; connects anew.
    void setLimits(const Limits& limits);
    // What to remember, as the window is now.
    WindowSettings settings() const;

    Workbench& workbench() { return m_workbench; }
    const SchemaRegistry& registry() const { return *m_registry; }
    ClusterPage& cluster() const { return *m_cluster; }
    ComposePage& compose() const { return *m_compose; }
    TrafficPage& traffic() const { return *m_traffic; }
    GroupsPage& groups() const { return *m_groups; }
    GroupsLink& groupsLink() const { return *m_groupsLink; }
    TopicsPage& topics() const { return *m_topics; }
    FilesPage& files() const { return *m_files; }
    ReferencePage& reference() const { return *m_reference; }
    ProxyPage& proxy() const { return *m_proxy; }
    StatusLine& statusLine() const { return *m_status; }
    ComparisonWindow& comparison();  // made when it is first asked for
    ReplayWindow& replay();          // the same

Q_SIGNALS:
    void connected(const brokerscope::ClusterView& view);
    void connectFailed(const QString& sentence);
    void profilesWanted();
    void importWanted(const QString& clientConfigFile);

protected:
    void changeEvent(QEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setUpLayout();
    void setUpActions();
    void onPage(Page page, ActionId id, std::function<void()> handler);  // the action shows the page first
    void setUpMessageActions();
    void setUpViewActions();
    void setUpRequestActions();
    void setUpKeepingActions();
    void setUpTrafficActions();
    void setUpEditing();
    void setUpPages();
    void setUpTopics();
    void setUpFiles();
    void setUpUndo();
    void setUpReference();
    void setUpWorkbench();
    void restore();
    void showState(ClusterState state, const QString& sentence);
    void leaveCluster();
    void showCluster(const ClusterView& view);
    void showStatus();
    void showRecordsOf(const QString& group);
    void openInCompose(const std::shared_ptr<const Exchange>& exchange);
    void showInReference();
    void setUpFrameActions();
    void disconnectFromCluster();
    Inspector* inspector() const;
    bool isRequestMeant() const;
    MessageNavigator* navigator() const;
    ComparedMessage shownMessage() const;
    void chooseForComparison();
    void compareWithChosen();
    int fontSize() const;
    void find(SearchMode mode);
    void stepVersion(int by);

    std::shared_ptr<const SchemaRegistry> m_registry;
    WindowSettings m_settings;
    std::map<QString, const HandSized*> m_handSized;  // those that pages have from the start, by their stored names
    ReadingContext m_context;
    Workbench m_workbench;
    bool m_readOnly = false;
    ClusterState m_state = ClusterState::Disconnected;
    QString m_clusterName;        // as it is called in the window; empty: none is connected
    std::uint64_t m_attempt = 0;  // to connect; what earlier ones bring is out of date
    bool m_announcing = false;    // connected() is due
    std::uint64_t m_warnings = 0;
    ExchangeId m_counted = ExchangeId::None;
    KeptSizes* m_sizes = nullptr;
    Actions* m_actions = nullptr;
    QuickGo* m_quickGo = nullptr;
    ConnectionBar* m_bar = nullptr;
    PageRail* m_rail = nullptr;
    QStackedWidget* m_pages = nullptr;
    StatusLine* m_status = nullptr;
    ConnectionMonitor* m_monitor = nullptr;
    FileLauncher* m_launcher = nullptr;
    ClusterPage* m_cluster = nullptr;
    ComposePage* m_compose = nullptr;
    EntityDirectory* m_directory = nullptr;
    TrafficPage* m_traffic = nullptr;
    GroupsPage* m_groups = nullptr;
    GroupsLink* m_groupsLink = nullptr;
    TopicsPage* m_topics = nullptr;
    FilesPage* m_files = nullptr;
    ReferencePage* m_reference = nullptr;
    ProxyPage* m_proxy = nullptr;
    ComparedMessage m_compared;  // chosen to compare others with
    ComparisonWindow* m_comparison = nullptr;
    ReplayWindow* m_replay = nullptr;
};

}  // namespace brokerscope
