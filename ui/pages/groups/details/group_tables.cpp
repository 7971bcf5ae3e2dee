#include "ui/pages/groups/details/group_tables.h"

#include "core/groups/assignors/migration_check.h"
#include "core/groups/timeline/group_moment.h"
#include "core/text/formats/assignment_text.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/member_chip_delegate.h"
#include "ui/pages/groups/details/sequence_view.h"
#include "ui/pages/groups/details/what_if_panel.h"
#include "ui/pages/groups/models/assignment_model.h"
#include "ui/pages/groups/models/lag_model.h"
#include "ui/pages/groups/models/members_model.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/log_excerpt_view.h"
#include "ui/style/metrics.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/title_bar.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QSignalBlocker>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

enum GroupTab : std::uint8_t { EventsTab, MembersTab, PartitionsTab, EvidenceTab };
enum PartitionView : std::uint8_t { LagView, ByMemberView, ByPartitionView };

// From the proxy or a capture.
bool hasMembersRequests(const TimelineSnapshot& timeline) {
    return std::ranges::any_of(timeline.lanes.members, [](const MemberLane& member) {
        return std::ranges::any_of(member.intervals, [](const MemberInterval& interval) {
            return interval.evidence.source == EventSource::Exchange;
        });
    });
}

}  // namespace

GroupTables::GroupTables(const SchemaRegistry& registry, QWidget* parent)
    : QFrame(parent)
    , m_zone(QTimeZone::systemTimeZone())
    , m_members(new MembersModel(this))
    , m_assignment(new AssignmentModel(this))
    , m_lag(new LagModel(this))
    , m_title(new TitleBar({}, TitleBar::Height::Panel, this))
    , m_choice(new QTabBar(this))
    , m_stack(new QStackedWidget(this)) {
    setFrameShape(QFrame::StyledPanel);
    setUpTitle();
    m_details = new GroupDetails(this);
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_memberTable = makeTable(*m_members, "members", tr("Members"));
    // States are long words, and mostly the same.
    m_memberTable->horizontalHeader()->moveSection(MembersModel::StateColumn, MembersModel::CurrentColumn);
    QWidget* assignment = makeAssignment();
    QTableView* lagTable = makeTable(*m_lag, "lag-of-each-partition", tr("Lag of each partition"));
    new ListPlaceholder(*lagTable, tr("No offsets available. Offsets are fetched while a cluster is being watched, and "
                                      "are included in recordings saved from this page."));
    m_inspector = new Inspector(registry, this);
    m_inspector->fieldTree().setHeaderHidden(true);
    // Below the timeline there is room for the bytes only.
    ExplanationStrip* explanation = &m_inspector->bytesPane().strip();
    explanation->hide();
    connect(this, &GroupTables::maximizeToggled, explanation, &QWidget::setVisible);
    m_inspector->setEmptyText(tr("Select a timeline interval and press Enter, or click an evidence link, to see the "
                                 "exchange, record or log line."));
    m_logLines = new LogExcerptView(this);
    m_evidence = new QStackedWidget(this);
    m_evidence->addWidget(m_inspector);
    m_evidence->addWidget(m_logLines);
    m_sequence = new SequenceView(registry, this);
    m_pages = {{Table::Details, m_details}, {Table::Members, m_memberTable}, {Table::Owners, assignment},
               {Table::Lag, lagTable},      {Table::Evidence, m_evidence},   {Table::Sequence, m_sequence}};
    for (const auto& [table, page] : m_pages) {
        m_stack->addWidget(page);
    }
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->setSpacing(0);
    layout->addWidget(m_title);
    m_note = new QLabel(this);
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    m_note->setMargin(Metrics::Spacing);
    layout->addWidget(m_stack, 1);
    layout->addWidget(m_note);
    setUpChoices();
    showTable();
}

