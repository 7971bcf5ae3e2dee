#include "ui/inspector/text/text_view.h"

#include "ui/inspector/text/clipboard_text.h"
#include "ui/inspector/text/text_moves.h"
#include "ui/inspector/text/text_view_accessible.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QtMath>

namespace brokerscope {
namespace {

constexpr int kCachedTextRows = 400;
constexpr std::chrono::milliseconds kDragScrollInterval{50};
constexpr int kMaxPrimarySelection = 1'000'000;  // characters that the middle button of X11 can paste

}  // namespace

TextView::TextView(QWidget* parent) : QAbstractScrollArea(parent), m_layouts(kCachedTextRows) {
    QAccessible::installFactory(TextViewAccessible::create);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setCursor(Qt::IBeamCursor);
    followMonospaceFont(*this);
    m_dragging.callOnTimeout(this, [this] { dragTo(m_dragged); });
}

void TextView::setRows(std::shared_ptr<const TextRows> rows, int topRow) {
    m_rows = std::move(rows);
    m_layouts.clear();
    m_widestLayout = 0;
    updateScrollBars();
    verticalScrollBar()->setValue(topRow);
    const int top = m_rows->start(verticalScrollBar()->value());
    select(top, top);
    QAccessibleEvent changed(this, QAccessible::VisibleDataChanged);
    QAccessible::updateAccessibility(&changed);
}

void TextView::setPlaceholder(const QString& text) {
    m_placeholder = text;
    viewport()->update();
}

void TextView::select(int anchor, int cursor) {
    const bool hadSelection = m_anchor != m_cursor;
    m_anchor = std::clamp(anchor, 0, m_rows->length());
    m_cursor = std::clamp(cursor, 0, m_rows->length());
    viewport()->update();
    if (hadSelection || m_anchor != m_cursor) {
        QAccessibleTextSelectionEvent selected(this, m_anchor, m_cursor);
        QAccessible::updateAccessibility(&selected);
    } else {
        QAccessibleTextCursorEvent moved(this, m_cursor);
        QAccessible::updateAccessibility(&moved);
    }
}

void TextView::scrollTo(int position) {
    const int row = m_rows->rowAt(position);
    verticalScrollBar()->setValue(std::clamp(verticalScrollBar()->value(), row - rowsInView() + 1, row));
    const int left = characterRect(position).left();
    updateScrollBars();
    const int inView = std::max(Metrics::Margin, std::min(left, viewport()->width() - Metrics::Margin));
    horizontalScrollBar()->setValue(horizontalScrollBar()->value() + left - inView);
}

void TextView::copy() const {
    const int length = selectionEnd() - selectionStart();
    if (length > 0) {
        copyText(static_cast<std::uint64_t>(length),
                 [rows = m_rows, start = selectionStart(), length] { return rows->text().mid(start, length); });
    }
}

QList<QTextLayout::FormatRange> TextView::formatsOf(int /*row*/) const {
    return {};
}

const QTextLayout& TextView::layoutOf(int row) const {
    if (const QTextLayout* known = m_layouts.object(row)) {
        return *known;
    }
    auto layout =
        std::make_unique<QTextLayout>(m_rows->row(row).toString().replace(QChar::LineSeparator, u' '), font());
    QTextOption option;
    option.setWrapMode(QTextOption::NoWrap);
    option.setTextDirection(Qt::LeftToRight);
    layout->setTextOption(option);
    layout->setFormats(formatsOf(row));
    layout->setCacheEnabled(true);
    layout->beginLayout();
    layout->createLine();
    layout->endLayout();
    m_widestLayout = std::max(m_widestLayout, qCeil(layout->lineAt(0).naturalTextWidth()));
    m_layouts.insert(row, layout.release());
    return *m_layouts.object(row);
}

QPoint TextView::originOf(int row) const {
    return {Metrics::Margin - horizontalScrollBar()->value(),
            Metrics::Margin + ((row - verticalScrollBar()->value()) * fontMetrics().height())};
}

int TextView::rowsInView() const {
    return std::max(1, (viewport()->height() - Metrics::Margin) / fontMetrics().height());
}

int TextView::positionAt(QPoint point) const {
    const int below = qFloor(static_cast<qreal>(point.y() - Metrics::Margin) / fontMetrics().height());
    const int row = std::max(0, verticalScrollBar()->value() + below);
    if (row >= m_rows->count()) {
        return m_rows->length();
    }
    return m_rows->start(row) + layoutOf(row).lineAt(0).xToCursor(point.x() - originOf(row).x());
}

QRect TextView::characterRect(int position) const {
    const int row = m_rows->rowAt(position);
    const int left = qRound(layoutOf(row).lineAt(0).cursorToX(position - m_rows->start(row)));
    return {originOf(row) + QPoint(left, 0), QSize(fontMetrics().averageCharWidth(), fontMetrics().height())};
}

void TextView::updateScrollBars() {
    verticalScrollBar()->setRange(0, std::max(0, m_rows->count() - rowsInView()));
    verticalScrollBar()->setPageStep(rowsInView());
    const qreal pitch = QFontMetricsF(font()).horizontalAdvance(u'0');
    const int width = std::max(m_widestLayout, qCeil(m_rows->longestRow() * pitch)) + (2 * Metrics::Margin);
    horizontalScrollBar()->setRange(0, std::max(0, width - viewport()->width()));
    horizontalScrollBar()->setPageStep(viewport()->width());
    horizontalScrollBar()->setSingleStep(fontMetrics().height());
}

void TextView::changeEvent(QEvent* event) {
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::PaletteChange) {
        m_layouts.clear();
        m_widestLayout = 0;
        updateScrollBars();
        viewport()->update();
    }
}

