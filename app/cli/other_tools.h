#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// What follows the sentence about an unknown command or option, such as `; did you mean "--max"?`. The words of kcat,
// kubectl, rpk and Kafka's scripts come before `nearest`. Empty: there is nothing to suggest.
std::string suggestionFor(std::string_view word, const std::string& nearest);

}  // namespace brokerscope
