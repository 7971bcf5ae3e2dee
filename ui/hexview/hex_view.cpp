#include "ui/hexview/hex_view.h"

#include "ui/hexview/hex_painter.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/accessible_steps.h"

#include <QEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>

#include <array>
#include <limits>
#include <utility>

namespace brokerscope {
namespace {

constexpr int RowsOfHint = 8;

struct MoveKey {
    int key;
    bool withControl;
    HexMove move;
};

constexpr std::array<MoveKey, 10> MoveKeys = {{
    {Qt::Key_Left, false, HexMove::Left},
    {Qt::Key_Right, false, HexMove::Right},
    {Qt::Key_Up, false, HexMove::Up},
    {Qt::Key_Down, false, HexMove::Down},
    {Qt::Key_PageUp, false, HexMove::PageUp},
    {Qt::Key_PageDown, false, HexMove::PageDown},
    {Qt::Key_Home, false, HexMove::RowStart},
    {Qt::Key_End, false, HexMove::RowEnd},
    {Qt::Key_Home, true, HexMove::Start},
    {Qt::Key_End, true, HexMove::End},
}};

std::optional<std::uint8_t> hexDigit(char16_t character) {
    if (character >= u'0' && character <= u'9') {
        return static_cast<std::uint8_t>(character - u'0');
    }
    const auto lower = static_cast<char16_t>(character | 0x20);
    if (lower >= u'a' && lower <= u'f') {
        return static_cast<std::uint8_t>(lower - u'a' + 10);
    }
    return std::nullopt;
}

}  // namespace

HexView::HexView(QWidget* parent) : QAbstractScrollArea(parent) {
    enableSpokenSteps(*this);
    setFont(monospaceFont());
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Bytes"));
    setContextMenuPolicy(Qt::CustomContextMenu);
    viewport()->setMouseTracking(true);
    viewport()->setCursor(Qt::IBeamCursor);
    updateGeometryOfBytes();
}

void HexView::setBytes(Bytes bytes) {
    m_bytes = std::move(bytes);
    m_sourcedFrom = m_sourcedTo = 0;
    const std::uint64_t size = m_bytes != nullptr ? m_bytes->size() : 0;
    if (size != m_selection.size()) {
        const std::uint64_t cursor = m_selection.cursor();
        m_selection.resize(size);
        m_lowDigitNext = m_lowDigitNext && cursor == m_selection.cursor();
        m_hoveredByte.reset();
    }
    updateGeometryOfBytes();
}

void HexView::setHighlightSource(HighlightSource source) {
    m_sourced = {};
    m_source = std::move(source);
    m_sourcedFrom = m_sourcedTo = 0;
    viewport()->update();
}

const HexHighlights& HexView::highlightsFor(std::uint64_t from, std::uint64_t to) const {
    if (m_source && (from < m_sourcedFrom || to > m_sourcedTo)) {
        // A page more on both sides, so that small steps ask for nothing.
        const std::uint64_t page = to - from;
        m_sourcedFrom = from - std::min(from, page);
        m_sourcedTo = std::min(m_geometry.size(), to + page);
        m_sourced = m_source(m_sourcedFrom, m_sourcedTo);
    }
    return m_sourced;
}

void HexView::setOptions(const HexOptions& options) {
    if (options != m_options) {
        m_options = options;
        updateGeometryOfBytes();
    }
}

void HexView::setBookmarks(std::vector<std::uint64_t> offsets) {
    m_bookmarks = std::move(offsets);
    viewport()->update();
}

void HexView::updateGeometryOfBytes() {
    const HexCellSizes sizes = hexCellSizes(font());
    const std::uint64_t size = m_selection.size();
    const int fitting = HexGeometry::fittingColumns(viewport()->width(), size, sizes, m_options.offsets);
    const int columns = m_options.columns > 0 ? std::min(m_options.columns, fitting) : fitting;
    const std::uint64_t firstShown = m_geometry.firstOffset(firstVisibleRow());
    m_geometry = HexGeometry(size, columns, sizes, m_options.offsets);
    updateScrollBars();
    verticalScrollBar()->setValue(static_cast<int>(m_geometry.rowOf(firstShown)));
    updateGeometry();
    viewport()->update();
}

void HexView::updateScrollBars() {
    const int whole = m_geometry.wholeRows(viewport()->height());
    const std::uint64_t rows = m_geometry.rowCount();
    const std::uint64_t hidden = rows > static_cast<unsigned>(whole) ? rows - static_cast<unsigned>(whole) : 0;
    verticalScrollBar()->setRange(
        0, static_cast<int>(std::min<std::uint64_t>(hidden, std::numeric_limits<int>::max() / 2)));
    verticalScrollBar()->setPageStep(whole);
    verticalScrollBar()->setSingleStep(1);
    horizontalScrollBar()->setRange(0, std::max(0, m_geometry.contentWidth() - viewport()->width()));
    horizontalScrollBar()->setPageStep(viewport()->width());
    horizontalScrollBar()->setSingleStep(m_geometry.sizes().byteWidth);
}

std::uint64_t HexView::firstVisibleRow() const {
    return static_cast<std::uint64_t>(verticalScrollBar()->value());
}

ByteSpan HexView::visibleBytes() const {
    const std::uint64_t row = firstVisibleRow();
    const auto rows = static_cast<unsigned>(m_geometry.visibleRows(row, viewport()->height()));
    const std::uint64_t to = std::min(m_geometry.size(), m_geometry.firstOffset(row + rows));
    const std::uint64_t from = std::min(to, m_geometry.firstOffset(row));
    return {BufferId::Main, from, to - from};
}

void HexView::setFaulty(ByteSpan span) {
    m_faulty = span;
    viewport()->update();
}

void HexView::setFramed(ByteSpan span) {
    m_framed = span;
    viewport()->update();
    if (span.length == 0 || span.offset >= m_geometry.size()) {
        return;
    }
    const std::uint64_t top = firstVisibleRow();
    const std::uint64_t bottom = top + static_cast<unsigned>(m_geometry.wholeRows(viewport()->height()));
    const bool isVisible = m_geometry.rowOf(span.end() - 1) >= top && m_geometry.rowOf(span.offset) < bottom;
    if (!isVisible) {
        // Not quite at the top: what comes before says where one is.
        const std::uint64_t row = m_geometry.rowOf(span.offset);
        verticalScrollBar()->setValue(static_cast<int>(row > 0 ? row - 1 : 0));
    }
}

void HexView::setHovered(ByteSpan span) {
    if (m_hovered != span) {
        m_hovered = span;
        viewport()->update();
    }
}

void HexView::setCovered(ByteSpan span) {
    if (m_covered != span) {
        m_covered = span;
        viewport()->update();
    }
}

void HexView::goTo(std::uint64_t offset) {
    const HexSelection before = m_selection;
    m_selection.moveTo(offset, false);
    selectionMoved(before);
}

void HexView::selectRange(std::uint64_t offset, std::uint64_t length) {
    const HexSelection before = m_selection;
    m_selection.selectRange(offset, length);
    ensureVisible(m_selection.first());
    selectionMoved(before);
}

void HexView::ensureVisible(std::uint64_t offset) {
    const std::uint64_t row = m_geometry.rowOf(offset);
    const std::uint64_t top = firstVisibleRow();
    const auto whole = static_cast<std::uint64_t>(m_geometry.wholeRows(viewport()->height()));
    if (row < top) {
        verticalScrollBar()->setValue(static_cast<int>(row));
    } else if (row >= top + whole) {
        verticalScrollBar()->setValue(static_cast<int>(row - whole + 1));
    }
    const QRect cell = m_geometry.cell(offset, m_column, firstVisibleRow());
    QScrollBar& across = *horizontalScrollBar();
    if (cell.right() > across.value() + viewport()->width()) {
        across.setValue(cell.right() + m_geometry.sizes().margin - viewport()->width());
    } else if (cell.left() < across.value()) {
        across.setValue(m_geometry.columnOf(offset) == 0 && m_column == HexColumn::Bytes ? 0 : cell.left());
    }
}

void HexView::setEditing(bool editing) {
    m_editing = editing;
    m_lowDigitNext = false;
    viewport()->update();
}

void HexView::selectionMoved(const HexSelection& before) {
    if (m_selection == before) {
        return;
    }
    if (m_selection.cursor() != before.cursor()) {
        m_lowDigitNext = false;
        ensureVisible(m_selection.cursor());
    }
    viewport()->update();
    updateAccessibleText();
    const HexSelection now = m_selection;
    if (now.cursor() != before.cursor()) {
        Q_EMIT byteSelected(now.cursor());
    }
    if (now.length() > 1 || before.length() > 1) {
        Q_EMIT rangeSelected(now.first(), now.length());
    }
}

void HexView::updateAccessibleText() {
    if (m_selection.isEmpty()) {
        speakStep(*this, {});
        return;
    }
    const std::uint64_t cursor = m_selection.cursor();
    const QString byte = highlightsFor(cursor, cursor + 1).hides(cursor)
                             ? tr("hidden")
                             : QStringLiteral("%1").arg((*m_bytes)[cursor], 2, 16, QLatin1Char('0'));
    QStringList parts{tr("byte %1: %2").arg(cursor).arg(byte), m_fieldNames ? m_fieldNames(cursor) : QString()};
    if (m_selection.length() > 1) {
        parts.append(tr("%1 bytes selected").arg(m_selection.length()));
    }
    parts.removeAll(QString());
    speakStep(*this, parts.join(u", "));
}

QRect HexView::byteRect(std::uint64_t offset, HexColumn column) const {
    return m_geometry.cell(offset, column, firstVisibleRow()).translated(-horizontalScrollBar()->value(), 0);
}

QPoint HexView::contentPoint(QPoint viewportPoint) const {
    return viewportPoint + QPoint(horizontalScrollBar()->value(), 0);
}

ByteSpan HexView::hoveredSpan() const {
    if (m_hovered.length > 0 || !m_hoveredByte) {
        return m_hovered;
    }
    const std::uint64_t byte = *m_hoveredByte;
    const HexHighlight* run = highlightsFor(byte, byte + 1).at(byte);
    return run != nullptr ? ByteSpan{BufferId::Main, run->offset, run->size} : ByteSpan{BufferId::Main, byte, 1};
}

void HexView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(viewport());
    const Palette& palette = Palette::of(this->palette());
    painter.fillRect(viewport()->rect(), palette.surface);
    const std::uint64_t row = firstVisibleRow();
    const int rows = m_geometry.visibleRows(row, viewport()->height());
    if (rows == 0 || m_bytes == nullptr) {
        return;
    }
    const ByteSpan visible = visibleBytes();
    painter.translate(-horizontalScrollBar()->value(), 0);
    paintHex(painter, HexScene{.bytes = *m_bytes,
                               .geometry = m_geometry,
                               .highlights = highlightsFor(visible.offset, visible.end()),
                               .palette = palette,
                               .font = font(),
                               .firstRow = row,
                               .rows = rows,
                               .selection = m_selection,
                               .column = m_column,
                               .hasFocus = hasFocus(),
                               .isEditing = m_editing,
                               .lowDigitNext = m_lowDigitNext,
                               .framed = m_framed,
                               .hovered = hoveredSpan(),
                               .covered = m_covered,
                               .faulty = m_faulty,
                               .bookmarks = m_bookmarks});
}

