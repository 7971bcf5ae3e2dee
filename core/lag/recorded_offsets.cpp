#include "core/lag/recorded_offsets.h"

#include "core/lag/detail/cluster_clock.h"
#include "core/lag/detail/log_probes.h"
#include "core/lag/listed_offsets.h"
#include "core/lag/offset_fetch.h"
#include "core/lag/share_offsets.h"
#include "core/schema/api_keys.h"
#include "core/topology/coordinator_errors.h"
#include "core/topology/node_values.h"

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

}  // namespace

void RecordedOffsets::take(const Exchange& exchange, std::vector<TimedOffsets>& told) {
    if (!exchange.internal || exchange.response == nullptr || failureOf(exchange)) {
        return;
    }
    if (exchange.apiKey == api_key::kOffsetFetch) {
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
        for (const std::string& group : std::exchange(m_polled, {})) {
            TimedOffsets& round = m_rounds.at(group);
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
    for (auto& [group, round] : m_rounds) {
        if (exchange.times.wallMs - round.timeMs > kSameRoundMs) {
            continue;
        }
        for (PartitionOffsets& partition : round.offsets.partitions) {
            const auto& ends = listed[partition.topic];
            const auto end = ends.find(partition.partition);
            std::int64_t& known = isStable ? partition.lastStable : partition.logEnd;
            if (known >= 0 || end == ends.end()) {
                continue;
            }
            if (end->second.errorCode == 0) {
                known = end->second.offset;
                partition.endProblem.clear();
            } else {
                partition.endProblem = m_registry.errorName(end->second.errorCode);
            }
        }
    }
}

}  // namespace brokerscope
