#pragma once

#ifndef _WIN32
#include <sys/resource.h>

#include <csignal>
#include <cstdint>

namespace brokerscope::testing {

// While it lives no file of this process grows beyond so many bytes: writes fail as they do on a disk that is full.
class FullDisk {
public:
    explicit FullDisk(std::uint64_t bytes) : m_handler(std::signal(SIGXFSZ, SIG_IGN)) {
        getrlimit(RLIMIT_FSIZE, &m_before);
        const rlimit full{bytes, m_before.rlim_max};
        setrlimit(RLIMIT_FSIZE, &full);
    }
    ~FullDisk() {
        setrlimit(RLIMIT_FSIZE, &m_before);
        std::signal(SIGXFSZ, m_handler);
    }
    FullDisk(const FullDisk&) = delete;
    FullDisk& operator=(const FullDisk&) = delete;

private:
    void (*m_handler)(int);
    rlimit m_before{};
};

}  // namespace brokerscope::testing
#endif
