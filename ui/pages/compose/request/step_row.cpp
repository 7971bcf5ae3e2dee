#include "ui/pages/compose/request/step_row.h"

#include "ui/style/icons.h"

#include <QMenu>
#include <QToolButton>

#include <utility>

namespace brokerscope {

StepRow::StepRow(QWidget* parent) : QWidget(parent), m_more(new QToolButton(this)) {
    setAccessibleName(tr("Steps of the conversation"));
    m_more->setText(QStringLiteral("…"));
    m_more->setAccessibleName(tr("Other steps"));
    m_more->setAutoRaise(true);
    m_more->setPopupMode(QToolButton::InstantPopup);
    m_more->setMenu(new QMenu(m_more));
    hide();
}

void StepRow::setSteps(const QList<Step>& steps, qsizetype current) {
    for (QToolButton* button : std::exchange(m_buttons, {})) {
        button->hide();
        button->deleteLater();
    }
    m_current = current;
    for (const Step& step : steps) {
        const qsizetype position = m_buttons.size();
        auto* button = m_buttons.emplace_back(new QToolButton(this));
        auto* action = new QAction(step.name, button);
        if (step.outcome != StatusKind::Neutral) {
            action->setIcon(icon(statusIconName(step.outcome), statusIconRole(step.outcome)));
            button->setAccessibleDescription(statusName(step.outcome));
        }
        action->setCheckable(position == current);
        action->setChecked(position == current);
        connect(
            action, &QAction::triggered, this, [this, position] { Q_EMIT selected(position); }, Qt::QueuedConnection);
        button->setDefaultAction(action);
        button->setAutoRaise(true);
        button->setToolButtonStyle(action->icon().isNull() ? Qt::ToolButtonTextOnly : Qt::ToolButtonTextBesideIcon);
    }
    setVisible(!steps.isEmpty());
    updateGeometry();
    arrange();
}

QSize StepRow::sizeHint() const {
    int width = 0;
    for (const QToolButton* button : m_buttons) {
        width += button->sizeHint().width();
    }
    return {width, m_more->sizeHint().height()};
}

QSize StepRow::minimumSizeHint() const {
    return m_more->sizeHint();
}

void StepRow::resizeEvent(QResizeEvent* /*event*/) {
    arrange();
}

void StepRow::arrange() {
    const bool fits = sizeHint().width() <= width();
    int left = fits ? 0 : m_more->sizeHint().width();
    m_more->setGeometry(0, 0, left, height());
    m_more->setVisible(!fits);
    m_more->menu()->clear();
    int missing = sizeHint().width() + left - width();
    for (qsizetype i = 0; i < m_buttons.size(); ++i) {
        QToolButton& button = *m_buttons[i];
        const int own = button.sizeHint().width();
        const bool isShown = missing <= 0 || i == m_current;
        button.setVisible(isShown);
        if (isShown) {
            button.setGeometry(left, 0, std::min(own, width() - left), height());
            left += own;
        } else {
            m_more->menu()->addAction(button.defaultAction());
            missing -= own;
        }
    }
}

}  // namespace brokerscope
