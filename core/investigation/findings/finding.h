#pragma once

#include "core/base/diagnostic.h"
#include "core/groups/events/event_evidence.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// Whom or what a finding is about; a part that does not apply is absent. The texts are the peers'.
struct FindingSubject {
    std::optional<std::string> clientId = {};
    std::optional<std::string> group = {};
    std::optional<std::string> topic = {};
    std::optional<std::int32_t> broker = {};

    auto operator<=>(const FindingSubject&) const = default;
    // "client billing-1, group billing"
    std::string toString() const;
};

// An exchange, record or log line that a finding rests on.
struct Citation {
    EventEvidence place;
    // In an exchange: "response.topics[0].partitions[2].errorCode". Empty: the evidence is the whole of it.
    std::string field = {};
    bool isLatest = false;  // of the occurrence that the message describes

    bool operator==(const Citation&) const = default;
};

// A record of any topic.
struct TopicRecordPlace {
    std::string topic;
    std::int32_t partition = -1;
    std::int64_t offset = -1;

    bool operator==(const TopicRecordPlace&) const = default;
};

// Occurrences of a finding without a long pause between them. Times are ms since 1970.
struct FindingEpisode {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;
    std::uint64_t count = 0;

    bool operator==(const FindingEpisode&) const = default;
};

// Occurrences of a finding within about ten seconds, which relate it to an event.
struct FindingSpan {
    std::int64_t onsetMs = 0;  // `fromMs` or earlier
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;
    std::string memberId = {};
    std::string message = {};  // as if there were no others; empty: it is not needed
};

// They refine a finding's episodes, and are derived again after loading, so they make no two findings differ.
struct FindingSpans {
    std::vector<FindingSpan> list = {};  // ascending by their start

    bool operator==(const FindingSpans& /*other*/) const { return true; }
};

// The time that findings are wanted for, in ms since 1970. Both ends belong to it.
struct FindingPeriod {
    std::int64_t sinceMs = INT64_MIN;
    std::int64_t untilMs = INT64_MAX;

    // Also true for lines without a timestamp.
    bool overlaps(std::int64_t fromMs, std::int64_t toMs) const;
};

// A problem in clients' traffic or in a group. docs/reference/findings.md lists the codes.
struct Finding {
    std::string code;  // "CLIENT_PER_RECORD"
    Severity severity = Severity::Warning;
    FindingSubject subject;
    std::uint64_t count = 0;
    std::string message;  // with the measured numbers
    std::string advice;
    std::vector<std::uint64_t> evidence;    // numbers of exchanges, ascending: the first and the latest few
    std::vector<RecordPlace> records = {};  // evidence in __consumer_offsets, likewise
    Certainty certainty = Certainty::Observed;
    std::string cause = {};  // the catalog's name for one of several causes of this code; empty: the usual one
    // Of the latest occurrence.
    std::int64_t timeMs = 0;
    std::string memberId = {};  // empty: it is about no member

    std::vector<LogPlace> lines = {};  // evidence in text logs

    std::string title = {};                 // "Poll timeout"
    std::string effectOf = {};              // the code of the finding that explains it; empty: none does
    std::vector<std::string> effects = {};  // the codes of the findings that it explains
    std::vector<Citation> citations = {};   // `evidence`, `records` and `lines` in that order, down to the field

    std::int64_t firstMs = 0;                            // of the first occurrence
    std::vector<std::string> affectedGroups = {};        // of a finding about a broker, ascending
    std::vector<TopicRecordPlace> blockingRecords = {};  // at which the group is stuck
    std::string next = {};                               // a bscope command that takes the next step; empty: none

    std::vector<FindingEpisode> episodes = {};  // ascending: the first and the latest, at most 20
    std::optional<bool> isOngoing = {};         // at the end of the observation; nothing: unknown
    FindingSpans spans = {};                    // of a finding about a group

    bool operator==(const Finding&) const = default;
};

// As FindingSubject::toString(); a finding without a subject may be about a broker or the source instead of a client.
std::string subjectText(const Finding& finding);
// Whether it names the partition, member or host that a group's symptoms have in common.
bool namesSharedCause(const Finding& finding);
// Whether it is about that group, or about a broker that affected it.
bool concernsGroup(const Finding& finding, const std::string& group);

// For a finding without spans: one for each episode.
std::vector<FindingSpan> spansOfEpisodes(const Finding& finding);

// The citation that shows the problem best: of the latest occurrence a log line, else a field, exchange or record.
// Null: the finding has no evidence.
const Citation* mainCitation(const Finding& finding);
// The same among its exchanges.
const Citation* mainExchangeCitation(const Finding& finding);

// Errors first, and effects after the others of their severity. Stable.
void sortFindings(std::vector<Finding>& findings);

}  // namespace brokerscope
