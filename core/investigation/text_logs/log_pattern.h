#pragma once

#include "core/capture/log_lines/keyed_values.h"
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// What a placeholder stands for. Its name in a pattern starts in lower case.
enum class LogField : std::uint8_t {
    // Numbers.
    Epoch,
    Count,
    Broker,
    Hash,
    Offset,
    NewOffset,
    SessionMs,
    PollMs,
    DurationMs,
    Partition,
    Size,
    Limit,
    Version,
    Handle,
    // Words: they hold no blank.
    State,
    Type,
    Topic,
    TopicId,
    TopicPartition,
    Api,
    Library,
    Address,
    // Names: at either end of a pattern they end at a blank or at punctuation.
    Member,
    Successor,
    Leader,
    Instance,
    Client,
    Host,
    Protocol,
    Group,
    // Text: at the end of a pattern it runs to the end of the message.
    Members,
    Reason,
    Error,
    Partitions,
    Pending,
    Shape,
    Listeners,
    ControllerListeners,
    Skipped
};

// Skipped: there is none of that name.
LogField logFieldByName(std::string_view name);

// The shortest anchor that findLogAnchor() finds.
inline constexpr std::size_t kMinLogAnchorBytes = 11;

struct LogCapture {
    LogField field = LogField::Skipped;
    std::string_view text;
    std::string_view before;  // the literal
};

// Whether the text has the form and length of its field.
bool fitsField(const LogCapture& capture);

// A wording with placeholders: "Member {member} in group {group} has failed". {*} skips text, and {{ is a brace. Case
// is ignored. One pass back from the longest literal finds the start, and one forward the values, without backtracking,
// so the time is linear.
class LogPattern {
public:
    explicit LogPattern(std::string_view pattern);

    // Its longest text that no wrapper escapes or, if that is too short, its longest literal. In lower case.
    const std::string& anchor() const { return m_anchor; }

    // Where the match starts. `lowered` is `text` in lower case. Appends views of `text`, but only if it matches.
    std::optional<std::size_t> match(std::string_view text, std::string_view lowered,
                                     std::vector<LogCapture>& captures) const;

private:
    std::vector<std::size_t> findLiterals(std::string_view lowered) const;

    std::vector<std::string> m_literals;  // one more than fields; the first and the last may be empty
    std::vector<LogField> m_fields;
    std::string m_anchor;
    std::size_t m_anchorLiteral = 0;
};

}  // namespace brokerscope
