#include "app/cli/cli.h"
#include "app/cli/streams/console.h"
#include "app/cli/streams/input_buffer.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/streams/standard_output.h"
#include "app/cli/support/exit_status.h"

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <new>
#include <ostream>
#include <string_view>

namespace {

// NO_COLOR with any content but none, or a terminal that cannot.
bool wantsNoColor() {
    const char* const noColor = std::getenv("NO_COLOR");
    const char* const terminal = std::getenv("TERM");
    return (noColor != nullptr && *noColor != '\0') || (terminal != nullptr && std::string_view(terminal) == "dumb");
}

// On any thread, and without allocating.
[[noreturn]] void endOutOfMemory() {
    static_cast<void>(
        std::fputs("bscope: out of memory. Lower a limit on the input with --limit NAME=VALUE\n", stderr));
    std::_Exit(brokerscope::kUsageError);
}

}  // namespace

int main(int argc, char** argv) {
    using brokerscope::StandardStream;
    std::set_new_handler(endOutOfMemory);
    const bool hasColours = brokerscope::prepareStandardStreams();
#ifndef _WIN32
    // A file that may not grow is an error of that write, not the end of the program.
    std::signal(SIGXFSZ, SIG_IGN);
#endif
    brokerscope::removeOutputsOnSignals();
    brokerscope::InputBuffer input(static_cast<int>(StandardStream::Input));
    std::istream in(&input);
    brokerscope::PipeBuffer buffer(static_cast<int>(StandardStream::Output), brokerscope::endByClosedPipe);
    std::ostream out(&buffer);
    std::ios::sync_with_stdio(false);
    const brokerscope::CliStreams streams{in,
                                          out,
                                          std::cerr,
                                          isTerminal(StandardStream::Input),
                                          isTerminal(StandardStream::Output),
                                          wantsNoColor() || !hasColours,
                                          isTerminal(StandardStream::Error),
                                          stderr};
    const int status = brokerscope::runCli({argv + 1, argv + argc}, streams);
    brokerscope::endByDeferredSignal();
    return status;
}
