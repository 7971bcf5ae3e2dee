#pragma once

#include "core/capture/log_lines/log_time.h"
#include "core/groups/events/event_evidence.h"
#include "core/investigation/text_logs/log_statements.h"

#include <map>

namespace brokerscope {

// The group of lines that name none.
inline constexpr std::string_view kUnnamedGroup = "(unknown group)";
// What a Java consumer without a group logs as its group.
inline constexpr std::string_view kNullGroup = "null";

// LogField::Type of an error on a node's connection to or from a controller.
inline constexpr std::string_view kControllerLinkType = "controller";

// A statement that was found. Later steps fill in what its line leaves to the context.
struct LogEntry {
    const LogStatement* statement = nullptr;
    std::shared_ptr<const LogPlace> line;
    std::shared_ptr<const LogPlace> cause;  // of a departure: the member's own line with the reason
    std::int64_t causeMs = 0;
    std::int64_t timeMs = 0;
    std::int64_t silenceMs = -1;            // of a start: since the last line of its writer's previous run; -1: unknown
    std::optional<LogTime::Form> timeForm;  // nothing: the line has no time
    std::uint32_t process = 0;              // its writer within its file, numbered across all files
    std::uint32_t clock = 0;                // the same for the rotated files of one writer
    LogFact fact = LogFact::Context;
    GroupType type = GroupType::Unknown;
    GroupReason reason = GroupReason::Unknown;
    bool isNewMember = false;  // of a client's first steps with a member id
    bool isInferred = false;   // its member or its reason
    std::int32_t epoch = -1;
    std::string group;
    std::string member;
    std::vector<std::pair<LogField, std::string>> fields;  // the others

    bool isOfBroker() const { return statement->writer->isBroker; }
    bool isOneOf(std::initializer_list<LogFact> facts) const;
    EventEvidence evidence() const;
    bool isUnknownToCoordinator() const { return text(LogField::Error) == "UNKNOWN_MEMBER_ID"; }
    const std::string& clientName() const;  // instance id or client id

    const std::string& text(LogField field) const;      // empty: absent
    std::int32_t number(LogField field) const;          // -1: absent, negative or absurd
    void fill(LogField field, std::string_view value);  // unless it has one
    void fillFrom(const LogCapture& capture);           // likewise, without the notation of its writer
    void setTime(const std::optional<LogTime>& time);
};

// What precedes the UUID in the id of a classic member: its instance id or client id. Empty for other ids.
std::string memberIdPrefix(std::string_view memberId);

// A list of partitions in any client's notation: "a-0, a-1", "a [0]", {"a":[0,1]}, TopicPartition(topic='a',
// partition=0).
Assignment loggedPartitions(std::string_view text);
std::string firstPartitionName(std::string_view text);  // "a-0"; empty: none
// "{member=Assignment(partitions=[a-0]), ...}". Empty if the line was cut off.
std::map<std::string, Assignment> loggedAssignments(std::string_view text);

}  // namespace brokerscope
