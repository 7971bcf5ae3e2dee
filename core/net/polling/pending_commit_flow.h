#pragma once

#include "core/net/polling/probe_requests.h"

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
class PendingCommitFlow : public RoundFlow {
public:
    // `nowMs` is since 1970.
    PendingCommitFlow(GroupLagFlow::Context context, const LogProbeOptions& options,
                      const std::vector<GroupOffsets>& groups, std::int64_t nowMs);

    std::int64_t planRound() override;
    bool hasAlternative() const override { return true; }  // to do without
    void avoid(const Endpoint& broker) override;

private:
    enum class Stage : std::uint8_t { Metadata, Offsets, Producers, StableOffsets, TransactionalIds, Done };

    void planStage();
    void planMetadata();
    void planOffsets();
    void planFetches();
    void planProducers();
    void planStableOffsets();
    void planTransactionalIds();
    void addProbe(const Endpoint& broker, std::int16_t apiKey, MakeProbeBody makeBody);
    void take(const AnsweredResult& result);
    void takeMetadata(const Exchange& exchange);

    GroupLagFlow::Context m_context;
    std::shared_ptr<ProbeMemory> m_memory;
    std::uint64_t m_maxBytes;
    std::int64_t m_nowMs;
    std::vector<std::string> m_groups;
    std::map<Endpoint, std::set<std::int32_t>> m_partitions;  // those of the groups, by leader
    std::set<RecordPlace> m_fetched;
    Stage m_stage = Stage::Metadata;
};

}  // namespace brokerscope