void HexView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    updateGeometryOfBytes();
    // A mistake may have been selected before the view had its size.
    if (m_faulty.length > 0 && m_faulty == m_framed) {
        setFramed(m_framed);
    }
}

void HexView::changeEvent(QEvent* event) {
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange) {
        updateGeometryOfBytes();
    }
}

QSize HexView::sizeHint() const {
    const HexCellSizes& sizes = m_geometry.sizes();
    return {widthOf(m_options.columns > 0 ? m_options.columns : HexOptions().columns),
            2 * sizes.margin + RowsOfHint * sizes.rowHeight + 2 * frameWidth()};
}

int HexView::narrowWidth() const {
    return widthOf(kHexRowLengths.front());
}

int HexView::widthOf(int columns) const {
    const HexGeometry geometry(m_geometry.size(), columns, m_geometry.sizes(), m_options.offsets);
    return geometry.contentWidth() + 2 * frameWidth() + verticalScrollBar()->sizeHint().width();
}

bool HexView::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::Leave) {
        setHoveredByte(std::nullopt);
    }
    return QAbstractScrollArea::viewportEvent(event);
}

bool HexView::event(QEvent* event) {
    // The fixed-pitch font is set, so a change of the application's font would pass by.
    if (event->type() == QEvent::ApplicationFontChange) {
        setFont(monospaceFont());
    }
    return QAbstractScrollArea::event(event);
}

