#include "core/investigation/frame_numbers.h"

#include "core/groups/events/event_evidence.h"

namespace brokerscope {

ExchangeId FrameNumbers::append(std::uint64_t frame) {
    constexpr std::size_t kMaxFrames = 8'000'000;
    const std::lock_guard lock(m_mutex);
    if (m_frames.size() == kMaxFrames) {
        m_frames.pop_front();
        ++m_firstId;
    }
    m_frames.push_back(static_cast<std::uint32_t>(frame));
    return exchangeInOrder(m_firstId + m_frames.size() - 1, frame);
}

std::uint64_t FrameNumbers::frameOf(ExchangeId stored) const {
    const auto id = static_cast<std::uint64_t>(stored);
    const std::lock_guard lock(m_mutex);
    return id >= m_firstId && id - m_firstId < m_frames.size() ? m_frames[id - m_firstId] : 0;
}

}  // namespace brokerscope
