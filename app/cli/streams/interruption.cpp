#include "app/cli/streams/interruption.h"

#include "app/cli/streams/standard_output.h"
#include "core/base/files/output_file.h"

#include <atomic>
#include <csignal>
#include <tuple>

#ifdef _WIN32
#include <io.h>
#else
#include <cerrno>
#include <fcntl.h>
#include <initializer_list>
#include <poll.h>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

volatile std::sig_atomic_t g_asked = 0;
bool g_isActive = false;
int g_deferredSignal = 0;
std::atomic<const std::string*> g_notice = nullptr;
std::atomic<CancelToken*> g_token = nullptr;

void endBySignal(int number) {
    removeUnfinishedOutputs();
    std::signal(number, SIG_DFL);
    std::raise(number);
}

void writeNotice(const std::string& notice) {
    constexpr int kStandardError = 2;
#ifdef _WIN32
    _write(kStandardError, notice.data(), static_cast<unsigned>(notice.size()));
#else
    std::ignore = ::write(kStandardError, notice.data(), notice.size());
#endif
}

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
    if (CancelToken* token = g_token) {
        token->cancel();
    }
    if (const std::string* notice = g_notice) {
        writeNotice(*notice);
        endBySignal(number);
    }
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
    g_isActive = true;
    m_interrupt = std::signal(SIGINT, noteSignal);
    m_terminate = std::signal(SIGTERM, noteSignal);
}

Interruption::~Interruption() {
    std::signal(SIGINT, m_interrupt);
    std::signal(SIGTERM, m_terminate);
    g_isActive = false;
}

bool Interruption::isCtrlC() const {
    return g_asked == SIGINT;
}

bool Interruption::isAsked() const {
    return g_asked != 0;
}

bool Interruption::isActive() {
    return g_isActive;
}

bool Interruption::isActiveAndAsked() {
    return g_isActive && g_asked != 0;
}

WriteInterruption::WriteInterruption(const std::string& outcome) {
    continueWithoutReader();
    g_token = &m_token;
    endAtOnce(outcome);
#ifndef _WIN32
    m_hangUp = std::signal(SIGHUP, SIG_IGN);
    if (m_hangUp != SIG_IGN) {  // as under nohup
        std::signal(SIGHUP, noteSignal);
    }
#endif
    // A signal may have come since the handler was installed.
    if (m_interruption.isAsked()) {
        noteSignal(g_asked);
    }
}

WriteInterruption::~WriteInterruption() {
#ifndef _WIN32
    std::signal(SIGHUP, m_hangUp);
#endif
    g_notice = nullptr;
    g_token = nullptr;
    g_deferredSignal = g_asked;
}

void WriteInterruption::endAtOnce(const std::string& outcome) {
    g_notice = &m_notices.emplace_back("bscope: interrupted: " + outcome + '\n');
}

void WriteInterruption::defer() {
    g_notice = nullptr;
}

void removeOutputsOnSignals() {
#ifndef _WIN32
    for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) {
        if (std::signal(number, endBySignal) == SIG_IGN) {  // as under nohup
            std::signal(number, SIG_IGN);
        }
    }
#endif
}

void endByDeferredSignal() {
    if (g_deferredSignal != 0) {
        endBySignal(g_deferredSignal);
    }
}

}  // namespace brokerscope
