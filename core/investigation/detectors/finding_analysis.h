#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/detectors/producer_detectors.h"
#include "core/investigation/detectors/request_detectors.h"

namespace brokerscope {

struct GroupLag;
class GroupSettings;
struct DeliveryReport;
struct TimedOffsets;

// Finds problems in clients' exchanges and in groups' events, from any source. Streaming, in bounded memory. Borrows
// the registry. Not thread safe.
class FindingAnalysis {
public:
    FindingAnalysis(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits);
    ~FindingAnalysis();
    FindingAnalysis(const FindingAnalysis&) = delete;
    FindingAnalysis& operator=(const FindingAnalysis&) = delete;

    // In the order in which exchanges finished. The evidence has the exchange's id and `feed`.
    void observe(const Exchange& exchange, std::uint32_t feed);
    // The same only for delivery(), where the findings are known already.
    void observeDelivery(const Exchange& exchange, std::uint32_t feed);
    void observeEvents(std::span<const GroupEvent> events);
    void setTimeline(SharedTimeline timeline);
    // The group's latest reading, with its verdicts or its problem. One with neither withdraws the previous.
    void setLag(const GroupLag& lag);
    // Brokerscope's own read of settings or of __share_group_state.
    void observeOwnRead(const Exchange& exchange, std::uint32_t feed);
    // Before setLag(), for a share group: see ShareDrops.
    void addShareDrops(GroupLag& lag, const std::string& problem);
    const GroupSettings& settings() const;
    // Each reading of a group's offsets, for the brokers that it found missing.
    void observeBrokers(const TimedOffsets& reading);
    // Before any input.
    void setPeriod(FindingPeriod period) { m_tallies.setPeriod(period); }
    // What any other source shows, such as a line of a log. `code` must be in findingKinds().
    void count(std::string_view code, const FindingSubject& subject, const Occurrence& occurrence);

    // So far; errors first. Later evidence may withdraw a finding.
    std::vector<Finding> findings() const;
    DeliveryReport delivery() const;

private:
    void followBatches(const Exchange& exchange, std::uint64_t number);
    void checkFrames(const ObservedExchange& seen, const ValueTree& request);
    std::string describeMalformed(const Exchange& exchange, const std::string& cause);

    const SchemaRegistry& m_registry;
    SchemaChoice m_choice;
    Limits m_limits;

    FindingTallies m_tallies;
    RequestDetectors m_requests{m_registry, m_tallies};
    ProducerDetectors m_producers{m_tallies};
    struct Consumers;
    std::unique_ptr<Consumers> m_consumers;
};

}  // namespace brokerscope
