#pragma once

#include "core/exchange/exchange.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace brokerscope {

// These groups cannot be asked about, until the next response that describes them.
struct GroupsNotAsked {
    std::vector<std::string> groups = {};  // empty: none can, since no broker can be reached or lists groups
    std::string why;
    std::int64_t wallMs = 0;
    std::int16_t errorCode = 0;  // that a broker gave; 0: none did
    // Set: it is about this broker's list alone (GroupPollOptions::reportsBrokers).
    std::optional<Endpoint> broker = {};
    bool isLasting = false;  // it is not served, refused or does not decode: asking again will not help
};

// A response to a list, describe or metadata request, or why there is none.
using GroupPollNews = std::variant<std::shared_ptr<const Exchange>, GroupsNotAsked>;

}  // namespace brokerscope
