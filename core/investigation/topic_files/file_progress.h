#pragma once

#include "core/base/error.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// How far a reading is, and why it went no further: the last piece says so.
struct FileProgress {
    std::uint64_t read = 0;  // bytes
    std::uint64_t size = 0;  // bytes
    bool isCut = false;      // there is more than is kept of one file
    std::optional<Error> failure = {};

    int percent() const { return size == 0 ? 100 : static_cast<int>(read * 100 / size); }
};

// The same of captures and recordings, with what they hold.
struct CapturePiece {
    FileProgress progress;
    std::uint64_t exchanges = 0;  // so far, as are the others
    std::uint64_t packets = 0;
    std::uint64_t connections = 0;
    std::uint64_t remarks = 0;                   // warnings and errors on packets and streams
    std::vector<std::string> firstRemarks = {};  // a few of them, as sentences with their places
    std::vector<std::string> skipped = {};       // in the last piece: what was assumed or not decoded, and why
    std::string archiveDamage = {};              // empty: none
};

}  // namespace brokerscope
