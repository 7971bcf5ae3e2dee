#pragma once

#include <cstdio>
#include <iosfwd>

namespace brokerscope {

// Where a run of bscope reads and writes. The streams outlive the run.
struct CliStreams {
    std::istream& in;
    std::ostream& out;
    std::ostream& err;
    bool inIsTerminal = false;
    bool outIsTerminal = false;
    bool noColor = false;  // the environment asks for none: --color auto keeps to it
    bool errIsTerminal = false;
    std::FILE* threadSafeErr = nullptr;  // `err` for other threads; null: they print nothing
};

}  // namespace brokerscope
