#include "ui/pages/traffic/traffic_controller.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/local_clock.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "core/workbench/recordings/exchange_export.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/proxy/fault_rules_panel.h"
#include "ui/pages/traffic/proxy/paused_request_bar.h"
#include "ui/pages/traffic/proxy/proxy_bar.h"
#include "ui/pages/traffic/proxy/rule_file.h"
#include "ui/pages/traffic/traffic_selection.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/findings_panel.h"
#include "ui/parts/group_words.h"
#include "ui/parts/log_excerpt_view.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/edit_copy_action.h"
#include "ui/workspace/object_menu.h"
#include "ui/workspace/save_dialog.h"

#include <QAction>
#include <QDialog>
#include <QMenu>
#include <QPushButton>
#include <QTableView>
#include <QUndoStack>

namespace brokerscope {

namespace {

const QString kTrafficState = QStringLiteral("traffic/state");

}  // namespace

TrafficController::TrafficController(PageContext& context)
    : PageController(Page::Traffic, ActionId::ShowTraffic, context)
    , m_page(new TrafficPage(context.reading, context.workbench.exchanges(), &context.window))
    , m_proxy(new ProxyBar(context.workbench, context.reading, m_page))
    , m_rulesNotice(new MessageBar(&context.window)) {
    addProxy();
    addActions();
    addLinks();
    const ClusterSession* session = &context.session;
    connect(session, &ClusterSession::clusterChanged, m_page, &TrafficPage::setCluster);
    connect(session, &ClusterSession::exchangesAppended, m_page, &TrafficPage::takeNew);
    connect(session, &ClusterSession::proxyStarted, m_page, &TrafficPage::expectClients);
    connect(m_page, &TrafficPage::connectWanted, this, &TrafficController::requestConnect);
    connect(m_page, &TrafficPage::pathHovered, &context.status, &StatusLine::setPath);
    connect(&m_page->sources(), &TrafficSources::grew, this, &PageController::statusChanged);
    connect(&m_page->sources(), &TrafficSources::grew, this, &TrafficController::selectPending);
    connect(&m_page->tools().changes(), &QUndoStack::indexChanged, &m_page->exchange(),
            &ExchangePane::clearBookmarkChanges);
    connect(&context.status, &StatusLine::warningsClicked, m_page, &TrafficPage::showWarnings);
    connect(&context.workspace, &Workspace::changed, this, [this, &context] {
        if (context.workspace.source().isLive() && !isShown()) {
            enter({id()});  // the proxy's traffic is analysed while the page is hidden
        }
    });
    connect(&context.workspace, &Workspace::feedReplaced, this, &TrafficController::replaceFeed);
    connect(&context.workspace, &Workspace::pipeFailed, this, [this](const QString& message) {
        go({id()});
        m_page->messages().showMessage(StatusKind::Error, message);
    });
    connect(m_page, &TrafficPage::replayWanted, this, [this](const Exchanges& exchanges, const QString& from) {
        replay().setExchanges(exchanges, from);
        replay().show();
        replay().raise();
        replay().activateWindow();
    });
}

void TrafficController::addProxy() {
    PageContext& shared = context();
    ClusterSession* const session = &shared.session;
    m_page->addProxy(m_proxy, &m_proxy->details());
    shared.notices.addWidget(&m_proxy->pausedBar());
    shared.notices.addWidget(m_rulesNotice);
    m_rulesNotice->hideCloseButton();
    m_proxy->pausedBar().setEditedFrameSource([&shared] { return shared.composedFrame(); });
    connect(session, &ClusterSession::leaving, this, [this] {
        m_proxy->stop();
        m_page->model().endRun(localTimeMs());
    });
    connect(session, &ClusterSession::readOnlyChanged, m_proxy, &ProxyBar::setReadOnly);
    connect(session, &ClusterSession::stateChanged, this,
            [this](ClusterState state) { m_proxy->setConnected(state == ClusterState::Connected); });
    connect(&session->monitor(), &ConnectionMonitor::healthChanged, this, [this, session] {
        if (session->monitor().health() == StatusKind::Ok &&
            m_proxy->messages().cause().toStdString() == m_proxy->status().outage) {
            m_proxy->messages().clear();
        }
    });
    connect(&shared.workspace, &Workspace::changed, this, &TrafficController::showProxyNotices);
    connect(m_proxy, &ProxyBar::statusChanged, this, &TrafficController::showProxyNotices);
    connect(m_proxy, &ProxyBar::exchangesAppended, session, &ClusterSession::exchangesAppended);
    connect(m_proxy, &ProxyBar::started, session, &ClusterSession::proxyStarted);
    connect(m_proxy, &ProxyBar::runStarted, m_page, &TrafficPage::startRun);
    connect(m_proxy, &ProxyBar::connectWanted, this, &TrafficController::requestConnect);
    connect(&m_proxy->pausedBar(), &PausedRequestBar::composeWanted, this,
            [this](const std::shared_ptr<const Exchange>& exchange) {
                go({Page::Compose, {.exchange = exchange}, -1, {{QStringLiteral("paused"), true}}});
            });
    connect(&m_page->model(), &TrafficModel::clientsChanged, this, [this] {
        const std::vector<TrafficClient>& clients = m_page->model().clients();
        m_proxy->rules().selectClient(clients.size() == 1 ? QString::fromStdString(clients.front().clientId)
                                                          : QString());
    });
}

void TrafficController::showProxyNotices() {
    const bool isBarInView = isShown() && context().workspace.source().isLive();
    m_proxy->pausedBar().setMenuInView(isBarInView);
    const std::size_t count = m_proxy->isRunning() && !isBarInView ? m_proxy->activeRuleCount() : 0;
    const QString text =
        tr("The proxy is injecting faults: %1.").arg(countText(count, tr("active rule"), tr("active rules")));
    if (count == 0) {
        m_rulesNotice->clear();
    } else if (m_rulesNotice->cause() != text) {
        m_rulesNotice->showMessage(StatusKind::Warning, text);
        connect(m_rulesNotice->addAction(tr("Show rules")), &QPushButton::clicked, this, [this] {
            showProxy();
            m_proxy->showRules();
        });
    }
}

void TrafficController::showProxy() {
    go({.page = id(), .source = SourceId::Live});
    m_proxy->focusToggle();
}

void TrafficController::copyReport() {
    if (const auto exchange = m_page->exchange().chosen()) {
        m_copying.copyReport(context().reading, m_page->model().withMarks(exchange));
    } else {
        m_page->messages().showMessage(StatusKind::Info, tr("Select an exchange to copy it as a report."));
    }
}

void TrafficController::addActions() {
    context().actions.on(ActionId::ShowProxy, this, [this] { showProxy(); });
    whenShown(ActionId::ClearTraffic, [this] { m_page->clear(); });
    whenShown(ActionId::OpenInCompose, [this] { m_page->openInCompose(); });
    whenShown(ActionId::SendAgain, [this] {
        if (const auto exchange = m_page->exchange().chosenAsShown();
            exchange != nullptr && m_page->table().currentIndex().isValid()) {
            go({Page::Compose, {.exchange = exchange}, -1, {{QStringLiteral("send"), true}}});
        }
    });
    whenShown(ActionId::CopySummary, [this] { copyReport(); });
    on(ActionId::ShowFindings, [this] { m_page->showFindings(); });
    QMenu& menu = m_page->tools().rowMenu();
    QAction* const ownEntries = menu.insertSeparator(menu.actions().constFirst());
    for (const ActionId id :
         {ActionId::SendAgain, ActionId::ChooseForComparison, ActionId::CompareWithChosen, ActionId::CopySummary}) {
        menu.insertAction(ownEntries, context().actions.action(id));
    }
    menu.addAction(tr("Save to collection"), this, [this] {
        if (auto exchanges = m_page->selection().selectedExchanges(); !exchanges.empty()) {
            context().saveToCollection(std::move(exchanges));
        }
    });
    on(ActionId::FilterTraffic, [this] { m_page->focusFilter(); });
    on(ActionId::PinExchange, [this] { m_page->tools().togglePin(); });
    on(ActionId::NoteExchange, [this] { m_page->tools().askForNote(); });
    for (const ActionId action : {ActionId::NextError, ActionId::PreviousError}) {
        context().actions.on(action, this, [this, action] {
            // Files steps through its own problems.
            const Workspace& workspace = context().workspace;
            if (workspace.page() != Page::Files &&
                (workspace.source().isLive() || workspace.source().files.hasExchanges())) {
                go({id()});
                m_page->tools().stepToProblem(action == ActionId::PreviousError);
            }
        });
    }
    for (const auto& [id, own] : {std::pair{ActionId::FollowTraffic, &m_page->tools().following()},
                                  std::pair{ActionId::GroupTraffic, &m_page->tools().grouping()}}) {
        on(id, [own = own] { own->trigger(); });
        context().actions.action(id)->setChecked(own->isChecked());
        connect(own, &QAction::toggled, context().actions.action(id), &QAction::setChecked);
    }
    on(ActionId::EditColourRules, [this] { m_page->tools().askForRules(); });
    on(ActionId::ChooseColumns, [this] { m_page->tools().askForColumns(); });
    on(ActionId::ExportTraffic, [this] { m_page->exports().askForForm(); });
    on(ActionId::ShowStatistics, [this] { m_page->tools().showStatistics(); });
    on(ActionId::SaveRecording, [this] { m_page->exports().askForExport(ExchangeForm::Recording); });
    on(ActionId::ReplayRecording, [this] { m_page->askForReplay(); });
}

void TrafficController::addLinks() {
    addEditCopyAction(m_page->exchange().responseInspector(), context());
    context().useRule = [this](const QString& rule, const QString& replaced) {
        showProxy();
        m_proxy->showRules();
        m_proxy->rules().enableFirst(rule, replaced);
    };
    connect(m_page, &TrafficPage::ruleWanted, this, [this](const QString& rule) {
        showProxy();
        m_proxy->showRules();
        if (!m_proxy->rules().texts().contains(rule)) {
            // After the page has taken the focus.
            QMetaObject::invokeMethod(
                m_proxy, [this, rule] { m_proxy->rules().editNewRule(rule); }, Qt::QueuedConnection);
        }
    });
    connect(m_page, &TrafficPage::composeWanted, this, [this](const std::shared_ptr<const Exchange>& exchange) {
        go({Page::Compose, {.exchange = exchange}});
    });
    addObjectMenu(
        m_page->table(), context(), [this] { return selectedExchange(); }, &m_page->tools().rowMenu());
    const auto finding = [this] { return findingLocation(m_page->findings().selected(), nullptr); };
    addObjectMenu(m_page->findings().table(), context(), finding);
    connect(&m_page->findings().links(), &FindingLinks::clicked, this,
            [this](FindingLinks::Link link) { go(linkOf(m_page->findings().selected(), nullptr, link, id())); });
}

void TrafficController::setSource(const Source& source) {
    m_sourceId = source.id;
    m_page->setFilterText({});
    m_page->sources().setFeed(context().workspace.feed(source.id));
    m_pending = source.isLive() || source.files.mayGrow ? std::nullopt : std::optional(Location{id(), {}, 0});
}

void TrafficController::replaceFeed(SourceId source, const InvestigationFeed* before) {
    InvestigationFeed* feed = context().workspace.feed(source);
    const SourceFiles& files = feed->sources().files;
    // The same captures are read again beside other logs, in another zone, or because they grow.
    if (before != nullptr && !feed->isLive() && (!files.logs.empty() || files.mayGrow) &&
        before->sources().files.exchangeFiles() == files.exchangeFiles()) {
        m_page->model().copyMarks(before->exchanges(), feed->exchanges());
    }
    if (source == m_sourceId) {
        m_page->sources().setFeed(feed);
    }
}

void TrafficController::showLogLine(const LogPlace& line) {
    const std::shared_ptr<const SavedView>& saved = context().workspace.source().files.firstSaved;
    auto* dialog = new QDialog(m_page);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(QString::fromStdString(line.toString()).section(u'/', -1));
    auto* excerpt = new LogExcerptView(dialog);
    (new QVBoxLayout(dialog))->addWidget(excerpt);
    dialog->resize(m_page->width(), m_page->height() / 2);
    dialog->show();
    excerpt->showLine(line, saved ? saved->lineOf(line) : std::nullopt);
}

Location TrafficController::location() const {
    Location here{id()};
    if (const auto& exchange = m_page->exchange().chosen()) {
        here.object = {.apiKey = exchange->apiKey.value_or(-1),
                       .version = exchange->apiVersion.value_or(-1),
                       .exchange = exchange};
        here.timeMs = exchange->times.wallMs;
    }
    here.view[u"filter"] = m_page->filter().text();
    here.view[u"background"] = m_page->background().isChecked();
    here.view[u"findings"] = !m_page->findings().isHidden();
    return m_pending.value_or(here);
}

Location TrafficController::selectedExchange() const {
    Location here = location();
    here.object.exchange = m_page->exchange().chosenAsShown();
    if (const auto& exchange = here.object.exchange) {
        const NodeRef body =
            bodyOf(requestTree(context().reading.registry(), *exchange, {}, context().reading.limits()));
        const auto entities = messageEntities(body, [&exchange](const Uuid& topic) {
            return exchange->topicNames ? exchange->topicNames->name(topic).value_or("") : "";
        });
        here.object.group = QString::fromStdString(textField(body, "groupId").value_or(""));
        here.object.member = QString::fromStdString(textField(body, "memberId").value_or(""));
        here.object.clientId = here.object.member.isEmpty() ? clientIdText(*exchange) : QString();
        here.object.topic = entities.topics.size() == 1 ? QString::fromStdString(entities.topics.front()) : QString();
        here.object.partition = entities.partitions.size() == 1 ? entities.partitions.front().partition : -1;
    }
    return here;
}

void TrafficController::show(const Location& location) {
    if (location.view.contains(u"filter") && location.view[u"filter"] != m_page->filter().text()) {
        m_page->model().setClients({});
        m_page->setFilterText(location.view[u"filter"].toString());
    }
    const auto& exchange = location.object.exchange;
    m_page->background().setChecked(location.view[u"background"].toBool(
        m_page->background().isChecked() || (exchange && exchange->internal && !isMalformed(*exchange))));
    if (location.view[u"findings"].toBool()) {
        m_page->showFindings();
    }
    m_pending = location.isPageOnly() ? m_pending : location;
    selectPending();
}

void TrafficController::selectPending() {
    if (!m_pending || m_page->sources().isReading()) {
        return;
    }
    const Location target = *m_pending;
    m_pending.reset();
    const KafkaObject& object = target.object;
    if (object.evidence && object.evidence->line) {
        showLogLine(*object.evidence->line);
        return;
    }
    if (object.evidence) {
        m_page->showCitation({*object.evidence, object.field.toStdString()});
        return;
    }
    if (object.exchange && m_page->sources().store()->find(object.exchange->id) == object.exchange) {
        m_page->showEvidence(object.exchange->id);
        return;
    }
    m_page->model().whenFiltered([this, target](bool isFiltered) {
        if (isFiltered) {
            selectNearest(target);
        }
    });
}

void TrafficController::selectNearest(const Location& target) {
    constexpr qint64 kSameMomentMs = 1000;
    const QString name = objectTitle(target.object);
    if (target.timeMs > 0 || !name.isEmpty() || (target.timeMs == 0 && m_page->exchange().chosen() == nullptr)) {
        m_page->chooseAt(target.timeMs);
    }
    if (name.isEmpty()) {
        return;
    }
    const bool isFound = m_page->model().shownCount() > 0 && m_page->exchange().chosen() != nullptr;
    const qint64 laterMs = isFound && target.timeMs > 0 ? m_page->exchange().chosen()->times.wallMs - target.timeMs : 0;
    m_page->messages().clear();
    if (!isFound) {
        m_page->messages().showMessage(StatusKind::Info, tr("No requests of %1 are listed.").arg(name),
                                       tr("Clients' requests come from the proxy or a packet capture."));
    } else if (std::abs(laterMs) > kSameMomentMs) {
        m_page->messages().showMessage(StatusKind::Info,
                                       (laterMs < 0 ? tr("The nearest request of %1 is %2 before that moment.")
                                                    : tr("The nearest request of %1 is %2 after that moment."))
                                           .arg(name, spanText(std::abs(laterMs))));
    }
}

bool TrafficController::addTo(SaveContent& content) {
    enter({id()});
    content.locations.push_back(location());
    content.withMarks = [this](const auto& exchange) { return m_page->model().withMarks(exchange); };
    content.saved = [this] { m_page->model().setMarksSaved(); };
    return true;
}

bool TrafficController::hasUnsavedChanges(const Source& source) {
    return !source.isLive() && m_page->model().hasUnsavedMarks(context().workspace.feed(source.id)->exchanges());
}

QString TrafficController::status() const {
    return m_page->sources().status();
}

std::uint64_t TrafficController::warnings() const {
    return m_page->sources().warnings();
}

void TrafficController::undo(bool isRedo) {
    isRedo ? m_page->tools().changes().redo() : m_page->tools().changes().undo();
}

void TrafficController::restore(const WindowSettings& settings) {
    m_page->tools().restoreState(settings.layouts.value(kTrafficState));
    m_proxy->restoreState(settings.layouts.value(kProxyState));
    m_proxy->rules().open(settings.dataFolder);
}

void TrafficController::store(WindowSettings& settings) const {
    settings.layouts.insert(kTrafficState, m_page->tools().state());
    settings.layouts.insert(kProxyState, m_proxy->state());
}

ReplayWindow& TrafficController::replay() {
    if (m_replay == nullptr) {
        const ClusterSession* session = &context().session;
        m_replay = std::make_unique<ReplayWindow>(context().workbench, context().reading, &context().window);
        m_replay->setCluster(session->address(), session->view());
        connect(session, &ClusterSession::leaving, m_replay.get(), &ReplayWindow::leaveCluster);
        connect(session, &ClusterSession::clusterChanged, this,
                [this, session](const ClusterView& view) { m_replay->setCluster(session->address(), view); });
    }
    return *m_replay;
}

}  // namespace brokerscope
