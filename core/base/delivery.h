#pragma once

#include "core/base/error.h"

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

namespace brokerscope {

// How the bytes of a request are handed to the socket. As text, in request files and on the command line:
//   pace = BYTES [ " every " MILLISECONDS "ms" ]
struct WritePace {
    static constexpr std::size_t kLargestPiece = 1 << 20;  // bytes
    static constexpr std::chrono::milliseconds kLongestPause{600'000};

    std::size_t pieceBytes = 0;          // of each write; 0: all in one
    std::chrono::milliseconds pause{0};  // between two of them

    // Errors: InvalidValue, which calls the text `name`.
    static Result<WritePace> parse(std::string_view text, const std::string& name);
    std::string toString() const;  // empty: all in one

    bool operator==(const WritePace&) const = default;
};

// How a request gets onto the wire, where that is to be otherwise than clients do it. Any but the usual way has a
// connection of its own, which ends with the request: half a frame keeps no other request waiting.
struct Delivery {
    WritePace pace = {};
    bool skipsApiVersions = false;  // the request is the first thing on its connection

    bool operator==(const Delivery&) const = default;
};

}  // namespace brokerscope
