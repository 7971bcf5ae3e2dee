#include "ui/pages/groups/details/rebalance_sequence.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/exchange_info.h"
#include "core/exchange/summary/message_entities.h"
#include "core/groups/timeline/member_names.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/parts/exchanges/exchange_texts.h"

namespace brokerscope {

namespace {

// The request that starts a rebalance may precede it, and the last response follow it.
constexpr std::int64_t kSequenceMarginMs = 50;
constexpr std::array kMembershipApis{api_key::kJoinGroup,
                                     api_key::kSyncGroup,
                                     api_key::kHeartbeat,
                                     api_key::kLeaveGroup,
                                     api_key::kConsumerGroupHeartbeat,
                                     api_key::kShareGroupHeartbeat,
                                     api_key::kStreamsGroupHeartbeat};

bool hasValue(const NodeRef& body, std::string_view name) {
    const auto field = body.isValid() ? body.findField(name) : std::nullopt;
    return field && !field->isNull();
}

bool isIdleHeartbeat(const Exchange& exchange, const NodeRef& request, const NodeRef& response) {
    const std::int64_t epoch = integerField(request, "memberEpoch", -1);
    const auto isSent = [&](const char* name) { return hasValue(request, name) || hasValue(response, name); };
    return response.isValid() && exchange.errors.isEmpty() &&
           (exchange.apiKey == api_key::kHeartbeat ||
            (epoch > 0 && epoch == integerField(response, "memberEpoch", -1) &&
             std::ranges::none_of(std::array{"assignment", "topicPartitions", "activeTasks", "subscribedTopicNames"},
                                  isSent)));
}

QString senderName(const TimelineSnapshot& timeline, const Exchange& exchange, const NodeRef& request,
                   const NodeRef& response) {
    std::vector<NodeRef> places = elementsField(request, "members");
    places.insert(places.begin(), {request, response});
    for (const NodeRef& place : places) {
        if (const std::string id = textField(place, "memberId").value_or(""); !id.empty()) {
            const MemberIndex member = findMember(timeline.lanes, id);
            return QString::fromStdString(member != MemberIndex::None ? shortMemberName(timeline.lanes, member)
                                                                      : shortMemberId(id));
        }
    }
    return clientIdText(exchange);
}

QString requestLabel(const QString& api, const NodeRef& request) {
    QStringList parts{api};
    if (hasValue(request, "memberEpoch")) {
        parts.append(QObject::tr("epoch %1").arg(integerField(request, "memberEpoch", 0)));
    }
    if (hasValue(request, "topicPartitions")) {
        parts.append(QObject::tr("owns %1").arg(
            messageEntities(request, [](const Uuid&) { return std::string(); }).partitions.size()));
    }
    parts.append(QString::fromStdString(textField(request, "reason").value_or("")));
    parts.removeAll(QString());
    return parts.join(QStringLiteral(", ")).simplified();
}

}  // namespace

RebalanceSequence sequenceOf(const SchemaRegistry& registry, const ExchangeStore& store,
                             const TimelineSnapshot& timeline, const Rebalance& rebalance, const CancelToken& cancel) {
    RebalanceSequence sequence;
    for (const auto& exchange : store.since(ExchangeId::None)) {
        const std::int64_t sentMs = exchange->times.wallMs;
        const double waitMs = std::max(0.0, timingOf(exchange->times).totalMs);
        if (cancel.isCancelled() || sequence.arrows.size() >= RebalanceSequence::kMaxArrows) {
            break;
        }
        if (std::ranges::count(kMembershipApis, exchange->apiKey.value_or(-1)) == 0 ||
            sentMs - kSequenceMarginMs > rebalance.span.toMs ||
            sentMs + static_cast<std::int64_t>(waitMs) + kSequenceMarginMs <
                rebalance.span.fromMs - rebalance.span.doubtMs) {
            continue;
        }
        const auto requestFrame = requestTree(registry, *exchange, {}, {});
        const auto responseFrame = responseTree(registry, *exchange, {}, {});
        const NodeRef request = bodyOf(requestFrame);
        const NodeRef response = bodyOf(responseFrame);
        if (textField(request, "groupId") != timeline.group || isIdleHeartbeat(*exchange, request, response)) {
            continue;
        }
        const QString name = senderName(timeline, *exchange, request, response);
        if (!sequence.members.contains(name)) {
            sequence.members.append(name);
        }
        const auto member = static_cast<int>(sequence.members.indexOf(name));
        const QString label = requestLabel(apiText(registry, *exchange), request);
        // Wall times have whole milliseconds, which must not put a request before the response that it follows.
        const auto last = std::find_if(sequence.arrows.rbegin(), sequence.arrows.rend(),
                                       [member](const SequenceArrow& one) { return one.member == member; });
        auto timeMs = static_cast<double>(sentMs);
        timeMs = last != sequence.arrows.rend() && last->timeMs - timeMs < 2 ? std::max(timeMs, last->timeMs) : timeMs;
        sequence.arrows.push_back({timeMs, member, true, !exchange->response,
                                   exchange->response ? label : QObject::tr("%1 (no response)").arg(label),
                                   exchange->id});
        if (exchange->response) {
            const std::string info = exchangeInfoOfTrees(registry, *exchange, requestFrame, responseFrame);
            const QString result =
                !exchange->errors.isEmpty() ? errorText(registry, *exchange)
                : exchange->apiKey == api_key::kLeaveGroup
                    ? QObject::tr("left")
                    : QString::fromStdString(info.substr(std::min(info.size(), timeline.group.size() + 2)));
            sequence.arrows.push_back(
                {timeMs + waitMs, member, false, hasRealErrors(*exchange), result.simplified(), exchange->id});
        }
    }
    std::ranges::stable_sort(sequence.arrows, {}, &SequenceArrow::timeMs);
    return sequence;
}

}  // namespace brokerscope
