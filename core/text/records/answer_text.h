#pragma once

#include "core/storage/history/topic_answers.h"

#include <functional>

namespace brokerscope {

// The wording of the diagnostics of an internal topic, for both programs.

struct QuestionWords {
    std::string_view name;   // of one row, in text and JSON: "hangingTransaction"
    std::string_view title;  // empty: the window does not list it
    std::string_view meaning;
};
const QuestionWords& questionWords(TopicQuestion question);

// One line: "group g moved backwards on t-0 from 40 (4:0) to 30 (4:4)".
std::string answerSentence(const AnswerRow& row);
// "2 partitions moved back by 30 offsets". `numberText` empty: plain digits.
std::string resetMoves(const RecordedReset& reset, const std::function<std::string(std::int64_t)>& numberText = {});

std::string_view removalCauseName(RemovalCause cause);  // "expired", "deleted" or "unknown"
// "expired (inferred): unused for 7 d, and offsets.retention.minutes is now 10080".
std::string removalReason(const OffsetRemoval& removal);

// A line for each row, and one that counts those that were left out.
std::vector<std::string> answerOutput(const TopicAnswer& answer, bool isJson);

enum class AnswerUnit : std::uint8_t { Text, Number, Id, Bytes, Time, Rate, Duration };

struct AnswerColumn {
    const char* id = nullptr;  // its width is stored under it, so it never changes; null: it is in no table
    const char* title = nullptr;
    AnswerUnit unit = AnswerUnit::Number;
};

struct AnswerField {
    std::string_view key;  // in JSON
    std::variant<std::string, std::int64_t, double, bool, std::vector<std::string>> value;
    AnswerColumn column = {};
};
// As JSON and tables list them. The rows of one answer have the same keys.
std::vector<AnswerField> answerFields(const AnswerRow& row);

// Where a row leads.
struct AnswerLink {
    std::string group = {};   // empty: it is about none
    RecordPlace record = {};  // offset -1: no single record shows it
    std::string filter = {};  // of its records if it has neither, in the language of parseRowFilter(); empty: none
    bool isProblem = false;   // a transaction that hangs
};
AnswerLink answerLink(const AnswerRow& row);

}  // namespace brokerscope