void GroupTables::setUpTitle() {
    m_choice->setAccessibleName(tr("Views of the group"));
    m_choice->setDrawBase(false);
    m_choice->setExpanding(false);
    for (const QString& title : {tr("Events"), tr("Members"), tr("Partitions"), tr("Evidence")}) {
        m_choice->addTab(title);
    }
    m_title->addBefore(m_choice);
    const auto addButton = [this](const QString& name) {
        auto* button = new QToolButton(this);
        button->setText(name);
        button->setAutoRaise(true);
        m_title->addAfter(button);
        return button;
    };
    m_partitionView = new SegmentedControl({tr("Lag"), tr("Assignment"), tr("Compare")}, this);
    m_partitionView->setAccessibleName(tr("View of the partitions"));
    m_title->addAfter(m_partitionView);
    m_showsSequence = addButton(tr("Sequence"));
    m_showsSequence->setCheckable(true);
    for (const int step : {-1, 1}) {
        QToolButton* button = addButton(step < 0 ? tr("Previous rebalance (p)") : tr("Next rebalance (n)"));
        button->setIcon(icon(step < 0 ? QStringLiteral("chevron-left") : QStringLiteral("chevron-right")));
        button->setToolTip(button->text());
        connect(button, &QToolButton::clicked, this, [this, step] { Q_EMIT stepWanted(step); });
    }
    QToolButton* legend = addButton(tr("Legend"));
    legend->setCheckable(true);
    connect(legend, &QToolButton::toggled, this, &GroupTables::legendToggled);
    m_maximize = addButton(tr("Maximize"));
    m_maximize->setCheckable(true);
    connect(m_maximize, &QToolButton::toggled, this, &GroupTables::maximizeToggled);
}

QTableView* GroupTables::makeTable(QAbstractItemModel& model, const char* id, const QString& name) {
    QTableView* table = makePlainTable(model, id, name, this);
    table->setFrameShape(QFrame::NoFrame);
    table->setItemDelegate(new MemberChipDelegate(m_timeline, table));
    growColumns(*table);
    return table;
}

QWidget* GroupTables::makeAssignment() {
    auto* page = new QWidget(this);
    auto* bar = new QWidget(page);
    m_comparison = new SegmentedControl({tr("Target"), tr("Before"), tr("Pinned")}, bar);
    m_comparison->setAccessibleName(tr("Compare with"));
    m_comparison->setToolTip(
        tr("Compare the assignment with the target, the state before the rebalance, or the pinned time"));
    m_pin = new QPushButton(tr("Pin this time"), bar);
    m_pin->setToolTip(tr("Pin the assignment at this time to compare it with any other time you select"));
    m_onlyDifferences = new QCheckBox(tr("Differences only"), bar);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(Metrics::Margin, Metrics::Spacing / 2, Metrics::Margin, Metrics::Spacing / 2);
    row->setSpacing(Metrics::Spacing);
    row->addWidget(m_comparison);
    row->addWidget(m_pin);
    row->addWidget(m_onlyDifferences);
    row->addStretch(1);
    m_assignmentTable = makeTable(*m_assignment, "assignment", tr("Assignment"));
    auto* layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(bar);
    layout->addWidget(m_assignmentTable, 1);
    auto* views = new QStackedWidget(this);
    m_whatIf = new WhatIfPanel(views);
    views->addWidget(m_whatIf);
    views->addWidget(page);
    connect(m_partitionView, &SegmentedControl::currentIndexChanged, this, [this, views] {
        views->setCurrentIndex(static_cast<int>(isByPartition()));
        showTable();
    });
    return views;
}

void GroupTables::setUpChoices() {
    connect(m_choice, &QTabBar::currentChanged, this, &GroupTables::showTable);
    connect(m_comparison, &SegmentedControl::currentIndexChanged, this, &GroupTables::refreshTable);
    connect(m_pin, &QPushButton::clicked, this, &GroupTables::pinMoment);
    connect(m_onlyDifferences, &QCheckBox::toggled, this, [this](bool only) {
        m_assignment->setOnlyDifferences(only);
        updateRemark();
    });
    connect(m_inspector, &Inspector::pathHovered, this, &GroupTables::pathHovered);
    for (QTableView* table : objectTables()) {
        connect(table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
                [this, table] { chooseCurrent(*table); });
    }
    connect(&m_details->events(), &EventTable::rebalanceActivated, this, [this] { setTable(Table::Sequence); });
    connect(m_showsSequence, &QToolButton::toggled, this, &GroupTables::showTable);
}

void GroupTables::chooseCurrent(const QTableView& table) {
    const QModelIndex row = table.currentIndex();
    if (!row.isValid() || m_isShowing) {
        return;
    }
    if (&table == m_memberTable) {
        Q_EMIT memberChosen(row.data(MembersModel::MemberRole).toUInt());
    } else {
        Q_EMIT partitionChosen(row.data(AssignmentModel::PartitionRole).toUInt());
    }
}

