#pragma once

#include "ui/pages/compose/conversation/conversations.h"

#include <QPointer>
#include <QPushButton>

namespace brokerscope {

class MessageBar;

// The buttons for a conversation's next steps. They are in one message at a time, so Compose has one Next. GUI thread.
class StepButtons : public QObject {
    Q_OBJECT

public:
    // Replaces the previous buttons; if one of them had the focus, Next gets it. They go with the bar's message.
    void offer(MessageBar& bar, const SharedConversation& conversation);
    void withdraw();
    QPushButton* next() const;  // null: no step is offered

Q_SIGNALS:
    void selected(const brokerscope::SharedConversation& conversation, const std::string& step);

private:
    QList<QPointer<QPushButton>> m_buttons;
};

}  // namespace brokerscope
