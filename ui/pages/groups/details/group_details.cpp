#include "ui/pages/groups/details/group_details.h"

#include "core/groups/timeline/member_names.h"
#include "core/investigation/detectors/lag_findings.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_labels.h"
#include "ui/pages/groups/details/details_text.h"
#include "ui/pages/groups/details/event_details.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/diagnosis_dialog.h"
#include "ui/parts/finding_links.h"
#include "ui/parts/group_health.h"
#include "ui/style/metrics.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPushButton>
#include <QTableView>

namespace brokerscope {
namespace {

constexpr int kListShare = 60;
constexpr int kTextShare = 40;

QWidget* makeDetailsHalf(const QWidgetList& parts, QWidget* parent) {
    auto* half = new QWidget(parent);
    half->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* layout = new QVBoxLayout(half);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    for (QWidget* part : parts) {
        layout->addWidget(part);
    }
    return half;
}

// What the user has selected, without what changes by itself.
auto selectionOf(const GroupDetails::Subject& subject) {
    return std::tuple(subject.group != nullptr ? subject.group->timeline()->group : std::string(), subject.selection,
                      EventRowKey::of(subject.selectedEvent.value_or(InvestigationEvent())),
                      subject.selectedRange.has_value());
}

// Of the partition's verdict; null: there is none.
const Finding* findingOfLag(const LagRow& row, const ConcludedEvents& events) {
    for (const InvestigationEvent& event : events) {
        for (const SharedFinding& finding : event.findings) {
            if (finding->code == findingCodeOf(row.verdict->state) &&
                finding->subject.topic.value_or(row.offsets->topic) == row.offsets->topic) {
                return finding.get();
            }
        }
    }
    return nullptr;
}

}  // namespace

GroupDetails::GroupDetails(QWidget* parent)
    : QWidget(parent)
    , m_events(new EventTable(EventTable::Scope::OneGroup, this))
    , m_links(new FindingLinks(this))
    , m_text(new DetailsText(tr("Details"), this)) {
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    connect(m_links, &FindingLinks::diagnosisRequested, this, std::bind_front(diagnoseAddress, this));
    connect(&m_events->table(), &QTableView::activated, this, [this] {
        if (const EventRow* row = m_events->selectedRow(); row != nullptr && !row->canOpen && m_targets.record) {
            Q_EMIT recordWanted(*m_targets.record);
        }
    });
    m_text->installEventFilter(this);
    connect(m_text, &DetailsText::evidenceWanted, this, &GroupDetails::evidenceWanted);
    auto* divider = new QFrame(this);
    divider->setFrameShape(QFrame::StyledPanel);
    divider->setFixedWidth(1);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeDetailsHalf({m_events}, this), kListShare);
    layout->addWidget(divider);
    layout->addWidget(makeDetailsHalf({m_text, makeFooter()}, this), kTextShare);
    refresh(true);
}

QWidget* GroupDetails::makeFooter() {
    m_footer = new QWidget(this);
    m_footer->installEventFilter(this);
    m_findingLinks = makeDetailsHalf({m_links}, m_footer);
    m_findingLinks->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* buttons = new QHBoxLayout;
    const auto addButton = [this, buttons](const QString& text, const std::function<void()>& action) {
        auto* button = new QPushButton(text, m_footer);
        connect(button, &QPushButton::clicked, this, action);
        buttons->addWidget(button);
        return button;
    };
    const auto shownRecord = [this] { return m_targets.record.value_or(TopicRecordPlace()); };
    m_copy = addButton(tr("Copy summary"), [this] { Q_EMIT summaryWanted(); });
    m_evidence =
        addButton(tr("Evidence"), [this] { Q_EMIT evidenceWanted(m_targets.evidence.value_or(EventEvidence())); });
    m_open = addButton(tr("Open in Topics"), [this, shownRecord] { Q_EMIT recordWanted(shownRecord()); });
    m_history = addButton(tr("Offset history"), [this, shownRecord] { Q_EMIT offsetHistoryWanted(shownRecord()); });
    m_remove = addButton(tr("Remove member…"), [this] { Q_EMIT removalWanted(QString(m_targets.removableMember)); });
    buttons->addStretch(1);
    auto* layout = new QVBoxLayout(m_footer);
    layout->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing);
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addWidget(m_findingLinks);
    layout->addLayout(buttons);
    return m_footer;
}

void GroupDetails::setSubject(Subject subject) {
    const bool isNewSelection = selectionOf(subject) != selectionOf(m_subject);
    m_subject = std::move(subject);
    refresh(isNewSelection);
}

void GroupDetails::setPreview(const RecordPreview& preview) {
    if (preview.place == m_targets.record) {
        m_preview = preview;
        refresh(false);
    }
}

bool GroupDetails::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Leave) {
        QMetaObject::invokeMethod(
            this, [this] { refresh(false); }, Qt::QueuedConnection);
    }
    return QWidget::eventFilter(watched, event);
}

