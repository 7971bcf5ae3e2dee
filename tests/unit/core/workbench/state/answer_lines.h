#pragma once

#include "core/text/records/answer_text.h"

#include <fmt/format.h>

#include <fmt/ranges.h>
#include <string>
#include <type_traits>
#include <vector>

namespace brokerscope::testing {

inline std::string valueText(const decltype(AnswerField::value)& value) {
    return std::visit(
        [](const auto& one) {
            using Value = std::decay_t<decltype(one)>;
            if constexpr (std::is_same_v<Value, std::vector<std::string>>) {
                return fmt::format("{}", fmt::join(one, ","));
            } else {
                return fmt::format("{}", one);
            }
        },
        value);
}

// "g t 0 9 4 18:2 18:4 3000 @18:4": the values, the record, and "!" of a problem.
inline std::string lineOf(const AnswerRow& row) {
    std::string line;
    for (const AnswerField& field : answerFields(row)) {
        line += (line.empty() ? "" : " ") + valueText(field.value);
    }
    const AnswerLink link = answerLink(row);
    return line + (link.record.offset < 0 ? "" : " @" + placeText(link.record)) + (link.isProblem ? " !" : "");
}

inline std::vector<std::string> answerLines(const TopicAnswers& all, TopicQuestion question) {
    std::vector<std::string> lines;
    for (const TopicAnswer& one : all.answers) {
        if (one.question == question) {
            for (const AnswerRow& row : one.rows) {
                lines.push_back(lineOf(row));
            }
            return lines;
        }
    }
    return {"not asked"};
}

template <class Row>
std::vector<Row> answerRows(const TopicAnswers& all) {
    std::vector<Row> rows;
    for (const TopicAnswer& one : all.answers) {
        for (const AnswerRow& row : one.rows) {
            if (const auto* wanted = std::get_if<Row>(&row)) {
                rows.push_back(*wanted);
            }
        }
    }
    return rows;
}

}  // namespace brokerscope::testing
