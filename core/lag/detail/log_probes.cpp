#include "core/lag/detail/log_probes.h"

#include "core/lag/listed_offsets.h"
#include "core/schema/api_keys.h"
#include "core/schema/error_codes.h"
#include "core/topology/node_values.h"

namespace brokerscope {
namespace {

constexpr int kMaxSearchFetches = 8;

std::map<TopicAndPartition, NodeRef> partitionNodes(const NodeRef& message, std::string_view topics) {
    std::map<TopicAndPartition, NodeRef> nodes;
    for (const NodeRef& topic : elementsField(message, topics)) {
        const std::string name = textField(topic, "name").value_or(textField(topic, "topic").value_or(""));
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            const std::int64_t index =
                integerField(partition, "partitionIndex", integerField(partition, "partition", -1));
            nodes.emplace(TopicAndPartition(name, static_cast<std::int32_t>(index)), partition);
        }
    }
    return nodes;
}

}  // namespace

void LogProbes::take(const Exchange& exchange) {
    const bool isFetch = exchange.apiKey == api_key::kFetch && exchange.apiVersion <= kMaxProbeFetchVersion;
    if (!isFetch && exchange.apiKey != api_key::kListOffsets) {
        return;
    }
    const NodeRef request = bodyOf(requestTree(m_registry, exchange, m_choice, m_limits));
    if (integerField(request, "minBytes", 0) > 0) {
        return;  // a topic is being read
    }
    const NodeRef response = bodyOf(responseTree(m_registry, exchange, m_choice, m_limits));
    const auto results = partitionNodes(response, isFetch ? "responses" : "topics");
    for (const auto& [partition, asked] : partitionNodes(request, "topics")) {
        const std::int64_t timestamp = integerField(asked, "timestamp", 0);
        if (timestamp == kLatestOffset) {
            continue;
        }
        Log& log = m_logs[partition];
        const auto result = results.find(partition);
        if (result == results.end()) {
            log.problem = "the partition is missing from the response";
        } else if (const auto error = static_cast<std::int16_t>(integerField(result->second, "errorCode", 0))) {
            const bool isDenied = error == error_code::kTopicAuthorizationFailed;
            log.problem = m_registry.errorName(error) + (isDenied ? ": it needs READ on the topic" : "");
        } else if (isFetch) {
            takeFetch(log, asked, result->second, integerField(request, "isolationLevel", 0) != 0);
        } else if (timestamp == kEarliestOffset) {
            log.start = integerField(result->second, "offset", -1);
        } else if (timestamp >= 0 && exchange.apiVersion > 0) {
            log.offsetsByTime[timestamp] = integerField(result->second, "offset", -1);
        }
    }
}

void LogProbes::takeFetch(Log& log, const NodeRef& asked, const NodeRef& result, bool readsCommitted) const {
    std::vector<AbortedTransaction> aborted;
    for (const NodeRef& one : elementsField(result, "abortedTransactions")) {
        aborted.push_back({integerField(one, "producerId", -1), integerField(one, "firstOffset", -1)});
    }
    const std::int64_t offset = integerField(asked, "fetchOffset", -1);
    const auto records = result.findField("records");
    Fetched& fetched = log.fetches[{offset, readsCommitted}];
    fetched.scan = scanForUnread(records ? records->content() : ByteView(), offset, std::move(aborted), m_limits);
    ++fetched.attempts;
}

// Beyond the last stable offset only a read_uncommitted Fetch returns records.
std::optional<ProbeFetch> LogProbes::search(const Log& log, const PartitionOffsets& partition, PartitionLog& found) {
    std::int64_t offset = std::max(partition.position(), log.start);
    if (offset < 0 || partition.logEnd < 0) {
        return std::nullopt;
    }
    for (int count = 0; offset < partition.logEnd; ++count) {
        const bool readsCommitted = partition.lastStable < 0 || offset < partition.lastStable;
        const auto known = log.fetches.find({offset, readsCommitted});
        const Fetched fetched = known != log.fetches.end() ? known->second : Fetched();
        if (const auto& record = fetched.scan.record) {
            if (record->offset >= partition.logEnd) {
                break;
            }
            found.oldest = record;
            found.isBlocked = offset == partition.lastStable;
            return std::nullopt;
        }
        if (fetched.scan.nextOffset <= offset) {
            found.problem = log.problem;
            const bool mayGoOn = log.problem.empty() && count + fetched.attempts < kMaxSearchFetches;
            return mayGoOn ? std::optional(ProbeFetch{offset, readsCommitted, fetched.attempts + count}) : std::nullopt;
        }
        offset = fetched.scan.nextOffset;
    }
    found.isCaughtUp = true;
    return std::nullopt;
}

std::optional<ProbeFetch> LogProbes::nextFetch(const PartitionOffsets& partition) const {
    const auto log = m_logs.find({partition.topic, partition.partition});
    PartitionLog unused;
    return log != m_logs.end() ? search(log->second, partition, unused) : std::nullopt;
}

void LogProbes::addLogs(GroupOffsets& group) const {
    for (PartitionOffsets& partition : group.partitions) {
        const auto log = m_logs.find({partition.topic, partition.partition});
        if (log == m_logs.end() || partition.logEnd < 0) {
            continue;
        }
        PartitionLog found{.logStart = log->second.start};
        search(log->second, partition, found);
        for (const auto& [timeMs, offset] : log->second.offsetsByTime) {
            // The start of a log that retention has cut says only that the end was no higher.
            if (offset <= 0 || offset > found.logStart || offset <= partition.position()) {
                found.pastEnds[timeMs] = offset < 0 ? partition.logEnd : std::min(offset, partition.logEnd);
            }
        }
        partition.log = std::make_shared<const PartitionLog>(std::move(found));
    }
}

}  // namespace brokerscope
