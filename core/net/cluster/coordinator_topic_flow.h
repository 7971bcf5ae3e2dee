#pragma once

#include "core/net/cluster/coordinator_topic.h"
#include "core/net/cluster/flow.h"

#include <vector>

namespace brokerscope {

// Finds out whether a look-up of a coordinator would create the internal topic behind it, without creating it:
//
//   Metadata of the topic at `home`   it exists: no
//   else at each broker in turn       one that coordinates a key shows that the topic exists, hidden by ACLs, or that
//   DescribeGroups or                 this implementation needs none. One that denies all keys denies their look-up
//   DescribeTransactions              too, before anything is created
class CoordinatorTopicFlow : public Flow {
public:
    struct Context {
        const SchemaRegistry& registry;
        SchemaChoice choice;
        Limits limits;
        Endpoint home;
        bool isReadOnly = false;  // for the sentence
    };

    CoordinatorTopicFlow(Context context, CoordinatorLookUp lookUp);

    FlowStep start() override { return flow_step::Prepare{m_broker}; }
    FlowStep prepared(const PreparedResult& result) override;
    FlowStep answered(const AnsweredResult& result) override;
    FlowStep waited() override { return flow_step::Done{}; }

    // After Done; a value: it creates nothing. Errors: those of lookUpRefused(), or why there is no metadata.
    const Result<void>& outcome() const { return m_outcome; }

    // Before start(): it ends after Metadata, so that the brokers can be asked at once.
    void leaveBrokersUnasked() { m_asksBrokers = false; }
    // After that, one flow for each broker. If any of them has a value, the look-up creates nothing.
    std::vector<std::shared_ptr<CoordinatorTopicFlow>> brokerFlows() const;

private:
    FlowStep ask();
    FlowStep failed(const Error& error);
    FlowStep metadataReceived(const NodeRef& body);
    FlowStep nextBroker();
    bool isOfGroup() const;

    Context m_context;
    CoordinatorLookUp m_lookUp;
    std::shared_ptr<const BrokerVersions> m_versions;
    bool m_hasMetadata = false;
    bool m_isHidden = false;
    bool m_asksBrokers = true;
    Endpoint m_broker;  // that is asked
    std::vector<BrokerInfo> m_unasked;
    Result<void> m_outcome;
};

}  // namespace brokerscope
