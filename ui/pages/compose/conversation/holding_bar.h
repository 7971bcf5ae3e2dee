#pragma once

#include "ui/pages/compose/conversation/conversations.h"
#include "ui/widgets/message_bar.h"

#include <QTimer>

namespace brokerscope {

// The membership or transaction that one conversation holds, with the means to keep and to end it. GUI thread.
class HoldingBar : public MessageBar {
    Q_OBJECT

public:
    HoldingBar(Conversations& conversations, SharedConversation conversation, QWidget* parent = nullptr);

    const SharedConversation& conversation() const { return m_conversation; }
    bool isOutdated() const;  // its conversation now needs a bar of another kind

Q_SIGNALS:
    void timelineWanted(const QString& group);

private:
    void showState();

    SharedConversation m_conversation;
    QTimer m_heartbeats;
};

}  // namespace brokerscope
