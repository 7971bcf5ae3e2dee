#pragma once

#include "core/base/error.h"

#include <cstdint>
#include <optional>

namespace brokerscope {

// How far a reading is, and why it went no further: the last piece says so.
struct FileProgress {
    std::uint64_t read = 0;  // bytes
    std::uint64_t size = 0;  // bytes
    bool isCut = false;      // there is more than is kept of one file
    std::optional<Error> failure = {};

    int percent() const { return size == 0 ? 100 : static_cast<int>(read * 100 / size); }
};

}  // namespace brokerscope
