#pragma once

#include "core/base/bytes.h"
#include "core/net/cluster/fetch_requests.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace brokerscope {

inline constexpr std::int16_t kOffsetForLeaderEpochKey = 23;
inline constexpr int kEpochEndsForConsumersSince = 3;  // older versions need the permission ClusterAction

// Where a leader's log ends for an epoch: the largest epoch that it has up to the requested one. -1: it has none.
struct EpochEnd {
    std::int16_t errorCode = 0;
    std::int32_t epoch = -1;
    std::int64_t offset = -1;
};

// The leader epochs of what was read of one partition, to notice that a new leader lacks some of it (KIP-320). A value.
class ReadEpochs {
public:
    // Reading begins under this leader epoch; it counts until a batch was read.
    void begin(std::int32_t leaderEpoch) { m_initial = leaderEpoch; }
    // The whole batches of a record set.
    void add(ByteView records);
    std::int32_t last() const { return m_starts.empty() ? m_initial : m_starts.rbegin()->first; }  // -1: not known
    // Given a new leader's end of last(): the offset up to which its log is what was read, `position` at most. What is
    // beyond is forgotten.
    std::int64_t reconcile(const EpochEnd& end, std::int64_t position);

private:
    std::int32_t m_initial = -1;
    std::map<std::int32_t, std::int64_t> m_starts;  // the first offset that was read of each recent epoch
};

struct EpochWanted {
    std::int32_t partition = 0;
    std::int32_t currentLeaderEpoch = -1;
    std::int32_t leaderEpoch = -1;
};

// OffsetForLeaderEpoch of one topic. Errors: those of SchemaRegistry::request().
Result<ValueDraft> epochEndsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                 const std::string& topic, const std::vector<EpochWanted>& partitions);
// Of the body of its response, by partition.
std::map<std::int32_t, EpochEnd> epochEnds(const NodeRef& body, const std::string& topic);

}  // namespace brokerscope
