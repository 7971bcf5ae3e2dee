#include "core/text/exchanges/request_commands.h"

#include "core/base/hex.h"
#include "core/codec/decoder.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

std::shared_ptr<const ValueTree> commandedFrame(std::string_view hex) {
    return decodeRequestFrame(SchemaRegistry::embedded(), std::make_shared<const ByteBuffer>(*fromHex(hex)));
}

TEST(RequestCommands, NamesAreQuotedForTheShell) {
    const auto frame = commandedFrame("00000015 0003 0001 00000007 0002 6d65 00000001 0003 612724");
    EXPECT_EQ(bscopeCommand(frame, {"k:9092", "2"}),
              R"(bscope --bootstrap k:9092 --client-id me send MetadataRequest --version 1 --target 2 )"
              R"(--body '{"topics":[{"name":"a'\''$"}]}')");
    EXPECT_THAT(toolCommands(frame, {"k:9092"}),
                ::testing::ElementsAre(R"(kafka-topics.sh --bootstrap-server k:9092 --describe --topic 'a'\''$')",
                                       R"(kcat -b k:9092 -L -t 'a'\''$' -X allow.auto.create.topics=false)"));
}

TEST(RequestCommands, NoToolIsOfferedThatWouldDoSomethingElse) {
    const std::string create =
        "00000024 0013 0002 00000007 0000 00000001 0001 74 00000003 0001 00000000 00000000 000003e8";
    EXPECT_THAT(toolCommands(commandedFrame(create + "00"), {"k:1"}),
                ::testing::ElementsAre(::testing::HasSubstr("--create --topic t --partitions 3")));
    EXPECT_TRUE(toolCommands(commandedFrame(create + "01"), {"k:1"}).empty()) << "validateOnly";
    EXPECT_TRUE(
        toolCommands(commandedFrame("00000014 0003 0001 00000007 0000 00000002 000161 000162"), {"k:1"}).empty());
}

TEST(RequestCommands, MalformedBytesGoRawWithoutTheirSecrets) {
    EXPECT_EQ(bscopeCommand(commandedFrame("00000011 0024 0000 00000007 0000 00000002 7077 ff"), {"k:1"}),
              "bscope --bootstrap k:1 send --raw 0000001100240000000000070000000000022a2a2a");
}

}  // namespace

}  // namespace brokerscope
