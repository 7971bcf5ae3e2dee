#include "core/workbench/state/topic_existence.h"

#include "core/cluster/flow.h"
#include "core/schema/api_keys.h"
#include "core/schema/error_codes.h"
#include "core/topology/node_values.h"
#include "core/value/json_text.h"
#include "core/workbench/workbench.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

TopicExistence::Lookup TopicExistence::lookUp(const std::string& name) const {
    std::string quoted;
    appendJsonString(quoted, name);
    SendRequest request;
    request.apiKey = api_key::kMetadata;
    request.isInternal = true;
    request.mayChange = false;  // below version 4 a name creates its topic
    request.body = JsonBody{fmt::format(R"({{"topics":[{{"name":{}}}],"allowAutoTopicCreation":false}})", quoted)};
    auto sending = m_workbench.send(std::move(request));
    sending.waitForFinished();
    const Result<SendResult> sent = sending.isCanceled() ? failure(MessageId::Cancelled) : sending.result();
    if (!sent) {
        return {false, {}, sent.error().text()};
    }
    if (const auto failed = failureOf(AnsweredResult(sent->exchange))) {
        return {false, {}, failed->text()};
    }
    const ClusterSnapshot snapshot = snapshotFromMetadata(bodyOf(sent->response));
    const TopicInfo* topic = snapshot.topic(name);
    if (topic == nullptr || topic->errorCode == error_code::kUnknownTopicOrPartition) {
        return {true, {}, {}};
    }
    return {false, topic->id, topic->errorCode != 0 ? SchemaRegistry::embedded().errorName(topic->errorCode) : ""};
}

bool TopicExistence::mayExist(std::string_view name, const Uuid& id) {
    if (const TopicInfo* topic = m_snapshot->topic(name)) {
        return mayBeSameTopic(id, topic->id);
    }
    auto known = m_lookups.find(name);
    if (known == m_lookups.end()) {
        known = m_lookups.emplace(name, lookUp(std::string(name))).first;
    }
    return !known->second.isMissing && mayBeSameTopic(id, known->second.id);
}

std::string TopicExistence::caveat() const {
    const auto isUnknown = [](const auto& entry) { return !entry.second.problem.empty(); };
    const auto first = std::ranges::find_if(m_lookups, isUnknown);
    if (first == m_lookups.end()) {
        return {};
    }
    const auto others = std::ranges::count_if(m_lookups, isUnknown) - 1;
    return fmt::format("cannot determine whether topic {}{}: {}", first->first,
                       others == 0 ? " exists" : fmt::format(" and {} more exist", others), first->second.problem);
}

}  // namespace brokerscope
