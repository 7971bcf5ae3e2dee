#include "ui/pages/groups/timeline/band_labels.h"

#include "ui/pages/groups/timeline/bar_painter.h"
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
    const int line = QFontMetrics(m_scene.smallFont).height();
    const int bandTop = m_topics.empty() ? row.top() : m_topics.front().rect.top();
    const int minY = m_numbers.empty() ? bandTop + line / 3 : m_numbers.back().second + line;
    const std::optional<TaskId> task = GroupTasks(*m_scene.lanes.timeline()).ofLane(lane);
    if (row.center().y() >= minY && row.center().y() + line / 2 <= m_scene.frame.rows().bottom()) {
        m_numbers.emplace_back(task ? task->toString() : std::to_string(lane.partition), row.center().y());
    }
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
    painter.setPen(m_scene.palette.muted);
    for (const auto& [partition, y] : m_numbers) {
        painter.drawText(QRect(0, y, m_scene.frame.gutter - 2 * kBandInset, 1),
                         Qt::AlignRight | Qt::AlignVCenter | int{Qt::TextDontClip}, QString::fromStdString(partition));
    }
    painter.setPen(m_scene.palette.text);
    for (const TopicRows& topic : m_topics) {
        if (&topic != &m_topics.front()) {
            painter.fillRect(0, topic.rect.top(), m_scene.frame.gutter + m_scene.frame.timeWidth(), 1,
                             m_scene.palette.border);
        }
        const QRect room(kTopicInset, topic.rect.top(), m_scene.frame.gutter - 2 * kTopicInset - kBandInset,
                         topic.rect.height());
        if (room.height() >= metrics.ascent()) {
            painter.drawText(room, kFlags,
                             m_scene.lanes.elider().elided(QString::fromStdString(topic.name), metrics, room.width()));
        }
    }
}

}  // namespace brokerscope
