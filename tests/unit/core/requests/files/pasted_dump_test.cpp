#include "core/requests/files/pasted_dump.h"

#include "core/base/hex.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// ApiVersions v2 of the client "facade", whose name reads like hex.
constexpr const char* kDumped = "0000001000120002000000010006666163616465";

std::string dumped(std::string_view text) {
    const auto read = readDump(text, {});
    return read ? toHex(read->bytes) : read.error().text();
}

TEST(PastedDump, EveryShapeGivesTheSameBytes) {
    for (const char* text :
         {"00000010 0012 0002\n00000001 0006 666163616465",
          "00000000: 0000 0010 0012 0002 0000 0001 0006 6661  ..............fa\r\n"
          "00000010: 6361 6465                                cade\r\n",
          "00000000  00 00 00 10 00 12 00 02  00 00 00 01 00 06 66 61  |..............fa|\n"
          "00000010  63 61 64 65                                       |cade|\n00000014\n",
          "000000 00 00 00 10 00 12 00 02 00 00 00 01 00 06 66 61\n000010 63 61 64 65\n000014",
          "\t0x0030:  0000 0010 0012 0002 0000 0001 0006 6661  ..............fa\n\t0x0040:  6361 6465     cade",
          "         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |\n+--------+----+\n"
          "|00000000| 00 00 00 10 00 12 00 02 00 00 00 01 00 06 66 61 |..............fa|\n"
          "|00000010| 63 61 64 65                                     |cade            |\n+--------+----+",
          "new byte[] {0, 0, 0, (byte) 0x10, /* key */ 0, 18, 0,2, 0,0,0,1, 0,6, 102,97,99,97,100,101,};",
          "[0 0 0 16 0 18 0 2 0 0 0 1 0 6 102 97 99 97 100 101]",
          R"(b'\x00\x00\x00\x10\x00\x12\x00\x02' b"\x00\x00\x00\x01\x00\x06facade")",
          "AAAAEAASAAIAAAAB\nAAZmYWNhZGU=\n"}) {
        EXPECT_EQ(dumped(text), kDumped) << text;
    }
    EXPECT_EQ(dumped("[-1, -128, 255]"), "ff80ff");
}

TEST(PastedDump, AStarRepeatsTheLineBeforeWithinTheLimit) {
    EXPECT_EQ(dumped("0000  01 02\n*\n0006  03"), "01020102010203");
    EXPECT_EQ(readDump("0000  01 02\n*\nffffffffff  03", {}).error().id, MessageId::LimitExceeded);
}

TEST(PastedDump, WhatWouldGiveOtherBytesIsRefusedWithItsPlace) {
    EXPECT_EQ(dumped("0000: 01 02\n0004: 05"),
              "line 2 of the dump: \"0004: 05\" is not at offset 2, where the previous line ends");
    EXPECT_THAT(dumped("0000000 0000 1000 1200\n0000006"), ::testing::HasSubstr("hexdump -C"));
    EXPECT_THAT(dumped("[1, 256]"), ::testing::StartsWith("element 1: \"256\""));
    EXPECT_THAT(dumped("[0, 010]"), ::testing::StartsWith("element 1: \"010\""));
    EXPECT_THAT(dumped("b'ab"), ::testing::StartsWith("byte 2: "));
    EXPECT_EQ(readDump("0000001", {}).error().id, MessageId::HexOddDigits);
    EXPECT_EQ(readDump("some words in a line", {}).error().id, MessageId::InvalidHex);
}

}  // namespace

}  // namespace brokerscope
