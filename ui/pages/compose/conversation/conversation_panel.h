#pragma once

#include "ui/pages/compose/conversation/conversations.h"
#include "ui/pages/compose/conversation/step_buttons.h"
#include "ui/pages/compose/tabs/request_sender.h"

#include <QWidget>

#include <map>

namespace brokerscope {

class JoinBar;
class ResponsePanel;
class SendConfirmation;
class StepRow;
class TabController;

// Makes Compose a conversation: it offers the next requests beside a response and opens them as steps of one tab,
// and is itself the bars of what the user holds. GUI thread. Workbench and registry must outlive it.
class ConversationPanel : public QWidget {
    Q_OBJECT

public:
    struct Parts {
        TabController& tabs;
        SendConfirmation& confirmation;
        ResponsePanel& response;
        MessageBar& messages;
        QPushButton& send;
        StepRow& row;
    };

    ConversationPanel(CurrentTab& current, RequestSender& sender, const Parts& parts, QWidget* parent);

    void offerJoin();                                           // unless the tab is a step, or its bytes are edited
    void showReply(const ConversationReply& reply);             // beside the response on screen
    JoinBar& joinBar() const { return *m_join; }                // for the page to place
    QPushButton* nextButton() const { return m_steps.next(); }  // null: no step is offered

    void saveAsCollection();  // the latest conversation

Q_SIGNALS:
    void timelineWanted(const QString& group);
    void responded(int apiKey, bool hasFailed);
    void cleared();
    void fieldsFilled(const QStringList& paths);  // of a step that was just opened
    void inputWanted(const QString& path);        // the field of that step which the user has to fill in
    void collectionCreated(const brokerscope::CollectionTemplate& collection);

private:
    void followSending(const SharedTab& tab);
    void takeResponse(const SharedTab& tab);
    void noteReply(const SendResult& result, const ConversationReply& reply);
    void endSteps(const SharedConversation& conversation);  // null: of all conversations
    void offerSteps(const ConversationReply& reply);
    void renewSteps(const SharedConversation& conversation);
    void openStep(const SharedConversation& conversation, const std::string& step);
    QString topicField(const std::string& topic) const;  // the path of the field that the version sends
    void addStep(const SharedTab& step, bool dropsEnded);
    void showSteps();
    void selectStep(qsizetype position);
    void showFailure(const SharedConversation& conversation, const QString& message);
    void showEnd(const SendResult& result, const ConversationReply& reply);
    void showEndElsewhere(const SharedConversation& conversation);
    void showHoldings();
    void leaveCluster(const QStringList& unconfirmedEnds);

    CurrentTab& m_current;
    Parts m_parts;
    Conversations m_conversations;
    StepButtons m_steps;
    JoinBar* m_join;
    SharedConversation m_latest;
    QString m_failure;  // of the heartbeats, as it was last shown
};

}  // namespace brokerscope
