#include "core/groups/sources/exchange_events.h"

#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/groups/sources/assignment_reading.h"
#include "core/groups/sources/classic_steps.h"
#include "core/groups/sources/exchange_clock.h"
#include "core/groups/sources/followed_group.h"
#include "core/groups/sources/heartbeat_steps.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace brokerscope {
namespace {

using ClassicStep = void (ClassicSteps::*)(const GroupExchange&, FollowedGroup&, EventList&) const;
constexpr std::array<std::pair<std::int16_t, ClassicStep>, 4> kClassicApis{{
    {api_key::kJoinGroup, &ClassicSteps::join},
    {api_key::kHeartbeat, &ClassicSteps::heartbeat},
    {api_key::kLeaveGroup, &ClassicSteps::leave},
    {api_key::kSyncGroup, &ClassicSteps::sync},
}};

ClassicStep classicStepOf(std::int16_t apiKey) {
    const auto found = std::ranges::find(kClassicApis, apiKey, &std::pair<std::int16_t, ClassicStep>::first);
    return found == kClassicApis.end() ? nullptr : found->second;
}

bool isGroupApi(std::int16_t apiKey) {
    return classicStepOf(apiKey) != nullptr || apiKey == api_key::kOffsetCommit ||
           apiKey == api_key::kTxnOffsetCommit || HeartbeatSteps::heartbeatType(apiKey) != GroupType::Unknown;
}

std::string clientIdIn(const std::shared_ptr<const ValueTree>& frame) {
    const auto found = frame != nullptr ? NodeRef::root(frame).find("header.clientId") : std::nullopt;
    return found && found->kind() == NodeKind::String && !found->isNull() ? std::string(asText(found->content()))
                                                                          : std::string();
}

// The first error of a commit's partitions.
std::int16_t commitError(const NodeRef& answer) {
    for (const NodeRef& topic : elementsField(answer, "topics")) {
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            if (const std::int64_t code = integerField(partition, "errorCode", 0); code != 0) {
                return static_cast<std::int16_t>(code);
            }
        }
    }
    return 0;
}

Assignment committedIn(const NodeRef& request) {
    Assignment partitions;
    for (const NodeRef& topic : elementsField(request, "topics")) {
        AssignedTopic committed;
        committed.name = textField(topic, "name").value_or("");
        committed.id = uuidField(topic, "topicId");
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            committed.partitions.push_back(static_cast<std::int32_t>(integerField(partition, "partitionIndex", -1)));
        }
        partitions.push_back(std::move(committed));
    }
    return normalized(std::move(partitions));
}

std::vector<OffsetsCommitted::Position> offsetsIn(const NodeRef& request, const SharedAssignment& named) {
    std::vector<OffsetsCommitted::Position> offsets;
    for (const NodeRef& topic : elementsField(request, "topics")) {
        std::string name(textField(topic, "name").value_or(""));
        if (name.empty()) {
            const Uuid id = uuidField(topic, "topicId");
            const auto known = std::ranges::find(*named, id, &AssignedTopic::id);
            name = known != named->end() && !known->name.empty() ? known->name : id.toString();
        }
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            offsets.push_back({name, static_cast<std::int32_t>(integerField(partition, "partitionIndex", -1)),
                               integerField(partition, "committedOffset", -1)});
        }
    }
    return offsets;
}

// A heartbeat, leave or commit that the proxy lost has no effect, and must not shorten the silence before a timeout.
bool isLostInProxy(const Exchange& exchange, const GroupExchange& opened, bool isDropping) {
    const bool isModern = HeartbeatSteps::heartbeatType(opened.apiKey) != GroupType::Unknown;
    const std::int64_t epoch = isModern ? integerField(opened.request, "memberEpoch", 0) : 0;
    const bool isPlainHeartbeat = opened.apiKey == api_key::kHeartbeat || epoch > 0;
    // A client that closes need not wait for the response to its leave.
    const bool isDroppedLeave = (opened.apiKey == api_key::kLeaveGroup || epoch < 0) && isDropping;
    const bool isCommit = opened.apiKey == api_key::kOffsetCommit || opened.apiKey == api_key::kTxnOffsetCommit;
    return (isPlainHeartbeat || isDroppedLeave || isCommit) && exchange.failure &&
           exchange.failure->error.code() == "PROXY_NO_RESPONSE";
}