void HexView::setHoveredByte(std::optional<std::uint64_t> offset) {
    if (offset == m_hoveredByte) {
        return;
    }
    m_hoveredByte = offset;
    viewport()->update();
    Q_EMIT byteHovered(offset ? static_cast<qint64>(*offset) : -1);
}

void HexView::mousePressEvent(QMouseEvent* event) {
    const auto hit = m_geometry.hitTest(contentPoint(event->pos()), firstVisibleRow());
    // A context menu is about the selection where it is opened upon it.
    const bool keeps = event->button() == Qt::RightButton && hit && m_selection.contains(hit->offset);
    if (!hit || keeps || (event->button() != Qt::LeftButton && event->button() != Qt::RightButton)) {
        return;
    }
    m_column = hit->column;
    const HexSelection before = m_selection;
    m_selection.moveTo(hit->offset, event->modifiers().testFlag(Qt::ShiftModifier));
    viewport()->update();
    if (m_selection == before) {
        // Clicking where the cursor is still chooses that byte: something else may be framed meanwhile.
        Q_EMIT byteSelected(hit->offset);
        return;
    }
    selectionMoved(before);
}

void HexView::mouseMoveEvent(QMouseEvent* event) {
    const QPoint point = contentPoint(event->pos());
    if (event->buttons().testFlag(Qt::LeftButton)) {
        if (const auto nearest = m_geometry.nearestByte(point, m_column, firstVisibleRow())) {
            const HexSelection before = m_selection;
            m_selection.moveTo(*nearest, true);
            selectionMoved(before);
        }
        return;
    }
    const auto hit = m_geometry.hitTest(point, firstVisibleRow());
    setHoveredByte(hit ? std::optional(hit->offset) : std::nullopt);
}

