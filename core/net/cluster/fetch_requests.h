#pragma once

#include "core/base/strings/uuid.h"
#include "core/exchange/exchange.h"
#include "core/groups/offsets/listed_offsets.h"
#include "core/net/cluster/fetch_options.h"
#include "core/net/cluster/own_fetch_session.h"
#include "core/schema/schema_registry.h"
#include "core/value/draft/value_draft.h"

#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// Versions since when there is what the name says.
inline constexpr int kFetchTopicIdSince = 13;       // KIP-516
inline constexpr int kMetadataNullIsAllSince = 1;   // topics: null asks for all, where an empty list did before
inline constexpr int kMetadataNoCreationSince = 4;  // asking need not create topics
inline constexpr int kListOffsetsIsolationSince = 2;
inline constexpr int kFetchIsolationSince = 4;

struct OffsetWanted {
    std::int32_t partition = 0;
    std::int32_t leaderEpoch = -1;
    std::optional<std::int64_t> timestamp = {};  // in place of that of the request
};

// Bodies of the requests that read one topic. Fields that the version lacks are left out. Each wants a layout that
// exists: the errors are those of SchemaRegistry::request().

// The next one, for topics of which the internal ones are known to exist.
Result<ValueDraft> existingTopicMetadataBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                             const std::vector<std::string>& topics);
// Metadata of these topics, without creating them. It asks for all topics where naming one may create it: below v4, and
// for an internal topic before Kafka 2.8.
Result<ValueDraft> topicMetadataBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                     const std::vector<std::string>& topics);
Result<ValueDraft> listOffsetsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                   const FetchOptions& options, const std::vector<OffsetWanted>& partitions,
                                   std::int64_t timestamp, std::int64_t timeoutMs);
// The same of several topics.
using OffsetsWanted = std::map<std::string, std::vector<OffsetWanted>>;  // by topic
Result<ValueDraft> listOffsetsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                   IsolationLevel isolation, const OffsetsWanted& topics, std::int64_t timestamp,
                                   std::int64_t timeoutMs);
Result<ValueDraft> fetchBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                             const FetchOptions& options, const Uuid& topicId, const OwnFetchSession::Request& request,
                             std::int64_t maxWaitMs);

}  // namespace brokerscope
