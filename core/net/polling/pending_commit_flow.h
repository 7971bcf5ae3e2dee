#pragma once

#include "core/net/polling/probe_flow.h"

namespace brokerscope {

// Looks for open transactions in the groups' partitions of __consumer_offsets, without reading those:
//
//   Metadata, unless the leaders are known -> ListOffsets for the high watermarks and last stable offsets
//   -> Fetch of the one batch at a last stable offset that is behind
//   -> if that transaction lasts: DescribeProducers for later ones, Fetch of their first batches, OffsetFetch to
//      see which of their offsets are still pending, and ListTransactions
//
// The results are in the options' memory. The flow has no failure: what it could not read stays as it was. If the topic
// is denied or missing, it sends nothing for some minutes. Borrows the context's registry. Not thread safe.
class PendingCommitFlow : public ProbeFlow {
public:
    // `nowMs` is since 1970.
    PendingCommitFlow(ProbeContext context, const LogProbeOptions& options, const std::vector<GroupOffsets>& groups,
                      std::int64_t nowMs);

private:
    enum class Stage : std::uint8_t { Metadata, Offsets, Producers, StableOffsets, TransactionalIds, Done };

    void planRound() override;
    void stalled() override;
    void planStage();
    void planMetadata();
    void planOffsets();
    void planFetches();
    void planProducers();
    void planStableOffsets();
    void planTransactionalIds();
    void addProbe(const Endpoint& broker, std::int16_t apiKey, MakeBody makeBody);
    void take(const Exchange& exchange);
    void takeMetadata(const Exchange& exchange);

    std::shared_ptr<ProbeMemory> m_memory;
    std::uint64_t m_maxBytes;
    std::int64_t m_nowMs;
    std::vector<std::string> m_groups;
    std::map<Endpoint, std::set<std::int32_t>> m_partitions;  // those of the groups, by leader
    std::set<RecordPlace> m_fetched;
    Stage m_stage = Stage::Metadata;
};

}  // namespace brokerscope
