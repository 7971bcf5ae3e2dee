#include "ui/shell/main_window.h"

#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/pages/cluster/cluster_page.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/groups_controller.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/proxy/proxy_bar.h"
#include "ui/pages/traffic/traffic_controller.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/shell/clipboard_actions.h"
#include "ui/shell/connection_message_bar.h"
#include "ui/shell/file_launcher.h"
#include "ui/shell/help_window.h"
#include "ui/shell/history_guard.h"
#include "ui/shell/message_actions.h"
#include "ui/shell/page_list.h"
#include "ui/shell/paste_filter.h"
#include "ui/shell/settings_dialog.h"
#include "ui/shell/source_switcher.h"
#include "ui/style/application_style.h"
#include "ui/style/fonts.h"
#include "ui/widgets/behaviour/accessible_steps.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/behaviour/page_focus.h"
#include "ui/widgets/page_rail.h"
#include "ui/workspace/connection_bar.h"
#include "ui/workspace/payload_setup.h"
#include "ui/workspace/save_dialog.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QDialog>
#include <QDragEnterEvent>
#include <QDropEvent>
#include <QEvent>
#include <QFileDialog>
#include <QGridLayout>
#include <QKeyEvent>
#include <QKeySequence>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QMimeData>
#include <QMouseEvent>
#include <QPushButton>
#include <QStackedWidget>
#include <QThreadPool>
#include <QVBoxLayout>

