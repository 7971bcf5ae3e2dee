#pragma once

#include "core/base/diagnostic.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// One entry of resources/findings.json: when occurrences become a finding, and its texts.
struct FindingKind {
    Severity severity = Severity::Warning;
    std::uint64_t minCount = 1;
    std::int64_t withinMs = 0;  // `minCount` must occur within that time; 0: in any time
    double minShare = 0;        // of the cases that were looked at
    double minValue = 0;        // a case whose measured value is outside these is no occurrence
    double maxValue = 0;
    std::vector<std::string> errors;  // names of error codes: each response with one is an occurrence
    std::vector<std::string> apis;    // in which those count; empty: all
    // With {count}, {total}, {duration}, {value} (the mean; as a duration {valueMs} or {valueSeconds}), {sum}, {detail}
    // (the latest), {details} (the first few), {repeats} (the count, if above 1) and {span} (the same with the
    // duration).
    std::string message;
    std::string advice;
    bool isInferred = false;
    std::vector<std::string> explains = {};  // codes of its usual effects
    std::string title = {};                  // a cause without its own has that of its code
    std::string field = {};                  // of the cited exchanges, unless the detector names one
    std::string adviceForSeveral = {};  // replaces `advice` where there are several occurrences; then all are listed
    bool isLoggedError = false;         // a log states it, and the occurrences bring their texts
    std::vector<std::string> adviceClauses = {};  // of `advice`; one about a setting that the client lacks is left out
    bool isState = false;                         // it may last without further occurrences
    bool isRetried = false;                       // a short episode is a note if such a request succeeded afterwards
    bool isSharedCause = false;                   // see namesSharedCause()
};

// By code. Thread safe.
const std::map<std::string, FindingKind, std::less<>>& findingCatalog();
// The same, and under "CODE/cause" the entries of causes that have their own texts or severity.
const std::map<std::string, FindingKind, std::less<>>& findingKinds();

}  // namespace brokerscope
