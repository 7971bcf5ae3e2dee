#pragma once

#include "core/base/files/input_path.h"

namespace brokerscope {

// Standard input ("-"), a FIFO or a device.
bool isPipePath(const std::string& path);
std::string pipeName(const std::string& path);  // for messages

// Copies a pipe to a temporary file as its bytes come, so that several readers can follow it or start again. Thread
// safe.
class PipeSpool {
public:
    // Errors: FileUnwritable.
    static Result<std::shared_ptr<PipeSpool>> open(const std::string& pipe, std::uint64_t maxBytes);

    const std::string& path() const { return m_name.path(); }  // of the copy
    bool isOpen() const;
    ByteBuffer firstBytes(std::uint64_t max) const;
    std::optional<Error> failure() const;  // why it ended before the pipe did

private:
    struct State;

    PipeSpool(const std::string& pipe, std::shared_ptr<State> state);
    static void copy(const std::string& pipe, std::uint64_t maxBytes, const std::weak_ptr<State>& target);

    std::shared_ptr<State> m_state;
    NamedInput m_name;
};

}  // namespace brokerscope
