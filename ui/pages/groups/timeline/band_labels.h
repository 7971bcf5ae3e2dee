#pragma once

#include "core/groups/events/group_lanes.h"

#include <QRect>

#include <vector>

class QPainter;

namespace brokerscope {

struct TimelineScene;

// Names for partitions that are drawn as a band, whose rows are too low for text: an owner's name on each block of
// neighbouring partitions that it has, and each topic's name beside its rows. Rows are given from top to bottom.
class BandLabels {
public:
    explicit BandLabels(const TimelineScene& scene) : m_scene(scene) {}

    void addRow(const PartitionLane& lane, const QRect& row);
    void addBar(MemberIndex owner, const QRect& bar);  // of the last row
    void paint(QPainter& painter) const;

private:
    struct Block {
        MemberIndex owner = MemberIndex::None;
        QRect rect;
    };
    struct TopicRows {
        std::string name;
        QRect rect;
    };

    const TimelineScene& m_scene;
    std::vector<Block> m_blocks;
    std::vector<TopicRows> m_topics;
};

}  // namespace brokerscope
