#pragma once

#include "core/proxy/fault_rule.h"
#include "core/query/field_source.h"

#include <random>

namespace brokerscope {

// The rules of a proxy, and how much of each count and duration is used up. Not thread safe.
class FaultInjector {
public:
    // A rule whose text was there before keeps its hits.
    void setRules(std::vector<FaultRule> rules);
    bool hasRules(bool isOnResponse) const;
    // Offers the exchange to the matching rules of that side, in their order, until `apply` returns true: one hit.
    void match(bool isOnResponse, const FieldSource& exchange, std::int64_t nowNs,
               const std::function<bool(const FaultRule&)>& apply);
    // In the order of the rules.
    std::vector<std::uint64_t> hits() const;

private:
    struct ActiveRule {
        FaultRule rule;
        std::uint64_t hits = 0;
        std::int64_t firstHitNs = 0;

        bool isUsedUp(std::int64_t nowNs) const;
    };

    std::vector<ActiveRule> m_rules;
    std::mt19937 m_random{std::random_device()()};
};

}  // namespace brokerscope
