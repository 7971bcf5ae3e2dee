#include "core/proxy/fault_injector.h"

#include "core/proxy/rule_parts.h"

#include <algorithm>

namespace brokerscope {

bool FaultInjector::ActiveRule::isExpired(std::int64_t nowNs) const {
    return rule.durationMs && hits > 0 && static_cast<double>(nowNs - firstHitNs) >= *rule.durationMs * 1e6;
}

bool FaultInjector::ActiveRule::isActive(std::int64_t nowNs) const {
    // A frame may have been read just before its rule was added.
    const bool hasStarted = rule.afterMs == 0 || static_cast<double>(nowNs - addedNs) >= rule.afterMs * 1e6;
    return hasStarted && !isUsedUp(nowNs);
}

// The standard distributions give other numbers with each library.
double FaultInjector::ActiveRule::draw() {
    return static_cast<double>(random()) * 0x1p-32;
}

bool FaultInjector::isInForce(const std::string& text, std::int64_t nowNs) const {
    return std::ranges::any_of(
        m_rules, [&](const ActiveRule& active) { return active.rule.text == text && !active.isExpired(nowNs); });
}

void FaultInjector::setRules(std::vector<FaultRule> rules, std::int64_t nowNs) {
    std::vector<ActiveRule> before = std::exchange(m_rules, {});
    for (FaultRule& rule : rules) {
        ActiveRule active;
        const auto same =
            std::ranges::find_if(before, [&](const ActiveRule& old) { return old.rule.text == rule.text; });
        if (same != before.end()) {
            active = std::move(*same);
            before.erase(same);
        } else {
            const std::string text = std::to_string(m_seed) + ' ' + rule.text;
            const ByteView bytes = asBytes(text);
            std::seed_seq seed(bytes.begin(), bytes.end());
            active.random.seed(seed);
            active.addedNs = nowNs;
        }
        active.rule = std::move(rule);
        m_rules.push_back(std::move(active));
    }
}

bool FaultInjector::hasRules(bool isOnResponse) const {
    return std::ranges::any_of(m_rules, [=](const ActiveRule& active) { return active.rule.appliesTo(isOnResponse); });
}

void FaultInjector::match(bool isOnResponse, const FieldSource& exchange, std::int64_t nowNs,
                          const std::function<bool(const FaultRule&)>& apply) {
    for (ActiveRule& active : m_rules) {
        const FaultRule& rule = active.rule;
        if (!rule.appliesTo(isOnResponse) || !active.isActive(nowNs) ||
            !std::ranges::all_of(rule.filters, [&](const Filter& filter) { return filter.matches(exchange); }) ||
            ++active.matches <= rule.skip || active.draw() >= rule.probability) {
            continue;
        }
        m_jitter = 2 * active.draw() - 1;
        if (active.waitingParts.empty()) {
            active.waitingParts = ruleParts(rule);
        }
        if (std::erase_if(active.waitingParts, apply) == 0) {
            continue;
        }
        if (active.waitingParts.empty() && active.hits++ == 0) {
            active.firstHitNs = nowNs;
        }
        return;
    }
}

std::vector<std::uint64_t> FaultInjector::hits() const {
    std::vector<std::uint64_t> hits;
    std::ranges::transform(m_rules, std::back_inserter(hits), &ActiveRule::hits);
    return hits;
}

std::vector<bool> FaultInjector::usedUp(std::int64_t nowNs) const {
    std::vector<bool> areUsedUp;
    areUsedUp.reserve(m_rules.size());
    for (const ActiveRule& active : m_rules) {
        areUsedUp.push_back(active.isUsedUp(nowNs));
    }
    return areUsedUp;
}

}  // namespace brokerscope
