#pragma once

#include "core/base/bytes.h"
#include "core/base/delivery.h"

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>

namespace brokerscope {

// The bytes that wait for a socket, in their order: nothing overtakes what is written in pieces. No clock in it. Not
// thread safe.
class PacedWrites {
public:
    struct Piece {
        ByteBuffer bytes;
        std::optional<std::chrono::milliseconds> pause;  // set: nothing more comes until resume()
    };

    // `isFollowed`: they wait for what is added next, and are written with it at its pace.
    void add(ByteBuffer bytes, WritePace pace, bool isFollowed);
    // The next write; nothing: there is none now.
    std::optional<Piece> take();
    void resume() { m_isPaused = false; }

private:
    struct Run {
        ByteBuffer bytes;
        WritePace pace;
        std::size_t taken = 0;
    };

    std::deque<Run> m_runs;
    ByteBuffer m_followed;
    bool m_isPaused = false;
};

}  // namespace brokerscope