void GroupTables::setTimeline(const SharedTimeline& timeline) {
    m_pinnedMs = -1;
    m_comparison->setCurrentIndex(static_cast<int>(Comparison::Target));
    m_inspector->clear();
    m_evidence->setCurrentWidget(m_inspector);
    m_inspector->titleBar().setHeading({});
    m_lag->clear();
    m_latestLag = {};
    m_whatIf->clear();
    show(timeline, timeline != nullptr ? timeline->lastMs : 0, 0);
}

void GroupTables::show(const SharedTimeline& timeline, std::int64_t timeMs, std::uint32_t rebalance) {
    const bool isSameGroup = timeline != nullptr && m_timeline != nullptr && timeline->group == m_timeline->group;
    m_hasTraffic = (isSameGroup && m_hasTraffic) || (timeline != nullptr && hasMembersRequests(*timeline));
    m_timeline = timeline;
    m_timeMs = timeMs;
    m_rebalance = rebalance;
    if (!isSameGroup) {
        m_maximize->setChecked(false);
    }
    if (!m_hasTraffic) {
        m_showsSequence->setChecked(false);
    }
    m_showsSequence->setVisible(m_hasTraffic && m_choice->currentIndex() == EvidenceTab);
    refreshTable();
}

void GroupTables::refreshTable() {
    m_isShowing = true;
    switch (table()) {
        case Table::Members:
            // Only the latest reading has the owners' figures.
            m_members->show(m_timeline, m_timeMs,
                            m_timeline != nullptr && m_timeMs >= m_timeline->lastMs ? m_latestLag : GroupLag());
            break;
        case Table::Owners:
            showAssignment();
            m_whatIf->setGroup(m_timeline, m_timeMs, m_latestLag);
            break;
        case Table::Sequence:
            m_sequence->showRebalance(m_timeline, shownRebalance());
            break;
        case Table::Details:
        case Table::Lag:
        case Table::Evidence:
            break;
    }
    m_isShowing = false;
    updateRemark();
}

void GroupTables::takeLag(const GroupLag& lag) {
    m_lag->take(lag);
    if (!lag.isInferred) {
        m_latestLag = lag;
    }
    if (table() == Table::Members) {
        refreshTable();
    }
    updateRemark();
}

void GroupTables::setSettings(std::shared_ptr<const GroupSettings> settings) {
    if (m_settings != settings) {
        m_settings = std::move(settings);
        updateRemark();
    }
}

const Rebalance* GroupTables::shownRebalance() const {
    const int at = m_timeline != nullptr ? rebalanceWithNumber(m_timeline->rebalances, m_rebalance) : -1;
    return at < 0 ? nullptr : &m_timeline->rebalances[static_cast<std::size_t>(at)];
}

void GroupTables::setTable(Table table) {
    GroupTab tab = EventsTab;
    if (table == Table::Members) {
        tab = MembersTab;
    } else if (table == Table::Lag || table == Table::Owners) {
        tab = PartitionsTab;
        if ((table == Table::Lag) != (m_partitionView->currentIndex() == LagView)) {
            m_partitionView->setCurrentIndex(table == Table::Lag ? LagView : ByMemberView);
        }
    } else if (table == Table::Sequence && !m_hasTraffic) {
        return;
    } else if (table == Table::Evidence || table == Table::Sequence) {
        tab = EvidenceTab;
        m_showsSequence->setChecked(table == Table::Sequence);
    }
    m_choice->setCurrentIndex(tab);
}

GroupTables::Table GroupTables::table() const {
    switch (m_choice->currentIndex()) {
        case MembersTab:
            return Table::Members;
        case PartitionsTab:
            return m_partitionView->currentIndex() == LagView ? Table::Lag : Table::Owners;
        case EvidenceTab:
            return m_showsSequence->isChecked() ? Table::Sequence : Table::Evidence;
        default:
            return Table::Details;
    }
}

bool GroupTables::isByPartition() const {
    return m_partitionView->currentIndex() == ByPartitionView;
}

void GroupTables::setComparison(Comparison comparison) {
    m_partitionView->setCurrentIndex(ByPartitionView);
    m_comparison->setCurrentIndex(static_cast<int>(comparison));
}

