#include "app/cli/streams/console.h"

#include "core/base/strings/text_conversion.h"

#ifdef _WIN32
#include <cstdlib>
#include <fcntl.h>
#include <io.h>
#include <windows.h>
#else
#include <fcntl.h>
#include <termios.h>
#include <unistd.h>
#endif

namespace brokerscope {

std::optional<std::string> textOfConsoleInput(std::u16string_view typed) {
    constexpr char16_t kCtrlZ = 0x1a;
    std::string text;
    if (!typed.starts_with(kCtrlZ) && !appendUtf16(text, typed)) {
        return std::nullopt;
    }
    std::erase(text, '\r');
    return text;
}

#ifdef _WIN32
namespace {

UINT g_outputCodePage = 0;

HANDLE handleOf(StandardStream stream) {
    return reinterpret_cast<HANDLE>(_get_osfhandle(static_cast<int>(stream)));
}

// The code page belongs to the console, which outlives the program.
void restoreCodePage() {
    SetConsoleOutputCP(g_outputCodePage);
}

// The next handler ends the program, unless an Interruption has registered after this one.
BOOL WINAPI restoreOnInterrupt(DWORD /*event*/) {
    restoreCodePage();
    return FALSE;
}

}  // namespace

// _isatty() would also accept NUL.
bool isTerminal(StandardStream stream) {
    DWORD mode = 0;
    return GetConsoleMode(handleOf(stream), &mode) != 0;
}

bool prepareStandardStreams() {
    g_outputCodePage = GetConsoleOutputCP();
    SetConsoleOutputCP(CP_UTF8);
    std::atexit(restoreCodePage);
    SetConsoleCtrlHandler(restoreOnInterrupt, TRUE);
    bool hasColours = true;
    for (const StandardStream stream : {StandardStream::Input, StandardStream::Output, StandardStream::Error}) {
        DWORD mode = 0;
        if (GetConsoleMode(handleOf(stream), &mode) == 0) {
            _setmode(static_cast<int>(stream), _O_BINARY);
        } else if (stream != StandardStream::Input) {
            hasColours = SetConsoleMode(handleOf(stream), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING) != 0 && hasColours;
        }
    }
    return hasColours;
}

bool withoutEcho(const std::function<void()>& read) {
    const HANDLE input = handleOf(StandardStream::Input);
    DWORD mode = 0;
    if (GetConsoleMode(input, &mode) == 0 || SetConsoleMode(input, mode & ~DWORD{ENABLE_ECHO_INPUT}) == 0) {
        return false;
    }
    read();
    SetConsoleMode(input, mode);
    return true;
}
#else
bool isTerminal(StandardStream stream) {
    return isatty(static_cast<int>(stream)) != 0;
}

bool prepareStandardStreams() {
    for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        // open() returns the lowest free number. In the opposite direction, each read or write fails as if it were
        // closed.
        if (fcntl(descriptor, F_GETFD) < 0) {
            static_cast<void>(open("/dev/null", descriptor == STDIN_FILENO ? O_WRONLY : O_RDONLY));
        }
    }
    return true;
}

bool withoutEcho(const std::function<void()>& read) {
    termios usual{};
    if (tcgetattr(STDIN_FILENO, &usual) != 0) {
        return false;
    }
    termios hidden = usual;
    hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    tcsetattr(STDIN_FILENO, TCSANOW, &hidden);
    read();
    tcsetattr(STDIN_FILENO, TCSANOW, &usual);
    return true;
}
#endif

}  // namespace brokerscope
