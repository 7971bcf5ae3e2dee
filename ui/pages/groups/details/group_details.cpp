#include "ui/pages/groups/details/group_details.h"

#include "core/groups/timeline/member_names.h"
#include "core/investigation/detectors/lag_findings.h"
#include "core/text/groups/event_sentences.h"
#include "ui/pages/groups/details/details_text.h"
#include "ui/pages/groups/details/event_details.h"
#include "ui/pages/groups/details/group_findings_list.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/group_health.h"
#include "ui/style/metrics.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPushButton>
#include <QStackedWidget>

namespace brokerscope {
namespace {

constexpr int kListShare = 68;
constexpr int kTextShare = 32;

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
    const Finding finding = subject.selectedFinding.value_or(Finding());
    return std::tuple(subject.group != nullptr ? subject.group->timeline()->group : std::string(), subject.selection,
                      finding.code, finding.subject, EventRowKey::of(subject.selectedEvent.value_or(EventSentence())),
                      subject.selectedRange.has_value());
}

QString adviceForLag(const LagRow& row, const std::vector<Finding>& findings) {
    const std::string_view code = findingCodeOf(row.verdict->state);
    const auto finding = std::ranges::find_if(findings, [&](const Finding& one) {
        return one.code == code && one.subject.topic.value_or(row.offsets->topic) == row.offsets->topic;
    });
    return finding == findings.end() ? QString() : QString::fromStdString(finding->advice);
}

}  // namespace

GroupDetails::GroupDetails(QWidget* parent)
    : QWidget(parent)
    , m_events(new EventTable(EventTable::Scope::OneGroup, this))
    , m_findings(new GroupFindingsList(this))
    , m_lists(new QStackedWidget(this))
    , m_text(new DetailsText(tr("Details"), this)) {
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_lists->addWidget(m_events);
    m_lists->addWidget(m_findings);
    m_text->installEventFilter(this);
    connect(m_text, &DetailsText::evidenceWanted, this, &GroupDetails::evidenceWanted);
    auto* divider = new QFrame(this);
    divider->setFrameShape(QFrame::StyledPanel);
    divider->setFixedWidth(1);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeDetailsHalf({m_lists}, this), kListShare);
    layout->addWidget(divider);
    layout->addWidget(makeDetailsHalf({m_text, makeFooter()}, this), kTextShare);
    refresh(true);
}

QWidget* GroupDetails::makeFooter() {
    m_footer = new QWidget(this);
    m_footer->installEventFilter(this);
    m_findingLinks = makeDetailsHalf({&m_findings->links()}, m_footer);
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

void GroupDetails::listFindings(bool isOn) {
    m_lists->setCurrentWidget(isOn ? static_cast<QWidget*>(m_findings) : m_events);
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

GroupDetails::Sections GroupDetails::sectionsOfSubject(Targets& targets) const {
    const GroupNow* group = m_subject.group.get();
    const TimelineSelection& selection = m_subject.selection;
    const LaneRow row = selection.row.value_or(LaneRow());
    const bool isOfPresent = selection.rebalance == 0 && group != nullptr;
    if (m_subject.selectedEvent && m_subject.selectedEvent->isStored) {
        targets.hasSummary = true;
        return {eventDetails(*m_subject.selectedEvent, nullptr),
                SelectionDetails{.lead = tr("This event was stored earlier, without its rebalances and evidence.")}};
    }
    if (m_subject.selectedEvent && group != nullptr) {
        return eventSections(*m_subject.selectedEvent, targets);
    }
    if (m_subject.selectedFinding) {
        return findingSections(*m_subject.selectedFinding, targets);
    }
    if (group != nullptr && row.kind == LaneKind::Partition) {
        return partitionSections(row.index, targets);
    }
    if (group != nullptr && row.kind == LaneKind::Member) {
        return {memberSection(MemberIndex{row.index}, selection.interval, targets), rebalanceSection()};
    }
    if (isOfPresent && m_subject.selectedRange) {
        targets.hasSummary = true;
        return {rangeDetails(*m_subject.selectedRange)};
    }
    const auto cause = std::ranges::find_if(m_subject.findings, [](const Finding& finding) {
        return namesSharedCause(finding) && finding.isOngoing == true && finding.effectOf.empty();
    });
    if (isOfPresent && cause != m_subject.findings.end()) {
        return findingSections(*cause, targets);
    }
    if (isOfPresent && !group->problems().empty()) {
        return partitionSections(group->problems().front(), targets);
    }
    if (const SilentMember* silent = isOfPresent ? group->firstSilent() : nullptr) {
        return {memberSection(findMember(group->timeline()->lanes, silent->memberId), -1, targets)};
    }
    if (selection.rebalance == 0 && !m_subject.findings.empty()) {
        return findingSections(m_subject.findings.front(), targets);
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

GroupDetails::Sections GroupDetails::eventSections(const EventSentence& event, Targets& targets) const {
    const TimelineSnapshot& timeline = *m_subject.group->timeline();
    const Finding* finding = findingOfEvent(event, m_subject.findings);
    targets.hasSummary = true;
    targets.evidence = evidenceOfEvent(timeline, event, finding);
    Sections sections{eventDetails(event, finding)};
    if (event.blockingRecord) {
        sections.push_back(recordSection(*event.blockingRecord, {}, false, targets));
    }
    if (SelectionDetails failures = failureDetails(timeline, event, finding); !failures.rows.empty()) {
        sections.push_back(std::move(failures));
    }
    return sections;
}

GroupDetails::Sections GroupDetails::findingSections(const Finding& finding, Targets& targets) const {
    targets.finding = {finding.code, finding.subject};
    SelectionDetails details = findingDetails(finding, m_subject.findings);
    const auto& records = finding.blockingRecords;
    if (records.empty()) {
        return {details, rebalanceSection()};
    }
    if (namesSharedCause(finding) && !m_subject.selectedFinding) {
        targets.finding.reset();  // its advice needs the room of the links
    }
    return {details, recordSection(m_subject.group != nullptr ? m_subject.group->worstOf(records) : records.front(), {},
                                   finding.code == findingCodeOf(LagState::Dropping), targets)};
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
    if (row) {
        details.advice = adviceForLag(*row, m_subject.findings);
    }
    for (const Finding& finding : m_subject.findings) {
        for (const TopicRecordPlace& record : finding.blockingRecords) {
            if (finding.code == findingCodeOf(LagState::Dropping) && row && row->verdict->state == LagState::Dropping &&
                record.topic == row->offsets->topic && record.partition == row->offsets->partition) {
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
    if (m_targets.finding && (m_subject.selectedFinding || !m_subject.findings.empty())) {
        const Finding& finding = m_subject.selectedFinding ? *m_subject.selectedFinding : m_subject.findings.front();
        if (const Citation* cited = mainCitation(finding)) {
            return cited->place;
        }
    }
    return m_text->firstEvidence();
}

}  // namespace brokerscope