const InvestigationEvent* GroupDetails::shownEvent() const {
    if (m_subject.selectedEvent) {
        return &*m_subject.selectedEvent;
    }
    const TimelineSelection& selection = m_subject.selection;
    const bool isOtherSelected =
        selection.rebalance > 0 || (selection.row && selection.row->isLane()) || m_subject.selectedRange;
    if (isOtherSelected || !m_subject.presentEvent) {
        return nullptr;
    }
    return &*m_subject.presentEvent;
}

Finding GroupDetails::finding() const {
    const InvestigationEvent* event = shownEvent();
    if (event == nullptr && m_subject.presentEvent) {
        event = &*m_subject.presentEvent;
    }
    if (event == nullptr || event->findings.empty()) {
        return {};
    }
    return *event->findings.front();
}

GroupDetails::Sections GroupDetails::sectionsOfSubject(Targets& targets) const {
    if (const InvestigationEvent* event = shownEvent()) {
        return eventSections(*event, targets);
    }
    const GroupNow* group = m_subject.group.get();
    const TimelineSelection& selection = m_subject.selection;
    const LaneRow row = selection.row.value_or(LaneRow());
    if (group != nullptr && row.kind == LaneKind::Partition) {
        return partitionSections(row.index, targets);
    }
    if (group != nullptr && row.kind == LaneKind::Member) {
        return {memberSection(MemberIndex{row.index}, selection.interval, targets), rebalanceSection()};
    }
    if (selection.rebalance == 0 && m_subject.selectedRange) {
        targets.hasSummary = true;
        return {rangeDetails(*m_subject.selectedRange)};
    }
    return {rebalanceSection()};
}

void GroupDetails::refresh(bool isNewSelection) {
    Targets targets;
    Sections sections = sectionsOfSubject(targets);
    const bool wouldSwapButtons = m_footer->isVisible() && m_footer->underMouse() && targets != m_targets;
    if (!isNewSelection && (wouldSwapButtons || m_text->isPointingAtLink())) {
        return;
    }
    const bool isNewRecord = targets.record && targets.record != m_targets.record;
    m_targets = std::move(targets);
    m_text->setDetails(std::move(sections), m_subject.group != nullptr ? m_subject.group->timeline() : nullptr);
    m_links->setFinding(finding());
    m_findingLinks->setVisible(m_targets.finding.has_value());
    m_copy->setVisible(m_targets.hasSummary);
    // There is room for two buttons.
    m_evidence->setVisible(m_targets.evidence && !m_targets.record);
    m_open->setVisible(m_targets.record.has_value());
    m_history->setVisible(m_targets.record && !m_targets.hasSummary);
    m_remove->setVisible(!m_targets.removableMember.isEmpty());
    m_footer->setVisible(m_targets != Targets());
    if (isNewRecord) {
        Q_EMIT previewWanted(m_targets.record.value_or(TopicRecordPlace()));
    }
}

GroupDetails::Sections GroupDetails::eventSections(const InvestigationEvent& event, Targets& targets) const {
    targets.hasSummary = m_subject.group != nullptr || event.isStored;
    if (event.isStored) {
        return {eventDetails(event, nullptr),
                SelectionDetails{.lead = tr("This event was stored earlier, without its rebalances and evidence.")}};
    }
    const TimelineSnapshot* timeline = m_subject.group != nullptr ? m_subject.group->timeline().get() : nullptr;
    Sections sections{eventDetails(event, timeline)};
    addRecordOfEvent(event, sections, targets);
    for (const SharedFinding& finding : event.findings) {
        if (!event.message.contains(finding->message) && !event.group.empty()) {
            sections.push_back(findingDetails(*finding));
            sections.back().isFolded = true;
            if (const Citation* cited = mainCitation(*finding)) {
                sections.back().rows.push_back(
                    {.label = tr("Evidence").toStdString(), .text = evidenceLabel(cited->place)});
                sections.back().rows.back().evidence = cited->place;
            }
        }
    }
    // The links lead to a finding's latest occurrence, which may be in a later event.
    if (!event.findings.empty() && (event.needsAttention || event.runStartsMs.empty()) && !targets.record &&
        event.findings.front()->timeMs <= event.toMs) {
        targets.finding = {event.findings.front()->code, event.findings.front()->subject};
    }
    if (timeline == nullptr) {
        return sections;
    }
    targets.evidence = evidenceOfEvent(*timeline, event);
    const MemberIndex culprit = findMember(timeline->lanes, event.memberId);
    if (culprit != MemberIndex::None && event.toMs == kStillGoing) {
        sections.push_back(memberSection(culprit, -1, targets));
        sections.back().isFolded = m_subject.group->silence(culprit) == nullptr;
    }
    const RebalanceList& rebalances = timeline->rebalances;
    if (!rebalances.empty() && rebalances.back().span.toMs == kStillGoing &&
        std::ranges::binary_search(event.rebalanceNumbers, rebalances.back().number)) {
        sections.push_back(rebalanceDetails(*timeline, rebalances.back(), m_subject.nowMs));
        sections.back().isFolded = !event.findings.empty();
    }
    if (SelectionDetails failures = failureDetails(*timeline, event); !failures.rows.empty()) {
        sections.push_back(std::move(failures));
    }
    return sections;
}