void findBackward(FollowedGroup& group, OffsetsCommitted& commit) {
    if (group.committed.size() >= HeartbeatState::kMost) {
        group.committed.clear();
    }
    for (const OffsetsCommitted::Position& position : *commit.offsets) {
        const std::int64_t before =
            std::exchange(group.committed[{position.topic, position.partition}], position.offset);
        if (position.offset >= 0 && position.offset < before) {
            commit.backward.emplace_back(position, before);
        }
    }
}

void sayCoordinator(const GroupExchange& exchange, FollowedGroup& group, EventList& events) {
    if (!exchange.answer.isValid()) {
        return;
    }
    const bool isRefused = isCoordinatorTrouble(exchange.errorCode);
    const std::int32_t broker = isRefused ? -1 : exchange.brokerId;
    const std::int16_t code = isRefused ? exchange.errorCode : std::int16_t{0};
    const bool isSaid = isRefused || broker >= 0;
    if (!isSaid || (group.coordinator == broker && group.coordinatorError == code)) {
        return;
    }
    group.coordinator = broker;
    group.coordinatorError = code;
    events.at(exchange.endMs());
    events.say(CoordinatorSeen{broker, code});
}

}  // namespace

struct ExchangeEvents::Followed {
    Followed(const SchemaRegistry& schemas, const NestedOpener& opener, GroupTopicNames topicNames,
             SchemaChoice schemaChoice, const Limits& readLimits, std::uint32_t feedNumber)
        : registry(schemas)
        , choice(std::move(schemaChoice))
        , limits(readLimits)
        , data(opener)
        , names(topicNames)
        , feed(feedNumber)
        , classic(data, topicNames)
        , heartbeats(std::move(topicNames)) {}

    const SchemaRegistry& registry;
    SchemaChoice choice;
    Limits limits;
    MemberData data;
    GroupTopicNames names;
    std::uint32_t feed;
    ExchangeClock clock;
    ClassicSteps classic;
    HeartbeatSteps heartbeats;
    std::map<std::string, FollowedGroup, std::less<>> groups;
    std::set<ConnectionId> dropping;  // after a request that a fault rule drops, the proxy forwards no other

