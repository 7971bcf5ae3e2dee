#pragma once

#include <QFrame>

class QHBoxLayout;
class QPlainTextEdit;
class QToolButton;

namespace brokerscope {

class ExplanationPane;
class SchemaRegistry;

// The explanation of the selected bytes in two lines of fixed height. *More* enlarges it to the whole explanation, with
// the selected record in full beside it. GUI thread.
class ExplanationStrip : public QFrame {
    Q_OBJECT

public:
    explicit ExplanationStrip(const SchemaRegistry& registry, QWidget* parent = nullptr);

    void setRecordText(const QString& text);  // empty: no record is selected
    void addButton(QWidget* button);          // left of *More*

    ExplanationPane& explanation() const { return *m_explanation; }
    QPlainTextEdit& recordText() const { return *m_record; }
    QToolButton& more() const { return *m_more; }
    QSize sizeHint() const override { return minimumSize(); }

private:
    void arrange();

    ExplanationPane* m_explanation;
    QPlainTextEdit* m_record;
    QToolButton* m_more;
    QHBoxLayout* m_layout;
};

}  // namespace brokerscope
