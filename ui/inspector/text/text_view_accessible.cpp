#include "ui/inspector/text/text_view_accessible.h"

#include "ui/inspector/text/text_view.h"

#include <QTextBoundaryFinder>

namespace brokerscope {
namespace {

// Qt's own functions would copy and scan the whole text for each character that is spoken.
std::pair<int, int> spokenRangeAt(const TextRows& rows, int offset, QAccessible::TextBoundaryType boundary) {
    if (boundary == QAccessible::NoBoundary) {
        return {0, rows.length()};
    }
    const int row = rows.rowAt(offset);
    const int start = rows.start(row);
    const int end = rows.nextStart(row);
    if (boundary != QAccessible::CharBoundary && boundary != QAccessible::WordBoundary) {
        return {start, end};
    }
    if (offset == end) {
        return {end, end};
    }
    QTextBoundaryFinder finder(boundary == QAccessible::CharBoundary ? QTextBoundaryFinder::Grapheme
                                                                     : QTextBoundaryFinder::Word,
                               rows.text().mid(start, end - start));
    finder.setPosition(offset - start);
    const auto after = static_cast<int>(finder.toNextBoundary());
    return {start + static_cast<int>(finder.toPreviousBoundary()), start + after};
}

}  // namespace

TextViewAccessible::TextViewAccessible(TextView& view)
    : QAccessibleWidget(&view, QAccessible::EditableText), m_view(view) {}

QAccessibleInterface* TextViewAccessible::create(const QString& /*className*/, QObject* object) {
    auto* view = qobject_cast<TextView*>(object);
    return view != nullptr ? new TextViewAccessible(*view) : nullptr;
}

void* TextViewAccessible::interface_cast(QAccessible::InterfaceType type) {
    if (type == QAccessible::TextInterface) {
        return static_cast<QAccessibleTextInterface*>(this);
    }
    return QAccessibleWidget::interface_cast(type);
}

QAccessible::State TextViewAccessible::state() const {
    QAccessible::State state = QAccessibleWidget::state();
    state.readOnly = true;
    state.multiLine = true;
    state.selectableText = true;
    return state;
}

int TextViewAccessible::characterCount() const {
    return m_view.rows().length();
}

QString TextViewAccessible::text(int startOffset, int endOffset) const {
    return m_view.rows().text().mid(startOffset, endOffset - startOffset);
}

// As in Qt, the offset -1 is the end of the text and -2 the cursor.
QString TextViewAccessible::textAtOffset(int offset, QAccessible::TextBoundaryType boundary, int* start,
                                         int* end) const {
    if (offset == -1) {
        offset = characterCount();
    } else if (offset == -2) {
        offset = cursorPosition();
    }
    if (offset < 0 || offset > characterCount()) {
        *start = *end = -1;
        return {};
    }
    std::tie(*start, *end) = spokenRangeAt(m_view.rows(), offset, boundary);
    return text(*start, *end);
}

QString TextViewAccessible::textBeforeOffset(int offset, QAccessible::TextBoundaryType boundary, int* start,
                                             int* end) const {
    textAtOffset(offset, boundary, start, end);
    if (*start <= 0) {
        *start = *end = -1;
        return {};
    }
    return textAtOffset(*start - 1, boundary, start, end);
}

QString TextViewAccessible::textAfterOffset(int offset, QAccessible::TextBoundaryType boundary, int* start,
                                            int* end) const {
    textAtOffset(offset, boundary, start, end);
    if (*end < 0 || *end == characterCount()) {
        *start = *end = -1;
        return {};
    }
    return textAtOffset(*end, boundary, start, end);
}

QString TextViewAccessible::attributes(int /*offset*/, int* start, int* end) const {
    *start = 0;
    *end = characterCount();
    return {};
}

int TextViewAccessible::cursorPosition() const {
    return m_view.cursorPosition();
}

void TextViewAccessible::setCursorPosition(int position) {
    setSelection(0, position, position);
}

int TextViewAccessible::selectionCount() const {
    return m_view.selectionStart() < m_view.selectionEnd() ? 1 : 0;
}

void TextViewAccessible::selection(int index, int* start, int* end) const {
    *start = index == 0 ? m_view.selectionStart() : 0;
    *end = index == 0 ? m_view.selectionEnd() : 0;
}

void TextViewAccessible::setSelection(int index, int start, int end) {
    if (index == 0) {
        m_view.select(start, end);
        m_view.scrollTo(m_view.cursorPosition());
    }
}

void TextViewAccessible::removeSelection(int index) {
    setSelection(index, cursorPosition(), cursorPosition());
}

QRect TextViewAccessible::characterRect(int offset) const {
    return m_view.characterRect(offset).translated(m_view.viewport()->mapToGlobal(QPoint()));
}

int TextViewAccessible::offsetAtPoint(const QPoint& point) const {
    return m_view.positionAt(m_view.viewport()->mapFromGlobal(point));
}

void TextViewAccessible::scrollToSubstring(int start, int end) {
    m_view.scrollTo(end);
    m_view.scrollTo(start);
}

}  // namespace brokerscope
