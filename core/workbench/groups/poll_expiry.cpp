#include "core/workbench/groups/poll_expiry.h"
#include "core/schema/definitions/error_codes.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/fetched_records.h"
#include "core/investigation/saved_view.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/schema/definitions/api_keys.h"
#include "core/storage/consumer_offsets/group_type.h"
#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kExpiryInterval{30};
// DescribeConfigs is not among them: nothing cites it, but its session timeouts explain departures in a saved file.
constexpr std::array kPolledApis{api_key::kFetch,
                                 api_key::kListOffsets,
                                 api_key::kMetadata,
                                 api_key::kOffsetFetch,
                                 api_key::kFindCoordinator,
                                 api_key::kDescribeGroups,
                                 api_key::kListGroups,

                                 api_key::kDescribeProducers,
                                 api_key::kDescribeTransactions,
                                 api_key::kListTransactions,
                                 api_key::kConsumerGroupDescribe,
                                 api_key::kShareGroupDescribe,
                                 api_key::kStreamsGroupDescribe,
                                 api_key::kDescribeShareGroupOffsets};

bool isSuccessfulPoll(const Exchange& exchange) {
    // A watch keeps looking for topics and groups that do not exist yet.
    const auto isAbsent = [](const ErrorFinding& error) {
        return error.code == error_code::kUnknownTopicOrPartition || error.code == error_code::kGroupIdNotFound;
    };
    return exchange.internal && exchange.client == nullptr && exchange.response != nullptr && !exchange.failure &&
           std::ranges::all_of(exchange.errors.findings, isAbsent) &&
           std::ranges::count(kPolledApis, exchange.apiKey.value_or(-1)) > 0;
}

// A timeline marks every commit, so nearly every Fetch would be cited.
SharedTimeline withoutOrdinaryCommits(const SharedTimeline& timeline) {
    auto copy = std::make_shared<TimelineSnapshot>(*timeline);
    copy->lanes.marks = {};
    for (const LaneMark& mark : timeline->lanes.marks) {
        if (mark.kind != LaneMark::Kind::Committed) {
            copy->lanes.marks.push_back(mark);
        }
    }
    return copy;
}

struct CitedEvidence {
    std::set<ExchangeId> exchanges;
    std::set<RecordPlace> records;
};

// The writer of saved workspaces knows every place that holds evidence.
CitedEvidence citedBy(const InvestigationSnapshot& snapshot) {
    SavedView view;
    std::ranges::transform(snapshot.timelines, std::back_inserter(view.timelines), withoutOrdinaryCommits);
    std::vector<StoredFinding>& findings = view.findings.emplace();
    for (const Finding& finding : *snapshot.findings) {
        findings.push_back({finding});
    }
    CitedEvidence cited;
    savedViewPayload(view, [&cited](const EventEvidence& evidence) {
        cited.exchanges.insert(evidence.exchange);
        cited.records.insert(evidence.record);
    });
    return cited;
}

}  // namespace

PollExpiry::PollExpiry(const SchemaRegistry& registry, std::shared_ptr<ExchangeStore> store, const Limits& limits)
    : m_registry(registry), m_store(std::move(store)), m_limits(limits) {}

void PollExpiry::run(const InvestigationSnapshot& latest, std::chrono::nanoseconds now) {
    const bool isEvidenceKnown = latest.findings != nullptr && !latest.cluster.history.isLoading;
    if (now < m_nextRun || !isEvidenceKnown) {
        return;
    }
    m_nextRun = now + kExpiryInterval;
    const auto isRecent = [now](const std::shared_ptr<const Exchange>& exchange) {
        return now - std::chrono::nanoseconds(exchange->times.sentNs) < kLifetime;
    };
    auto old = m_store->since(m_lastExamined);
    old.erase(std::ranges::find_if(old, isRecent), old.end());
    if (old.empty()) {
        return;
    }
    const CitedEvidence cited = citedBy(latest);
    std::vector<ExchangeId> expired;
    for (const auto& exchange : old) {
        m_lastExamined = exchange->id;
        if (!namesNewTopic(*exchange) && isSuccessfulPoll(*exchange) && !cited.exchanges.contains(exchange->id) &&
            !hasAnyRecord(*exchange, cited.records)) {
            expired.push_back(exchange->id);
        }
    }
    m_store->expire(expired);
}

bool PollExpiry::namesNewTopic(const Exchange& exchange) {
    if (exchange.apiKey != api_key::kMetadata || !exchange.internal || exchange.response == nullptr) {
        return false;
    }
    const std::size_t known = m_topicNames.size();
    if (const NodeRef body = bodyOf(responseTree(m_registry, exchange, {}, m_limits)); body.isValid()) {
        m_topicNames.learn(body);
    }
    return m_topicNames.size() > known;
}

bool PollExpiry::hasAnyRecord(const Exchange& exchange, const std::set<RecordPlace>& records) const {
    bool isFound = false;
    const auto search = [&](std::int32_t partition, ByteView recordSet) {
        BatchIterator batches(recordSet);
        for (BatchEntry entry; !isFound && batches.next(entry);) {
            const RecordPlace last{
                partition, entry.kind == EntryKind::Batch ? BatchHeader::read(entry.bytes).lastOffset() : entry.offset};
            const auto next = records.lower_bound({partition, entry.offset});
            isFound = next != records.end() && *next <= last;
        }
    };
    visitFetchedRecords(m_registry, exchange, m_topicNames, kOffsetsTopic, search, {}, m_limits);
    return isFound;
}

}  // namespace brokerscope
