#pragma once

#include "app/cli/support/command_context.h"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace brokerscope {

// While it lives, a terminal's standard error has the line "observing the lag: 3 s", from the first second on. It is
// erased at the end, so nothing else may be printed meanwhile. With --quiet, or without a terminal, it does nothing.
class WaitingLine {
public:
    WaitingLine(const CommandContext& context, const std::string& activity);
    ~WaitingLine();
    WaitingLine(const WaitingLine&) = delete;
    WaitingLine& operator=(const WaitingLine&) = delete;

private:
    void show(std::FILE* err, const std::string& activity);

    std::mutex m_mutex;
    std::condition_variable m_ended;
    bool m_isOver = false;
    std::thread m_thread;
};

template <typename Wait>
auto whileShowing(const CommandContext& context, const std::string& activity, Wait wait) {
    const WaitingLine line(context, activity);
    return wait();
}

}  // namespace brokerscope