namespace brokerscope {

namespace {

constexpr QSize kFirstSize(1440, 900);
constexpr ExchangeStoreLimits kKeptOfARun{.count = 1'000'000};

}  // namespace

MainWindow::MainWindow(std::shared_ptr<const SchemaRegistry> registry, WindowSettings settings)
    : m_registry(registry ? std::move(registry)
                          : std::shared_ptr<const SchemaRegistry>(std::shared_ptr<void>(), &SchemaRegistry::embedded()))
    , m_settings(std::move(settings))
    , m_context(*m_registry, m_settings.limits)
    , m_workbench(std::make_shared<ExchangeStore>(kKeptOfARun)) {
    installAccessibleViews();
    setWindowIcon(applicationIcon());
    setObjectName(QStringLiteral("window"));
    m_sizes = new KeptSizes(m_settings.layouts, *this);
    m_actions = new Actions(*this);
    m_actions->setShortcuts(m_settings.shortcuts);
    m_quickGo = new QuickGo(this);
    m_quickGo->setShortcutHint(m_actions->keys(ActionId::QuickGo));
    m_bar = new ConnectionBar(*m_actions, *m_quickGo, this);
    m_rail = new PageRail(this);
    m_pages = new QStackedWidget(this);
    m_status = new StatusLine(this);
    m_workspace = new Workspace(
        m_context, [this] { return controller(page()).location(); }, this);
    m_session = std::make_unique<ClusterSession>(m_workbench, m_registry, m_settings, *m_bar);
    m_session->setParent(this);
    auto* content = new QVBoxLayout;
    m_pageContext = std::make_unique<PageContext>(
        PageContext{*this, m_workbench, m_context, *m_actions, *m_workspace, *m_session, *m_status, *content});
    m_pageContext->payloads = std::make_shared<PayloadSetup>(*m_pageContext, m_context, m_settings);
    setUpLayout(content);
    setUpPages();
    content->addWidget(m_pages, 1);
    m_launcher = new FileLauncher(*m_pageContext, cluster().start());
    setUpFrameActions();
    setUpViewActions();
    setUpSourceActions();
    setUpSession();
    restore();
}

// Pages work with the workbench and the registry, which are members: they go first, each giving up what it is about.
// Trees may still be decoded with the registry on threads of the pool.
MainWindow::~MainWindow() {
    retire();
    QThreadPool::globalInstance()->waitForDone();
}

void MainWindow::retire() {
    if (m_pages == nullptr) {
        return;
    }
    for (QWidget* part : findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        if (part->isWindow()) {
            part->hide();
        }
    }
    hide();
    m_session->blockSignals(true);
    m_workbench.disconnectFromCluster();
    std::unique_ptr<QWidget> pages(std::exchange(m_pages, nullptr));
    delete findChild<SaveDialog*>();
    m_controllers.clear();
    m_session.reset();
    delete std::exchange(m_workspace, nullptr);
    pages.reset();  // the history takes the last exchanges
    m_workbench.exchanges()->evictAll();
}

void MainWindow::setUpLayout(QBoxLayout* content) {
    auto* layout = new QGridLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->setMenuBar(&m_actions->menuBar());
    layout->addWidget(m_bar, 0, 0, 1, 2);
    layout->addWidget(m_rail, 1, 0);
    auto* connection = new ConnectionMessageBar(*m_pageContext);
    connect(connection, &ConnectionMessageBar::reconnectRequested, this, [this] { connectTo(m_settings.bootstrap); });
    content->addWidget(connection);
    m_historyGuard = new HistoryGuard(*m_pageContext);
    content->addWidget(m_historyGuard);
    layout->addLayout(content, 1, 1);
    layout->addWidget(m_status, 2, 0, 1, 2);
    layout->setRowStretch(1, 1);
    layout->setColumnStretch(1, 1);
    setAcceptDrops(true);
}

void MainWindow::setUpPages() {
    m_controllers = makePageControllers(*m_pageContext);
    m_messages = new MessageActions(*m_pageContext, [this]() -> PageController& { return controller(page()); });
    connect(m_messages, &MessageActions::comparisonCreated, this, &MainWindow::followHexOptions);
    for (const auto& one : m_controllers) {
        m_pages->addWidget(&one->widget());
        m_rail->addPage(pageIcon(one->id()), pageTitle(one->id()));
        connect(one.get(), &PageController::statusChanged, this, &MainWindow::showStatus);
        connect(one.get(), &PageController::destinationsChanged, this, &MainWindow::updateDestinations);
        connect(one.get(), &PageController::comparisonRequested, this,
                [this](const ComparedMessage& before, const ComparedMessage& after) {
                    comparison().compare(before, after);
                });
    }
    connect(m_rail, &PageRail::currentPageChanged, this, [this](int index) {
        if (static_cast<Page>(index) != page()) {
            showPage(static_cast<Page>(index));
        }
    });
    connect(m_workspace, &Workspace::navigated, this, &MainWindow::showLocation);
    connect(m_quickGo, &QuickGo::destinationsWanted, this, &MainWindow::updateDestinations);
    connect(m_quickGo, &QuickGo::explanationWanted, m_workspace, &Workspace::openText);
    connect(m_workspace, &Workspace::configPasted, this,
            [this](const QString& text) { Q_EMIT importWanted({.text = text}); });
    new ClipboardActions(*m_pages, *m_actions);
    new PasteFilter(*this, *m_workspace, *m_quickGo);
}

void MainWindow::setUpSourceActions() {
    m_sources = new SourceSwitcher(*m_pageContext, *m_bar, [this](const Source& source) {
        return std::ranges::any_of(m_controllers,
                                   [&source](const auto& one) { return one->hasUnsavedChanges(source); });
    });
    m_actions->on(ActionId::SaveWorkspace, this, [this] {
        auto* dialog = new SaveDialog(*m_pageContext, m_controllers);
        m_historyGuard->followSave(*dialog);
        dialog->open();
    });
    m_actions->on(ActionId::OpenFiles, this,
                  [this] { openFiles(QFileDialog::getOpenFileNames(this, tr("Open files"))); });
    m_actions->on(ActionId::QuickGo, this, [this] {
        m_quickGo->setFocus(Qt::ShortcutFocusReason);
        m_quickGo->selectAll();
    });
}

void MainWindow::setUpSession() {
    ClusterSession* const session = m_session.get();
    m_actions->on(ActionId::Disconnect, session, [session] { session->disconnectFromCluster(); });
    m_actions->on(ActionId::Refresh, session, [this] { m_workbench.refresh(); });
    connect(session, &ClusterSession::connected, this, &MainWindow::connected);
    connect(session, &ClusterSession::connectFailed, this, &MainWindow::connectFailed);
    connect(session, &ClusterSession::replaced, this, [this] { m_workspace->close(SourceId::Live); });
    connect(session, &ClusterSession::stateChanged, this, [this](ClusterState state, const QString& message) {
        for (const ActionId id : {ActionId::Disconnect, ActionId::Refresh}) {
            m_actions->action(id)->setEnabled(state != ClusterState::Disconnected);
        }
        m_status->setActivity(state == ClusterState::Connecting ? message : tr("Ready"));
        showStatus();
    });
    connect(session, &ClusterSession::exchangesAppended, this, [this] {
        for (const auto& exchange : m_workbench.exchanges()->since(m_counted)) {
            m_counted = exchange->id;
            m_session->monitor().observe(*exchange);
        }
        showStatus();
    });
    Q_EMIT session->stateChanged(ClusterState::Disconnected, {});
    Q_EMIT session->clusterChanged({});
}

void MainWindow::setUpFrameActions() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    const auto openSettings = [this](SettingsDialog::Tab tab) {
        auto* dialog = new SettingsDialog(settings(), *m_actions, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, [this, dialog] {
            const WindowSettings edited = dialog->settings();
            takeLook(edited);
            setHexOptions(edited.hex);
            setLimits(edited.limits);
        });
        dialog->showTab(tab);
        dialog->open();
    };
    on(ActionId::EditSettings, [=] { openSettings(SettingsDialog::Tab::Appearance); });
    on(ActionId::EditShortcuts, [=] { openSettings(SettingsDialog::Tab::Shortcuts); });
    on(ActionId::EditProfiles, [this] { Q_EMIT profilesWanted(); });
    on(ActionId::Quit, &quitAllWindows);
    on(ActionId::ShowAbout, [this] { showAboutBox(*this); });
    on(ActionId::ShowUserGuide, [this] {
        if (m_help == nullptr) {
            m_help = new HelpWindow(this);
        }
        m_help->open(controller(page()).manual());
    });
    on(ActionId::ReadOnly, [this, hasAsked = std::make_shared<bool>(false)] {
        if (!m_session->isReadOnly()) {
            setReadOnly(true);
            m_settings.profile.readOnly = !m_settings.profile.id.isEmpty();
            Q_EMIT locked();
            return;
        }
        setReadOnly(!*hasAsked);
        if (*hasAsked) {
            return;
        }
        auto* box = new QMessageBox(QMessageBox::Warning, tr("Read-only"), tr("Leave read-only mode?"),
                                    QMessageBox::Cancel, this);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->setInformativeText(tr("This window will be able to send requests that modify the cluster."));
        connect(box->addButton(tr("Allow writes"), QMessageBox::AcceptRole), &QPushButton::clicked, this,
                [this, hasAsked] {
                    *hasAsked = true;
                    setReadOnly(false);
                });
        box->setDefaultButton(QMessageBox::Cancel);
        box->open();
    });
}

