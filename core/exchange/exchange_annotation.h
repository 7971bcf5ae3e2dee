#pragma once

#include "core/base/delivery.h"

#include <string>

namespace brokerscope {

// What a person has said of an exchange, and its bytes do not: how it was to be sent, and what was put on it
// afterwards. Kept in recordings and in the history. A value.
struct ExchangeAnnotation {
    std::string target;  // as RequestTarget::parse() reads it; empty: auto
    Delivery delivery = {};
    bool isRepeat = false;  // of a request that was sent just before, to measure it: in no history
    bool isPinned = false;
    std::string note = {};  // UTF-8; empty: none

    bool operator==(const ExchangeAnnotation&) const = default;
};

}  // namespace brokerscope
