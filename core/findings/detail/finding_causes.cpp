#include "core/findings/detail/finding_causes.h"

#include "core/findings/finding_catalog.h"

#include <algorithm>

namespace brokerscope {
namespace {

using GroupAndCode = std::pair<std::string, std::string>;

constexpr std::string_view kLoggedCause = "logged";

void dropLoggedRepeats(std::vector<Finding>& findings) {
    std::map<GroupAndCode, std::uint64_t> onTheWire;
    for (const Finding& finding : findings) {
        if (finding.subject.group && finding.cause != kLoggedCause) {
            onTheWire[{*finding.subject.group, finding.code}] += finding.count;
        }
    }
    std::erase_if(findings, [&onTheWire](const Finding& finding) {
        return finding.subject.group && finding.cause == kLoggedCause &&
               finding.count <= onTheWire[{*finding.subject.group, finding.code}];
    });
}

}  // namespace

void linkCauses(std::vector<Finding>& findings) {
    dropLoggedRepeats(findings);
    std::map<GroupAndCode, Finding*> causes;  // by their effect
    for (Finding& finding : findings) {
        const auto kind = findingKinds().find(finding.code);
        if (kind == findingKinds().end() || !finding.subject.group || finding.severity == Severity::Note) {
            continue;
        }
        for (const std::string& effect : kind->second.explains) {
            causes.try_emplace({*finding.subject.group, effect}, &finding);
        }
    }
    for (Finding& finding : findings) {
        const auto found = finding.subject.group ? causes.find({*finding.subject.group, finding.code}) : causes.end();
        if (found == causes.end()) {
            continue;
        }
        Finding& cause = *found->second;
        finding.effectOf = cause.code;
        finding.advice = "Probably an effect of this group's " + cause.code + ": fix that first.";
        if (std::ranges::count(cause.effects, finding.code) == 0) {
            cause.effects.push_back(finding.code);
        }
    }
    std::ranges::stable_sort(findings, std::greater(), [](const Finding& finding) {
        return std::pair(finding.severity, finding.effectOf.empty());
    });
}

}  // namespace brokerscope
