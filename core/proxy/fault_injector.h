#pragma once

#include "core/proxy/fault_rule.h"
#include "core/value/filter/field_source.h"

#include <random>

namespace brokerscope {

// The rules of a proxy, and how much of each count and duration is used up. Not thread safe.
class FaultInjector {
public:
    // A rule whose text was there before keeps its hits. Times are steady ns; after= counts from `nowNs`.
    void setRules(std::vector<FaultRule> rules, std::int64_t nowNs);
    // For rules that are set later. Each draws its own numbers, so that one rule does not change another's.
    void setSeed(std::uint64_t seed) { m_seed = seed; }
    // False once the rule with this text is removed, or its duration is over.
    bool isInForce(const std::string& text, std::int64_t nowNs) const;
    // From -1 to 1, for the rule that match() is offering.
    double jitter() const { return m_jitter; }
    bool hasRules(bool isOnResponse) const;
    // Offers the exchange to the matching rules of that side, in their order, until `apply` returns true.
    // `apply` gets each of a rule's parts (rule_parts.h) that still waits. When all have applied, that is one hit.
    void match(bool isOnResponse, const FieldSource& exchange, std::int64_t nowNs,
               const std::function<bool(const FaultRule&)>& apply);
    // In the order of the rules.
    std::vector<std::uint64_t> hits() const;
    std::vector<bool> usedUp(std::int64_t nowNs) const;

private:
    struct ActiveRule {
        FaultRule rule;
        std::uint64_t hits = 0;
        std::int64_t firstHitNs = 0;
        std::int64_t addedNs = 0;
        std::uint64_t matches = 0;
        std::mt19937 random;
        std::vector<FaultRule> waitingParts;

        bool isExpired(std::int64_t nowNs) const;
        bool isUsedUp(std::int64_t nowNs) const { return hits >= rule.count.value_or(UINT64_MAX) || isExpired(nowNs); }
        bool isActive(std::int64_t nowNs) const;
        double draw();  // from 0 up to 1
    };

    std::vector<ActiveRule> m_rules;
    std::uint64_t m_seed = std::random_device()();
    double m_jitter = 0;
};

}  // namespace brokerscope