    GroupExchange opened(const Exchange& exchange);
    FollowedGroup* group(const std::string& id);
    GroupType typeOf(std::int16_t apiKey, const std::string& id, const FollowedGroup& group) const;
    void commit(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const;
};

GroupExchange ExchangeEvents::Followed::opened(const Exchange& exchange) {
    GroupExchange made;
    made.registry = &registry;
    made.apiKey = *exchange.apiKey;
    const ApiInfo* api = registry.api(made.apiKey);
    made.api = api != nullptr ? api->name : std::string();
    const auto request = requestTree(registry, exchange, choice, limits);
    made.clientId = clientIdIn(request);
    made.request = bodyOf(request);
    made.answer = bodyOf(responseTree(registry, exchange, choice, limits));
    made.brokerId = exchange.brokerId;
    made.connection = static_cast<std::uint32_t>(exchange.connection);
    made.sentMs = clock.sentMs(exchange);
    made.answeredMs = clock.answeredMs(exchange);
    made.errorCode = static_cast<std::int16_t>(integerField(made.answer, "errorCode", 0));
    if (made.errorCode == 0 && (made.apiKey == api_key::kOffsetCommit || made.apiKey == api_key::kTxnOffsetCommit)) {
        made.errorCode = commitError(made.answer);
    }
    made.errorMessage = textField(made.answer, "errorMessage").value_or("");
    return made;
}

FollowedGroup* ExchangeEvents::Followed::group(const std::string& id) {
    const auto found = groups.find(id);
    if (found != groups.end()) {
        return &found->second;
    }
    return groups.size() < HeartbeatState::kMost ? &groups[id] : nullptr;
}

// Classic members may be in a consumer group (KIP-848, migration): where members of its own protocol are seen, it is
// one.
GroupType ExchangeEvents::Followed::typeOf(std::int16_t apiKey, const std::string& id,
                                           const FollowedGroup& group) const {
    const GroupType own = HeartbeatSteps::heartbeatType(apiKey);
    if (own != GroupType::Unknown) {
        return own;
    }
    if (classicStepOf(apiKey) == nullptr) {
        return group.type;
    }
    return heartbeats.state().hasMembers(id) ? GroupType::Consumer : GroupType::Classic;
}

void ExchangeEvents::Followed::commit(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const {
    OffsetsCommitted committed;
    committed.memberId = textField(exchange.request, "memberId").value_or("");
    committed.partitions = names.named(shared(committedIn(exchange.request)));
    committed.offsets = std::make_shared<const std::vector<OffsetsCommitted::Position>>(
        offsetsIn(exchange.request, committed.partitions));
    committed.isTransactional = exchange.apiKey == api_key::kTxnOffsetCommit;
    committed.errorCode = exchange.errorCode;
    // A transaction may yet be aborted.
    if (exchange.isDone() && !committed.isTransactional) {
        findBackward(group, committed);
    }
    events.at(exchange.endMs());
    events.say(std::move(committed));
}

ExchangeEvents::ExchangeEvents(const SchemaRegistry& registry, const NestedOpener& opener,
                               std::shared_ptr<const TopicNames> names, SchemaChoice choice, const Limits& limits,
                               std::uint32_t feed)
    : m_followed(std::make_unique<Followed>(registry, opener, GroupTopicNames(std::move(names)), std::move(choice),
                                            limits, feed)) {}

ExchangeEvents::~ExchangeEvents() = default;

bool ExchangeEvents::take(const Exchange& exchange, std::vector<GroupEvent>& events) {
    const auto isAltered = [](const Diagnostic& note) { return messageCode(note.id) == "PROXY_ALTERED"; };
    if (exchange.failure && m_followed->dropping.size() < HeartbeatState::kMost &&
        std::ranges::any_of(exchange.notes, isAltered)) {
        m_followed->dropping.insert(exchange.connection);
    }
    if (!exchange.apiKey || !exchange.request || exchange.saslMechanism || !isGroupApi(*exchange.apiKey)) {
        return false;
    }
    const GroupExchange opened = m_followed->opened(exchange);
    const auto id = textField(opened.request, "groupId");
    FollowedGroup* group = id ? m_followed->group(*id) : nullptr;
    if (group == nullptr || isLostInProxy(exchange, opened, m_followed->dropping.contains(exchange.connection))) {
        return true;
    }
    group->type = m_followed->typeOf(opened.apiKey, *id, *group);
    if (group->type != GroupType::Classic) {
        group->mode.clear();  // to be said again: the next join may be the first after a downgrade
    }
    EventEvidence evidence;
    evidence.source = EventSource::Exchange;
    evidence.feed = m_followed->feed;
    evidence.exchange = exchange.id;
    EventList list(events, evidence);
    const ClassicStep step = classicStepOf(opened.apiKey);
    list.of(*id, group->type);
    list.setOfClassicApi(step != nullptr);
    if (step != nullptr) {
        (m_followed->classic.*step)(opened, *group, list);
    } else if (HeartbeatSteps::heartbeatType(opened.apiKey) != GroupType::Unknown) {
        m_followed->heartbeats.take(opened, *group, list);
    } else {
        m_followed->commit(opened, *group, list);
    }
    sayCoordinator(opened, *group, list);
    return true;
}

const HeartbeatState& ExchangeEvents::heartbeats() const {
    return m_followed->heartbeats.state();
}

}  // namespace brokerscope
