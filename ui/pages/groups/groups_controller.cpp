#include "ui/pages/groups/groups_controller.h"

#include "core/groups/timeline/member_names.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/groups/all_groups_panel.h"
#include "ui/pages/groups/details/evidence_finder.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/details/sequence_view.h"
#include "ui/pages/groups/group_requests.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/log_findings_view.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/overview/overview_view.h"
#include "ui/pages/groups/reset_dialog.h"
#include "ui/pages/groups/stars/group_notifier.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/parts/finding_links.h"
#include "ui/parts/findings_panel.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/object_menu.h"
#include "ui/workspace/save_dialog.h"

#include <QAction>
#include <QJsonObject>
#include <QMenu>
#include <QTableView>
#include <QTreeView>

namespace brokerscope {
namespace {

QJsonObject rangeOf(const TimeView& view) {
    return {{QStringLiteral("from"), static_cast<qint64>(view.scale().fromMs())},
            {QStringLiteral("to"), static_cast<qint64>(view.scale().toMs())},
            {QStringLiteral("following"), view.scale().isFollowing()}};
}

void restoreRange(TimeView& view, const QJsonObject& range, bool isLive) {
    view.showRange(range[u"from"].toInteger(), range[u"to"].toInteger());
    view.setFollowing(range[u"following"].toBool() && isLive);
}

}  // namespace

GroupsController::GroupsController(PageContext& context)
    : PageController(Page::Groups, ActionId::ShowGroups, context)
    , m_page(new GroupsPage(context.reading.registry(), &context.window))
    , m_link(new GroupsLink(context.workbench, context.reading, context.workspace, *m_page, this))
    , m_stars(context, *m_page, *m_link)
    , m_alerts(context, m_stars.stars()) {
    addActions();
    addLinks();
    addRecordLinks();
    addLogFindingLinks();
    const ClusterSession* session = &context.session;
    m_link->setMetered(session->isMetered());
    connect(session, &ClusterSession::profileChanged, this,
            [this, session] { m_link->setMetered(session->isMetered()); });
    connect(session, &ClusterSession::meteredChosen, m_link, &GroupsLink::setMetered);
    connect(m_page->sourceBar().meteredAction(), &QAction::triggered, session, &ClusterSession::setMetered);
    connect(session, &ClusterSession::leaving, this, [this] { m_link->setCluster({}); });
    connect(session, &ClusterSession::replaced, m_link, &GroupsLink::forgetCluster);
    connect(session, &ClusterSession::clusterChanged, this, [this, session](const ClusterView& view) {
        m_link->setCluster(session->address(), view.snapshot ? view.snapshot->clusterId : std::string());
    });
    connect(session, &ClusterSession::watchRequested, m_link, &GroupsLink::startWatching);
    // Timelines cannot take in old exchanges later.
    connect(session, &ClusterSession::proxyStarted, m_link, &GroupsLink::startWatching);
    connect(m_link, &GroupsLink::openRequested, this,
            [this, &context](const QString& path) { context.workspace.open({path}, id()); });
    connect(m_link, &GroupsLink::backgroundChanged, &context.status, &StatusLine::setBackground);
    connect(&context.status, &StatusLine::pauseClicked, this,
            [this] { m_link->setWatching(!m_page->sourceBar().isWatching()); });
    connect(m_page, &GroupsPage::loaded, this, &GroupsController::showPending);
    connect(m_page, &GroupsPage::actionWanted, this, &GroupsController::requestConnect);
    connect(m_page, &GroupsPage::pathHovered, &context.status, &StatusLine::setPath);
    addAlerts();
}

void GroupsController::addAlerts() {
    connect(m_link, &GroupsLink::backgroundChanged, &m_alerts,
            [this](qint64 bytesPerSecond, bool isPaused) { m_alerts.setWatching(bytesPerSecond >= 0 && !isPaused); });
    connect(&m_alerts, &GroupAlerts::countChanged, this, &GroupsController::statusChanged);
    connect(&m_alerts.notifier(), &GroupNotifier::clicked, this,
            [this](const QString& group) { go({.page = id(), .object = {.group = group}, .source = SourceId::Live}); });
    connect(m_page, &GroupsPage::rebalanceBegan, this, [this](const QString& group, const QString& message) {
        if (context().actions.action(ActionId::NotifyOfRebalances)->isChecked() && group == m_page->group()) {
            m_alerts.notifier().notifyOfRebalance(message, group);
        }
    });
}

void GroupsController::restore(const WindowSettings& settings) {
    m_stars.restore(settings);
    m_alerts.setScope(settings.notifiedGroups);
}

void GroupsController::store(WindowSettings& settings) const {
    settings.notifiedGroups = m_alerts.scope();
}

void GroupsController::addActions() {
    on(ActionId::FilterGroups, [this] { m_page->focusFilter(); });
    on(ActionId::RecordGroups, [this] { m_link->toggleRecording(); });
    on(ActionId::NextRebalance, [this] { m_page->timeline().goToRebalance(1); });
    on(ActionId::PreviousRebalance, [this] { m_page->timeline().goToRebalance(-1); });
    whenShown(ActionId::CopySummary, [this] { m_page->copySummary(); });
    whenShown(ActionId::StarGroup, [this] { m_stars.toggle(m_page->group()); });
    on(ActionId::ResetOffsets, [this] { resetOffsets({id(), {m_page->group()}, selection().timeMs}); });
    on(ActionId::RecordsOfGroup, [this] { go({Page::Topics, {m_page->group()}}); });
    connect(m_page, &GroupsPage::recordsWanted, context().actions.action(ActionId::RecordsOfGroup), &QAction::trigger);
    connect(&m_page->bar(), &TimelineBar::deliveriesWanted, this,
            [this] { go(offsetHistoryOf({.object = {.group = m_page->group(), .groupType = GroupType::Share}})); });
    connect(&m_page->sourceBar(), &GroupsSourceBar::saveRequested, context().actions.action(ActionId::SaveWorkspace),
            &QAction::trigger);
    connect(&m_page->sourceBar(), &GroupsSourceBar::resetRequested, context().actions.action(ActionId::ResetOffsets),
            &QAction::trigger);
}

void GroupsController::addLinks() {
    addGroupMenu(m_page->list(), [this] {
        return Location{.object = {.group = m_page->group(), .groupType = selection().object.groupType}};
    });
    addGroupMenu(m_page->timeline(), [this] { return selection(); });
    for (QTableView* table : m_page->tables().objectTables()) {
        addGroupMenu(*table, [this, table] {
            m_page->tables().chooseCurrent(*table);
            return selection();
        });
    }
    addGroupMenu(m_page->details().events().table(), [this] { return selection(); });
    connect(&m_page->details().links(), &FindingLinks::clicked, this, [this](FindingLinks::Link link) {
        Finding selected = m_page->details().finding();
        if (const TopicRecordPlace* shown = m_page->details().record();
            shown != nullptr && std::ranges::count(selected.blockingRecords, *shown) > 0) {
            selected.blockingRecords = {*shown};
        }
        go(linkOf(selected, m_page->timeline().shown(), link, id()));
    });
    connect(&m_page->allGroups(), &AllGroupsPanel::groupOpened, this, &GroupsController::openFromAllGroups);
    connect(&m_page->details(), &GroupDetails::removalWanted, this, [this](const QString& member) {
        if (const auto request = removalOf(member)) {
            go(*request);
        }
    });
    m_page->details().setRemovalCheck([this](const QString& member) { return removalOf(member).has_value(); });
    connect(&m_page->tables().sequence(), &SequenceView::arrowActivated, this,
            [this](quint64 exchange, bool isRequest) {
                go({id(),
                    {.group = m_page->group(),
                     .evidence = EventEvidence{EventSource::Exchange, 0, ExchangeId{exchange}, {}},
                     .field = isRequest ? QStringLiteral("request") : QStringLiteral("response")}});
            });
}

void GroupsController::addGroupMenu(QAbstractScrollArea& view, const std::function<Location()>& selected) {
    auto* writes = new QMenu(&view);
    const auto selectedWithWrites = [this, writes, selected] {
        const Location here = selected();
        writes->clear();
        offerStar(*writes, here.object.group);
        offerWrites(*writes, here.object);
        return here;
    };
    addObjectMenu(view, context(), selectedWithWrites, writes);
}

void GroupsController::offerStar(QMenu& menu, const QString& group) {
    if (m_stars.canStar(group)) {
        const bool isStarred = m_stars.stars().names().contains(group.toStdString());
        const QString text = isStarred ? tr("Remove star") : tr("Star group");
        menu.addAction(text + u'\t' + context().actions.keys(ActionId::StarGroup), this,
                       [this, group] { m_stars.toggle(group); });
    }
}

void GroupsController::offerWrites(QMenu& menu, const KafkaObject& object) {
    if (const auto request = removalOf(object.member)) {
        menu.addAction(tr("Remove member…"), this, [this, request] { go(*request); });
    }
    if (liveVersions() == nullptr || !object.member.isEmpty()) {
        return;
    }
    const GroupLag lag = m_page->feed()->snapshot().latestLag(object.group.toStdString());
    if (const auto request = offsetDeletion(object, lag, *liveVersions())) {
        menu.addAction(tr("Delete offsets…"), this, [this, request] { go(*request); });
    }
}

const BrokerVersions* GroupsController::liveVersions() const {
    const bool isLive = context().workspace.source().isLive() && context().session.state() == ClusterState::Connected;
    return isLive && m_page->feed() != nullptr ? context().session.view().versions.get() : nullptr;
}

std::optional<Location> GroupsController::removalOf(const QString& member) const {
    const SharedTimeline timeline = m_page->timeline().shown();
    if (timeline == nullptr || member.isEmpty() || liveVersions() == nullptr) {
        return std::nullopt;
    }
    return memberRemoval(*timeline, findMember(timeline->lanes, member.toStdString()), *liveVersions());
}

// With the same stretch of time, unless an event lies outside it.
void GroupsController::openFromAllGroups(const QString& group, qint64 timeMs, const QString& member, qint64 eventMs) {
    Location target{.page = id(), .object = {.group = group, .member = member}, .timeMs = timeMs};
    if (const OverviewView& view = m_page->allGroups().view(); timeMs < 0 || view.scale().shows(timeMs)) {
        target.view = rangeOf(view);
    }
    target.view[u"table"] = static_cast<int>(GroupTables::Table::Details);
    if (eventMs >= 0) {
        target.view[u"event"] = eventMs;
    }
    go(target);
}

void GroupsController::addLogFindingLinks() {
    LogFindingsView* view = &m_page->logFindings();
    connect(m_page, &GroupsPage::allFindingsWanted, this, [this, view] {
        if (view->isAvailable()) {
            view->setRequested(true);
        } else {
            context().actions.action(ActionId::ShowFindings)->trigger();
        }
    });
    connect(&view->panel().links(), &FindingLinks::clicked, this,
            [this, view](FindingLinks::Link link) { go(linkOf(view->panel().selected(), nullptr, link, id())); });
}

void GroupsController::addRecordLinks() {
    GroupDetails* details = &m_page->details();
    auto* finder = new EvidenceFinder(context().workbench, context().reading, this);
    connect(&context().session, &ClusterSession::leaving, finder, &EvidenceFinder::dropPreviewedBatch);
    connect(finder, &EvidenceFinder::previewed, details, &GroupDetails::setPreview);
    connect(details, &GroupDetails::previewWanted, this, [this, details, finder](const TopicRecordPlace& record) {
        finder->cancel();
        if (m_link->sourceId() == SourceId::Live && context().workbench.settings().noRecords) {
            details->setPreview({.place = record, .problem = tr("This profile reads records only in Topics.")});
        } else if (m_link->sourceId() == SourceId::Live) {
            finder->preview(record);
        } else {
            details->setPreview({.place = record,
                                 .problem = m_page->details().finding().lines.empty()
                                                ? tr("Topics shows it if these files contain it.")
                                                : tr("Topics reads it from the connected cluster.")});
        }
    });
    connect(details, &GroupDetails::recordWanted, this, [this](const TopicRecordPlace& record) {
        go(recordLocation(record, m_link->file() != nullptr && !m_page->details().finding().lines.empty()));
    });
    connect(details, &GroupDetails::offsetHistoryWanted, this, [this](const TopicRecordPlace& record) {
        go(offsetHistoryOf({.object = {.group = m_page->group(),
                                       .topic = QString::fromStdString(record.topic),
                                       .partition = record.partition,
                                       .groupType = selection().object.groupType}}));
    });
}

void GroupsController::setSource(const Source& source) {
    m_pending.reset();
    m_link->setSource(source);
    m_stars.showStars();
}

Location GroupsController::selection() const {
    const TimelineSelection& selected = m_page->timeline().selection();
    Location here{id(), {m_page->group()}, selected.timeMs};
    if (const SharedTimeline timeline = m_page->timeline().shown()) {
        const LaneRow row = selected.row.value_or(LaneRow());
        here.object =
            memberObject(*timeline, row.kind == LaneKind::Member ? MemberIndex{row.index} : MemberIndex::None);
        here.object.evidence = m_page->timeline().evidence();
        if (row.kind == LaneKind::Partition) {
            const PartitionLane& lane = timeline->lanes.partitions[row.index];
            if (const std::optional<LagRow> lag = m_page->now()->lagOf(row.index); lag || !lane.isTask) {
                here.object.topic = QString::fromStdString(lag ? lag->offsets->topic : lane.topic);
                here.object.partition = lane.partition;
            }
        }
    }
    return here;
}

Location GroupsController::location() const {
    Location here = selection();
    here.object.evidence.reset();
    if (m_page->showsAllGroups()) {
        here.view = rangeOf(m_page->allGroups().view());
        here.view[u"all"] = true;
    } else if (const TimelineView& view = m_page->timeline(); view.shown() != nullptr) {
        here.view = rangeOf(view);
        here.view[u"rebalance"] = static_cast<qint64>(view.selection().rebalance);
        here.view[u"table"] = static_cast<int>(m_page->tables().table());
        if (const std::optional<InvestigationEvent> event = m_page->groupEvents().selectedEvent()) {
            here.view[u"event"] = static_cast<qint64>(event->fromMs);
        }
    }
    return m_pending.value_or(here);
}

void GroupsController::show(const Location& location) {
    if (context().workspace.source().isLive()) {
        m_link->startWatching();
    }
    if (!location.object.group.isEmpty()) {
        m_pending = location;
        m_pending->view.remove(u"reset");
        m_page->chooseGroup(location.object.group);
        showPending();
    }
    if (location.view.contains(u"all")) {
        m_pending = location;
        showPending();
    }
    if (location.view.contains(u"reset")) {
        resetOffsets(location);
    }
}

void GroupsController::showPending() {
    if (!m_pending || (m_link->file() != nullptr && m_link->file()->isReading())) {
        return;
    }
    const Location target = *m_pending;
    if (target.view.contains(u"all")) {
        m_pending.reset();
        m_page->chooseAllGroups();
        restoreRange(m_page->allGroups().view(), target.view, m_link->file() == nullptr);
        return;
    }
    const bool isThere = m_page->group() == target.object.group && m_page->timeline().shown() != nullptr;
    if (isThere || m_link->file() != nullptr ||
        (!m_page->group().isEmpty() && m_page->group() != target.object.group && !m_page->awaitsGroup())) {
        m_pending.reset();
    }
    if (isThere) {
        m_page->logFindings().setRequested(false);
        select(target);
    } else if (m_link->file() != nullptr) {
        m_page->messages().showMessage(StatusKind::Info,
                                       tr("This source has no timeline of %1.").arg(target.object.group));
    }
}

void GroupsController::select(const Location& location) {
    TimelineView& view = m_page->timeline();
    const SharedTimeline timeline = view.shown();
    const MemberIndex member = location.object.member.isEmpty()
                                   ? MemberIndex::None
                                   : findMember(timeline->lanes, location.object.member.toStdString());
    if (location.timeMs >= 0) {
        view.selectMoment(location.timeMs, MemberIndex::None);
    } else if (location.view.contains(u"rebalance")) {
        view.selectRebalance(static_cast<std::uint32_t>(location.view[u"rebalance"].toInteger()));
    }
    const auto partition = m_page->now()->laneOf(location.object.topic.toStdString(), location.object.partition);
    if (member != MemberIndex::None) {
        view.selectRow({LaneKind::Member, static_cast<std::uint32_t>(member)});
    } else if (partition) {
        view.selectRow({LaneKind::Partition, *partition});
    }
    if (location.view.contains(u"event")) {
        m_page->groupEvents().selectStartingAt(location.view[u"event"].toInteger());
    }
    if (location.view.contains(u"table")) {
        m_page->tables().setTable(static_cast<GroupTables::Table>(location.view[u"table"].toInt()));
        restoreRange(view, location.view, m_link->file() == nullptr);
    } else if (!location.object.evidence && m_page->tables().table() >= GroupTables::Table::Evidence) {
        m_page->tables().setTable(GroupTables::Table::Details);
    }
    if (location.object == KafkaObject{location.object.group} && location.timeMs < 0 && location.view.isEmpty()) {
        // Queued, since the window restores the page's earlier focus.
        QMetaObject::invokeMethod(
            this,
            [&list = m_page->list()] {
                if (list.isVisible()) {
                    list.setFocus();
                }
            },
            Qt::QueuedConnection);
    }
    if (location.object.evidence) {
        m_page->evidence().request(*location.object.evidence, location.object.field);
    }
}

void GroupsController::resetOffsets(const Location& location) {
    if (!context().workspace.source().isLive() || context().session.state() != ClusterState::Connected ||
        location.object.group.isEmpty()) {
        m_page->messages().showMessage(StatusKind::Info, tr("To reset offsets, select a group of the live cluster."));
        return;
    }
    OffsetReset reset{location.object.group.toStdString(),
                      location.timeMs >= 0 ? ResetTarget::AsOf : ResetTarget::Earliest, location.timeMs};
    if (location.object.partition >= 0) {
        reset.partitions.emplace(location.object.topic.toStdString(), location.object.partition);
    }
    (new ResetDialog(context().workbench, context().reading.registry(), context().session.title(), reset,
                     m_page->messages()))
        ->open();
}

bool GroupsController::addTo(SaveContent& content) {
    enter({id()});
    content.locations.push_back(location());
    content.locations.back().view[u"following"] = false;
    return m_link->addTo(content);
}

void GroupsController::addDestinations(std::vector<Destination>& all) {
    if (m_link->file() != nullptr) {
        for (const auto& [name, timeline] : m_page->timelines().all()) {
            const QString group = QString::fromStdString(name);
            all.push_back(destination(group, tr("group in %1").arg(m_link->file()->name()),
                                      {.page = id(), .object = {group}, .source = m_link->sourceId()}));
        }
    }
}

Inspector* GroupsController::inspector() const {
    return &m_page->tables().inspector();
}

void GroupsController::beforeFind() {
    inspector()->document() != nullptr ? m_page->tables().setTable(GroupTables::Table::Evidence)
                                       : m_page->focusFilter();
}

}  // namespace brokerscope
