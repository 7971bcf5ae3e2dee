#include "ui/pages/groups/details/group_details.h"

#include "core/groups/timeline/member_names.h"
#include "core/investigation/detectors/lag_findings.h"
#include "ui/pages/groups/details/details_text.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/group_health.h"
#include "ui/style/metrics.h"

#include <QBoxLayout>
#include <QPushButton>

namespace brokerscope {
namespace {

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

QWidget* makeDetailsFooter(QWidget* parent) {
    auto* footer = new QWidget(parent);
    auto* layout = new QHBoxLayout(footer);
    layout->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, Metrics::Spacing);
    layout->setAlignment(Qt::AlignLeft);
    return footer;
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
    , m_text(new DetailsText(tr("Details"), this))
    , m_findingLinks(makeDetailsFooter(this))
    , m_recordButtons(makeDetailsFooter(this)) {
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto* open = new QPushButton(tr("Open in Topics"), this);
    auto* history = new QPushButton(tr("Offset history"), this);
    connect(open, &QPushButton::clicked, this, [this] { Q_EMIT recordWanted(m_record); });
    connect(history, &QPushButton::clicked, this, [this] { Q_EMIT offsetHistoryWanted(m_record); });
    m_recordButtons->layout()->addWidget(open);
    m_recordButtons->layout()->addWidget(history);
    connect(m_text, &DetailsText::evidenceWanted, this, &GroupDetails::evidenceWanted);

    auto* footer = new QWidget(this);
    auto* footerLayout = new QHBoxLayout(footer);
    footerLayout->setContentsMargins(0, 0, 0, 0);
    footerLayout->addWidget(m_recordButtons);
    footerLayout->addWidget(m_findingLinks);
    auto* divider = new QFrame(this);
    divider->setFrameShape(QFrame::StyledPanel);
    divider->setFixedWidth(1);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeDetailsHalf({m_events}, this), 1);
    layout->addWidget(divider);
    layout->addWidget(makeDetailsHalf({m_text, footer}, this), 1);
    refresh();
}

void GroupDetails::setFindingLinks(QWidget* links) {
    m_findingLinks->layout()->addWidget(links);
}

void GroupDetails::setSubject(Subject subject) {
    m_subject = std::move(subject);
    refresh();
}

void GroupDetails::setPreview(const RecordPreview& preview) {
    if (preview.place == m_record) {
        m_preview = preview;
        refresh();
    }
}

std::vector<SelectionDetails> GroupDetails::sectionsOfSubject() {
    const GroupNow* group = m_subject.group.get();
    const TimelineSelection& selection = m_subject.selection;
    const LaneRow row = selection.row.value_or(LaneRow());
    const bool isOfPresent = selection.rebalance == 0 && group != nullptr;
    if (m_subject.selectedFinding) {
        return findingSections(*m_subject.selectedFinding);
    }
    if (group != nullptr && row.kind == LaneKind::Partition) {
        return partitionSections(row.index);
    }
    if (group != nullptr && row.kind == LaneKind::Member) {
        return {memberDetails(*group, MemberIndex{row.index}, selection.interval), rebalanceSection()};
    }
    if (isOfPresent && !group->problems().empty()) {
        return partitionSections(group->problems().front());
    }
    if (const SilentMember* silent = isOfPresent ? group->firstSilent() : nullptr) {
        return {memberDetails(*group, findMember(group->timeline()->lanes, silent->memberId), -1)};
    }
    if (selection.rebalance == 0 && !m_subject.findings.empty()) {
        return findingSections(m_subject.findings.front());
    }
    return {rebalanceSection()};
}

void GroupDetails::refresh() {
    const TopicRecordPlace shownRecord = m_record;
    m_showsRecord = false;
    m_showsFinding = false;
    m_text->setDetails(sectionsOfSubject(), m_subject.group != nullptr ? m_subject.group->timeline() : nullptr);
    m_findingLinks->setVisible(m_showsFinding);
    m_recordButtons->setVisible(m_showsRecord);
    if (!m_showsRecord) {
        m_record = {};
    } else if (m_record != shownRecord) {
        Q_EMIT previewWanted(m_record);
    }
}

std::vector<SelectionDetails> GroupDetails::findingSections(const Finding& finding) {
    m_showsFinding = true;
    const auto& records = finding.blockingRecords;
    if (records.empty()) {
        return {findingDetails(finding), rebalanceSection()};
    }
    return {findingDetails(finding),
            recordSection(m_subject.group != nullptr ? m_subject.group->worstOf(records) : records.front(), {},
                          finding.code == findingCodeOf(LagState::Dropping))};
}

std::vector<SelectionDetails> GroupDetails::partitionSections(std::uint32_t partition) {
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
                return {details, recordSection(record, {}, true)};
            }
        }
    }
    if (!row || !row->verdict->hasUnread || row->verdict->state < LagState::Inactive ||
        row->verdict->state == LagState::Restoring || row->verdict->pendingMs >= 0) {
        return {details, rebalanceSection()};
    }
    const TopicRecordPlace next{row->offsets->topic, row->offsets->partition, row->verdict->unreadOffset};
    return {details, recordSection(next, row->verdict->oddity, false)};
}

SelectionDetails GroupDetails::recordSection(const TopicRecordPlace& record, const std::string& oddity,
                                             bool isDropped) {
    if (record != m_record) {
        m_record = record;
        m_preview.reset();
    }
    m_showsRecord = true;
    return recordDetails(record, m_preview ? &*m_preview : nullptr, oddity, isDropped);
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
    if (m_showsFinding) {
        const Finding& finding = m_subject.selectedFinding ? *m_subject.selectedFinding : m_subject.findings.front();
        if (const Citation* cited = mainCitation(finding)) {
            return cited->place;
        }
    }
    return m_text->firstEvidence();
}

}  // namespace brokerscope
