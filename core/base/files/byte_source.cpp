#include "core/base/files/byte_source.h"

#include <algorithm>

namespace brokerscope {

Result<ByteBuffer> ByteSource::bytes(std::uint64_t offset, std::uint64_t length) const {
    constexpr std::uint64_t kMaxUncheckedBytes = 4096;
    const auto all = length <= kMaxUncheckedBytes && offset <= INT32_MAX ? offset + length : size();
    if (!all) {
        return std::unexpected<Error>(all.error());
    }
    // The length may come from foreign bytes: what is there bounds the allocation. One byte more lets read() meet the
    // end, and so notice a file that has shrunk.
    const std::uint64_t available = *all > offset ? *all - offset : 0;
    ByteBuffer read(static_cast<std::size_t>(std::min(length, available + 1)));
    const auto count = this->read(offset, read);
    if (!count) {
        return std::unexpected<Error>(count.error());
    }
    read.resize(*count);
    return read;
}

Result<std::size_t> MemoryByteSource::read(std::uint64_t offset, std::span<std::uint8_t> into) const {
    if (offset >= m_bytes.size()) {
        return std::size_t{0};
    }
    const ByteView there = ByteView(m_bytes).subspan(static_cast<std::size_t>(offset));
    const std::size_t count = std::min(there.size(), into.size());
    std::copy_n(there.begin(), count, into.begin());
    return count;
}

}  // namespace brokerscope
