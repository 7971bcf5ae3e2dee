#pragma once

#include "core/net/cluster/coordinator_topic.h"
#include "core/net/cluster/request_flow.h"

namespace brokerscope {

// Finds out whether a look-up of a coordinator would create the internal topic behind it, without creating it:
//
//   Metadata of the topic at `home`   it exists: no
//   else at all brokers at once       one that coordinates a key shows that the topic exists, hidden by ACLs, or that
//   DescribeGroups or                 this implementation needs none. One that denies all keys denies their look-up
//   DescribeTransactions              too, before anything is created
class CoordinatorTopicFlow : public RequestFlow {
public:
    // `isReadOnly` is for the message of a refusal.
    CoordinatorTopicFlow(FlowContext context, CoordinatorLookUp lookUp, bool isReadOnly)
        : RequestFlow(std::move(context)), m_lookUp(std::move(lookUp)), m_isReadOnly(isReadOnly) {}

    // After Done; a value: it creates nothing. Errors: those of lookUpRefused(), or why there is no metadata.
    const Result<void>& outcome() const { return m_outcome; }

private:
    void begin() override;
    void metadataReceived(const Exchange& exchange);
    void describeKeys(const Endpoint& broker);
    void keysDescribed(const Exchange& exchange);
    bool isOf(RouteTarget coordinator) const;

    CoordinatorLookUp m_lookUp;
    bool m_isReadOnly;
    Result<void> m_outcome;
};

}  // namespace brokerscope