void TextView::resizeEvent(QResizeEvent* /*event*/) {
    updateScrollBars();
}

void TextView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(viewport());
    const Palette& colours = Palette::of(palette());
    if (m_rows->length() == 0) {
        painter.setPen(colours.muted);
        painter.drawText(viewport()->rect().marginsRemoved(QMargins() + Metrics::Margin), Qt::TextWordWrap,
                         m_placeholder);
        return;
    }
    painter.setPen(colours.text);
    const int widest = m_widestLayout;
    const int top = verticalScrollBar()->value();
    for (int row = top; row <= std::min(top + rowsInView(), m_rows->count() - 1); ++row) {
        const int start = m_rows->start(row);
        const int from = std::max(selectionStart(), start);
        const int to = std::min(selectionEnd(), m_rows->nextStart(row));
        const QTextLayout& layout = layoutOf(row);
        if (from < to) {
            const qreal left = layout.lineAt(0).cursorToX(from - start);
            const qreal right = layout.lineAt(0).cursorToX(to - start);
            painter.fillRect(QRectF(left, 0, right - left, fontMetrics().height()).translated(originOf(row)),
                             colours.selection);
        }
        layout.draw(&painter, originOf(row));
        if (hasFocus() && m_rows->rowAt(m_cursor) == row) {
            layout.drawCursor(&painter, originOf(row), m_cursor - start);
        }
    }
    if (m_widestLayout > widest) {
        QMetaObject::invokeMethod(this, &TextView::updateScrollBars, Qt::QueuedConnection);
    }
}

void TextView::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Copy)) {
        copy();
    } else if (event->matches(QKeySequence::SelectAll)) {
        select(0, m_rows->length());
    } else if (const auto move = textMoveOf(*event, *m_rows, m_cursor, rowsInView())) {
        select(move->selects ? m_anchor : move->position, move->position);
        verticalScrollBar()->setValue(verticalScrollBar()->value() + move->scrolledRows);
        scrollTo(m_cursor);
    } else {
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void TextView::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) {
        const int position = positionAt(event->pos());
        select(event->modifiers().testFlag(Qt::ShiftModifier) ? m_anchor : position, position);
    }
}

void TextView::mouseDoubleClickEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) {
        const auto [begin, end] = wordAround(*m_rows, positionAt(event->pos()));
        select(begin, end);
    }
}

void TextView::mouseMoveEvent(QMouseEvent* event) {
    if (event->buttons().testFlag(Qt::LeftButton)) {
        dragTo(event->pos());
    }
}

void TextView::dragTo(QPoint point) {
    m_dragged = point;
    select(m_anchor, positionAt(point));
    if (viewport()->rect().contains(point) || !QGuiApplication::mouseButtons().testFlag(Qt::LeftButton)) {
        m_dragging.stop();
    } else {
        scrollTo(m_cursor);
        m_dragging.start(kDragScrollInterval);
    }
}

void TextView::mouseReleaseEvent(QMouseEvent* event) {
    m_dragging.stop();
    const int length = selectionEnd() - selectionStart();
    QClipboard& clipboard = *QGuiApplication::clipboard();
    if (event->button() == Qt::LeftButton && clipboard.supportsSelection() && length > 0 &&
        length <= kMaxPrimarySelection) {
        clipboard.setText(m_rows->text().mid(selectionStart(), length), QClipboard::Selection);
    }
}

void TextView::contextMenuEvent(QContextMenuEvent* event) {
    QMenu menu(this);
    menu.addAction(tr("Copy"), QKeySequence::Copy, this, [this] { copy(); })->setEnabled(m_anchor != m_cursor);
    menu.addAction(tr("Select all"), QKeySequence::SelectAll, this, [this] { select(0, m_rows->length()); });
    menu.exec(event->globalPos());
}

}  // namespace brokerscope
