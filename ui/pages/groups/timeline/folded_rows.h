#pragma once

#include "ui/pages/groups/timeline/lane_layout.h"
#include "ui/pages/groups/timeline/member_folds.h"

#include <QString>
#include <QTimeZone>

#include <set>
#include <span>

namespace brokerscope {

// The partitions of one topic, or the tasks of one subtopology.
struct TopicBand {
    QString name;
    std::vector<std::uint32_t> lanes;  // positions in GroupLanes::partitions; not empty
};

// The rows of a large group: one for each fold of members and for each topic, which open to a row for each lane. Such a
// row has the index of its first lane, so that it stays the same row while the group changes.
class FoldedRows {
public:
    // `partitions` are in the order of their rows. `problems` are those of LaneStatuses; a few get rows of their own.
    void update(const TimelineSnapshot& timeline, std::span<const std::uint32_t> partitions,
                std::span<const std::uint32_t> problems);
    bool isEmpty() const { return m_folds.list.empty(); }  // the group is small
    bool hasSameRows(const FoldedRows& other) const;
    const std::string& prefix() const { return m_folds.prefix; }
    const std::vector<TopicBand>& bands() const { return m_bands; }

    // These take the row of a fold or topic, or of one of its lanes. Null: there is none.
    const MemberFold* foldOf(LaneRow row) const;
    const TopicBand* bandOf(LaneRow row) const;
    std::optional<LaneRow> parentOf(LaneRow row) const;
    bool isOpen(LaneRow row) const;
    void toggle(LaneRow row);
    void setTopicsOpen(bool open);

    bool hasSecondColour(LaneRow row) const;                   // the folds alternate between two
    QString nameOf(LaneRow row, const QTimeZone& zone) const;  // of a fold or topic: "7mv57cgmr", "since 10:20:34"

    // Lists the topics, and the folds that have members in `period` or at present. Opening a row does not change the
    // height of the others. `text` is the height of a line of small text. Returns the height that the rows would like.
    // It leaves the layout alone if nothing has changed since the last call.
    int layOut(LaneLayout& layout, const LaneSpan& period, int height, int text);

private:
    // What the rows depend on, besides the group and which of them are open.
    struct Room {
        std::vector<std::size_t> folds;  // positions of those that are listed
        int height = 0;
        int text = 0;

        bool operator==(const Room&) const = default;
    };

    int listRows(LaneLayout& layout, const Room& room) const;
    void addPartitionRows(std::vector<ListedRow>& rows, const TopicBand& band, int height) const;

    MemberFolds m_folds;
    std::vector<TopicBand> m_bands;
    std::vector<std::size_t> m_foldOfMember;
    std::vector<std::size_t> m_bandOfPartition;
    std::vector<std::uint32_t> m_problems;
    std::set<LaneRow> m_open;
    std::int64_t m_lastMs = 0;
    std::optional<Room> m_room;  // of the last layout, while it is valid
    int m_fullHeight = 0;
};

}  // namespace brokerscope
