#include "core/base/files/pipe_spool.h"

#include "core/base/files/temporary_file.h"
#include <atomic>
#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
#include <thread>

#ifdef _WIN32
#include <io.h>
#else
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

constexpr unsigned kSpoolChunkBytes = 65'536;
constexpr int kStandardInput = 0;

// A descriptor, because a buffered stream would wait for a whole chunk. Below 0: see errno.
int openPipe(const std::string& pipe) {
#ifdef _WIN32
    const int descriptor = pipe == "-" ? ::dup(kStandardInput) : ::open(pipe.c_str(), O_RDONLY);
    return descriptor < 0 || ::_setmode(descriptor, O_BINARY) < 0 ? -1 : descriptor;
#else
    return pipe == "-" ? ::dup(kStandardInput) : ::open(pipe.c_str(), O_RDONLY | O_CLOEXEC);
#endif
}

}  // namespace

bool isPipePath(const std::string& path) {
    std::error_code ignored;
    return path == "-" || std::filesystem::is_other(path, ignored);
}

std::string pipeName(const std::string& path) {
    return path == "-" ? "standard input" : path;
}

struct PipeSpool::State {
    std::shared_ptr<TemporaryFile> file;
    std::optional<Error> failure;  // set before `isOpen` changes
    std::atomic<bool> isOpen = true;
};

PipeSpool::PipeSpool(const std::string& pipe, std::shared_ptr<State> state)
    : m_state(std::move(state)), m_name(pipeName(pipe), m_state->file) {}

Result<std::shared_ptr<PipeSpool>> PipeSpool::open(const std::string& pipe, std::uint64_t maxBytes) {
    return TemporaryFile::create().transform([&](std::shared_ptr<TemporaryFile> file) {
        const auto state = std::make_shared<State>();
        state->file = std::move(file);
        // No system can interrupt every kind of read, so nobody waits for the thread. It ends with its next read.
        std::thread(copy, pipe, maxBytes, std::weak_ptr(state)).detach();
        return std::shared_ptr<PipeSpool>(new PipeSpool(pipe, state));
    });
}

void PipeSpool::copy(const std::string& pipe, std::uint64_t maxBytes, const std::weak_ptr<State>& target) {
    const auto unreadable = [&pipe](std::string cause) {
        return brokerscope::failure(MessageId::FileUnreadable, {pipeName(pipe), std::move(cause)});
    };
    ByteBuffer chunk(kSpoolChunkBytes);
    const int descriptor = openPipe(pipe);
    Result<void> copied;
    for (std::uint64_t total = 0; copied;) {
        const auto count = descriptor < 0 ? -1 : ::read(descriptor, chunk.data(), kSpoolChunkBytes);
        const int error = errno;
        const std::shared_ptr<State> state = target.lock();
        if (count == 0 || state == nullptr) {
            break;
        }
        if (count > 0) {
            total += static_cast<std::uint64_t>(count);
            copied = total <= maxBytes
                         ? state->file->append(ByteView(chunk).first(static_cast<std::size_t>(count)))
                         : unreadable(fmt::format("stopped after {} bytes, the limit archiveSize", maxBytes));
        } else if (error != EINTR || descriptor < 0) {
            copied = unreadable(std::generic_category().message(error));
        }
    }
    if (descriptor >= 0) {
        ::close(descriptor);
    }
    if (const std::shared_ptr<State> state = target.lock()) {
        state->failure = copied ? std::nullopt : std::optional(copied.error());
        state->isOpen = false;
    }
}

ByteBuffer PipeSpool::firstBytes(std::uint64_t max) const {
    return m_state->file->bytes(0, max).value_or(ByteBuffer());
}

bool PipeSpool::isOpen() const {
    return m_state->isOpen;
}

std::optional<Error> PipeSpool::failure() const {
    return isOpen() ? std::nullopt : m_state->failure;
}

}  // namespace brokerscope
