#pragma once

#include <algorithm>
#include <cstdint>

namespace brokerscope {

// How many groups may be described per second, given the size of their descriptions. The limits are those of
// GroupPollOptions. A value.
class DescribeRate {
public:
    DescribeRate(std::int64_t maxGroupsPerSecond, std::int64_t maxBytesPerSecond)
        : m_maxGroupsPerSecond(maxGroupsPerSecond)
        , m_maxBytesPerSecond(maxBytesPerSecond)
        , m_rate(maxGroupsPerSecond) {}

    // Returns the rate after a response. It moves the mean size by the share of all groups that it describes.
    std::int64_t update(std::size_t groups, std::uint64_t bytes, std::size_t allGroups) {
        if (groups > 0 && m_maxGroupsPerSecond > 0 && m_maxBytesPerSecond > 0) {
            const auto weight = static_cast<double>(m_bytesPerGroup > 0 ? allGroups : groups);
            m_bytesPerGroup += (static_cast<double>(bytes) - m_bytesPerGroup * static_cast<double>(groups)) / weight;
            const std::int64_t affordable = m_maxBytesPerSecond / (1 + static_cast<std::int64_t>(m_bytesPerGroup));
            m_rate = std::clamp<std::int64_t>(affordable, 1, m_maxGroupsPerSecond);
        }
        return m_rate;
    }

private:
    std::int64_t m_maxGroupsPerSecond;
    std::int64_t m_maxBytesPerSecond;
    std::int64_t m_rate;
    double m_bytesPerGroup = 0;
};

}  // namespace brokerscope
