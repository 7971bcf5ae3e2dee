#include "core/groups/lag/recorded_offsets.h"

#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/groups/lag/cluster_clock.h"
#include "core/groups/lag/log_probes.h"
#include "core/groups/offsets/listed_offsets.h"
#include "core/groups/offsets/offset_fetch.h"
#include "core/groups/offsets/share_offsets.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

bool asksForEnds(const NodeRef& request) {
    return std::ranges::all_of(elementsField(request, "topics"), [](const NodeRef& topic) {
        return std::ranges::all_of(elementsField(topic, "partitions"), [](const NodeRef& partition) {
            return integerField(partition, "timestamp", 0) == kLatestOffset;
        });
    });
}

void setListedEnd(PartitionOffsets& partition, const ListedOffset& end, bool isStable, const SchemaRegistry& registry) {
    std::int64_t& known = isStable ? partition.lastStable : partition.logEnd;
    if (known >= 0) {
        return;
    }
    if (end.errorCode == 0) {
        known = end.offset;
        partition.endProblem.clear();
    } else {
        partition.endProblem = registry.errorName(end.errorCode);
    }
}

}  // namespace

TimedOffsets withListedTopics(TimedOffsets reading, const std::set<std::string>& topics) {
    if (reading.listed == nullptr || reading.offsets.errorCode != 0) {
        return reading;
    }
    const auto placeOf = [](const PartitionOffsets& one) { return std::tie(one.topic, one.partition); };
    std::vector<PartitionOffsets>& rows = reading.offsets.partitions;
    for (const std::string& topic : topics) {
        for (const PartitionOffsets& listed :
             std::ranges::equal_range(reading.listed->partitions, topic, {}, &PartitionOffsets::topic)) {
            const auto row = std::ranges::lower_bound(rows, placeOf(listed), {}, placeOf);
            if (row == rows.end() || placeOf(*row) != placeOf(listed)) {
                const auto commitIsr = rows.empty() ? nullptr : rows.front().commitIsr;
                rows.insert(row, listed)->commitIsr = commitIsr;
            }
        }
    }
    return reading;
}

void RecordedOffsets::take(const Exchange& exchange, std::vector<TimedOffsets>& told) {
    if (!exchange.internal || exchange.response == nullptr || failureOf(exchange)) {
        return;
    }
    if (exchange.apiKey == api_key::kOffsetFetch && !isPendingOffsetsProbe(m_registry, exchange, m_limits)) {
        begin(exchange, fetchedOffsets(m_registry, exchange, {}, m_limits), told);
    } else if (exchange.apiKey == api_key::kDescribeShareGroupOffsets) {
        begin(exchange, shareOffsets(m_registry, exchange, {}, m_limits), told);
    } else if (exchange.apiKey == api_key::kListOffsets) {
        takeEnds(exchange);
        if (m_memory == nullptr) {
            m_memory = std::make_shared<ProbeMemory>();
        }
        if (m_probes == nullptr && !m_polled.empty()) {
            const std::int64_t nowMs = isPlausibleTime(exchange.times.wallMs) ? exchange.times.wallMs : 0;
            m_probes = std::make_shared<LogProbes>(m_registry, SchemaChoice(), m_limits, m_memory, nowMs);
        }
    } else if (const auto aheadMs = measuredClockOffset(m_registry, exchange, m_limits)) {
        m_clockAheadMs = aheadMs;
    }
    m_replicas.take(m_registry, exchange, {}, m_limits);
    if (exchange.apiKey == api_key::kMetadata || exchange.apiKey == api_key::kDescribeConfigs) {
        for (const std::string& group : m_polled) {
            m_replicas.addTo(m_rounds.at(group).offsets);
        }
    }
    if (m_probes != nullptr) {
        m_probes->take(exchange);
        m_memory->commits.take(m_registry, exchange, {}, m_limits);
    }
}

void RecordedOffsets::endProbes() {
    if (const auto probes = std::exchange(m_probes, nullptr)) {
        const auto listed = std::make_shared<GroupOffsets>();
        for (auto& [place, partition] : std::exchange(m_listed, {})) {
            std::tie(partition.topic, partition.partition) = place;
            listed->partitions.push_back(std::move(partition));
        }
        probes->addLogs(*listed, {});
        for (const std::string& group : std::exchange(m_polled, {})) {
            TimedOffsets& round = m_rounds.at(group);
            round.listed = listed;
            probes->addLogs(round.offsets, {});
            m_memory->commits.addTo(round.offsets, round.timeMs);
        }
    }
}

void RecordedOffsets::finish(std::vector<TimedOffsets>& told) {
    endProbes();
    m_polled.clear();
    for (auto& [group, round] : std::exchange(m_rounds, {})) {
        told.push_back(std::move(round));
    }
}

void RecordedOffsets::begin(const Exchange& exchange, std::vector<GroupOffsets> groups,
                            std::vector<TimedOffsets>& told) {
    endProbes();
    for (GroupOffsets& offsets : groups) {
        if (isCoordinatorTrouble(offsets.errorCode)) {
            continue;  // it was asked again
        }
        if (offsets.group.empty()) {
            offsets.group = textField(bodyOf(requestTree(m_registry, exchange, {}, m_limits)), "groupId").value_or("");
        }
        m_polled.insert(offsets.group);
        const auto [round, isFirst] = m_rounds.try_emplace(offsets.group);
        if (!isFirst) {
            told.push_back(std::move(round->second));
        }
        round->second = {exchange.times.wallMs, std::move(offsets), m_clockAheadMs};
    }
}

void RecordedOffsets::takeEnds(const Exchange& exchange) {
    const NodeRef request = bodyOf(requestTree(m_registry, exchange, {}, m_limits));
    if (!asksForEnds(request)) {
        return;
    }
    const bool isStable = integerField(request, "isolationLevel", 0) != 0;
    auto listed = listedOffsets(m_registry, exchange, {}, m_limits);
    for (const auto& [topic, ends] : listed) {
        for (const auto& [partition, end] : ends) {
            if (!m_polled.empty()) {
                setListedEnd(m_listed[{topic, partition}], end, isStable, m_registry);
            }
        }
    }
    for (auto& [group, round] : m_rounds) {
        if (exchange.times.wallMs - round.timeMs > kSameRoundMs) {
            continue;
        }
        for (PartitionOffsets& partition : round.offsets.partitions) {
            const auto& ends = listed[partition.topic];
            if (const auto end = ends.find(partition.partition); end != ends.end()) {
                setListedEnd(partition, end->second, isStable, m_registry);
            }
        }
    }
}

}  // namespace brokerscope
