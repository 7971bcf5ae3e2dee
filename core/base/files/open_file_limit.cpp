#include "core/base/files/open_file_limit.h"

#include <algorithm>
#include <cstdint>

#ifndef _WIN32
#include <sys/resource.h>
#endif

namespace brokerscope {

void raiseOpenFileLimit([[maybe_unused]] std::size_t wanted) {
#ifndef _WIN32
    rlimit current{};
    if (getrlimit(RLIMIT_NOFILE, &current) != 0) {
        return;
    }
    // macOS reports an unlimited hard limit, but refuses more than kern.maxfilesperproc.
    rlimit raised{std::min<rlim_t>(wanted, current.rlim_max), current.rlim_max};
    while (raised.rlim_cur > current.rlim_cur && setrlimit(RLIMIT_NOFILE, &raised) != 0) {
        raised.rlim_cur /= 2;
    }
#endif
}

std::size_t openFileLimit() {
#ifndef _WIN32
    if (rlimit current{}; getrlimit(RLIMIT_NOFILE, &current) == 0 && current.rlim_cur != RLIM_INFINITY) {
        return current.rlim_cur;
    }
#endif
    return SIZE_MAX;
}

}  // namespace brokerscope
