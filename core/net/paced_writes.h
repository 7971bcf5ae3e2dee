#pragma once

#include "core/base/bytes.h"

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>

namespace brokerscope {

// How the bytes of a request are handed to the socket.
struct WritePace {
    std::size_t pieceBytes = 0;          // of each write; 0: all in one
    std::chrono::milliseconds pause{0};  // between two of them

    bool operator==(const WritePace&) const = default;
};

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
