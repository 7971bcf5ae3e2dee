#include "core/base/files/text_decoder.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace std::string_view_literals;

// The text, and the error after a "|".
std::string decodedBy(std::size_t chunkSize, std::string_view bytes) {
    TextDecoder decoder;
    std::string text;
    for (std::size_t at = 0; at < bytes.size(); at += chunkSize) {
        text += decoder.decode(bytes.substr(at, chunkSize), false);
    }
    text += decoder.decode({}, true);
    const auto& error = decoder.error();
    return error ? text + '|' + error->text() : text;
}

void expectDecoded(std::string_view bytes, const ::testing::Matcher<std::string>& expected) {
    for (std::size_t size = 1; size <= bytes.size(); ++size) {
        EXPECT_THAT(decodedBy(size, bytes), expected) << "in chunks of " << size;
    }
}

TEST(TextDecoder, AByteOrderMarkSelectsTheEncoding) {
    expectDecoded("\ufeffé\n😀", "é\n😀");
    expectDecoded("\xff\xfe\xe9\0\n\0\x3d\xd8\0\xde"sv, "é\n😀");
    expectDecoded("\xfe\xff\0\xe9\0\n\xd8\x3d\xde\0"sv, "é\n😀");
    expectDecoded("\xff\xfe", "");
}

TEST(TextDecoder, OtherBytesPassUnchanged) {
    for (const std::string_view bytes : {"x"sv, "x\0y\n"sv, "\0\0\0\0x"sv, "\xe9t\xe9"sv, "x\ufeff"sv, "\n\0\n\0"sv}) {
        expectDecoded(bytes, std::string(bytes));
    }
}

TEST(TextDecoder, AShortLineIsNotHeldBack) {
    TextDecoder decoder;
    EXPECT_EQ(decoder.decode("x\n", false), "x\n");
}

TEST(TextDecoder, TheTextEndsAtInvalidUtf16) {
    for (const std::string_view bytes : {"\xff\xfex\0y"sv, "\xff\xfex\0\0\xd8"sv, "\xff\xfex\0\0\xdcy\0"sv}) {
        expectDecoded(bytes, ::testing::StartsWith("x|invalid UTF-16"));
    }
}

TEST(TextDecoder, AnotherEncodingIsNamed) {
    expectDecoded("x\0y\0"sv, ::testing::StartsWith("|UTF-16 without a byte order mark"));
    expectDecoded("\0x\0y"sv, ::testing::StartsWith("|UTF-16 without a byte order mark"));
    expectDecoded("\xff\xfe\0\0x\0\0\0"sv, ::testing::StartsWith("|UTF-32"));
    expectDecoded("\0\0\xfe\xff\0\0\0x"sv, ::testing::StartsWith("|UTF-32"));
}

TEST(DecodeText, TheCallerDecidesOnInvalidUtf8) {
    EXPECT_EQ(decodeText("x\n\xe9", NonUtf8::Latin1), "x\né");
    EXPECT_EQ(decodeText("x\n\xe9", NonUtf8::Keep), "x\n\xe9");
    EXPECT_THAT(decodeText("x\n\xe9", NonUtf8::Refuse).error().text(), ::testing::StartsWith("line 2 is not UTF-8"));
}

}  // namespace
}  // namespace brokerscope
