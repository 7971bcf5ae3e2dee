#include "core/base/notation/read_notation.h"

#include "core/base/hex.h"
#include "core/base/strings/base64.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::vector<std::string> readingsOf(std::string_view text) {
    const auto readings = readNotation(text, {});
    if (!readings) {
        return {readings.error().text()};
    }
    std::vector<std::string> all;
    for (const NotationReading& reading : *readings) {
        all.push_back(toHex(reading.bytes) + (reading.truncated ? "..." : ""));
    }
    return all;
}

std::string joined(ByteView bytes, std::string_view separator, const std::function<std::string(std::uint8_t)>& print) {
    std::vector<std::string> parts;
    std::ranges::transform(bytes, std::back_inserter(parts), print);
    return fmt::format("{}", fmt::join(parts, separator));
}

std::string formatted(ByteView bytes, const char* format, std::string_view separator) {
    return joined(bytes, separator, [format](std::uint8_t byte) { return fmt::format(fmt::runtime(format), byte); });
}

std::string escaped(ByteView bytes, const char* format) {
    return joined(bytes, "", [format](std::uint8_t byte) {
        const bool isPlain = byte >= ' ' && byte <= '~' && byte != '\\' && byte != '"';
        return isPlain ? std::string(1, static_cast<char>(byte)) : fmt::format(fmt::runtime(format), byte);
    });
}

std::string dump(ByteView bytes, const char* rowFormat) {
    std::string text;
    for (std::size_t at = 0; at < bytes.size(); at += 16) {
        const ByteView row = bytes.subspan(at, std::min<std::size_t>(16, bytes.size() - at));
        const std::string column = joined(row, "", [](std::uint8_t byte) {
            return std::string(1, byte >= ' ' && byte <= '~' ? static_cast<char>(byte) : '.');
        });
        text += fmt::format(fmt::runtime(rowFormat), at, formatted(row, "{:02x}", " "), column);
    }
    return text;
}

std::vector<std::string> printedForms(ByteView bytes) {
    const std::string signedList =
        joined(bytes, ", ", [](std::uint8_t byte) { return std::to_string(static_cast<std::int8_t>(byte)); });
    return {toHex(bytes),
            formatted(bytes, "{:02X}", "-"),
            formatted(bytes, "0x{:02x}", " "),
            "2026-12-01 10:00:00 DEBUG sent: " + formatted(bytes, "{:02x}", " "),
            "Array(" + signedList + ")",
            "[main] INFO frame=[" + signedList + "]",
            "<<" + formatted(bytes, "{}", ",") + ">>",
            "[" + formatted(bytes, "{:x}", ", ") + "]",
            "new byte[] { " + formatted(bytes, "(byte) 0x{:02X}", ",\r\n") + " };",
            formatted(bytes, "{}", "\n"),
            "b\"" + escaped(bytes, "\\x{:02x}") + '"',
            "write(3, \"" + escaped(bytes, "\\{:03o}") + "\", 9) = 9",
            "{\"data\": \"" + escaped(bytes, "\\u{:04x}") + "\"}",
            "```text\n" + toBase64(bytes) + "\n```",
            dump(bytes, "{:08x}  {:48} |{}|\n"),
            dump(bytes, "10:00:00.123 [net] {:04x}: {:48}  {}\r\n"),
            dump(bytes, "{1:48}  {2}\n"),
            dump(bytes, "{:07o} {}\n")};
}

// Like a frame, the bytes start with zeros; about half of the others are text.
TEST(ReadNotation, RandomBytesComeBackFromEveryNotation) {
    std::mt19937 random(23);  // NOLINT(cert-msc51-cpp,cert-msc32-c): the same bytes in every run
    for (int round = 0; round < 150; ++round) {
        ByteBuffer bytes{0, 0};
        std::generate_n(std::back_inserter(bytes), 15 + random() % 80, [&random] {
            return static_cast<std::uint8_t>(random() % 2 == 0   ? ' ' + random() % 95
                                             : random() % 3 == 0 ? 0
                                                                 : random());
        });
        for (const std::string& text : printedForms(bytes)) {
            ASSERT_EQ(readingsOf(text).front(), toHex(bytes)) << text;
        }
    }
}

