#pragma once

#include "ui/pages/compose/conversations.h"

#include <QWidget>

#include <map>

namespace brokerscope {

class ComposePage;
class MessageBar;

// Makes Compose a conversation: it keeps each API's last response, offers the next requests beside it and fills them
// in, and is itself the bars of what the user holds. GUI thread. Workbench and registry must outlive it.
class ConversationPanel : public QWidget {
    Q_OBJECT

public:
    ConversationPanel(ComposePage& page, Workbench& workbench, const SchemaRegistry& registry);

    bool showLastResponse(int apiKey);  // false: there is none
    // The form has an unedited step that only continues what the user has confirmed.
    bool isRoutineStep() const;

    void saveAsCollection();  // the latest conversation

Q_SIGNALS:
    void timelineWanted(const QString& group);
    void responded(int apiKey, bool hasFailed);
    void cleared();

private:
    struct LastResponse {
        SendResult result;
        SharedConversation conversation;
    };

    void keep(const SendResult& result, const SharedConversation& conversation);
    void offerSteps(MessageBar& bar, const SharedConversation& conversation);
    void openStep(const SharedConversation& conversation, const std::string& step);
    void showFailure(const SharedConversation& conversation, const QString& message);
    void showEnd(const SendResult& result, const SharedConversation& conversation);
    void showHoldings();
    std::string formBody() const;

    ComposePage& m_page;
    Conversations m_conversations;
    std::map<int, LastResponse> m_responses;
    std::map<int, SharedConversation> m_opened;  // by API: whose step its form was last filled with
    SharedConversation m_latest;
    std::string m_routineBody;
    QString m_failure;  // of the heartbeats, as it was last shown
};

}  // namespace brokerscope
