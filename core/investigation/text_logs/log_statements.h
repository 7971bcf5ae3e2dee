#pragma once

#include "core/groups/events/member_saying.h"
#include "core/investigation/findings/known_errors.h"
#include "core/investigation/text_logs/log_pattern.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <span>

namespace brokerscope {

// resources/log_statements.json: what brokers and clients log about groups. The wordings of knownErrors() are
// statements of the same table. All of it is immutable; any thread.

// Its name in the file starts in lower case.
enum class LogFact : std::uint8_t {
    Context,  // only names or settings
    IdOffered,
    IdWithdrawn,
    Join,
    Rejoin,  // a member or the metadata asks for a rebalance
    Departure,
    Replaced,  // static
    Away,      // static
    Refused,
    PartitionAdded,
    // Of coordinators.
    Preparing,
    Completing,
    Stable,
    Empty,
    Deleted,
    Loaded,
    Epoch,
    Target,
    MemberState,
    // Of clients.
    Started,   // its next join is that of a new member
    Notified,  // of a rebalance
    Joining,
    Joined,
    Synced,
    Roster,  // the leader's assignment for everyone
    MemberEpoch,
    SessionEnded,  // it is done with a generation
    Assigned,      // all that it owns
    Added,
    Revoked,
    Cleared,
    Closing,  // the reason for its next departure
    PollTimeout,
    CommitFailed,
    CommitSkipped,  // also routine during a rebalance
    ResetCause,
    OutOfRange,
    Reset,
    Seek,               // the application asks for the next reset
    CoordinatorSilent,  // for a whole session
    // Of any writer, with or without a group.
    Unknown,      // about a group's members, in a wording that no other statement has
    TableHeader,  // of kafka-consumer-groups --describe
    Connected,    // to a broker
    Serving,      // a broker has started, or is unfenced
    ControllerStarted,
    ControllerElected,
    Finding,
    Error  // one of knownErrors()

};

struct LogWriter {
    std::string name;
    bool isBroker = false;
    bool needsGroup = false;                                  // a line without a group is another writer's
    std::vector<LogPattern> context;                          // fields that any of its statements may come with
    std::vector<std::pair<std::string, LogField>> keys = {};  // of a structured logger, which writes them in any order
};

struct LogStatement {
    const LogWriter* writer = nullptr;
    LogPattern pattern;
    LogFact fact = LogFact::Context;
    GroupType type = GroupType::Unknown;
    GroupReason reason = GroupReason::Unknown;
    std::string message;  // the reason, if the line has none; of a refusal, the API
    std::string error;
    std::uint64_t follows = 0;          // it continues an entry at most so many lines before
    std::string finding = {};           // its entry in resources/findings.json
    bool needsGroup = false;            // as its writer, or more strictly
    const KnownError* known = nullptr;  // of an Error
    bool isGeneric = false;             // other software prints it too
    std::string library = {};           // whose wording it is
};

std::span<const LogStatement> logStatements();

// The position of an anchor of some statement in the line; npos: it holds no statement. Reads every fourth position.
std::size_t findLogAnchor(std::string_view line);

struct LogMatch {
    const LogStatement* statement = nullptr;
    std::size_t start = 0;
    std::vector<LogCapture> captures;
};

// The statement that starts first, since its values may quote others; of several, the first in the file.
// Errors are left out. `record` is the text around the message, which has the keys of a structured logger.
std::optional<LogMatch> matchLogStatement(std::string_view message, std::string_view record);
// Appends the values of the writer's keys.
void captureKeys(const LogWriter& writer, std::string_view record, std::vector<LogCapture>& captures);

// All known errors in one line, the most specific first.
std::vector<LogMatch> matchLogErrors(std::string_view line);
bool isMoreSpecificError(const LogStatement& one, const LogStatement& other);
// The names in a line that belongs to an error.
std::vector<LogCapture> errorContext(std::string_view line);

// The key of "rejoinReasons" that a client's reason belongs to; empty: none.
std::string_view rejoinKind(std::string_view reason);

struct LoggedError {
    std::int16_t code = 0;
    std::string name;
};
// The refusal of a member that a text names or describes; code 0 for routine and unknown errors.
LoggedError loggedError(std::string_view text);

// Stands for every warning or error that no other statement matches.
const LogStatement& unrecognizedStatement();

}  // namespace brokerscope
