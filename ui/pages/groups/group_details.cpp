#include "ui/pages/groups/group_details.h"

#include "ui/pages/groups/details_text.h"
#include "ui/pages/groups/group_now.h"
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
    static const std::map<LagState, std::string_view> kCodes{
        {LagState::Growing, "LAG_GROWING"},   {LagState::Blocked, "BLOCKED_BY_TRANSACTION"},
        {LagState::Stopped, "GROUP_STOPPED"}, {LagState::Unassigned, "PARTITION_UNASSIGNED"},
        {LagState::Stuck, "CONSUMER_STUCK"},  {LagState::Expired, "RECORDS_EXPIRED"}};
    const auto code = kCodes.find(row.verdict->state);
    const auto finding = std::ranges::find_if(findings, [&](const Finding& one) {
        return code != kCodes.end() && one.code == code->second && one.subject.topic == row.offsets->topic;
    });
    return finding == findings.end() ? QString() : QString::fromStdString(finding->advice);
}

}  // namespace

GroupDetails::GroupDetails(QWidget* moves, QWidget* parent)
    : QWidget(parent)
    , m_main(new DetailsText(tr("Details"), this))
    , m_related(new DetailsText(tr("Related details"), this))
    , m_moves(moves)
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
    connect(m_main, &DetailsText::evidenceWanted, this, &GroupDetails::evidenceWanted);
    connect(m_related, &DetailsText::evidenceWanted, this, &GroupDetails::evidenceWanted);

    auto* divider = new QFrame(this);
    divider->setFrameShape(QFrame::StyledPanel);
    divider->setFixedWidth(1);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeDetailsHalf({m_main, m_findingLinks}, this), 1);
    layout->addWidget(divider);
    layout->addWidget(makeDetailsHalf({m_related, m_moves, m_recordButtons}, this), 1);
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

void GroupDetails::refresh() {
    const GroupNow* group = m_subject.group.get();
    const TimelineSelection& selection = m_subject.selection;
    const LaneRow row = selection.row.value_or(LaneRow());
    const TopicRecordPlace shownRecord = m_record;
    bool hasMoves = false;
    m_showsRecord = false;
    m_showsFinding = false;
    if (m_subject.selectedFinding) {
        showFinding(*m_subject.selectedFinding);
    } else if (group != nullptr && row.kind == LaneKind::Partition) {
        showPartition(row.index);
    } else if (group != nullptr && row.kind == LaneKind::Member) {
        m_main->setDetails(memberDetails(*group, MemberIndex{row.index}, selection.interval), group->timeline());
        showRebalance(*m_related);
    } else if (selection.rebalance == 0 && group != nullptr && !group->problems().empty()) {
        showPartition(group->problems().front());
    } else if (selection.rebalance == 0 && !m_subject.findings.empty()) {
        showFinding(m_subject.findings.front());
    } else {
        showRebalance(*m_main);
        m_related->setDetails({}, nullptr);
        hasMoves = group != nullptr && !group->timeline()->rebalances.empty();
    }
    m_moves->setVisible(hasMoves);
    m_related->setVisible(!hasMoves);
    m_findingLinks->setVisible(m_showsFinding);
    m_recordButtons->setVisible(m_showsRecord);
    if (!m_showsRecord) {
        m_record = {};
    } else if (m_record != shownRecord) {
        Q_EMIT previewWanted(m_record);
    }
}

void GroupDetails::showFinding(const Finding& finding) {
    m_showsFinding = true;
    m_main->setDetails(findingDetails(finding), nullptr);
    if (const auto& records = finding.blockingRecords; !records.empty()) {
        showRecord(m_subject.group != nullptr ? m_subject.group->worstOf(records) : records.front(), {});
    } else {
        showRebalance(*m_related);
    }
}

void GroupDetails::showPartition(std::uint32_t partition) {
    const GroupNow& group = *m_subject.group;
    const bool isSelected = m_subject.selection.row == LaneRow{LaneKind::Partition, partition};
    const int interval = isSelected ? m_subject.selection.interval : -1;
    SelectionDetails details = partitionDetails(group, partition, interval);
    const std::optional<LagRow> row = group.lagOf(partition);
    if (row) {
        details.advice = adviceForLag(*row, m_subject.findings);
    }
    m_main->setDetails(std::move(details), group.timeline());
    if (row && row->verdict->hasUnread && row->verdict->state >= LagState::Inactive) {
        showRecord({row->offsets->topic, row->offsets->partition, row->verdict->unreadOffset}, row->verdict->oddity);
    } else {
        showRebalance(*m_related);
    }
}

void GroupDetails::showRecord(const TopicRecordPlace& record, const std::string& oddity) {
    if (record != m_record) {
        m_record = record;
        m_preview.reset();
    }
    m_showsRecord = true;
    m_related->setDetails(recordDetails(record, m_preview ? &*m_preview : nullptr, oddity), nullptr);
}

void GroupDetails::showRebalance(DetailsText& text) {
    if (m_subject.group == nullptr || m_subject.group->timeline()->rebalances.empty()) {
        text.setDetails({.lead = m_subject.group == nullptr ? QString() : tr("No rebalances so far.")}, nullptr);
        return;
    }
    const SharedTimeline& timeline = m_subject.group->timeline();
    const int selected = rebalanceWithNumber(timeline->rebalances, m_subject.selection.rebalance);
    const Rebalance& rebalance =
        selected < 0 ? timeline->rebalances.back() : timeline->rebalances[static_cast<std::size_t>(selected)];
    SelectionDetails details = rebalanceDetails(*timeline, rebalance, m_subject.nowMs);
    if (selected < 0) {
        details.title = tr("%1 (the latest)").arg(details.title);
    }
    text.setDetails(std::move(details), timeline);
}

bool GroupDetails::showsMoves() const {
    return !m_moves->isHidden();
}

QString GroupDetails::plainText() const {
    return m_main->toPlainText() + u'\n' + m_related->toPlainText();
}

std::optional<EventEvidence> GroupDetails::firstEvidence() const {
    if (m_showsFinding) {
        const Finding& finding = m_subject.selectedFinding ? *m_subject.selectedFinding : m_subject.findings.front();
        if (const Citation* cited = mainCitation(finding)) {
            return cited->place;
        }
    }
    return m_main->firstEvidence() ? m_main->firstEvidence() : m_related->firstEvidence();
}

}  // namespace brokerscope
