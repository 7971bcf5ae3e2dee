#include "app/cli/support/waiting_line.h"

#include <fmt/format.h>

namespace brokerscope {

WaitingLine::WaitingLine(const CommandContext& context, const std::string& activity) {
    if (context.streams.errIsTerminal && !context.global.quiet && context.streams.threadSafeErr != nullptr) {
        m_thread = std::thread(&WaitingLine::show, this, context.streams.threadSafeErr, activity);
    }
}

WaitingLine::~WaitingLine() {
    if (m_thread.joinable()) {
        {
            const std::lock_guard lock(m_mutex);
            m_isOver = true;
        }
        m_ended.notify_one();
        m_thread.join();
    }
}

void WaitingLine::show(std::FILE* err, const std::string& activity) {
    const auto print = [err](const std::string& text) {
        std::ignore = std::fputs(text.c_str(), err);
        std::ignore = std::fflush(err);
    };
    std::string line;
    std::unique_lock lock(m_mutex);
    for (int seconds = 1; !m_ended.wait_for(lock, std::chrono::seconds(1), [this] { return m_isOver; }); ++seconds) {
        line = fmt::format("{}: {} s", activity, seconds);
        print('\r' + line);
    }
    if (!line.empty()) {
        print('\r' + std::string(line.size(), ' ') + '\r');
    }
}

}  // namespace brokerscope
