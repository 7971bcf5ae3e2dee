#include "core/records/compression/crc.h"

#include <gtest/gtest.h>
#include <numeric>

namespace brokerscope {
namespace {

TEST(Crc32c, TheCheckValue) {
    EXPECT_EQ(crc32cByTable(asBytes("123456789")), 0xe3069283);
}

TEST(Crc32c, BothWaysAgreeAtEveryLengthAndAlignment) {
    ByteBuffer bytes(1'700);
    std::iota(bytes.begin(), bytes.end(), std::uint8_t{200});
    for (std::size_t start = 0; start < 8; ++start) {
        for (std::size_t size = 0; start + size <= bytes.size(); ++size) {
            const ByteView part = ByteView(bytes).subspan(start, size);
            ASSERT_EQ(crc32c(part), crc32cByTable(part)) << start << ' ' << size;
        }
    }
}

}  // namespace
}  // namespace brokerscope
