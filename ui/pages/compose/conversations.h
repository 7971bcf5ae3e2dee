#pragma once

#include "core/conversations/detail/conversation.h"
#include "core/workbench/workbench.h"

#include <QObject>

#include <set>

namespace brokerscope {

using SharedConversation = std::shared_ptr<Conversation>;

// The conversations with the connected cluster, and the requests that keep or end what they hold. It ends all holdings
// before the workbench leaves the cluster and when it is destroyed, waiting a moment for the responses. GUI thread. The
// workbench and the registry must outlive it.
class Conversations : public QObject {
    Q_OBJECT

public:
    Conversations(Workbench& workbench, const SchemaRegistry& registry, QObject* parent = nullptr);
    ~Conversations() override;

    // The conversation that the exchange continues or starts; null: none. `opened`: the one that prepared the request.
    SharedConversation add(const SendResult& result, const SharedConversation& opened, bool isBackground = false);
    Result<ConversationRequest> request(const Conversation& conversation, const std::string& step) const;
    std::vector<SharedConversation> held() const;

    void heartbeat(const SharedConversation& conversation);  // unless one of its own is in flight
    void end(const SharedConversation& conversation);

Q_SIGNALS:
    void changed();
    void stepsChanged(const brokerscope::SharedConversation& conversation);  // by a heartbeat
    void cleared();                                                          // the cluster was left
    void ended(const brokerscope::SendResult& result, const brokerscope::SharedConversation& conversation);
    void failed(const brokerscope::SharedConversation& conversation, const QString& message);  // a heartbeat or an end

private:
    void endAll();
    QFuture<Result<SendResult>> send(const Conversation& conversation, const std::string& step, bool isBackground,
                                     std::chrono::milliseconds timeout = {});
    void follow(const SharedConversation& conversation, const std::string& step, bool isBackground);

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    ClusterView m_view;
    std::vector<SharedConversation> m_all;
    std::set<SharedConversation> m_heartbeating;
};

}  // namespace brokerscope
