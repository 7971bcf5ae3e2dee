#pragma once

#include <QAbstractSpinBox>

#include <cstdint>
#include <functional>
#include <optional>

namespace brokerscope {

class ProblemOutline;

// A whole number of up to 64 bits within a range, decimal or with 0x; QSpinBox knows 32 bits only. Typed or stepped:
// arrow keys by one, PgUp and PgDn by ten. No typed character is dropped or corrected: invalid text is outlined.
// The wheel scrolls what the box stands in. GUI thread.
class WholeNumberBox : public QAbstractSpinBox {
    Q_OBJECT

public:
    WholeNumberBox(std::int64_t least, std::int64_t greatest, QWidget* parent = nullptr);

    void setRange(std::int64_t min, std::int64_t max);
    std::int64_t maximum() const { return m_greatest; }
    void setUnit(const QString& unit) { m_unit = unit; }  // follows the number in setValue(); optional when typing
    using Reader = std::function<std::optional<std::int64_t>(const QString& text)>;
    void setReader(Reader reader) { m_reader = std::move(reader); }  // for text that is no plain number
    void setValue(std::int64_t value);
    // Any text, also one that is no number of the range.
    void setValueText(const QString& text);
    std::optional<std::int64_t> value() const;  // nothing: what is typed is none yet
    QString problem() const;                    // a sentence that names the box; empty: it has a value

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }
    void stepBy(int steps) override;

Q_SIGNALS:
    void edited();  // by hand
    void textChanged();

protected:
    StepEnabled stepEnabled() const override;
    void wheelEvent(QWheelEvent* event) override;

private:
    QString textOf(std::int64_t value) const;
    void updateOutline();

    std::int64_t m_least = 0;
    std::int64_t m_greatest = 0;
    QString m_unit;
    Reader m_reader;
    ProblemOutline* m_outline;
};

// The first box in `parent` that is in use and has invalid text; null: there is none.
WholeNumberBox* firstInvalidBox(const QWidget& parent);

// QInputDialog::getInt() with a WholeNumberBox. Nothing: cancelled.
std::optional<int> askForInteger(QWidget* parent, const QString& title, const QString& label, int value, int min,
                                 int max);

}  // namespace brokerscope
