#pragma once

#include "core/workbench/connecting/config_import.h"
#include "core/workbench/workbench.h"
#include "ui/inspector/comparison_view.h"
#include "ui/models/base/reading_context.h"
#include "ui/shell/window_parts.h"
#include "ui/widgets/behaviour/hand_sized.h"
#include "ui/workspace/page.h"
#include "ui/workspace/page_controller.h"
#include "ui/workspace/window_settings.h"

#include <QWidget>

#include <functional>
#include <memory>

class QStackedWidget;

namespace brokerscope {

class HelpWindow;
class HistoryGuard;
class MessageActions;
class SourceSwitcher;

// The frame around the pages: menus, top bar, page rail, status line and appearance. It knows pages as PageControllers.
// GUI thread.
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
    // As one source of the workspace; a client configuration is imported instead.
    void openFiles(const QStringList& paths);
    void showPage(Page page);
    Page page() const;
    bool isUnused() const;                       // it has never had a cluster or a file
    bool mayClose();                             // false: it asks about unsaved work instead
    void takeLook(const WindowSettings& other);  // theme, font size, shortcuts, notifications and recent files
    void setTheme(Theme theme);
    void setFontSize(int pixels);  // of plain text; 0: as the desktop has it
    void setHexOptions(const HexOptions& options);
    // Of whatever is received and opened from now on; connects anew.
    void setLimits(const Limits& limits);
    // What to remember, as the window is now.
    WindowSettings settings() const;

    Workbench& workbench() { return m_workbench; }
    const SchemaRegistry& registry() const { return *m_registry; }
    ClusterSession& session() const { return *m_session; }
    SourceSwitcher& sources() const { return *m_sources; }
    Workspace& workspace() const { return *m_workspace; }
    // For tests and the picture tour.
    ClusterPage& cluster() const;
    ComposePage& compose() const;
    TrafficPage& traffic() const;
    GroupsPage& groups() const;
    TopicsPage& topics() const;
    FilesPage& files() const;
    ReferencePage& reference() const;
    ProxyBar& proxy() const;
    GroupsLink& groupsLink() const;
    QStringList unsavedMappings() const { return m_session->monitor().mappings(); }
    StatusLine& statusLine() const { return *m_status; }
    ComparisonWindow& comparison();  // made when it is first asked for
    ReplayWindow& replay();          // the same

Q_SIGNALS:
    void connected(const brokerscope::ClusterView& view);
    void connectFailed(const QString& sentence);
    void profilesWanted();
    void locked();  // by the user
    void importWanted(const brokerscope::ConfigSource& source);

protected:
    void changeEvent(QEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    void setUpLayout(QBoxLayout* content);
    void setUpFrameActions();
    void setUpViewActions();
    void setUpSourceActions();
    void setUpSession();
    void setUpPages();
    void restore();
    void followHexOptions();
    void showLocation(const Location& location);
    void showStatus();
    void updateDestinations();
    PageController& controller(Page page) const { return *m_controllers.at(static_cast<std::size_t>(page)); }
    int fontSize() const;

    std::shared_ptr<const SchemaRegistry> m_registry;
    WindowSettings m_settings;
    std::map<QString, const HandSized*> m_handSized;  // those that pages have from the start, by their stored names
    ReadingContext m_context;
    Workbench m_workbench;
    std::unique_ptr<ClusterSession> m_session;
    std::unique_ptr<PageContext> m_pageContext;
    std::vector<std::unique_ptr<PageController>> m_controllers;
    ExchangeId m_counted = ExchangeId::None;
    KeptSizes* m_sizes = nullptr;
    Actions* m_actions = nullptr;
    QuickGo* m_quickGo = nullptr;
    ConnectionBar* m_bar = nullptr;
    PageRail* m_rail = nullptr;
    QStackedWidget* m_pages = nullptr;
    StatusLine* m_status = nullptr;
    Workspace* m_workspace = nullptr;
    MessageActions* m_messages = nullptr;
    FileLauncher* m_launcher = nullptr;
    HistoryGuard* m_historyGuard = nullptr;
    SourceSwitcher* m_sources = nullptr;
    HelpWindow* m_help = nullptr;  // created on first use
};

}  // namespace brokerscope