void GroupTables::pinMoment() {
    m_pinnedMs = m_timeMs;
    m_comparison->setItemEnabled(static_cast<int>(Comparison::Moment), true);
    setComparison(Comparison::Moment);
    refreshTable();
}

void GroupTables::showTable() {
    m_partitionView->setVisible(m_choice->currentIndex() == PartitionsTab);
    m_showsSequence->setVisible(m_hasTraffic && m_choice->currentIndex() == EvidenceTab);
    m_stack->setCurrentWidget(m_pages.at(table()));
    refreshTable();
    Q_EMIT tableChanged();
}

void GroupTables::showAssignment() {
    const Rebalance* rebalance = shownRebalance();
    m_comparison->setItemEnabled(static_cast<int>(Comparison::Before), rebalance != nullptr);
    m_comparison->setItemEnabled(static_cast<int>(Comparison::Moment), m_pinnedMs >= 0);
    auto comparison = static_cast<Comparison>(m_comparison->currentIndex());
    if (comparison == Comparison::Before && rebalance != nullptr) {
        const LaneSpan& span = rebalance->span;
        const std::int64_t after = span.toMs == kStillGoing ? m_timeline->lastMs : span.toMs;
        m_assignment->showComparison(m_timeline, span.fromMs - 1, after);
    } else if (comparison == Comparison::Moment && m_pinnedMs >= 0) {
        m_assignment->showComparison(m_timeline, m_pinnedMs, m_timeMs);
    } else {
        m_assignment->showTarget(m_timeline, m_timeMs);
    }
}

void GroupTables::updateRemark() {
    QString remark;
    std::string note;
    const QString moment = m_timeline != nullptr ? clockText(m_timeMs, m_zone) : QString();
    switch (table()) {
        case Table::Members:
            if (m_timeline != nullptr) {
                remark =
                    tr("%1 at %2")
                        .arg(countText(static_cast<std::uint64_t>(m_members->rowCount()), tr("member"), tr("members")),
                             moment);
                if (!m_members->assignor().empty()) {
                    remark += QStringLiteral(" · ") + QString::fromStdString(m_members->assignor());
                }
                const auto check = checkMigration(*m_timeline, m_settings.get());
                note = check ? escapedName(check->text()) : "";
            }
            break;
        case Table::Owners:
            if (m_timeline != nullptr && isByPartition()) {
                remark = tr("%1 at %2")
                             .arg(countText(static_cast<std::uint64_t>(m_assignment->differenceCount()),
                                            tr("difference"), tr("differences")),
                                  moment);
            }
            break;
        case Table::Details:
            if (m_timeline != nullptr && !m_timeline->rebalances.empty()) {
                remark = countText(m_timeline->rebalances.size(), tr("rebalance"), tr("rebalances"));
            }
            break;
        case Table::Lag:
            remark = m_lag->timeMs() > 0 ? tr("at %1").arg(clockText(m_lag->timeMs(), m_zone)) : tr("not fetched");
            note = m_lag->problem();
            break;
        case Table::Sequence:
            remark = m_rebalance > 0 ? tr("Rebalance %1, without idle heartbeats").arg(m_rebalance) : QString();
            break;
        case Table::Evidence:
            remark = m_evidence->currentWidget() == m_logLines ? m_logPlace : QString();
            break;
    }
    const bool isOfMoment = table() == Table::Members || table() == Table::Owners;
    if (isOfMoment && m_timeline != nullptr && isBlindAt(*m_timeline, m_timeMs)) {
        remark = tr("no data at %1").arg(moment);
    }
    m_title->setFacts(remark);
    m_note->setText(QString::fromStdString(note));
    m_note->setVisible(!note.empty());
}

void GroupTables::showEvidence(const LogPlace& line, const std::optional<std::string>& savedText) {
    m_logPlace = QString::fromStdString(line.toString()).section(u'/', -1);
    m_logLines->showLine(line, savedText);
    m_evidence->setCurrentWidget(m_logLines);
    updateRemark();
}

void GroupTables::showEvidence(const QString& title, const std::shared_ptr<OpenDocument>& document) {
    m_inspector->setDocument(document);
    m_evidence->setCurrentWidget(m_inspector);
    m_inspector->titleBar().setHeading(title);
    if (document == nullptr) {
        m_inspector->setEmptyText(title);
    }
    updateRemark();
}

}  // namespace brokerscope
