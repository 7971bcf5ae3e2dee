#include "ui/pages/compose/conversation/step_buttons.h"

#include "ui/widgets/behaviour/shortcut_tip.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {

void StepButtons::offer(MessageBar& bar, const SharedConversation& conversation) {
    constexpr qsizetype kMaxButtons = 3;
    constexpr qsizetype kMaxLetters = 50;  // of all buttons of the message, which has half of the page
    const QWidget* focused = bar.window()->focusWidget();
    const bool hadFocus = focused != nullptr && m_buttons.contains(focused);
    withdraw();
    qsizetype letters = 0;
    for (const QPushButton* other : bar.findChildren<QPushButton*>()) {
        letters += other->isHidden() ? 0 : other->text().size();
    }
    for (const Conversation::Step& step : conversation->nextSteps()) {
        const bool isNext = m_buttons.isEmpty();
        const QString name = QString::fromStdString(step.label);
        const QString label = isNext ? tr("Next: %1").arg(name) : name;
        letters += label.size();
        if (!isNext && (m_buttons.size() == kMaxButtons || letters > kMaxLetters)) {
            break;
        }
        QPushButton* button = isNext ? bar.addAction(label) : bar.addLink(label);
        button->setDefault(isNext);
        button->setToolTip(tr("Fill in this request without sending it"));
        button->show();
        connect(
            button, &QPushButton::clicked, this,
            [this, conversation, id = step.id] { Q_EMIT selected(conversation, id); }, Qt::QueuedConnection);
        m_buttons.append(button);
    }
    if (QPushButton* first = next()) {
        addShortcutToTip(*first, "Alt+Return");
        if (hadFocus) {
            first->setFocus(Qt::OtherFocusReason);
        }
    }
}

void StepButtons::withdraw() {
    for (const QPointer<QPushButton>& button : std::exchange(m_buttons, {})) {
        if (button != nullptr) {
            button->hide();
            button->deleteLater();
        }
    }
}

QPushButton* StepButtons::next() const {
    QPushButton* first = m_buttons.value(0);
    return first != nullptr && !first->isHidden() ? first : nullptr;
}

}  // namespace brokerscope