void MainWindow::setUpViewActions() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    on(ActionId::LargerText, [this] { setFontSize(fontSize() + 1); });
    on(ActionId::SmallerText, [this] { setFontSize(fontSize() - 1); });
    on(ActionId::DesktopText, [this] { setFontSize(0); });
    on(ActionId::NextRowLength, [this] {
        const auto next = std::ranges::upper_bound(kHexRowLengths, m_settings.hex.columns);
        setHexOptions({next != kHexRowLengths.end() ? *next : 0, m_settings.hex.offsets});
    });
    QMenu& rowLengths = m_actions->menuOf(ActionId::NextRowLength);
    QAction* const separator = rowLengths.insertSeparator(m_actions->action(ActionId::NextRowLength));
    const auto offer = [this, &rowLengths, separator](const QString& label, int length) {
        auto* action = new QAction(label, &rowLengths);
        action->setCheckable(true);
        rowLengths.insertAction(separator, action);
        connect(action, &QAction::triggered, this, [this, length] { setHexOptions({length, m_settings.hex.offsets}); });
        connect(&rowLengths, &QMenu::aboutToShow, action,
                [this, action, length] { action->setChecked(m_settings.hex.columns == length); });
    };
    for (const int length : kHexRowLengths) {
        offer(QString::number(length), length);
    }
    offer(tr("Fit to width"), 0);
    on(ActionId::SwitchOffsets, [this] {
        const bool isHex = m_settings.hex.offsets == HexOffsets::Hex;
        setHexOptions({m_settings.hex.columns, isHex ? HexOffsets::Decimal : HexOffsets::Hex});
    });
    for (const auto& [theme, id] : kThemeActions) {
        on(id, [this, theme = theme] { setTheme(theme); });
    }
}

