#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// `Topic "ordrs" not found (or hidden by ACLs). Did you mean "orders"?`, with the nearest of `known`, if any is near.
std::string notFoundSentence(std::string_view kind, const std::string& name, const std::vector<std::string>& known);

}  // namespace brokerscope
