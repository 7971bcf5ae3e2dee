#include "ui/pages/groups/timeline/folded_rows.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/group_tasks.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/timeline/time_ticks.h"

#include <QCoreApplication>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kNoParent = SIZE_MAX;
constexpr std::size_t kMaxProblemRows = 4;
constexpr int kFoldedStateHeight = 7;
constexpr int kFoldedRowPadding = 5;
constexpr int kFoldPadding = 18;
constexpr int kMaxBandTextLines = 5;
constexpr std::size_t kPixelsPerPartition = 3;

QString bandName(const TimelineSnapshot& timeline, const PartitionLane& lane) {
    if (const std::optional<TaskId> task = GroupTasks(timeline).ofLane(lane)) {
        return QCoreApplication::translate("Timeline", "subtopology %1").arg(QString::fromStdString(task->subtopology));
    }
    return QString::fromStdString(lane.topic.empty() ? lane.topicId.toString() : lane.topic);
}

int fullBandHeight(const TopicBand& band, int text) {
    const auto wanted = static_cast<int>(std::min<std::size_t>(band.lanes.size() * kPixelsPerPartition, INT16_MAX));
    return std::clamp(wanted, text + kFoldedRowPadding, kMaxBandTextLines * text);
}

}  // namespace

void FoldedRows::update(const TimelineSnapshot& timeline, std::span<const std::uint32_t> partitions,
                        std::span<const std::uint32_t> problems) {
    m_folds = memberFolds(timeline);
    m_lastMs = timeline.lastMs;
    m_room.reset();
    m_bands.clear();
    m_foldOfMember.assign(timeline.lanes.members.size(), kNoParent);
    m_bandOfPartition.assign(timeline.lanes.partitions.size(), kNoParent);
    m_problems.assign(problems.begin(), problems.size() <= kMaxProblemRows ? problems.end() : problems.begin());
    if (isEmpty()) {
        return;
    }
    for (std::size_t fold = 0; fold < m_folds.list.size(); ++fold) {
        for (const std::uint32_t member : m_folds.list[fold].byJoin) {
            m_foldOfMember[member] = fold;
        }
    }
    for (const std::uint32_t lane : partitions) {
        QString name = bandName(timeline, timeline.lanes.partitions[lane]);
        if (m_bands.empty() || m_bands.back().name != name) {
            m_bands.push_back({.name = std::move(name), .lanes = {}});
        }
        m_bands.back().lanes.push_back(lane);
        m_bandOfPartition[lane] = m_bands.size() - 1;
    }
}

bool FoldedRows::hasSameRows(const FoldedRows& other) const {
    return m_folds.list.size() == other.m_folds.list.size() && m_bands.size() == other.m_bands.size() &&
           m_folds.ownRows == other.m_folds.ownRows && (isEmpty() || m_problems == other.m_problems);
}

const MemberFold* FoldedRows::foldOf(LaneRow row) const {
    const bool isKnown = (row.kind == LaneKind::Fold || row.kind == LaneKind::Member) &&
                         row.index < m_foldOfMember.size() && m_foldOfMember[row.index] != kNoParent;
    return isKnown ? &m_folds.list[m_foldOfMember[row.index]] : nullptr;
}

const TopicBand* FoldedRows::bandOf(LaneRow row) const {
    const bool isKnown = (row.kind == LaneKind::Topic || row.kind == LaneKind::Partition) &&
                         row.index < m_bandOfPartition.size() && m_bandOfPartition[row.index] != kNoParent;
    return isKnown ? &m_bands[m_bandOfPartition[row.index]] : nullptr;
}

std::optional<LaneRow> FoldedRows::parentOf(LaneRow row) const {
    if (const MemberFold* fold = foldOf(row)) {
        return LaneRow{.kind = LaneKind::Fold, .index = fold->byJoin.front()};
    }
    if (const TopicBand* band = bandOf(row)) {
        return LaneRow{.kind = LaneKind::Topic, .index = band->lanes.front()};
    }
    return std::nullopt;
}

bool FoldedRows::isOpen(LaneRow row) const {
    return m_open.contains(parentOf(row).value_or(row));
}

void FoldedRows::toggle(LaneRow row) {
    m_room.reset();
    if (const auto parent = parentOf(row); parent && m_open.erase(*parent) == 0) {
        m_open.insert(*parent);
    }
}

void FoldedRows::setTopicsOpen(bool open) {
    for (const TopicBand& band : m_bands) {
        if (const LaneRow row{.kind = LaneKind::Topic, .index = band.lanes.front()}; isOpen(row) != open) {
            toggle(row);
        }
    }
}

