#pragma once

#include "core/base/bytes.h"
#include "core/base/delivery.h"

#include <string>
#include <vector>

namespace brokerscope {

// What a person has said of an exchange, and its bytes do not: how it was to be sent, and what was put on it
// afterwards. Kept in recordings and in the history. A value.
struct ExchangeAnnotation {
    std::string target;  // as RequestTarget::parse() reads it; empty: auto
    Delivery delivery = {};
    bool isRepeat = false;  // of a request that was sent just before, to measure it: in no history
    bool isPinned = false;
    std::string note = {};  // UTF-8; empty: none
    // Secrets that an edit of the bytes has moved out of their fields, for withoutSecrets(). They are never stored.
    std::vector<ByteBuffer> straySecrets = {};
    std::uint64_t series = 0;  // shared by the requests of one "Send at all versions"; 0: it was sent alone

    bool operator==(const ExchangeAnnotation&) const = default;
};

}  // namespace brokerscope
