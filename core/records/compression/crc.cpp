#include "core/records/compression/crc.h"

#include "core/records/compression/crc32c_fallback.h"

#include <algorithm>
#include <limits>
#include <zlib.h>
#ifdef BROKERSCOPE_HAS_ISAL
#include <isa-l/crc.h>
#endif

namespace brokerscope {

std::uint32_t crc32c(ByteView bytes) {
#ifdef BROKERSCOPE_HAS_ISAL
    std::uint32_t crc = 0xffffffff;
    // The library takes an int and, though it only reads, a plain pointer.
    while (!bytes.empty()) {
        const std::size_t taken = std::min<std::size_t>(bytes.size(), std::numeric_limits<int>::max());
        crc = crc32_iscsi(const_cast<unsigned char*>(bytes.data()), static_cast<int>(taken), crc);
        bytes = bytes.subspan(taken);
    }
    return ~crc;
#else
    return crc32cFallback(bytes);
#endif
}

std::uint32_t crc32Ieee(ByteView bytes) {
    return static_cast<std::uint32_t>(crc32_z(0, bytes.data(), bytes.size()));
}

}  // namespace brokerscope