bool FoldedRows::hasSecondColour(LaneRow row) const {
    return foldOf(row) != nullptr && m_foldOfMember[row.index] % 2 == 1;
}

QString FoldedRows::nameOf(LaneRow row, const QTimeZone& zone) const {
    const MemberFold* fold = foldOf(row);
    if (fold == nullptr) {
        const TopicBand* band = bandOf(row);
        return band != nullptr ? band->name : QString();
    }
    if (fold->stem.size() > prefix().size()) {
        return visibleText(QString::fromStdString(fold->stem.substr(prefix().size())));
    }
    if (fold->sinceMs < 0 || isUndated(fold->sinceMs)) {
        return QCoreApplication::translate("Timeline", "earlier");
    }
    return QCoreApplication::translate("Timeline", "since %1").arg(clockText(fold->sinceMs, zone).section(u'.', 0, 0));
}

void FoldedRows::addPartitionRows(std::vector<ListedRow>& rows, const TopicBand& band, int height) const {
    const bool showsAll = isOpen(rows.back().row);
    for (const std::uint32_t lane : showsAll ? band.lanes : m_problems) {
        if (const LaneRow row{.kind = LaneKind::Partition, .index = lane}; showsAll || bandOf(row) == &band) {
            rows.push_back({.row = row, .height = height});
        }
    }
}

int FoldedRows::layOut(LaneLayout& layout, const LaneSpan& period, int height, int text) {
    Room room{.folds = {}, .height = height, .text = text};
    for (std::size_t at = 0; layout.areMembersOpen() && at < m_folds.list.size(); ++at) {
        const LaneSpan& life = m_folds.list[at].life;
        if ((life.fromMs <= period.toMs && life.toMs >= period.fromMs) || life.toMs > m_lastMs) {
            room.folds.push_back(at);
        }
    }
    if (room != m_room) {
        m_fullHeight = listRows(layout, room);
        m_room = std::move(room);
    }
    return m_fullHeight;
}

int FoldedRows::listRows(LaneLayout& layout, const Room& room) const {
    const std::vector<std::size_t>& folds = room.folds;
    const int text = room.text;
    const int line = text + kFoldedRowPadding;
    const auto ownRows = std::span(m_folds.ownRows).first(layout.areMembersOpen() ? m_folds.ownRows.size() : 0);
    const int fixed = kFoldedStateHeight + line + (static_cast<int>(m_problems.size() + ownRows.size()) * line);
    const int minimum = static_cast<int>(folds.size() + m_bands.size()) * text;
    int wanted = static_cast<int>(folds.size()) * (text + kFoldPadding);
    for (const TopicBand& band : m_bands) {
        wanted += fullBandHeight(band, text);
    }
    const double share = std::clamp((room.height - fixed - minimum) / std::max<double>(1, wanted - minimum), 0.0, 1.0);
    const auto fitted = [&](int full) { return text + static_cast<int>((full - text) * share); };
    std::vector<ListedRow> rows{{.row = {}, .height = kFoldedStateHeight},
                                {.row = {.kind = LaneKind::MembersHeading, .index = 0}, .height = line}};
    std::vector<std::uint32_t> members;
    for (const std::size_t fold : folds) {
        const std::span<const std::uint32_t> own = m_folds.list[fold].byJoin;
        const LaneRow row{.kind = LaneKind::Fold, .index = own.front()};
        rows.push_back({.row = row, .height = fitted(text + kFoldPadding)});
        for (const std::uint32_t member : own.first(isOpen(row) ? own.size() : 0)) {
            rows.push_back({.row = {.kind = LaneKind::Member, .index = member}, .height = line});
            members.push_back(member);
        }
    }
    for (const std::uint32_t member : ownRows) {
        rows.push_back({.row = {.kind = LaneKind::Member, .index = member}, .height = line});
        members.push_back(member);
    }
    for (const TopicBand& band : m_bands) {
        rows.push_back({.row = {.kind = LaneKind::Topic, .index = band.lanes.front()},
                        .height = fitted(fullBandHeight(band, text))});
        addPartitionRows(rows, band, line);
    }
    const auto laneRows = static_cast<int>(rows.size() - folds.size() - m_bands.size()) - 2;
    layout.setSizes({});
    layout.setMembers(std::move(members));
    layout.setList(std::move(rows));
    return kFoldedStateHeight + line + wanted + (laneRows * line);
}

}  // namespace brokerscope
