#include "core/exchange/frame_fault.h"

#include "core/base/hex.h"
#include "core/codec/decoder.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

std::optional<ByteBuffer> spoiled(std::string_view hex, FrameFault fault) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    return withFault(registry, decodeRequestFrame(registry, std::make_shared<const ByteBuffer>(*fromHex(hex))), fault);
}

TEST(FrameFault, EachChangesWhatItSaysAndNothingElse) {
    using enum FrameFault;
    for (const auto& [fault, hex] : {std::pair{CutBody, "0000000f 0003 0001 00000007 000163 00000001"},
                                     {CutFrame, "00000013 0003 0001 00000007 000163 00000001"},
                                     {TrailingBytes, "00000017 0003 0001 00000007 000163 00000001 00026162 deadbeef"},
                                     {NegativeSize, "ffffffff 0003 0001 00000007 000163 00000001 00026162"},
                                     {HugeSize, "7fffffff 0003 0001 00000007 000163 00000001 00026162"},
                                     {BadUtf8, "00000013 0003 0001 00000007 000163 00000001 0002ff62"},
                                     {UnknownVersion, "00000013 0003 000e 00000007 000163 00000001 00026162"}}) {
        EXPECT_EQ(spoiled("00000013 0003 0001 00000007 000163 00000001 00026162", fault), *fromHex(hex)) << hex;
    }
}

TEST(FrameFault, IsNotMadeWhereItHasNoPlace) {
    using enum FrameFault;
    for (const FrameFault fault : {CutBody, CutFrame, BadUtf8}) {
        EXPECT_FALSE(spoiled("0000000a 0012 0000 00000007 ffff", fault));
        EXPECT_FALSE(spoiled("0000", fault));
    }
}

}  // namespace

}  // namespace brokerscope
