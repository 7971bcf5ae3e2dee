#include "core/proxy/fault_injector.h"

#include <algorithm>

namespace brokerscope {

bool FaultInjector::ActiveRule::isUsedUp(std::int64_t nowNs) const {
    return (rule.count && hits >= *rule.count) ||
           (rule.durationMs && hits > 0 && static_cast<double>(nowNs - firstHitNs) >= *rule.durationMs * 1e6);
}

void FaultInjector::setRules(std::vector<FaultRule> rules) {
    std::vector<ActiveRule> before = std::exchange(m_rules, {});
    for (FaultRule& rule : rules) {
        ActiveRule active;
        const auto same =
            std::ranges::find_if(before, [&](const ActiveRule& old) { return old.rule.text == rule.text; });
        if (same != before.end()) {
            active = std::move(*same);
            before.erase(same);
        }
        active.rule = std::move(rule);
        m_rules.push_back(std::move(active));
    }
}

bool FaultInjector::hasRules(bool isOnResponse) const {
    return std::ranges::any_of(m_rules,
                               [=](const ActiveRule& active) { return active.rule.isOnResponse == isOnResponse; });
}

void FaultInjector::match(bool isOnResponse, const FieldSource& exchange, std::int64_t nowNs,
                          const std::function<bool(const FaultRule&)>& apply) {
    for (ActiveRule& active : m_rules) {
        const FaultRule& rule = active.rule;
        if (rule.isOnResponse == isOnResponse && !active.isUsedUp(nowNs) &&
            std::ranges::all_of(rule.filters, [&](const Filter& filter) { return filter.matches(exchange); }) &&
            std::bernoulli_distribution(rule.probability)(m_random) && apply(rule)) {
            active.firstHitNs = active.hits++ == 0 ? nowNs : active.firstHitNs;
            return;
        }
    }
}

std::vector<std::uint64_t> FaultInjector::hits() const {
    std::vector<std::uint64_t> hits;
    std::ranges::transform(m_rules, std::back_inserter(hits), &ActiveRule::hits);
    return hits;
}

}  // namespace brokerscope
