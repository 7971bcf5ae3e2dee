#pragma once

#include "core/base/delivery.h"
#include "core/proxy/element_selector.h"
#include "core/proxy/message_edits.h"
#include "core/value/filter/filter.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope {

enum class FaultAction : std::uint8_t { Delay, Drop, Close, Error, Set, Cap, Pause, Bandwidth, Remove, Pieces };

// One line of a rule file (docs/reference/languages.md has the grammar):
//   api:Produce topic:orders => error NOT_LEADER_OR_FOLLOWER count=3
struct FaultRule {
    std::string text;             // the line as written
    std::size_t line = 0;         // from 1
    std::vector<Filter> filters;  // all must match: the line's, and that of its preset
    FaultAction action = FaultAction::Drop;
    bool isOnResponse = false;  // matched and applied when the response arrives, not when the request does

    double delayMs = 0;
    std::int16_t errorCode = 0;
    FilterPath path;                         // of Set, with `value`
    std::vector<ElementSelector> selectors;  // one for each element step of the path
    FilterLiteral value;
    VersionCaps caps;

    std::optional<std::uint64_t> count;  // applies at most so often
    double probability = 1;
    std::optional<double> durationMs;  // applies for so long after its first hit
    double afterMs = 0;                // starts so long after it was put in force
    std::uint64_t skip = 0;            // matches that pass first
    double jitterMs = 0;
    double bytesPerSecond = 0;
    bool isOnBothSides = false;
    std::string warning = {};  // about a test that cannot work in a rule
    std::string json = {};     // of Set, in place of `value`: an array or an object
    bool failsOnlyMatching = false;
    std::int32_t leaderId = -1;  // of an Error's leader hint; -1: it has none
    std::int32_t leaderEpoch = -1;
    WritePace pace = {};
    std::vector<FaultRule> furtherActions = {};  // after "and"; they have only the members of their action

    bool appliesTo(bool isResponse) const { return isOnBothSides || isOnResponse == isResponse; }
};

struct FaultPreset {
    std::string_view name;  // "heartbeats-dropped"
    std::string_view title;
    std::string_view rule;
};

inline constexpr std::size_t kMaxFaultRules = 1000;
inline constexpr std::size_t kMaxFaultRulesBytes = 1'048'576;

std::span<const FaultPreset> faultPresets();

// The rules of a text; blank lines and comments (#) are skipped. Errors: kRuleInvalid, with line and column.
Result<std::vector<FaultRule>> parseFaultRules(std::string_view bytes, const SchemaRegistry& registry);

}  // namespace brokerscope
