#include "core/net/fetch/read_epochs.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxReadEpochs = 64;

}  // namespace

void ReadEpochs::add(ByteView records) {
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry) && entry.kind == EntryKind::Batch;) {
        const BatchHeader header = BatchHeader::read(entry.bytes);
        if (header.partitionLeaderEpoch >= 0) {
            m_starts.try_emplace(header.partitionLeaderEpoch, header.baseOffset);
        }
        if (m_starts.size() > kMaxReadEpochs) {
            m_starts.erase(m_starts.begin());
        }
    }
}

std::int64_t ReadEpochs::reconcile(const EpochEnd& end, std::int64_t position) {
    if (end.epoch < 0 || end.offset < 0) {
        return position;
    }
    // Epochs that the leader never had diverge where they begin, whatever it has at their offsets.
    const auto unknown = m_starts.upper_bound(end.epoch);
    const std::int64_t common =
        std::min({position, end.offset, unknown != m_starts.end() ? unknown->second : position});
    m_starts.erase(unknown, m_starts.end());
    m_initial = end.epoch;
    return common;
}

Result<ValueDraft> epochEndsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                 const std::string& topic, const std::vector<EpochWanted>& partitions) {
    auto body = newRequestBody(registry, kOffsetForLeaderEpochKey, version, choice);
    if (!body) {
        return body;
    }
    DraftStruct named = newElement(body->root, "Topics");
    std::vector<DraftStruct> wanted;
    for (const EpochWanted& partition : partitions) {
        wanted.push_back(newElement(named, "Partitions"));
        setField(wanted.back(), "Partition", std::int64_t{partition.partition});
        setField(wanted.back(), "CurrentLeaderEpoch", std::int64_t{partition.currentLeaderEpoch});
        setField(wanted.back(), "LeaderEpoch", std::int64_t{partition.leaderEpoch});
    }
    setField(named, "Topic", DraftText{topic});
    setField(named, "Partitions", arrayOf(std::move(wanted)));
    setField(body->root, "ReplicaId", std::int64_t{-1});
    setField(body->root, "Topics", arrayOfOne(std::move(named)));
    return body;
}

std::map<std::int32_t, EpochEnd> epochEnds(const NodeRef& body, const std::string& topic) {
    std::map<std::int32_t, EpochEnd> ends;
    for (const NodeRef& named : elementsField(body, "topics")) {
        if (textField(named, "topic") != topic) {
            continue;
        }
        for (const NodeRef& partition : elementsField(named, "partitions")) {
            ends[static_cast<std::int32_t>(integerField(partition, "partition", -1))] = {
                static_cast<std::int16_t>(integerField(partition, "errorCode", 0)),
                static_cast<std::int32_t>(integerField(partition, "leaderEpoch", -1)),
                integerField(partition, "endOffset", -1)};
        }
    }
    return ends;
}

}  // namespace brokerscope