// Its blocking record, or the one at which the group stands now.
void GroupDetails::addRecordOfEvent(const InvestigationEvent& event, Sections& sections, Targets& targets) const {
    const GroupNow* group = m_subject.group.get();
    std::optional<TopicRecordPlace> record = event.blockingRecord;
    bool isDropped = false;
    for (const SharedFinding& finding : event.findings) {
        if (const auto& records = finding->blockingRecords; !record && !records.empty()) {
            record = group != nullptr ? group->worstOf(records) : records.front();
            isDropped = finding->code == findingCodeOf(LagState::Dropping);
        }
    }
    if (!record) {
        return;
    }
    const auto lane = group != nullptr ? group->laneOf(record->topic, record->partition) : std::nullopt;
    const auto row = lane ? group->lagOf(*lane) : std::nullopt;
    const bool isPresent = row && event.toMs == kStillGoing;
    std::string oddity;
    if (isPresent && !event.blockingRecord && row->verdict->unreadOffset == record->offset) {
        oddity = row->verdict->oddity;
    }
    sections.push_back(recordSection(*record, oddity, isDropped, targets));
    if (lane && isPresent) {
        sections.push_back(partitionDetails(*group, *lane, -1));
        sections.back().isFolded = true;
    }
}

SelectionDetails GroupDetails::memberSection(MemberIndex member, int interval, Targets& targets) const {
    const MemberLane& lane = m_subject.group->timeline()->lanes.members[static_cast<std::size_t>(member)];
    if (const QString id = QString::fromStdString(lane.memberId); m_canRemove && m_canRemove(id)) {
        targets.removableMember = id;
    }
    SelectionDetails details = memberDetails(*m_subject.group, member, interval);
    if (const SilentMember* silent = m_subject.group->silence(member); silent != nullptr && interval < 0) {
        details.lead = QString::fromStdString(silenceSentence(*silent, m_subject.nowMs));
    }
    return details;
}

GroupDetails::Sections GroupDetails::partitionSections(std::uint32_t partition, Targets& targets) const {
    const GroupNow& group = *m_subject.group;
    const bool isSelected = m_subject.selection.row == LaneRow{LaneKind::Partition, partition};
    const int interval = isSelected ? m_subject.selection.interval : -1;
    SelectionDetails details =
        partitionDetails(group, partition, interval, interval >= 0 ? m_subject.selection.timeMs : -1);
    const std::optional<LagRow> row = group.lagOf(partition);
    if (const Finding* finding = row ? findingOfLag(*row, m_subject.recentEvents) : nullptr) {
        details.advice = QString::fromStdString(finding->advice);
        for (const TopicRecordPlace& record : finding->blockingRecords) {
            if (row->verdict->state == LagState::Dropping && record.topic == row->offsets->topic &&
                record.partition == row->offsets->partition) {
                return {details, recordSection(record, {}, true, targets)};
            }
        }
    }
    if (!row || !row->verdict->hasUnread || row->verdict->state < LagState::Inactive ||
        row->verdict->state == LagState::Restoring || row->verdict->pendingMs >= 0) {
        return {details, rebalanceSection()};
    }
    OddRecord record = group.lag().oddRecordAt({row->offsets->topic, row->offsets->partition, row->offsets->done});
    if (record.offset < 0) {
        record = {.offset = row->verdict->unreadOffset, .oddity = row->verdict->oddity};
    }
    const TopicRecordPlace next{row->offsets->topic, row->offsets->partition, record.offset};
    return {details, recordSection(next, record.oddity, false, targets)};
}

SelectionDetails GroupDetails::recordSection(const TopicRecordPlace& record, const std::string& oddity, bool isDropped,
                                             Targets& targets) const {
    targets.record = record;
    return recordDetails(record, m_preview && m_preview->place == record ? &*m_preview : nullptr, oddity, isDropped);
}

SelectionDetails GroupDetails::rebalanceSection() const {
    if (m_subject.group == nullptr || m_subject.group->timeline()->rebalances.empty()) {
        return {.lead = m_subject.group == nullptr ? QString() : tr("No rebalances so far.")};
    }
    const SharedTimeline& timeline = m_subject.group->timeline();
    const int selected = rebalanceWithNumber(timeline->rebalances, m_subject.selection.rebalance);
    const Rebalance& rebalance =
        selected < 0 ? timeline->rebalances.back() : timeline->rebalances[static_cast<std::size_t>(selected)];
    SelectionDetails details = rebalanceDetails(*timeline, rebalance, m_subject.nowMs);
    if (selected < 0) {
        details.title = tr("%1 (the latest)").arg(details.title);
    }
    return details;
}

QString GroupDetails::plainText() const {
    return m_text->toPlainText();
}

std::optional<EventEvidence> GroupDetails::firstEvidence() const {
    if (m_targets.evidence) {
        return m_targets.evidence;
    }
    const Finding shown = finding();
    if (const Citation* cited = mainCitation(shown)) {
        return cited->place;
    }
    return m_text->firstEvidence();
}

}  // namespace brokerscope
