#include "ui/pages/groups/timeline/lane_layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kFirstMember = 2;  // after the state and the heading
constexpr int kMinBandLines = 2;
constexpr int kMaxOwnRows = 6;
constexpr int kMinRoomLines = 6;  // a lower view scrolls
constexpr int kGoodBandRow = 6;

}  // namespace

LaneSizes fittingLaneSizes(int height, const LaneCounts& counts, int text) {
    LaneSizes sizes{.state = text - 3, .heading = text + 5, .member = text + 11.0, .partition = text + 5.0};
    double room = std::max(height - sizes.state - 2 * sizes.heading, kMinRoomLines * text);
    const double minRow = text - 1;
    const auto share = [](double pixels, int rows) {
        const double each = pixels / std::max(1, rows);
        return each >= kGoodBandRow ? std::floor(each) : each;
    };
    const double even = share(room, counts.members + counts.partitions);
    sizes.isBand = counts.mayBeBand && counts.partitions > kMinBandLines && even < minRow;
    int partitions = counts.partitions;
    double needed = partitions * minRow;
    double wanted = partitions * std::clamp(even, minRow, sizes.partition);
    if (sizes.isBand) {
        sizes.ownRow = text + 3;
        sizes.ownRows = std::min({counts.problems, kMaxOwnRows, static_cast<int>(room) / 3 / sizes.ownRow});
        room -= sizes.ownRows * sizes.ownRow;
        partitions -= sizes.ownRows;
        needed = std::min(partitions, kMinBandLines) * minRow;
        wanted = std::max(needed, std::min<double>(partitions * kGoodBandRow, room / 2));
    }
    sizes.member = std::clamp(share(room - wanted, counts.members), minRow, sizes.member);
    sizes.partition =
        std::min(sizes.partition, share(std::max(needed, room - counts.members * sizes.member), partitions));
    return sizes;
}

void LaneLayout::Section::set(std::vector<std::uint32_t> newOrder) {
    order = std::move(newOrder);
    places.clear();
    for (std::size_t place = 0; place < order.size(); ++place) {
        setPlace(order[place], place);
    }
}

void LaneLayout::Section::setPlace(std::uint32_t index, std::size_t place) {
    if (places.size() <= index) {
        places.resize(index + std::size_t{1}, -1);
    }
    places[index] = static_cast<std::int32_t>(place);
}

std::optional<int> LaneLayout::Section::place(std::uint32_t index) const {
    if (!isOpen || index >= places.size() || places[index] < 0) {
        return std::nullopt;
    }
    return places[index];
}

void LaneLayout::setMembers(std::vector<std::uint32_t> order) {
    m_members.set(std::move(order));
}

int LaneLayout::firstBandRow() const {
    return m_sizes.isBand ? rowCount() - std::max(0, m_partitions.shown() - m_sizes.ownRows) : rowCount();
}

void LaneLayout::setPartitions(std::vector<std::uint32_t> order) {
    m_partitions.set(std::move(order));
}

void LaneLayout::setList(std::vector<ListedRow> rows) {
    m_list = std::move(rows);
    m_listTops.assign(1, 0);
    for (const ListedRow& row : m_list) {
        m_listTops.push_back(m_listTops.back() + row.height);
    }
}

int LaneLayout::rowCount() const {
    if (!m_list.empty()) {
        return static_cast<int>(m_list.size());
    }
    return kFirstMember + m_members.shown() + 1 + m_partitions.shown();
}

LaneRow LaneLayout::row(int number) const {
    const int row = std::clamp(number, 0, rowCount() - 1);
    if (!m_list.empty()) {
        return m_list[static_cast<std::size_t>(row)].row;
    }
    const int heading = kFirstMember + m_members.shown();
    if (row < kFirstMember) {
        return {row == 0 ? LaneKind::State : LaneKind::MembersHeading, 0};
    }
    if (row < heading) {
        return {LaneKind::Member, m_members.order[static_cast<std::size_t>(row - kFirstMember)]};
    }
    if (row == heading) {
        return {LaneKind::PartitionsHeading, 0};
    }
    return {LaneKind::Partition, m_partitions.order[static_cast<std::size_t>(row - heading - 1)]};
}

int LaneLayout::top(int number) const {
    const int row = std::clamp(number, 0, rowCount());
    if (!m_list.empty()) {
        return m_listTops[static_cast<std::size_t>(row)];
    }
    const int members = std::clamp(row - kFirstMember, 0, m_members.shown());
    const int heading = kFirstMember + m_members.shown();
    const int partitions = std::max(0, row - heading - 1);
    const int ownRows = std::min(partitions, m_sizes.ownRows);
    return (row > 0 ? m_sizes.state : 0) + (row > 1 ? m_sizes.heading : 0) +
           static_cast<int>(members * m_sizes.member) + (row > heading ? m_sizes.heading : 0) +
           ownRows * m_sizes.ownRow + static_cast<int>((partitions - ownRows) * m_sizes.partition);
}

std::optional<int> LaneLayout::rowAt(int y) const {
    if (y < 0 || y >= contentHeight()) {
        return std::nullopt;
    }
    int first = 0;
    for (int end = rowCount(); end - first > 1;) {
        const int middle = first + (end - first) / 2;
        (top(middle) <= y ? first : end) = middle;
    }
    return first;
}

std::optional<int> LaneLayout::numberOf(LaneRow row) const {
    if (!m_list.empty()) {
        const auto found = std::ranges::find(m_list, row, &ListedRow::row);
        return found != m_list.end() ? std::optional(static_cast<int>(found - m_list.begin())) : std::nullopt;
    }
    switch (row.kind) {
        case LaneKind::Fold:
        case LaneKind::Topic:
            break;
        case LaneKind::State:
            return 0;
        case LaneKind::MembersHeading:
            return 1;
        case LaneKind::PartitionsHeading:
            return kFirstMember + m_members.shown();
        case LaneKind::Member: {
            const auto place = m_members.place(row.index);
            return place ? std::optional(kFirstMember + *place) : std::nullopt;
        }
        case LaneKind::Partition: {
            const auto place = m_partitions.place(row.index);
            return place ? std::optional(kFirstMember + m_members.shown() + 1 + *place) : std::nullopt;
        }
    }
    return std::nullopt;
}

}  // namespace brokerscope
