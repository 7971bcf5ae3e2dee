#include "core/workbench/groups/reset_writes.h"

#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_text.h"
#include "core/workbench/await_result.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/transient_failure.h"

#include <QThread>
#include <fmt/format.h>
#include <map>
#include <set>

namespace brokerscope {
namespace {

constexpr std::int16_t kOffsetDeleteKey = 47;
constexpr std::int16_t kUnknownServerError = -1;
constexpr std::int16_t kRequestTimedOut = 7;
constexpr unsigned long kResetBackoffMs = 100;

// What one request did to one partition.
struct ResetAttempt {
    std::optional<Error> error = {};
    bool mayBeApplied = false;
    bool isRetriable = false;
};

class ResetWriter {
public:
    ResetWriter(Workbench& workbench, const SchemaRegistry& registry, const std::string& group,
                const CancelToken& cancel)
        : m_workbench(workbench), m_registry(registry), m_group(group), m_cancel(cancel) {}

    void write(std::int16_t apiKey, std::vector<OffsetChange> pending, std::chrono::milliseconds retryTimeout) {
        const QDeadlineTimer deadline(retryTimeout);
        std::set<std::pair<std::string, std::int32_t>> uncertain;
        while (!pending.empty()) {
            const std::vector<ResetAttempt> attempts = send(apiKey, pending);
            const bool mayRetry = !deadline.hasExpired();
            std::size_t index = 0;
            for (OffsetChange& change : std::exchange(pending, {})) {
                const ResetAttempt& attempt = attempts[index++];
                if (attempt.mayBeApplied) {
                    uncertain.emplace(change.topic, change.partition);
                }
                if (!attempt.error) {
                    outcome.applied.push_back(std::move(change));
                } else if (attempt.isRetriable && mayRetry) {
                    pending.push_back(std::move(change));
                } else {
                    const bool isUncertain = uncertain.contains({change.topic, change.partition});
                    (isUncertain ? outcome.unknown : outcome.notApplied).push_back(std::move(change));
                    outcome.error = outcome.error.value_or(*attempt.error);
                }
            }
            if (!pending.empty()) {
                QThread::msleep(kResetBackoffMs);
            }
        }
    }

    ResetOutcome outcome;

private:
    SendRequest requestFor(std::int16_t apiKey, const std::vector<OffsetChange>& changes) const {
        const bool isCommit = apiKey == api_key::kOffsetCommit;
        const std::string topics = resetTopicsJson(changes, isCommit, [isCommit](const OffsetChange& change) {
            std::string fields;
            if (isCommit) {
                fields = fmt::format(R"(,"committedOffset":{},"committedMetadata":)", change.to.offset);
                appendJsonString(fields, change.to.metadata);
            }
            return fields;
        });
        std::string group;
        appendJsonString(group, m_group);
        SendRequest request;
        request.apiKey = apiKey;
        request.body = JsonBody{fmt::format(R"({{"groupId":{},"topics":[{}]}})", group, topics)};
        return request;
    }

    // One attempt for each change.
    std::vector<ResetAttempt> send(std::int16_t apiKey, const std::vector<OffsetChange>& changes) const {
        const auto forAll = [&changes](const Error& error, bool wasSent) {
            return std::vector(changes.size(), ResetAttempt{error, wasSent, isTransientFailure(error)});
        };
        if (m_cancel.isCancelled()) {
            return forAll(failure(MessageId::Cancelled).error(), false);
        }
        const auto sending = m_workbench.send(requestFor(apiKey, changes));
        const auto sent = awaitResult(sending, m_cancel, kWriteGracePeriod);
        if (!sent) {
            return forAll(sent.error(), mayHaveBeenSent(sending));
        }
        if (const auto failed = failureOf(*sent->exchange, sent->response.get())) {
            return forAll(failed->error, true);
        }
        return attemptsOf(bodyOf(sent->response), m_registry.api(apiKey)->name, changes);
    }

    std::vector<ResetAttempt> attemptsOf(const NodeRef& response, const std::string& api,
                                         const std::vector<OffsetChange>& changes) const {
        if (const std::int64_t code = integerField(response, "errorCode", 0); code != 0) {
            return std::vector(changes.size(), attemptOf(code));
        }
        // A version has either the names of the topics or their ids.
        std::map<std::pair<std::string, std::int64_t>, std::int64_t> codes;
        for (const NodeRef& topic : elementsField(response, "topics")) {
            const std::string key = textField(topic, "name").value_or(uuidField(topic, "topicId").toString());
            for (const NodeRef& partition : elementsField(topic, "partitions")) {
                codes[{key, integerField(partition, "partitionIndex", -1)}] = integerField(partition, "errorCode", 0);
            }
        }
        std::vector<ResetAttempt> attempts;
        for (const OffsetChange& change : changes) {
            auto code = codes.find({change.topic, change.partition});
            if (code == codes.end()) {
                code = codes.find({change.topicId.toString(), change.partition});
            }
            if (code == codes.end()) {
                attempts.push_back(
                    {.error = failure(MessageId::PartitionNotListed, {api}).error(), .mayBeApplied = true});
            } else {
                attempts.push_back(attemptOf(code->second));
            }
        }
        return attempts;
    }

    ResetAttempt attemptOf(std::int64_t errorCode) const {
        if (errorCode == 0) {
            return {};
        }
        const auto code = static_cast<std::int16_t>(errorCode);
        const bool isRetriable = isCoordinatorTrouble(code) || code == kRequestTimedOut;
        // A coordinator also returns these when it has appended the commit and cannot confirm its replication.
        const bool mayBeApplied =
            (isRetriable && code != error_code::kCoordinatorLoadInProgress) || code == kUnknownServerError;
        return {failure(MessageId::Other, {"the coordinator returned " + m_registry.errorName(code)}).error(),
                mayBeApplied, isRetriable};
    }

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    const std::string& m_group;
    const CancelToken& m_cancel;
};

}  // namespace

ResetOutcome writeReset(Workbench& workbench, const SchemaRegistry& registry, const ResetPlan& plan,
                        std::chrono::milliseconds retryTimeout, const CancelToken& cancel) {
    std::vector<OffsetChange> commits;
    std::vector<OffsetChange> deletions;
    for (const OffsetChange& change : plan.changes) {
        if (change.needsWrite()) {
            (change.to.offset >= 0 ? commits : deletions).push_back(change);
        }
    }
    ResetWriter writer(workbench, registry, plan.group, cancel);
    writer.write(api_key::kOffsetCommit, std::move(commits), retryTimeout);
    if (writer.outcome.error) {
        std::ranges::move(deletions, std::back_inserter(writer.outcome.notApplied));
    } else {
        writer.write(kOffsetDeleteKey, std::move(deletions), retryTimeout);
    }
    return std::move(writer.outcome);
}

}  // namespace brokerscope
