#include "ui/shell/main_window.h"

#include "core/workbench/client_settings.h"
#include "core/workbench/connecting/profile_import.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/cluster/cluster_page.h"
#include "ui/pages/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/entity_directory.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/history/request_history.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/proxy/proxy_page.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/pages/traffic/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/shell/actions.h"
#include "ui/shell/broker_address_bar.h"
#include "ui/shell/combo_paste_filter.h"
#include "ui/shell/connection_bar.h"
#include "ui/shell/connection_monitor.h"
#include "ui/shell/destinations.h"
#include "ui/shell/file_launcher.h"
#include "ui/shell/groups_link.h"
#include "ui/shell/proxy_link.h"
#include "ui/shell/quick_go.h"
#include "ui/shell/status_line.h"
#include "ui/shell/window_title.h"
#include "ui/style/application_style.h"
#include "ui/style/icons.h"
#include "ui/widgets/first_size.h"
#include "ui/widgets/kept_sizes.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/page_focus.h"
#include "ui/widgets/page_rail.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QGridLayout>
#include <QKeyEvent>
#include <QMenuBar>
#include <QMimeData>
#include <QStackedWidget>
#include <QTableView>
#include <QThreadPool>
#include <QUrl>

#include <algorithm>
#include <utility>

namespace brokerscope {

namespace {

constexpr QSize kFirstSize(1440, 900);
const QString kReferenceState = QStringLiteral("reference/state");
const QString kTrafficState = QStringLiteral("traffic/state");
const QString kProxyState = QStringLiteral("proxy/state");
const QString kEnvironment = QStringLiteral("compose/environment");
constexpr ExchangeStoreLimits kKeptOfARun{.count = 1'000'000};

}  // namespace

MainWindow::MainWindow(std::shared_ptr<const SchemaRegistry> registry, WindowSettings settings)
    : m_registry(registry ? std::move(registry)
                          : std::shared_ptr<const SchemaRegistry>(std::shared_ptr<void>(), &SchemaRegistry::embedded()))
    , m_settings(std::move(settings))
    , m_context(*m_registry, m_settings.limits)
    , m_workbench(std::make_shared<ExchangeStore>(kKeptOfARun)) {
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
    m_cluster = new ClusterPage(m_workbench, *m_registry, this);
    m_compose = new ComposePage(m_workbench, m_context, this);
    m_directory = new EntityDirectory(m_workbench, m_compose->draft());
    m_traffic = new TrafficPage(m_context, m_workbench.exchanges(), this);
    m_groups = new GroupsPage(*m_registry, this);
    m_groupsLink = new GroupsLink(m_workbench, m_context, *m_groups, this);
    m_topics = new TopicsPage(m_workbench, m_context, this);
    m_files = new FilesPage(m_context, this);
    m_reference = new ReferencePage(*m_registry, this);
    m_proxy = new ProxyPage(m_workbench, m_context, this);
    m_monitor = new ConnectionMonitor(m_workbench, this);
    m_launcher = new FileLauncher(*this, *m_actions);
    setUpLayout();
    setUpActions();
    setUpPages();
    setUpTopics();
    setUpFiles();
    setUpReference();
    linkProxyPage(*this, *m_actions);
    setUpWorkbench();
    showState(ClusterState::Disconnected, {});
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
    ++m_attempt;
    m_workbench.disconnect(this);
    delete std::exchange(m_monitor, nullptr);
    m_workbench.disconnectFromCluster();
    delete std::exchange(m_groupsLink, nullptr);
    delete std::exchange(m_replay, nullptr);
    delete std::exchange(m_pages, nullptr);
    m_workbench.exchanges()->evictAll();
}

void MainWindow::setUpLayout() {
    for (QWidget* page :
         QWidgetList{m_cluster, m_compose, m_traffic, m_groups, m_topics, m_files, m_reference, m_proxy}) {
        m_pages->addWidget(page);
    }
    for (const Page page : kPages) {
        m_rail->addPage(pageIcon(page), pageTitle(page));
    }
    auto* layout = new QGridLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->setMenuBar(&m_actions->menuBar());
    layout->addWidget(m_bar, 0, 0, 1, 2);
    layout->addWidget(m_rail, 1, 0);
    auto* content = new QVBoxLayout;
    auto* addresses = new BrokerAddressBar(*m_monitor, this);
    connect(addresses, &BrokerAddressBar::reconnectRequested, this, [this] { connectTo(m_settings.bootstrap); });
    content->addWidget(addresses);
    content->addWidget(&m_proxy->pausedBar());
    content->addWidget(m_pages, 1);
    layout->addLayout(content, 1, 1);
    layout->addWidget(m_status, 2, 0, 1, 2);
    layout->setRowStretch(1, 1);
    layout->setColumnStretch(1, 1);
}

void MainWindow::setUpPages() {
    connect(m_rail, &PageRail::currentPageChanged, this, [this](int page) { showPage(static_cast<Page>(page)); });
    new Destinations(*this, *m_quickGo, *m_directory);
    connect(m_directory, &EntityDirectory::changed, m_compose, &ComposePage::renewExample);
    connect(m_cluster, &ClusterPage::composeWanted, this, [this](int apiKey) {
        showPage(Page::Compose);
        m_compose->chooseApi(apiKey);
    });
    connect(m_cluster, &ClusterPage::connectRequested, this, &MainWindow::connectTo);
    connect(m_cluster, &ClusterPage::profilesRequested, this, &MainWindow::profilesWanted);
    connect(m_cluster, &ClusterPage::disconnectRequested, m_actions->action(ActionId::Disconnect), &QAction::trigger);
    connect(m_cluster, &ClusterPage::exchangeWanted, this, [this](const std::shared_ptr<const Exchange>& exchange) {
        showPage(Page::Traffic);
        m_traffic->sources().showLive();
        m_traffic->background().setChecked(true);
        m_traffic->choose(exchange->id);
    });
    connect(m_traffic, &TrafficPage::composeWanted, this, &MainWindow::openInCompose);
    connect(m_compose, &ComposePage::exchangeOpened, &m_compose->collection(), &CollectionPanel::forgetFile);
    connect(m_compose, &ComposePage::editingBytesChanged, m_actions->action(ActionId::EditBytes), &QAction::setChecked);
    QAction* connectAction = m_actions->action(ActionId::Connect);
    connect(m_compose, &ComposePage::connectWanted, connectAction, &QAction::trigger);
    connect(m_traffic, &TrafficPage::connectWanted, connectAction, &QAction::trigger);
    connect(m_compose, &ComposePage::pathHovered, m_status, &StatusLine::setPath);
    connect(m_traffic, &TrafficPage::pathHovered, m_status, &StatusLine::setPath);
    connect(m_groups, &GroupsPage::pathHovered, m_status, &StatusLine::setPath);
    connect(m_groups, &GroupsPage::actionWanted, connectAction, &QAction::trigger);
}

void MainWindow::setUpFiles() {
    setAcceptDrops(true);
    new ComboPasteFilter(*this);
    const auto on = [this](ActionId id, void (FilesPage::*handler)()) {
        m_actions->on(id, this, [this, handler] {
            showPage(Page::Files);
            (m_files->*handler)();
        });
    };
    on(ActionId::OpenFiles, &FilesPage::askForFiles);
    on(ActionId::OpenFolder, &FilesPage::askForFolder);
    on(ActionId::PasteHex, &FilesPage::paste);
    connect(m_files, &FilesPage::pathHovered, m_status, &StatusLine::setPath);
    connect(m_files, &FilesPage::statusChanged, this, &MainWindow::showStatus);
    connect(&m_traffic->sources(), &TrafficSources::chosen, this, &MainWindow::showStatus);
    connect(&m_traffic->sources(), &TrafficSources::grew, this, &MainWindow::showStatus);
    connect(m_groupsLink, &GroupsLink::sourceChanged, this, &MainWindow::showStatus);
    connect(&m_topics->picker(), &TopicPicker::chosenChanged, this, &MainWindow::showStatus);
    connect(m_files, &FilesPage::troublesFound, this, [this] { showPage(Page::Files); });
    connect(m_files, &FilesPage::captureWanted, this, [this](const QStringList& paths) {
        showPage(Page::Traffic);
        m_traffic->openCapture(paths);
    });
    connect(m_files, &FilesPage::segmentsListed, this, [this](const QString& folder) {
        // Opening chooses a topic, which would end what is read there.
        if (!m_topics->hasReading()) {
            m_topics->open(folder);
        }
    });
}

void MainWindow::setUpWorkbench() {
    connect(&m_workbench, &Workbench::stateChanged, this, &MainWindow::showState);
    connect(&m_workbench, &Workbench::clusterChanged, this, &MainWindow::showCluster);
    const auto takeExchanges = [this] {
        for (const auto& exchange : m_workbench.exchanges()->since(m_counted)) {
            m_counted = exchange->id;
            m_warnings += hasProblem(*exchange) ? 1 : 0;
            m_monitor->observe(*exchange);
        }
        m_traffic->takeNew();
        showStatus();
    };
    connect(&m_workbench, &Workbench::exchangesAppended, this, takeExchanges);
    connect(m_proxy, &ProxyPage::exchangesAppended, this, takeExchanges);
    connect(m_monitor, &ConnectionMonitor::healthChanged, this, [this] {
        if (m_state == ClusterState::Connected) {
            m_bar->setHealth(m_monitor->health(), m_monitor->summary());
            m_cluster->showOutage(m_monitor->health() == StatusKind::Error ? m_monitor->message() : QString());
        }
    });
    connect(m_status, &StatusLine::warningsClicked, this, [this] {
        if (page() != Page::Traffic) {
            m_traffic->sources().showLive();
        }
        showPage(Page::Traffic);
        m_traffic->showWarnings();
    });
}

void MainWindow::restore() {
    if (m_settings.geometry.isEmpty() || !restoreGeometry(m_settings.geometry)) {
        resize(firstSize(kFirstSize, *this));
    }
    for (const Page page : kPages) {
        int number = 0;
        for (QObject* part : m_pages->widget(static_cast<int>(page))->findChildren<QObject*>()) {
            if (auto* sized = dynamic_cast<HandSized*>(part)) {
                const QString name = QLatin1String(page == Page::Compose ? "%1/pane%2" : "%1/part%2")
                                         .arg(pageName(page), QString::number(++number));
                sized->restoreHandState(m_settings.layouts.value(name));
                m_handSized.emplace(name, sized);
            }
        }
    }
    m_reference->restoreState(m_settings.layouts.value(kReferenceState));
    m_traffic->tools().restoreState(m_settings.layouts.value(kTrafficState));
    m_proxy->restoreState(m_settings.layouts.value(kProxyState));
    m_cluster->setAddress(m_settings.bootstrap);
    m_launcher->setRecentFiles(m_settings.recentFiles);
    if (!m_settings.dataFolder.isEmpty()) {
        m_compose->history().open(m_settings.dataFolder + QStringLiteral("/history.bsrec"));
        m_compose->keptDrafts().open(m_settings.dataFolder + QStringLiteral("/drafts.jsonl"));
    }
    m_compose->collection().preferEnvironment(m_settings.profile.name.isEmpty()
                                                  ? QString::fromUtf8(m_settings.layouts.value(kEnvironment))
                                                  : m_settings.profile.environment);
    if (!m_settings.collection.isEmpty()) {
        m_compose->collection().open(m_settings.collection);
    }
    setTheme(m_settings.theme);
    setLimits(m_settings.limits);
    setHexOptions(m_settings.hex);
    for (BytesPane* bytes : findChildren<BytesPane*>()) {
        connect(bytes, &BytesPane::optionsChosen, this, &MainWindow::setHexOptions);
    }
    const auto shown =
        std::find_if(kPages.begin(), kPages.end(), [this](Page page) { return pageName(page) == m_settings.page; });
    showPage(shown == kPages.end() ? Page::Cluster : *shown);
}

WindowSettings MainWindow::settings() const {
    WindowSettings settings = m_settings;
    settings.geometry = saveGeometry();
    settings.page = pageName(page());
    settings.layouts = m_sizes->all();
    settings.recentFiles = m_launcher->recentFiles();
    settings.collection = m_compose->collection().path();
    for (const auto& [name, sized] : m_handSized) {
        settings.layouts.insert(name, sized->handState());
    }
    if (const QComboBox& box = m_compose->collection().environment();
        box.count() > 0 && settings.profile.name.isEmpty()) {
        settings.layouts.insert(kEnvironment, box.currentData().toByteArray());
    }
    settings.layouts.insert(kReferenceState, m_reference->state());
    settings.layouts.insert(kProxyState, m_proxy->state());
    settings.layouts.insert(kTrafficState, m_traffic->tools().state());
    return settings;
}

void MainWindow::connectAs(const Profile& profile) {
    if (profile == m_settings.profile && profile.bootstrap == m_settings.bootstrap &&
        m_state == ClusterState::Connected) {
        return;
    }
    const bool isLockedByHand = m_readOnly && !m_settings.profile.readOnly;
    m_settings.profile = profile;
    m_compose->collection().preferEnvironment(profile.environment);
    setReadOnly(profile.readOnly || isLockedByHand);
    connectTo(profile.bootstrap);
}

void MainWindow::connectTo(const QString& bootstrap) {
    m_cluster->setAddress(bootstrap);
    Profile profile = bootstrap == m_settings.profile.bootstrap ? m_settings.profile : Profile();
    profile.bootstrap = bootstrap;
    auto read = profile.clusterSettings();
    if (!read) {
        const QString sentence = QString::fromStdString(read.error().text());
        showPage(Page::Cluster);
        m_cluster->showUnreadableAddress(sentence, read.error().id == MessageId::InvalidValue);
        Q_EMIT connectFailed(sentence);
        return;
    }
    m_settings.bootstrap = bootstrap;
    const SecuritySettings& security = securityOf(*read);
    const bool skipsLogin = security.skipsLogin;
    m_bar->setSecurity(security);
    leaveCluster();
    m_monitor->reset();
    m_bar->setProfile(profile.name, profile.colour);
    m_bar->setCluster(bootstrap, {});
    ClusterSettings settings = std::move(*read);
    m_monitor->applyMappings(settings);
    settings.readOnly = m_readOnly;
    settings.registry = m_registry;
    settings.limits = m_settings.limits;
    m_groupsLink->setCluster({});
    // Of another cluster nothing may stand under this one's name.
    if (settings.bootstrap != m_workbench.settings().bootstrap) {
        m_groupsLink->forgetCluster();
        showCluster({});
    }
    m_cluster->beginConnecting(bootstrap);
    m_announcing = true;
    const std::uint64_t attempt = ++m_attempt;
    // Without the login a SASL listener closes the connection at Metadata. reachCluster() reports no states.
    const auto connecting =
        skipsLogin ? m_workbench.reachCluster(std::move(settings)) : m_workbench.connectToCluster(std::move(settings));
    if (skipsLogin) {
        showState(ClusterState::Connecting, tr("Connecting…"));
    }
    whenDone(connecting, this, [this, attempt, skipsLogin](const Result<ClusterView>& view) {
        if (attempt != m_attempt) {
            return;
        }
        const QString problem = view ? QString() : QString::fromStdString(view.error().text());
        if (skipsLogin) {
            showState(view ? ClusterState::Connected : ClusterState::Failed, problem);
        }
        if (!view) {
            m_announcing = false;
            showCluster({});
            Q_EMIT connectFailed(problem);
        } else if (skipsLogin) {
            m_bar->setCluster(m_settings.bootstrap,
                              tr("Authentication skipped: send SaslHandshake and SaslAuthenticate"));
            showPage(Page::Compose);
        }
    });
}

// What was meant for one cluster must not reach another.
void MainWindow::leaveCluster() {
    m_proxy->stop();
    m_compose->collection().leaveCluster();
    m_compose->tools().leaveCluster();
    if (m_replay != nullptr) {
        m_replay->leaveCluster();
    }
}

void MainWindow::disconnectFromCluster() {
    leaveCluster();
    ++m_attempt;
    m_announcing = false;
    m_workbench.disconnectFromCluster();
    // Not only once the network thread has heard of it: what is done next must not connect again.
    showState(ClusterState::Disconnected, {});
}

void MainWindow::setReadOnly(bool readOnly) {
    m_readOnly = readOnly;
    m_bar->setReadOnly(readOnly);
    m_workbench.setReadOnly(readOnly);
    m_proxy->setReadOnly(readOnly);
}

void MainWindow::takeLook(const WindowSettings& other) {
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
    m_traffic->readAgain();
    // They are a property of the connection, so a change of them means connecting anew.
    if (isOther && m_state != ClusterState::Disconnected) {
        connectTo(m_settings.bootstrap);
    }
}

void MainWindow::showState(ClusterState state, const QString& sentence) {
    if (state == ClusterState::Failed && m_state == ClusterState::Disconnected) {
        return;  // the end of an attempt that was given up
    }
    if (m_state == ClusterState::Connected && !m_announcing &&
        (state == ClusterState::Failed || state == ClusterState::Connected)) {
        if (state == ClusterState::Failed) {
            m_monitor->reportRefreshFailure(sentence);
        }
        return;  // the result of a refresh: the cluster remains that of the window
    }
    m_state = state;
    for (const ActionId id : {ActionId::Disconnect, ActionId::Refresh}) {
        m_actions->action(id)->setEnabled(state != ClusterState::Disconnected);
    }
    m_bar->setState(state, sentence);
    m_compose->setState(state);
    m_proxy->setConnected(state == ClusterState::Connected);
    m_cluster->setState(state, sentence);
    m_status->setActivity(state == ClusterState::Connecting ? sentence : tr("Ready"));
    if (state == ClusterState::Disconnected) {
        showCluster({});
    }
    showStatus();
}

void MainWindow::showCluster(const ClusterView& view) {
    if (!m_monitor->setSnapshot(view.snapshot)) {
        return;
    }
    m_cluster->setCluster(view);
    m_directory->setCluster(view);
    m_compose->setCluster(view);
    m_traffic->setCluster(view);
    m_topics->setCluster(view);
    const QString answering = view.snapshot ? QString::fromStdString(view.snapshot->answeredBy.toString()) : QString();
    // It is the same cluster when another of its addresses answers a refresh: a watch and its recording go on.
    if (m_announcing || answering.isEmpty() || m_clusterName.isEmpty()) {
        m_clusterName = answering;
    }
    m_groupsLink->setCluster(m_clusterName, view.snapshot ? view.snapshot->clusterId : std::string());
    if (m_replay != nullptr) {
        m_replay->setCluster(m_clusterName);
    }
    if (view.snapshot) {
        m_bar->setCluster(answering, clusterSummary(*m_registry, view));
        // Only now does every page know the cluster.
        if (std::exchange(m_announcing, false)) {
            Q_EMIT connected(view);
        }
    }
}

void MainWindow::showStatus() {
    if (m_pages == nullptr) {
        return;  // retired
    }
    const TrafficSources& sources = m_traffic->sources();
    const QString opened = page() == Page::Files     ? m_files->status()
                           : page() == Page::Traffic ? sources.status()
                                                     : QString();
    m_status->setStatus(m_workbench.exchanges()->status());
    m_status->setOpened(opened);
    m_status->setWarnings(opened.isEmpty() ? m_warnings : page() == Page::Traffic ? sources.warnings() : 0);
    m_monitor->setPolling(m_state == ClusterState::Connected && (page() == Page::Cluster || page() == Page::Topics));

    const bool isOfProfile = !m_settings.profile.name.isEmpty() && m_settings.bootstrap == m_settings.profile.bootstrap;
    const QString address = m_state != ClusterState::Disconnected ? m_settings.bootstrap : QString();
    setWindowTitle(windowTitleOf(*this, isOfProfile ? m_settings.profile.name : address));
}

bool MainWindow::isUnused() const {
    return m_attempt == 0 && !m_launcher->hasOpenedFile();
}

void MainWindow::openInCompose(const std::shared_ptr<const Exchange>& exchange) {
    showPage(Page::Compose);
    m_compose->openExchange(exchange);
}

void MainWindow::openFiles(const QStringList& paths) {
    if (paths.size() == 1 && isClientConfigFile(paths.front())) {
        Q_EMIT importWanted(paths.front());
        return;
    }
    showPage(Page::Files);
    m_files->open(paths);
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
        showPage(Page::Files);
        m_files->openText(event->mimeData()->text());
    }
}

// Paste gets here only if the focus has no use for it. A shortcut would compete with those of text fields and forms.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Paste)) {
        showPage(Page::Files);
        m_files->paste();
    } else {
        QWidget::keyPressEvent(event);
    }
}

void MainWindow::showPage(Page page) {
    QWidget* const before = m_pages->widget(static_cast<int>(page))->focusWidget();
    m_pages->setCurrentIndex(static_cast<int>(page));
    m_rail->setCurrentPage(static_cast<int>(page));
    m_status->setPath({});
    showStatus();
    focusPage(*m_pages->currentWidget(), before);
    if (page == Page::Groups) {
        m_groupsLink->pageShown(m_traffic->sources().paths());
    }
}

Page MainWindow::page() const {
    return static_cast<Page>(m_pages->currentIndex());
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

}  // namespace brokerscope
