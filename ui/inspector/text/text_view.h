#pragma once

#include "ui/inspector/text/text_rows.h"

#include <QAbstractScrollArea>
#include <QCache>
#include <QTextLayout>
#include <QTimer>

#include <memory>

namespace brokerscope {

// A read-only text of any size in a fixed-pitch font, of which only the rows in view are laid out. It has a cursor and
// a selection, by mouse and keyboard, and is a text to screen readers. Positions are those of TextRows. GUI thread.
class TextView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit TextView(QWidget* parent = nullptr);

    void setRows(std::shared_ptr<const TextRows> rows, int topRow = 0);  // not null
    const TextRows& rows() const { return *m_rows; }
    void setPlaceholder(const QString& text);  // is shown while the text is empty

    int cursorPosition() const { return m_cursor; }
    int selectionStart() const { return std::min(m_anchor, m_cursor); }
    int selectionEnd() const { return std::max(m_anchor, m_cursor); }
    void select(int anchor, int cursor);
    void scrollTo(int position);
    void copy() const;

    // In the coordinates of the viewport.
    int positionAt(QPoint point) const;
    QRect characterRect(int position) const;

protected:
    virtual QList<QTextLayout::FormatRange> formatsOf(int row) const;

    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    const QTextLayout& layoutOf(int row) const;  // valid until the next call
    QPoint originOf(int row) const;
    int rowsInView() const;
    void updateScrollBars();
    void dragTo(QPoint point);

    std::shared_ptr<const TextRows> m_rows = std::make_shared<const TextRows>();
    mutable QCache<int, QTextLayout> m_layouts;
    mutable int m_widestLayout = 0;  // pixels; some letters are wider than the pitch
    QString m_placeholder;
    int m_anchor = 0;
    int m_cursor = 0;
    QPoint m_dragged;
    QTimer m_dragging;  // scrolls on while the pointer rests outside
};

}  // namespace brokerscope
