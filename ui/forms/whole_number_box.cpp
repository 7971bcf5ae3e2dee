#include "ui/forms/whole_number_box.h"

#include "core/schema/definitions/default_value.h"
#include "ui/models/draft/invalid_input.h"
#include "ui/widgets/behaviour/whole_text.h"
#include "ui/widgets/problem_outline.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QWheelEvent>

namespace brokerscope {

WholeNumberBox::WholeNumberBox(std::int64_t least, std::int64_t greatest, QWidget* parent)
    : QAbstractSpinBox(parent), m_outline(new ProblemOutline(*this)) {
    keepWholeText(*lineEdit());
    setRange(least, greatest);
    connect(lineEdit(), &QLineEdit::textEdited, this, &WholeNumberBox::edited);
    connect(lineEdit(), &QLineEdit::textChanged, this, [this] {
        updateOutline();
        Q_EMIT textChanged();
    });
}

void WholeNumberBox::setRange(std::int64_t min, std::int64_t max) {
    m_least = min;
    m_greatest = max;
    lineEdit()->setPlaceholderText(tr("%1 to %2").arg(min).arg(max));
    updateOutline();
}

void WholeNumberBox::updateOutline() {
    m_outline->setVisible(!value());
    lineEdit()->setToolTip(problem());
    setAccessibleDescription(problem());
}

QString WholeNumberBox::textOf(std::int64_t value) const {
    return QStringLiteral("%1 %2").arg(value).arg(m_unit).trimmed();
}

void WholeNumberBox::setValue(std::int64_t value) {
    setValueText(textOf(value));
}

void WholeNumberBox::setValueText(const QString& text) {
    lineEdit()->setText(text);
    update();
}

std::optional<std::int64_t> WholeNumberBox::value() const {
    const QString typed = text().trimmed();
    auto value = parseInteger(typed.chopped(typed.endsWith(m_unit) ? m_unit.size() : 0).trimmed().toStdString());
    if (!value && m_reader) {
        value = m_reader(typed);
    }
    return value && *value >= m_least && *value <= m_greatest ? value : std::nullopt;
}

QString WholeNumberBox::problem() const {
    return value() ? QString()
                   : tr("Invalid value for %1. %2").arg(accessibleName(), integerExpected(m_least, m_greatest));
}

// The base class measures an empty text.
QSize WholeNumberBox::sizeHint() const {
    return QAbstractSpinBox::sizeHint() + QSize(fontMetrics().horizontalAdvance(textOf(m_greatest)), 0);
}

void WholeNumberBox::stepBy(int steps) {
    const auto now = value();
    const std::int64_t from = now.value_or(m_least > 0 ? m_least : m_greatest < 0 ? m_greatest : 0);
    std::int64_t to = from;
    if (now) {
        const std::int64_t step = steps;
        to = step > 0 ? (from > m_greatest - step ? m_greatest : from + step)
                      : (from < m_least - step ? m_least : from + step);
    }
    setValue(to);
    selectAll();
    Q_EMIT edited();
}

QAbstractSpinBox::StepEnabled WholeNumberBox::stepEnabled() const {
    const auto now = value();
    StepEnabled steps = StepNone;
    steps.setFlag(StepUpEnabled, !now || *now < m_greatest);
    steps.setFlag(StepDownEnabled, !now || *now > m_least);
    return steps;
}

void WholeNumberBox::wheelEvent(QWheelEvent* event) {
    event->ignore();
}

WholeNumberBox* firstInvalidBox(const QWidget& parent) {
    for (WholeNumberBox* box : parent.findChildren<WholeNumberBox*>()) {
        if (!parent.isHidden() && box->isEnabled() && !box->value()) {
            return box;
        }
    }
    return nullptr;
}

std::optional<int> askForInteger(QWidget* parent, const QString& title, const QString& label, int value, int min,
                                 int max) {
    QDialog dialog(parent);
    dialog.setWindowTitle(title);
    auto* box = new WholeNumberBox(min, max, &dialog);
    box->setAccessibleName(QString(label).remove(u':'));
    box->setValue(value);
    box->selectAll();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, &dialog);
    QObject::connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
    QObject::connect(box, &WholeNumberBox::textChanged, buttons,
                     [box, buttons] { buttons->button(QDialogButtonBox::Ok)->setEnabled(box->value().has_value()); });
    auto* form = new QFormLayout(&dialog);
    form->addRow(label, box);
    form->addRow(new QLabel(integerExpected(min, max), &dialog));
    form->addRow(buttons);
    return dialog.exec() == QDialog::Accepted && box->value() ? std::optional(static_cast<int>(*box->value()))
                                                              : std::nullopt;
}

}  // namespace brokerscope
