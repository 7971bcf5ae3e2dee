#include "core/proxy/rule_parts.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kKeysOfPart = 2;

// Nothing: the action selects no such part, or changes a key by which a later action may select it.
std::optional<std::vector<std::string>> keysOfPart(const FaultRule& action) {
    if (!action.isOnResponse || action.selectors.size() < kKeysOfPart) {
        return std::nullopt;
    }
    std::vector<std::string> keys;
    for (const ElementSelector& selector : std::span(action.selectors).first(kKeysOfPart)) {
        if (selector.terms.empty()) {
            return std::nullopt;
        }
        const ElementSelector::Test& key = selector.terms.front().front();
        if (key.isOfBaseOffset || key.field == action.path.steps.back().name) {
            return std::nullopt;
        }
        keys.push_back(key.value);
    }
    return keys;
}

}  // namespace

std::vector<FaultRule> ruleParts(const FaultRule& rule) {
    std::vector<FaultRule> actions{rule};
    actions.front().furtherActions.clear();
    actions.insert(actions.end(), rule.furtherActions.begin(), rule.furtherActions.end());
    std::vector<std::vector<std::string>> keysOfParts;
    std::vector<FaultRule> parts;
    for (FaultRule& action : actions) {
        const auto keys = keysOfPart(action);
        if (!keys) {
            return {rule};
        }
        const auto known = std::ranges::find(keysOfParts, *keys);
        if (known != keysOfParts.end()) {
            parts[static_cast<std::size_t>(known - keysOfParts.begin())].furtherActions.push_back(std::move(action));
        } else {
            keysOfParts.push_back(*keys);
            action.text = rule.text;
            parts.push_back(std::move(action));
        }
    }
    return parts;
}

}  // namespace brokerscope
