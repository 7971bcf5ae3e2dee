#pragma once

#include <QAccessibleWidget>

namespace brokerscope {

class TextView;

// A TextView as a read-only text for screen readers. Its lines are the view's rows.
class TextViewAccessible : public QAccessibleWidget, public QAccessibleTextInterface {
public:
    explicit TextViewAccessible(TextView& view);
    static QAccessibleInterface* create(const QString& className, QObject* object);  // for installFactory()

    void* interface_cast(QAccessible::InterfaceType type) override;
    QAccessible::State state() const override;
    int childCount() const override { return 0; }
    using QAccessibleWidget::text;

    int characterCount() const override;
    QString text(int startOffset, int endOffset) const override;
    QString textAtOffset(int offset, QAccessible::TextBoundaryType boundary, int* start, int* end) const override;
    QString textBeforeOffset(int offset, QAccessible::TextBoundaryType boundary, int* start, int* end) const override;
    QString textAfterOffset(int offset, QAccessible::TextBoundaryType boundary, int* start, int* end) const override;
    QString attributes(int offset, int* start, int* end) const override;

    int cursorPosition() const override;
    void setCursorPosition(int position) override;
    int selectionCount() const override;
    void selection(int index, int* start, int* end) const override;
    void setSelection(int index, int start, int end) override;
    void addSelection(int start, int end) override { setSelection(0, start, end); }
    void removeSelection(int index) override;

    QRect characterRect(int offset) const override;
    int offsetAtPoint(const QPoint& point) const override;
    void scrollToSubstring(int start, int end) override;

private:
    TextView& m_view;
};

}  // namespace brokerscope
