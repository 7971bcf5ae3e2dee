#include "app/cli/support/not_found.h"

#include "core/text/formats/assignment_text.h"
#include "core/value/filter/search_tally.h"

#include <fmt/format.h>

namespace brokerscope {

std::string withSuggestion(std::string sentence, const std::string& name, const std::vector<std::string>& known) {
    if (const std::string question = didYouMean(name, known); !question.empty()) {
        if (!sentence.ends_with('.')) {
            sentence += '.';
        }
        sentence += ' ' + escapedName(question);
    }
    return sentence;
}

std::string notFoundSentence(std::string_view kind, const std::string& name, const std::vector<std::string>& known) {
    return withSuggestion(fmt::format("{} \"{}\" not found (or hidden by ACLs).", kind, escapedName(name)), name,
                          known);
}

std::string noGroupDataSentence(const std::string& group, const std::vector<std::string>& known) {
    return withSuggestion(fmt::format("group {}: no data found", escapedName(group)), group, known);
}

}  // namespace brokerscope
