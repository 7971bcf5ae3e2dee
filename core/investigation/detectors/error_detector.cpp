#include "core/investigation/detectors/error_detector.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/investigation/delivery/batch_attempt.h"

#include "core/exchange/brokers/node_values.h"
#include "core/investigation/findings/known_errors.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kRetryMs = 3'000;

std::string assignorList(const NodeRef& join) {
    std::string names;
    for (const NodeRef& protocol : elementsField(join, "protocols")) {
        names.append(names.empty() ? "" : ",").append(textField(protocol, "name").value_or(""));
    }
    return names;
}

// The broker's reason. Only its message distinguishes this from a group of another type.
std::optional<std::string> migrationRefusal(const ObservedExchange& seen, std::int16_t errorCode) {
    constexpr std::string_view kBecause = " because ";
    if (seen.exchange.apiKey != api_key::kConsumerGroupHeartbeat || errorCode != error_code::kGroupIdNotFound) {
        return std::nullopt;
    }
    const std::string message = textField(seen.response, "errorMessage").value_or("");
    const std::size_t at = message.rfind(kBecause);
    if (!message.starts_with("Cannot upgrade classic group") || at == std::string::npos) {
        return std::nullopt;
    }
    const std::string reason = message.substr(at + kBecause.size());
    return reason.substr(0, reason.find('.'));
}

}  // namespace

void ErrorDetector::observe(const ObservedExchange& seen, const ApiInfo& api) {
    if (seen.succeeded()) {
        boundedEntry(m_succeededMs, {seen.clientId, api.key}) = seen.doneMs;
        if (api.key == api_key::kJoinGroup) {
            boundedEntry(m_assignors, textField(seen.request, "groupId").value_or("")) = assignorList(seen.request);
        }
    }
    std::set<std::pair<std::int16_t, FindingSubject>> counted;  // once a response, however many partitions
    for (const ErrorFinding& error : seen.exchange.errors.findings) {
        const auto parent = [&](std::size_t dot) {
            return dot == std::string::npos ? seen.response
                                            : seen.response.find(error.path.substr(0, dot)).value_or(seen.response);
        };
        const FindingSubject subject{seen.clientId, textField(seen.request, "groupId"),
                                     seen.topicOf(parent(error.path.find('.')))};
        // The ledger judges these by the batches, which a log lacks.
        const bool isOfLedger =
            api.key == api_key::kProduce && isSequenceError(error.code) && !isRebuilt(seen.exchange);
        if (isOfLedger || !counted.emplace(error.code, subject).second) {
            continue;
        }
        const ErrorCodeInfo* known = m_registry.errorCode(error.code);
        const ErrorCodeInfo info =
            known != nullptr ? *known : ErrorCodeInfo{error.code, fmt::format("error {}", error.code), false};
        const auto own = std::ranges::find_if(findingKinds(), [&](const auto& entry) {
            const FindingKind& kind = entry.second;
            return std::ranges::count(kind.errors, info.name) > 0 &&
                   (kind.apis.empty() || std::ranges::count(kind.apis, api.name) > 0);
        });
        // Brokers refuse a transactional batch without a transactional id like this, whatever the ACLs.
        const bool lacksTransactionalId = api.key == api_key::kProduce &&
                                          info.name == "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" &&
                                          !textField(seen.request, "transactionalId");
        const std::string field = "response." + error.path;
        if (const auto reason = migrationRefusal(seen, error.code)) {
            Occurrence refusal = seen.occurrenceAt(field, *reason);
            refusal.values = {.error = info.name, .apiKey = api.key};
            m_tallies.hit(kMigrationRefusedCode, {.group = subject.group}, refusal);
        } else if (own != findingKinds().end() && !lacksTransactionalId) {
            Occurrence refusal = seen.occurrenceAt(field, fmt::format("{} in {}", info.name, api.name));
            refusal.values = {.error = info.name, .apiKey = api.key};
            m_tallies.hit(own->first, subject, refusal);
        } else {
            checkFailing(seen, api, info, subject, parent(error.path.rfind('.')), field);
        }
    }
}

void ErrorDetector::checkFailing(const ObservedExchange& seen, const ApiInfo& api, const ErrorCodeInfo& error,
                                 const FindingSubject& subject, const NodeRef& place, const std::string& field) {
    const std::string when = errorProperty(api.name, error.name, "report");
    if (when == "never") {
        return;
    }
    Streak& streak = boundedEntry(m_streaks, {subject, api.key, error.code});
    const auto success = m_succeededMs.find({seen.clientId, api.key});
    // Between two retries, requests for other partitions may succeed.
    const bool hasSucceeded = success != m_succeededMs.end() && success->second >= streak.lastMs;
    const bool hasRecovered = hasSucceeded && (subject.group || seen.sentMs - streak.lastMs > kRetryMs);
    if (streak.count == 0 || hasRecovered || seen.sentMs - streak.lastMs > kMaxRetryMs) {
        streak = {.firstMs = seen.sentMs, .first = seen.number, .firstField = field};
    }
    streak.lastMs = seen.doneMs;
    ++streak.count;
    const bool isFatal = when.empty() ? !error.retriable : when == "always";
    if (!isFatal && (streak.count < kMinFailures || streak.lastMs - streak.firstMs < kFailoverMs)) {
        return;
    }
    Occurrence failure{
        seen.sentMs,
        {streak.first, seen.number},
        fmt::format("{} failed with {}{}", api.name, error.name, detailsOf(seen, error, subject, place))};
    failure.fields = {streak.firstField, field};
    failure.values = {.onsetMs = streak.firstMs, .error = error.name, .apiKey = api.key};
    failure.cause = api.name + '/' + error.name;
    failure.advice = errorProperty(api.name, error.name, "advice");
    for (; streak.reported < streak.count; ++streak.reported) {
        m_tallies.hit("REQUEST_FAILING", subject, failure);
    }
}

std::string ErrorDetector::detailsOf(const ObservedExchange& seen, const ErrorCodeInfo& error,
                                     const FindingSubject& subject, const NodeRef& place) const {
    if (seen.exchange.apiKey == api_key::kJoinGroup && error.name == "INCONSISTENT_GROUP_PROTOCOL") {
        const auto group = m_assignors.find(subject.group.value_or(""));
        return ": it offers " + assignorList(seen.request) +
               (group != m_assignors.end() ? ", the group uses " + group->second : "");
    }
    if (seen.exchange.apiKey == api_key::kJoinGroup && error.name == "INVALID_SESSION_TIMEOUT") {
        return fmt::format(": session.timeout.ms = {}", integerField(seen.request, "sessionTimeoutMs", -1));
    }
    const std::string message = textField(place, "errorMessage").value_or("");
    return message.empty() ? "" : ": \"" + message + '"';
}

}  // namespace brokerscope