void HexView::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::SelectAll)) {
        const HexSelection before = m_selection;
        m_selection.selectAll();
        selectionMoved(before);
        return;
    }
    if (!moveByKey(*event) && !typeKey(*event)) {
        event->ignore();
    }
}

bool HexView::moveByKey(const QKeyEvent& event) {
    const Qt::KeyboardModifiers modifiers = event.modifiers() & ~Qt::KeypadModifier;
    const bool control = modifiers.testFlag(Qt::ControlModifier);
    if (modifiers.testFlag(Qt::AltModifier) || modifiers.testFlag(Qt::MetaModifier)) {
        return false;
    }
    const auto found = std::find_if(MoveKeys.begin(), MoveKeys.end(), [&](const MoveKey& candidate) {
        return candidate.key == event.key() && candidate.withControl == control;
    });
    if (found == MoveKeys.end()) {
        return false;
    }
    const HexSelection before = m_selection;
    m_selection.move(found->move, m_geometry.columns(), m_geometry.wholeRows(viewport()->height()),
                     modifiers.testFlag(Qt::ShiftModifier));
    selectionMoved(before);
    return true;
}

bool HexView::typeKey(const QKeyEvent& event) {
    const QString text = event.text();
    const bool isCommand =
        event.modifiers().testFlag(Qt::ControlModifier) || event.modifiers().testFlag(Qt::AltModifier);
    if (m_selection.isEmpty() || isCommand || text.size() != 1) {
        return false;
    }
    const std::uint64_t cursor = m_selection.cursor();
    const char16_t character = text.front().unicode();
    const auto digit = hexDigit(character);
    const bool fits = m_column == HexColumn::Text ? character >= 0x20 && character <= 0x7e : digit.has_value();
    if (fits && !m_editing) {
        Q_EMIT editingWanted();
    }
    if (!fits || !m_editing) {
        return false;
    }
    if (m_column == HexColumn::Text) {
        Q_EMIT byteEdited(cursor, static_cast<quint8>(character));
        goTo(cursor + 1);
        return true;
    }

    const std::uint8_t old = (*m_bytes)[cursor];
    const bool low = m_lowDigitNext;
    const int value = low ? (old & 0xf0) | *digit : (*digit << 4) | (old & 0x0f);
    Q_EMIT byteEdited(cursor, static_cast<quint8>(value));
    // The owner may have answered with other bytes, so the state is set only now.
    m_lowDigitNext = !low;
    if (low) {
        goTo(cursor + 1);
    }
    viewport()->update();
    return true;
}

void HexView::focusInEvent(QFocusEvent* event) {
    if (event->reason() == Qt::TabFocusReason) {
        m_column = HexColumn::Bytes;
    } else if (event->reason() == Qt::BacktabFocusReason) {
        m_column = HexColumn::Text;
    }
    QAbstractScrollArea::focusInEvent(event);
    updateAccessibleText();
    viewport()->update();
}

void HexView::focusOutEvent(QFocusEvent* event) {
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

bool HexView::focusNextPrevChild(bool next) {
    const HexColumn other = next ? HexColumn::Text : HexColumn::Bytes;
    if (m_column == other || !hasFocus()) {
        return QAbstractScrollArea::focusNextPrevChild(next);
    }
    m_column = other;
    m_lowDigitNext = false;
    viewport()->update();
    return true;
}

}  // namespace brokerscope
