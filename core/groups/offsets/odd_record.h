#pragma once

#include <cstdint>
#include <string>

namespace brokerscope {

// A record that differs from those around it.
struct OddRecord {
    std::int64_t offset = -1;  // -1: there is none
    std::string oddity = {};   // how, without its content: "is text, while its neighbours are JSON"

    bool operator==(const OddRecord&) const = default;
};

}  // namespace brokerscope