void MainWindow::restore() {
    if (m_settings.geometry.isEmpty() || !restoreGeometry(m_settings.geometry)) {
        resize(firstSize(kFirstSize, *this));
    } else {
        fitToScreen(*this);
    }
    for (const Page page : kPages) {
        int number = 0;
        for (QObject* part : m_pages->widget(static_cast<int>(page))->findChildren<QObject*>()) {
            if (auto* sized = dynamic_cast<HandSized*>(part)) {
                const QString name = QLatin1String(page == Page::Compose ? "%1/view%2" : "%1/part%2")
                                         .arg(pageName(page), QString::number(++number));
                sized->restoreHandState(m_settings.layouts.value(name));
                m_handSized.emplace(name, sized);
            }
        }
    }
    m_launcher->setRecentFiles(m_settings.recentFiles);
    for (const auto& one : m_controllers) {
        one->restore(m_settings);
    }
    setTheme(m_settings.theme);
    followHexOptions();
    showPage(pageNamed(m_settings.page).value_or(Page::Cluster));
}

WindowSettings MainWindow::settings() const {
    WindowSettings settings = m_settings;
    settings.geometry = saveGeometry();
    settings.page = pageName(page());
    settings.layouts = m_sizes->all();
    settings.recentFiles = m_launcher->recentFiles();
    for (const auto& [name, sized] : m_handSized) {
        settings.layouts.insert(name, sized->handState());
    }
    for (const auto& one : m_controllers) {
        one->store(settings);
    }
    return settings;
}

void MainWindow::takeLook(const WindowSettings& other) {
    m_actions->action(notificationAction(other.notifiedGroups))->setChecked(true);
    if (other.recentFiles != m_launcher->recentFiles()) {
        m_launcher->setRecentFiles(other.recentFiles);
    }
    if (other.shortcuts != m_settings.shortcuts) {
        m_settings.shortcuts = other.shortcuts;
        m_actions->setShortcuts(other.shortcuts);
        m_quickGo->setShortcutHint(m_actions->keys(ActionId::QuickGo));
    }
    if (other.theme != m_settings.theme || other.fontSize != m_settings.fontSize) {
        m_settings.fontSize = other.fontSize;
        setTheme(other.theme);
    }
}

void MainWindow::setLimits(const Limits& limits) {
    const bool isOther = changedLimits(limits) != changedLimits(m_settings.limits);
    m_settings.limits = limits;
    m_context.setLimits(limits);
    std::ranges::for_each(m_controllers, &PageController::limitsChanged);
    // They are a property of the connection, so a change of them means connecting anew.
    if (isOther && m_session->state() != ClusterState::Disconnected) {
        m_session->connectTo(m_settings.bootstrap);
    }
}

void MainWindow::connectAs(const Profile& profile) {
    m_workspace->select(SourceId::Live);
    m_session->connectAs(profile);
}

