#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

namespace brokerscope {

enum class LaneKind : std::uint8_t { State, MembersHeading, Member, PartitionsHeading, Partition, Fold, Topic };

// One row of a timeline. `index`: position in GroupLanes::members or ::partitions, for a fold or topic that of
// its first lane; 0 for the other kinds.
struct LaneRow {
    LaneKind kind = LaneKind::State;
    std::uint32_t index = 0;

    bool isLane() const { return kind == LaneKind::State || kind == LaneKind::Member || kind == LaneKind::Partition; }
    auto operator<=>(const LaneRow&) const = default;
};

struct ListedRow {
    LaneRow row;
    int height = 0;
};

// Heights in device-independent pixels. Below 1, some rows get no pixel.
struct LaneSizes {
    int state = 32;
    int heading = 26;
    double member = 26;
    double partition = 20;
    bool isBand = false;  // partitions are too low for names of their own, and are drawn as one band for each topic
    int ownRows = 0;      // so many partitions come before the band
    int ownRow = 0;

    bool operator==(const LaneSizes&) const = default;
};

struct LaneCounts {
    int members = 0;
    int partitions = 0;
    int problems = 0;  // partitions that should stay out of a band
    bool mayBeBand = true;
};

// The heights at which the rows fill no more than `height`, as far as `counts` allows. `text`: the height of a line of
// small text. Partitions become a band before members lose their names.
LaneSizes fittingLaneSizes(int height, const LaneCounts& counts, int text);

// Where each row is, without making any: state, heading, members, heading, partitions. Members and partitions of a
// section that is closed take no room. y counts from the top of the first row.
class LaneLayout {
public:
    explicit LaneLayout(LaneSizes sizes = {}) : m_sizes(sizes) {}

    const LaneSizes& sizes() const { return m_sizes; }
    void setSizes(LaneSizes sizes) { m_sizes = sizes; }
    // The lanes to show, in the order of the rows. Each at most once.
    void setMembers(std::vector<std::uint32_t> order);
    void setPartitions(std::vector<std::uint32_t> order);
    // These rows take the place of the sections, until it is given none. The first is the state.
    void setList(std::vector<ListedRow> rows);
    const std::vector<std::uint32_t>& members() const { return m_members.order; }
    const std::vector<std::uint32_t>& partitions() const { return m_partitions.order; }
    void setMembersOpen(bool open) { m_members.isOpen = open; }
    void setPartitionsOpen(bool open) { m_partitions.isOpen = open; }
    bool areMembersOpen() const { return m_members.isOpen; }
    bool arePartitionsOpen() const { return m_partitions.isOpen; }

    int rowCount() const;
    LaneRow row(int number) const;  // out of range: the nearest one
    int top(int number) const;      // of rowCount(): the bottom of the last one
    int height(int number) const { return top(number + 1) - top(number); }
    int contentHeight() const { return top(rowCount()); }
    std::optional<int> rowAt(int y) const;
    // Nothing for a row that is not shown.
    std::optional<int> numberOf(LaneRow row) const;
    int firstBandRow() const;  // rowCount() without a band

private:
    struct Section {
        std::vector<std::uint32_t> order;
        std::vector<std::int32_t> places;  // by index; -1: not shown
        bool isOpen = true;

        void set(std::vector<std::uint32_t> newOrder);
        void setPlace(std::uint32_t index, std::size_t place);
        int shown() const { return isOpen ? static_cast<int>(order.size()) : 0; }
        std::optional<int> place(std::uint32_t index) const;
    };

    LaneSizes m_sizes;
    Section m_members;
    Section m_partitions;
    std::vector<ListedRow> m_list;
    std::vector<int> m_listTops;  // and the bottom of the last row
};

}  // namespace brokerscope
