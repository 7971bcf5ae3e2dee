#include "core/exchange/connection/connection_decoder.h"
#include "core/exchange/recording/recording_masking.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using namespace std::string_view_literals;

constexpr auto kHandshakeV1 = "\0\x11\0\1\0\0\0\1\0\0\0\5PLAIN"sv;

// What a recording stores of the last frame of a connection, without its size.
std::string storedLastFrame(const std::vector<std::string_view>& frames) {
    ConnectionDecoder decoder(SchemaRegistry::embedded(), {});
    for (const std::string_view frame : frames) {
        decoder.requestBytes(ByteBuffer{0, 0, 0, static_cast<std::uint8_t>(frame.size())}, {});
        decoder.requestBytes(asBytes(frame), {});
    }
    decoder.end({}, nullptr);
    const Exchange stored = withoutSecrets(SchemaRegistry::embedded(), decoder.take().back(), {}, {}).exchange;
    EXPECT_NE(stored.saslMechanism.has_value(), stored.correlationId.has_value());
    return std::string(asText(*stored.request).substr(4));
}

TEST(StrayToken, IsMaskedWithoutAHandshakeAndAfterOneOfVersion1) {
    for (const auto token :
         {"\0admin\0made-up"sv, "admin\0admin\0m\xc3\xa4-up\n"sv, "\0A\0made-up\0"sv, "n,,n=admin,r=nonce"sv,
          "c=biws,r=nonce,p=proof"sv, "n,,\1auth=Bearer made.up\1\1"sv, R"({"x-amz-credential":"made-up"})"sv,
          "\x60\x0d\x06\x09\x2a\x86\x48\x86\xf7\x12\x01\x02\x02\x01\0"sv}) {
        EXPECT_EQ(storedLastFrame({token}), std::string(token.size(), '*'));
        EXPECT_EQ(storedLastFrame({kHandshakeV1, token}), std::string(token.size(), '*'));
    }
}

TEST(StrayToken, AnUnknownRequestIsMaskedOnlyRightAfterAHandshake) {
    constexpr auto kUnknownApi = "\x7f\x20\0\0\0\0\0\1\0\6client, then a body of text"sv;
    constexpr auto kAuthenticate = "\0\x24\0\0\0\0\0\2\0\0\0\0\0\0"sv;
    EXPECT_EQ(storedLastFrame({kUnknownApi}), kUnknownApi);
    EXPECT_EQ(storedLastFrame({kHandshakeV1, kUnknownApi}), std::string(kUnknownApi.size(), '*'));
    EXPECT_EQ(storedLastFrame({kHandshakeV1, kAuthenticate, kUnknownApi}), kUnknownApi);
}

}  // namespace
}  // namespace brokerscope
