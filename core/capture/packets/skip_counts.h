#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace brokerscope {

// How many packets or connections were skipped, by reason.
class SkipCounts {
public:
    using Counts = std::map<std::string, std::uint64_t, std::less<>>;
    // Further ones are counted together as "other reasons".
    static constexpr std::size_t kMaxReasons = 32;

    void add(std::string_view reason, std::uint64_t count = 1);

    const Counts& byReason() const { return m_counts; }
    std::uint64_t total() const;
    // The most frequent first: "UDP (3); ARP (1)". A single reason has no count.
    std::string text() const;

private:
    Counts m_counts;
};

}  // namespace brokerscope
