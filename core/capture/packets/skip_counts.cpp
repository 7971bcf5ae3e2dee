#include "core/capture/packets/skip_counts.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace brokerscope {

void SkipCounts::add(std::string_view reason, std::uint64_t count) {
    if (const auto found = m_counts.find(reason); found != m_counts.end()) {
        found->second += count;
    } else if (count > 0) {
        m_counts[std::string(m_counts.size() < kMaxReasons ? reason : "other reasons")] += count;
    }
}

std::uint64_t SkipCounts::total() const {
    std::uint64_t sum = 0;
    for (const auto& [reason, count] : m_counts) {
        sum += count;
    }
    return sum;
}

std::string SkipCounts::text() const {
    if (m_counts.size() == 1) {
        return m_counts.begin()->first;
    }
    std::vector<std::pair<std::string, std::uint64_t>> sorted(m_counts.begin(), m_counts.end());
    std::ranges::stable_sort(sorted, [](const auto& a, const auto& b) { return a.second > b.second; });
    std::string out;
    for (const auto& [reason, count] : sorted) {
        out += (out.empty() ? "" : "; ") + reason + " (" + std::to_string(count) + ')';
    }
    return out;
}

}  // namespace brokerscope
