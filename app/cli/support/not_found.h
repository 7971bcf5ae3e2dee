#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// The sentence, and didYouMean() after it.
std::string withSuggestion(std::string sentence, const std::string& name, const std::vector<std::string>& known);

// `Topic "ordrs" not found (or hidden by ACLs). Did you mean "orders"?`, with the nearest of `known`, if any is near.
std::string notFoundSentence(std::string_view kind, const std::string& name, const std::vector<std::string>& known);
// `group g: no data found`, with such a suggestion.
std::string noGroupDataSentence(const std::string& group, const std::vector<std::string>& known);

}  // namespace brokerscope