TEST(ReadNotation, WhatSurroundsTheBytesIsIgnored) {
    for (const char* text :
         {"\ufeff0000000400ff0a0b\r\n", "`0000000400ff0a0b`",
          "2026-01-02 10:00:00,123 00 00 00 04\n2026-01-02 10:00:01,004 00 ff 0a 0b",
          "10:00:00 00 00 00 04 00 ff 0a 0b (8 bytes)", "['0x0', '0x0', '0x0', '0x4', '0x0', '0xff', '0xa', '0xb']",
          "\\x0000000400ff0a0b", "\x1b[1;32m00 00 00 04\x1b[0m\r00 ff 0a 0b", "Request 2\n00 00 00 04\n00 ff 0a 0b\n",
          "level=debug hex=\"0000000400ff0a0b\" len=8", "0000\u00a00004 00ff 0a0b", "[a] 00 00 00 04 00 ff\n[a] 0a 0b",
          "%00%00%00%04%00%ff%0a%0b", "00 00 00 04 // size\n00 ff 0a 0b",
          R"({"msg":"got b'\\x00\\x00\\x00\\x04\\x00\\xff\\n\\x0b'"})", "<<0,0,0,4,0,255,\"\\n\\v\">>",
          "Array[Byte](0, 0, 0, 4, 0, 0xff.toByte, 10, 11)", "[0u8, 0, 0, 4, 0, 255, 10, 11]"}) {
        EXPECT_EQ(readingsOf(text).front(), "0000000400ff0a0b") << text;
    }
    EXPECT_THAT(readingsOf(std::string_view("\xff\xfe"
                                            "0\0"
                                            "0\0"
                                            "f\0"
                                            "f\0",
                                            10)),
                ElementsAre("00ff"));
}

TEST(ReadNotation, AnEllipsisMarksTheBytesAsTruncated) {
    for (const char* text :
         {"00000004 00ff...", "0000000400ff0\xe2\x80\xa6", "[0, 0, 0, 4, 0, 255, ... 94 more items]",
          R"("\0\0\0\4\0\377"..., 900)", R"(b'\x00\x00\x00\x04\x00\xff...)", "0000: 00 00 00 04 00 ff\n..."}) {
        EXPECT_EQ(readingsOf(text).front(), "0000000400ff...") << text;
    }
}

TEST(ReadNotation, AnAmbiguousTextHasBothReadings) {
    EXPECT_THAT(readingsOf("[10, 27]"), ElementsAre("0a1b", "1027"));
    EXPECT_THAT(readingsOf("10 27"), ElementsAre("1027", "0a1b"));
    EXPECT_THAT(readingsOf(R"("\0\012")"), ElementsAre("000a", "00003132"));
    EXPECT_THAT(readingsOf("AAAAAAAA"), ElementsAre("aaaaaaaa", "000000000000"));
}

TEST(ReadNotation, AFaultIsRefusedWithItsPlaceAndNoByteIsDropped) {
    const std::vector<std::pair<const char*, const char*>> faults{
        {"00 00 0g 04 00 ff 0a 0b", "line 1: \"0g\""},
        {"00 00 00 04\n00 ff 0a zz\n00 00 00 01", "line 2: \"zz\""},
        {"0000000400ff0a0bg000000400ff0a0b", "position 16"},
        {"{0, 0, 0, 4, x, 255}", "element 4: \"x\""},
        {"0000: 00 01\n0002: 00 zz\n", "line 2 of the dump"},
        {"0000: 00 01\n0002: 00 02\n0008: 00 03\n", "at offset 4"},
        {"00000000: 64636261 68676665 6c6b6a69 706f6e6d  abcdefghijklmnop\n00000010: 00000000", "byte order"},
        {"00 00 00 63\n*\n01 02", "od -v"},
        {R"("\u0000\ufffd")", "replaced the value"},
        {R"(b'\x00\q')", "byte 1"}};
    for (const auto& [text, error] : faults) {
        EXPECT_THAT(readingsOf(text), Contains(HasSubstr(error))) << text;
    }
}

}  // namespace
}  // namespace brokerscope
