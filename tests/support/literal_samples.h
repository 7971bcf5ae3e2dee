#pragma once

#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"

#include <memory>
#include <string_view>

// Frames that are hard to write as source code.
namespace brokerscope::testing {

// Produce v9 to orders-0 with the record k = "hello", and the same compressed with gzip.
inline constexpr std::string_view kPlainProduceHex =
    "0000006d0000000900000000000000000001000003e802076f726465727302000000004b00000000000000000000003effffffff0236ff4dc3"
    "0000000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff0000000118000000026b0a68656c6c6f00000000";
inline constexpr std::string_view kGzipProduceHex =
    "000000810000000900000000000000000001000003e802076f726465727302000000005f000000000000000000000052ffffffff0258634ac2"
    "0001000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff000000011f8b08000000000000039360606060cae6"
    "ca48cdc9c96700008d805a810d000000000000";

inline void appendSampleHex(ByteBuffer& frame, std::string_view hex) {
    const ByteBuffer bytes = fromHex(hex).value();
    frame.insert(frame.end(), bytes.begin(), bytes.end());
}

inline std::shared_ptr<const ByteBuffer> sizedSample(ByteBuffer frame) {
    fitFrameSize(frame);
    return std::make_shared<const ByteBuffer>(std::move(frame));
}

// Metadata v9 with an unknown tag, whose topic names try to end a comment, or look like bytes in another notation.
inline std::shared_ptr<const ValueTree> hostileRequest() {
    using namespace std::string_view_literals;
    const std::initializer_list<std::string_view> names{
        "a\n0x01,"sv,
        "a\r0x01,"sv,
        "a\v\f\x1a"sv,
        "a\xc2\x85z"sv,
        "a\xe2\x80\xa8z\xe2\x80\xa9"sv,  // line ends
        "a\\"sv,
        "a?\?/"sv,
        "\\u000a0x01,"sv,
        "\\user"sv,
        "*/ 0x01, /*"sv,
        "a\0z"sv,
        "\xef\xbb\xbf"sv,              // a byte order mark
        "\xff\xc0\x80\xed\xa0\x80"sv,  // no UTF-8
        "\xe2\x80\xae\xe2\x81\xa6"sv,  // NOLINT(misc-misleading-bidirectional): these controls are the sample
        "\xf0\x9f\x98\x80"sv,
        "b'\\x00\\x01'"sv,
        "{1, 2, 3, 4}"sv,
        "--------+---"sv,
        "```"sv,
        "... <b>@all</b>"sv};
    ByteBuffer frame;
    appendSampleHex(frame, "00000000 0003 0009 00000007 ffff 00");
    frame.push_back(static_cast<std::uint8_t>(names.size() + 1));
    for (const std::string_view name : names) {
        frame.push_back(static_cast<std::uint8_t>(name.size() + 1));
        frame.insert(frame.end(), name.begin(), name.end());
        frame.push_back(0);
    }
    appendSampleHex(frame, "01 00 00  01 09 02 80ff");
    return decodeRequestFrame(SchemaRegistry::embedded(), sizedSample(std::move(frame)));
}

// ApiVersions v0, of six bytes for each API. Half of its bytes are negative in Java.
inline std::shared_ptr<const ValueTree> responseWithApis(std::uint16_t count) {
    constexpr int kApiVersions = 18;
    ByteBuffer frame;
    appendSampleHex(frame, "00000000 00000007 0000 0000");
    frame.insert(frame.end(), {static_cast<std::uint8_t>(count >> 8U), static_cast<std::uint8_t>(count)});
    for (unsigned api = 0; api < count; ++api) {
        frame.insert(frame.end(),
                     {static_cast<std::uint8_t>(api >> 8U), static_cast<std::uint8_t>(api), 0x80, 0, 0x7f, 0xff});
    }
    return decodeResponseFrame(SchemaRegistry::embedded(), kApiVersions, 0, sizedSample(std::move(frame)));
}

}  // namespace brokerscope::testing
