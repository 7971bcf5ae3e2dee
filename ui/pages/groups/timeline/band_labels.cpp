#include "ui/pages/groups/timeline/band_labels.h"

#include "ui/pages/groups/drawing/bar_painter.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_scene.h"
#include "ui/style/member_colours.h"
#include "ui/style/palette.h"

#include <QPainter>

#include <QCoreApplication>
#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kBandInset = 3;
constexpr int kTopicInset = 22;

}  // namespace

void BandLabels::addRow(const PartitionLane& lane, const QRect& row) {
    const std::optional<TaskId> task = GroupTasks(*m_scene.lanes.timeline()).ofLane(lane);
    std::string name = lane.topic.empty() ? lane.topicId.toString() : lane.topic;
    if (task) {
        name = QCoreApplication::translate("Timeline", "subtopology ").toStdString() + task->subtopology;
    }
    if (!m_topics.empty() && m_topics.back().name == name) {
        m_topics.back().rect.setBottom(row.bottom());
    } else {
        m_topics.push_back({std::move(name), row});
    }
}

void BandLabels::addBar(MemberIndex owner, const QRect& bar) {
    const int needed =
        QFontMetrics(m_scene.smallFont).horizontalAdvance(m_scene.lanes.memberSuffix(owner)) + kBandInset;
    if (bar.width() < needed) {
        return;
    }
    const auto above = std::ranges::find_if(m_blocks, [&](const Block& block) {
        return block.owner == owner && block.rect.bottom() + 1 == bar.top() &&
               std::min(block.rect.right(), bar.right()) - std::max(block.rect.left(), bar.left()) >= needed;
    });
    if (above == m_blocks.end()) {
        m_blocks.push_back({owner, bar});
    } else {
        above->rect.setCoords(std::max(above->rect.left(), bar.left()), above->rect.top(),
                              std::min(above->rect.right(), bar.right()), bar.bottom());
    }
}

void BandLabels::paint(QPainter& painter) const {
    painter.setFont(m_scene.smallFont);
    const QFontMetrics metrics = painter.fontMetrics();
    constexpr int kFlags = Qt::AlignLeft | Qt::AlignVCenter | int{Qt::TextDontClip};
    for (const Block& block : m_blocks) {
        if (block.rect.height() >= metrics.ascent()) {
            const QString& name = m_scene.lanes.memberName(block.owner);
            const QRect room = block.rect.adjusted(kBandInset, 1, 0, 0);
            paintMemberLabel(painter, room,
                             metrics.horizontalAdvance(name) <= room.width() ? name
                                                                             : m_scene.lanes.memberSuffix(block.owner),
                             ownerColour(m_scene, block.owner));
        }
    }
    painter.setPen(m_scene.palette.text);
    for (const TopicRows& topic : m_topics) {
        if (&topic != &m_topics.front()) {
            painter.fillRect(0, topic.rect.top(), m_scene.frame.gutter + m_scene.frame.timeWidth(), 1,
                             m_scene.palette.border);
        }
        const QRect room(kTopicInset, topic.rect.top(), m_scene.frame.gutter - kTopicInset - kBandInset,
                         topic.rect.height());
        if (room.height() >= metrics.ascent()) {
            painter.drawText(room, kFlags,
                             m_scene.lanes.elider().elided(QString::fromStdString(topic.name), metrics, room.width()));
        }
    }
}

}  // namespace brokerscope
