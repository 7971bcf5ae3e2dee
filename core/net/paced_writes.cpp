#include "core/net/paced_writes.h"

#include <utility>

namespace brokerscope {

void PacedWrites::add(ByteBuffer bytes, WritePace pace, bool isFollowed) {
    if (m_followed.empty()) {
        m_followed = std::move(bytes);
    } else {
        m_followed.insert(m_followed.end(), bytes.begin(), bytes.end());
    }
    if (!isFollowed) {
        m_runs.push_back({std::exchange(m_followed, {}), pace});
    }
}

std::optional<PacedWrites::Piece> PacedWrites::take() {
    if (m_isPaused || m_runs.empty()) {
        return std::nullopt;
    }
    Run& run = m_runs.front();
    const auto next = run.bytes.begin() + static_cast<std::ptrdiff_t>(run.taken);
    if (run.pace.pieceBytes > 0 && run.pace.pieceBytes < run.bytes.size() - run.taken) {
        run.taken += run.pace.pieceBytes;
        m_isPaused = true;
        return Piece{{next, next + static_cast<std::ptrdiff_t>(run.pace.pieceBytes)}, run.pace.pause};
    }
    run.bytes.erase(run.bytes.begin(), next);
    Piece last{std::move(run.bytes), std::nullopt};
    m_runs.pop_front();
    return last;
}

}  // namespace brokerscope