void MainWindow::connectTo(const QString& bootstrap) {
    m_workspace->select(SourceId::Live);
    m_session->connectTo(bootstrap);
}

void MainWindow::setReadOnly(bool readOnly) {
    m_session->setReadOnly(readOnly);
}

void MainWindow::showPage(Page page) {
    m_workspace->go({page});
}

Page MainWindow::page() const {
    return m_workspace->page();
}

void MainWindow::showLocation(const Location& location) {
    PageController& shown = controller(location.page);
    QWidget* const before = shown.widget().focusWidget();
    m_pages->setCurrentWidget(&shown.widget());
    m_rail->setCurrentPage(static_cast<int>(location.page));
    m_status->setPath({});
    focusPage(shown.widget(), before);
    shown.enter(location);
    showStatus();
}

void MainWindow::showStatus() {
    if (m_pages == nullptr) {
        return;  // retired
    }
    const PageController& shown = controller(page());
    const QString files =
        showsSource(page()) && !m_workspace->source().isLive() ? m_workspace->source().fileNames() : QString();
    const QString opened = shown.status().isEmpty() ? files : shown.status();
    m_status->setOpened(opened);
    m_status->setWarnings(opened.isEmpty() ? 0 : shown.warnings());
    const bool awaitsRecovery = !m_session->monitor().message().isEmpty() || m_session->monitor().metadataFailure();
    m_session->monitor().setPolling(m_session->state() == ClusterState::Connected &&
                                    (page() == Page::Cluster || page() == Page::Topics || awaitsRecovery));
    QStringList title{files, m_session->title(), tr("Brokerscope")};
    title.removeAll(QString());
    const int problems = controller(Page::Groups).problemCount();
    m_rail->setCount(static_cast<int>(Page::Groups), problems);
    setWindowTitle((problems > 0 ? tr("(%L1) ").arg(problems) : QString()) + title.join(QStringLiteral(" – ")));
}

void MainWindow::updateDestinations() {
    if (m_quickGo->text().isEmpty()) {
        return;
    }
    std::vector<Destination> all;
    for (const Page page : kPages) {
        all.push_back({pageTitle(page), tr("page"), pageIcon(page), [this, page] { showPage(page); }});
    }
    for (const auto& one : m_controllers) {
        if (one->id() != Page::Reference) {
            one->addDestinations(all);
        }
    }
    for (QAction* action : actions()) {
        if (action->isEnabled() && std::ranges::count(kPages, action->text(), pageTitle) == 0) {
            const QString keys = action->shortcut().toString(QKeySequence::NativeText);
            all.push_back({action->text(), keys.isEmpty() ? tr("command") : keys, QStringLiteral("chevron-right"),
                           [action] { action->trigger(); }});
        }
    }
    controller(Page::Reference).addDestinations(all);  // last, since they are thousands
    m_quickGo->setDestinations(std::move(all));
}

bool MainWindow::isUnused() const {
    return (m_session->isUnused() || m_session->hasOnlyFailed()) && !m_launcher->hasOpenedFile();
}

bool MainWindow::mayClose() {
    QString failedSave;
    for (const auto& controller : m_controllers) {
        failedSave += controller->saveBeforeClosing();
    }
    return m_sources->mayClose(m_historyGuard->countUnsaved(m_session->isClusterGone()), failedSave);
}

void MainWindow::openFiles(const QStringList& paths) {
    if (paths.size() == 1 && !isPipePath(paths.front().toStdString()) && isClientConfigFile(paths.front())) {
        Q_EMIT importWanted({.path = paths.front()});
        return;
    }
    m_workspace->open(paths);
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    const QList<QUrl> urls = event->mimeData()->urls();
    if (std::any_of(urls.begin(), urls.end(), [](const QUrl& url) { return url.isLocalFile(); }) ||
        (urls.isEmpty() && event->mimeData()->hasText() && event->source() == nullptr)) {
        event->acceptProposedAction();
    }
}

