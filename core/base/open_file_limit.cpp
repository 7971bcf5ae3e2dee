#include "core/base/open_file_limit.h"

#include <algorithm>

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

}  // namespace brokerscope
