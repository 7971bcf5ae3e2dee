#include "ui/pages/groups/details/sequence_view.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/palette.h"
#include "ui/widgets/tables/list_placeholder.h"

#include <QColor>
#include <QFrame>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QPen>
#include <QPolygon>
#include <QPolygonF>
#include <QStyleOptionViewItem>
#include <QTreeView>
#include <QTreeWidgetItem>
#include <QWidget>

namespace brokerscope {

namespace {

constexpr int kCoordinatorColumn = 1;
constexpr int kFirstMemberColumn = 2;
constexpr int kSequenceWaitPixels = 240;  // for the whole duration

}  // namespace

SequenceView::SequenceView(const SchemaRegistry& registry, QWidget* parent)
    : QTreeWidget(parent), m_registry(registry) {
    setAccessibleName(tr("Sequence diagram"));
    setFrameShape(QFrame::NoFrame);
    setRootIsDecorated(false);
    setVerticalScrollMode(ScrollPerPixel);
    header()->setDefaultAlignment(Qt::AlignCenter);
    header()->setSectionsMovable(false);
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(QHeaderView::Stretch);
    header()->hide();
    viewport()->setCursor(Qt::PointingHandCursor);
    new ListPlaceholder(*this, tr("The members' requests of this rebalance are not in the source. They come from the "
                                  "proxy or a packet capture."));
    connect(this, &QTreeView::clicked, this, &SequenceView::activate);
}

void SequenceView::activate(const QModelIndex& row) {
    if (row.isValid()) {
        const SequenceArrow& arrow = m_sequence.arrows[static_cast<std::size_t>(row.row())];
        Q_EMIT arrowActivated(static_cast<quint64>(arrow.exchange), arrow.isRequest);
    }
}

void SequenceView::keyPressEvent(QKeyEvent* event) {
    event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter ? activate(currentIndex())
                                                                    : QTreeWidget::keyPressEvent(event);
}

void SequenceView::showRebalance(const SharedTimeline& timeline, const Rebalance* rebalance) {
    if (rebalance == nullptr || m_store == nullptr) {
        m_work.cancel();
        setSequence({});
        return;
    }
    m_work.start(
        this,
        [&registry = m_registry, store = m_store, timeline, rebalance](const CancelToken& cancel) {
            return sequenceOf(registry, *store, *timeline, *rebalance, cancel);
        },
        [this](const RebalanceSequence& sequence) { setSequence(sequence); });
}

void SequenceView::setSequence(const RebalanceSequence& sequence) {
    if (sequence == m_sequence) {
        return;
    }
    clear();
    m_sequence = sequence;
    m_waiting.clear();
    setColumnCount(kFirstMemberColumn + static_cast<int>(sequence.members.size()));
    QStringList titles{tr("Time"), tr("Coordinator")};
    for (const QString& member : sequence.members) {
        titles.append(visibleText(member));
    }
    setHeaderLabels(titles);
    header()->setVisible(!sequence.arrows.empty());
    header()->setMinimumSectionSize(13 * fontMetrics().averageCharWidth());
    header()->setSectionResizeMode(0, QHeaderView::Fixed);
    header()->resizeSection(0, header()->minimumSectionSize());
    std::vector<int> waiting;
    const auto& arrows = sequence.arrows;
    for (std::size_t at = 0; at < arrows.size(); ++at) {
        const SequenceArrow& arrow = arrows[at];
        const double share = (arrow.timeMs - arrows[at > 0 ? at - 1 : 0].timeMs) /
                             std::max(1.0, arrows.back().timeMs - arrows.front().timeMs);
        auto* row = new QTreeWidgetItem(this, {u'+' + millisText(arrow.timeMs - arrows.front().timeMs)});
        row->setText(kFirstMemberColumn + arrow.member, visibleText(arrow.label));
        row->setSizeHint(0, {0, fontMetrics().height() + 6 + static_cast<int>(share * kSequenceWaitPixels)});
        m_waiting.push_back(waiting);
        if (arrow.isRequest && !arrow.isError) {
            waiting.push_back(arrow.member);
        } else if (const auto sent = std::ranges::find(waiting, arrow.member);
                   !arrow.isRequest && sent != waiting.end()) {
            waiting.erase(sent);
        }
    }
}

void SequenceView::drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    constexpr int kHead = 4;
    const auto row = static_cast<std::size_t>(index.row());
    const SequenceArrow& arrow = m_sequence.arrows[row];
    const Palette& colours = Palette::of(palette());
    const QRect area = option.rect;
    const int y = area.bottom() - kHead;
    const QRect line(0, y - fontMetrics().height(), viewport()->width(), fontMetrics().height());
    painter->save();
    if (selectionModel()->isSelected(index)) {
        painter->fillRect(line.adjusted(0, 0, 0, kHead), colours.selection);
    }
    for (int column = kCoordinatorColumn; column < columnCount(); ++column) {
        painter->fillRect(lifelineX(column), area.top(), 1, area.height(), colours.border);
    }
    for (const int member : m_waiting[row]) {
        painter->fillRect(lifelineX(kFirstMemberColumn + member) - 2, area.top() - kHead, 5, area.height(),
                          colours.blend(colours.accent, 0.35));
    }
    const int left = lifelineX(kCoordinatorColumn);
    const int right = lifelineX(kFirstMemberColumn + arrow.member);
    const int tip = arrow.isRequest ? left : right;
    const int base = tip + (arrow.isRequest ? 2 : -2) * kHead;
    const QColor colour = arrow.isError ? colours.error : arrow.isRequest ? colours.accent : colours.muted;
    painter->setPen(QPen(colour, 1, arrow.isRequest ? Qt::SolidLine : Qt::DashLine));
    painter->drawLine(left, y, right, y);
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(Qt::NoPen);
    painter->setBrush(colour);
    painter->drawPolygon(QPolygonF(QPolygon({{tip, y}, {base, y - kHead}, {base, y + kHead}})).translated(0, 0.5));
    painter->setPen(arrow.isError ? colours.error : colours.text);
    const QRect room = line.adjusted(
        std::max(left + 3 * kHead, right - 3 * kHead - fontMetrics().horizontalAdvance(arrow.label)), 0, 0, 0);
    painter->drawText(room, Qt::AlignLeft, fontMetrics().elidedText(arrow.label, Qt::ElideRight, room.width()));
    painter->setPen(colours.muted);
    painter->drawText(QRect(columnViewportPosition(0), line.top() + kHead, columnWidth(0) - 2 * kHead, line.height()),
                      Qt::AlignRight, index.data().toString());
    painter->restore();
}

}  // namespace brokerscope
