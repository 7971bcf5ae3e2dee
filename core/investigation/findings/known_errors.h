#pragma once

#include "core/investigation/findings/finding.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// An error that logs state: an entry of resources/log_errors.json, or a protocol error with what
// resources/error_advice.json has about it. docs/development/extending.md describes both files.
struct KnownError {
    struct Wording {
        std::string pattern;
        bool isGeneric = false;  // other software prints it too
        std::string library = {};
    };

    std::string finding = {};  // a key of findingKinds()
    std::string error = {};    // the name of the protocol error; empty: none
    std::int16_t errorCode = 0;
    bool isProtocolError = false;  // it has no entry, so its meaning is that of the error code
    // Templates, with placeholders and [optional parts].
    std::string meaning = {};
    std::string advice = {};
    std::string next = {};

    std::size_t rank = 0;  // of the errors in one record, the lowest counts
    std::uint64_t minCount = 1;
    bool mustPersist = false;  // clients retry it, so it counts only if it outlasts a failover
    bool isRoutine = false;
    std::vector<std::string> yieldsTo = {};  // codes or findings that explain it
    std::string repeatsAs = {};              // the finding for repeated failures at one offset
    std::string persistsAs = {};             // the finding if it keeps happening to one API
    std::string afterSuccess = {};           // the finding if that address had worked until then
    bool isOfAddress = false;                // each broker address gets its own finding
    bool isOfConnection = false;             // other services fail in the same words
    bool isOfRecord = false;                 // its line names the record that blocks a consumer
    bool endsOnConnect = false;
    std::vector<Wording> wordings = {};
};

// A dead broker is fenced after broker.session.timeout.ms (9 s); its leaders and coordinators move then. A retriable
// error is reported only if it lasts longer, in traffic and in logs.
inline constexpr std::int64_t kFailoverMs = 15'000;
inline constexpr std::uint64_t kMinFailures = 5;
inline constexpr std::int64_t kMaxRetryMs = 120'000;  // between two failures of one streak

// The cause of findings that come from a protocol error in a log.
inline constexpr std::string_view kLoggedErrorCause = "loggedError";

// All of these are thread safe.
std::span<const KnownError> knownErrors();
const KnownError& knownErrorNamed(std::string_view finding);  // it must exist
// The error that a finding comes from; null: it has another origin.
const KnownError* knownErrorOf(const Finding& finding);
// Patterns for the names that any error may come with.
std::vector<std::string> knownErrorContext();
// From the most specific entry of resources/error_advice.json that has the key; empty: none has.
std::string errorProperty(const std::string& api, const std::string& error, const char* key);

}  // namespace brokerscope
