#pragma once

#include "ui/pages/compose/conversation_drafts.h"
#include "ui/pages/compose/step_buttons.h"

#include <QWidget>

#include <map>

namespace brokerscope {

class ComposePage;
class JoinBar;

// Makes Compose a conversation: it keeps each API's last response, offers the next requests beside it and fills them
// in, and is itself the bars of what the user holds. GUI thread. Workbench and registry must outlive it.
class ConversationPanel : public QWidget {
    Q_OBJECT

public:
    ConversationPanel(ComposePage& page, QPushButton& send, Workbench& workbench, const SchemaRegistry& registry);

    bool showLastResponse(int apiKey);  // false: there is none
    ConversationDrafts& drafts() { return m_drafts; }
    JoinBar& joinBar() const { return *m_join; }                // for the page to place
    QPushButton* nextButton() const { return m_steps.next(); }  // null: no step is offered

    void saveAsCollection();  // the latest conversation

Q_SIGNALS:
    void timelineWanted(const QString& group);
    void responded(int apiKey, bool hasFailed);
    void cleared();

private:
    struct LastResponse {
        SendResult result;
        ConversationReply reply;
        bool isOfStep = false;  // the user's own draft did not get it
    };

    void followSending(const QFuture<Result<SendResult>>& sending);
    void takeResponse(const SendResult& result);
    void keep(LastResponse response);
    void showReply(const ConversationReply& reply);
    void offerSteps(const ConversationReply& reply);
    const LastResponse* shownResponse() const;  // null: none of them
    void renewSteps(const SharedConversation& conversation);
    void openStep(const SharedConversation& conversation, const std::string& step);
    void showFailure(const SharedConversation& conversation, const QString& message);
    void showEnd(const SendResult& result, const ConversationReply& reply);
    void showEndElsewhere(const SharedConversation& conversation);
    void showHoldings();
    void leaveCluster(const QStringList& unconfirmedEnds);

    ComposePage& m_page;
    Conversations m_conversations;
    ConversationDrafts m_drafts;
    StepButtons m_steps;
    QPushButton& m_send;
    JoinBar* m_join;
    std::map<int, LastResponse> m_responses;
    SharedConversation m_sender;  // whose draft is in flight; null: the user's own, or none
    SharedConversation m_latest;
    QString m_failure;  // of the heartbeats, as it was last shown
};

}  // namespace brokerscope
