#include "app/cli/support/interruption.h"

#include <csignal>

#ifndef _WIN32
#include <cerrno>
#include <fcntl.h>
#include <initializer_list>
#include <poll.h>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

volatile std::sig_atomic_t g_asked = 0;

#ifndef _WIN32
// The write that this signal interrupts starts again, on the null device.
void discardUnreadOutput(int) {
    constexpr int kPatienceMs = 2000;
    const int savedError = errno;
    for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) {
        pollfd writable{stream, POLLOUT, 0};
        if (::poll(&writable, 1, kPatienceMs) == 0) {
            const int null = ::open("/dev/null", O_WRONLY);
            ::dup2(null, stream);
            ::close(null);
        }
    }
    ::alarm(1);
    errno = savedError;
}
#endif

void noteSignal(int number) {
    g_asked = number;
#ifndef _WIN32
    if (number == SIGTERM) {
        std::signal(SIGALRM, discardUnreadOutput);
        ::alarm(1);
    }
#endif
}

}  // namespace

Interruption::Interruption() {
    g_asked = 0;
    m_interrupt = std::signal(SIGINT, noteSignal);
    m_terminate = std::signal(SIGTERM, noteSignal);
}

Interruption::~Interruption() {
    std::signal(SIGINT, m_interrupt);
    std::signal(SIGTERM, m_terminate);
}

bool Interruption::isCtrlC() const {
    return g_asked == SIGINT;
}

bool Interruption::isAsked() const {
    return g_asked != 0;
}

}  // namespace brokerscope
