#pragma once

#include "core/requests/conversations/conversation.h"
#include "core/workbench/workbench.h"
#include "ui/pages/compose/tabs/request_tab.h"

#include <QObject>

#include <set>

namespace brokerscope {

// The conversations with the connected cluster, and the requests that keep or end what they hold. It ends all holdings
// before the workbench leaves the cluster and when it is destroyed, waiting a moment for the responses. GUI thread. The
// workbench and the registry must outlive it.
class Conversations : public QObject {
    Q_OBJECT

public:
    Conversations(Workbench& workbench, const SchemaRegistry& registry, QObject* parent = nullptr);
    ~Conversations() override;

    // Continues or starts a conversation. `opened`: the one that prepared the request, if any.
    ConversationReply add(const SendResult& result, const SharedConversation& opened, bool isBackground = false);
    // The same for a frame that was sent and then cancelled.
    void addCancelled(const std::shared_ptr<const ValueTree>& request, std::int64_t sentMs,
                      const SharedConversation& opened);
    Result<ConversationRequest> request(const Conversation& conversation, const std::string& step) const;
    std::vector<SharedConversation> held() const;

    void heartbeat(const SharedConversation& conversation);  // or checks its transaction, unless one is in flight
    void end(const SharedConversation& conversation);

Q_SIGNALS:
    void changed();
    void stepsChanged(const brokerscope::SharedConversation& conversation);    // by a heartbeat
    void endedElsewhere(const brokerscope::SharedConversation& conversation);  // as its coordinator reports
    void cleared(const QStringList& unconfirmedEnds);                          // the cluster was left
    void ended(const brokerscope::SendResult& result, const brokerscope::ConversationReply& reply);
    void failed(const brokerscope::SharedConversation& conversation, const QString& message);  // a heartbeat or an end

private:
    QStringList endAll();  // a message for each end that is not confirmed
    ConversationReply addTurn(const ConversationTurn& turn, const SharedConversation& opened, bool isBackground);
    void takeHeartbeat(const SharedConversation& conversation, const Result<SendResult>& result);
    void takeEnd(const SharedConversation& conversation, const QFuture<Result<SendResult>>& sending);
    QString problemOf(const QFuture<Result<SendResult>>& sending) const;
    QFuture<Result<SendResult>> send(const Conversation& conversation, const std::string& step, bool isBackground,
                                     std::chrono::milliseconds timeout = {});

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    ClusterView m_view;
    std::vector<SharedConversation> m_all;
    std::set<SharedConversation> m_heartbeating;
};

}  // namespace brokerscope