void MainWindow::dropEvent(QDropEvent* event) {
    QStringList paths;
    for (const QUrl& url : event->mimeData()->urls()) {
        if (url.isLocalFile()) {
            paths.append(url.toLocalFile());
        }
    }
    if (!paths.isEmpty()) {
        event->acceptProposedAction();
        openFiles(paths);
    } else if (event->mimeData()->hasText()) {
        event->acceptProposedAction();
        m_workspace->openText(event->mimeData()->text());
    }
}

// Paste gets here only if the focus has no use for it. A shortcut would compete with those of text fields and forms.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Paste)) {
        m_actions->action(ActionId::PasteHex)->trigger();
    } else {
        QWidget::keyPressEvent(event);
    }
}

void MainWindow::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::BackButton || event->button() == Qt::ForwardButton) {
        m_workspace->step(event->button() == Qt::BackButton ? -1 : 1);
    }
}

void MainWindow::setTheme(Theme theme) {
    m_settings.theme = theme;
    applyStyle(*static_cast<QApplication*>(QCoreApplication::instance()), theme, fontSize());
    for (const auto& [each, id] : kThemeActions) {
        m_actions->action(id)->setChecked(each == theme);
    }
}

void MainWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::ThemeChange && m_settings.theme == Theme::System && m_pages != nullptr) {
        setTheme(Theme::System);
    }
    QWidget::changeEvent(event);
}

// All that are there now; the one that shows records of a request is made later, and takes over those of the request.
void MainWindow::setHexOptions(const HexOptions& options) {
    m_settings.hex = options;
    m_actions->action(ActionId::SwitchOffsets)->setChecked(options.offsets == HexOffsets::Decimal);
    for (HexView* view : findChildren<HexView*>()) {
        view->setOptions(options);
    }
}

int MainWindow::fontSize() const {
    return m_settings.fontSize > 0 ? std::clamp(m_settings.fontSize, kSmallestFontSize, kLargestFontSize)
                                   : desktopFontSize();
}

void MainWindow::setFontSize(int pixels) {
    m_settings.fontSize = pixels > 0 ? std::clamp(pixels, kSmallestFontSize, kLargestFontSize) : 0;
    setTheme(m_settings.theme);
}

void MainWindow::followHexOptions() {
    setHexOptions(m_settings.hex);
    for (BytesPane* bytes : findChildren<BytesPane*>()) {
        connect(bytes, &BytesPane::optionsChosen, this, &MainWindow::setHexOptions, Qt::UniqueConnection);
    }
}

ComparisonWindow& MainWindow::comparison() {
    return m_messages->comparison();
}

ReplayWindow& MainWindow::replay() {
    return dynamic_cast<TrafficController&>(controller(Page::Traffic)).replay();
}

GroupsLink& MainWindow::groupsLink() const {
    return dynamic_cast<GroupsController&>(controller(Page::Groups)).link();
}

ClusterPage& MainWindow::cluster() const {
    return dynamic_cast<ClusterPage&>(controller(Page::Cluster).widget());
}

ComposePage& MainWindow::compose() const {
    return dynamic_cast<ComposePage&>(controller(Page::Compose).widget());
}

TrafficPage& MainWindow::traffic() const {
    return dynamic_cast<TrafficPage&>(controller(Page::Traffic).widget());
}

GroupsPage& MainWindow::groups() const {
    return dynamic_cast<GroupsPage&>(controller(Page::Groups).widget());
}

TopicsPage& MainWindow::topics() const {
    return dynamic_cast<TopicsPage&>(controller(Page::Topics).widget());
}

FilesPage& MainWindow::files() const {
    return dynamic_cast<FilesPage&>(controller(Page::Files).widget());
}

ReferencePage& MainWindow::reference() const {
    return dynamic_cast<ReferencePage&>(controller(Page::Reference).widget());
}

ProxyBar& MainWindow::proxy() const {
    return *traffic().findChild<ProxyBar*>();
}

}  // namespace brokerscope
