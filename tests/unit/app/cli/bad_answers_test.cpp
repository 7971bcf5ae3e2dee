#include "tests/support/temporary_path.h"
#include "tests/unit/app/cli/bad_peers.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using namespace testing;

// Answers ApiVersions of any version with two APIs, the second cut off.
StubServer::OnFrame cutVersions() {
    return [](QTcpSocket& socket, const ByteBuffer& frame) {
        ByteBuffer answer = *fromHex("0000000f 00000000 0000 03 0012 0000 0004 00 00");
        std::copy(frame.begin() + 8, frame.begin() + 12, answer.begin() + 4);
        writeBytes(socket, answer);
    };
}

TEST_F(BadPeers, AVersionsAnswerThatDoesNotDecodeIsNotLost) {
    const StubPeer peer(cutVersions());
    for (const std::vector<std::string>& command :
         {std::vector<std::string>{"send", "Metadata"}, {"versions"}, {"check"}, {"apis"}}) {
        std::vector<std::string> arguments{"--bootstrap", address(peer), "--timeout", "500ms"};
        arguments.insert(arguments.end(), command.begin(), command.end());
        const CliRun run = runBscope(arguments);
        EXPECT_EQ(run.status, 1) << command.front() << ": " << run.err;
        EXPECT_THAT(run.err, AllOf(HasSubstr("malformed response from " + address(peer) + ": byte "),
                                   HasSubstr("partial response:"), HasSubstr("MaxVersion: 4")));
        arguments.insert(arguments.end(), {"--format", "json"});
        const auto object = nlohmann::json::parse(runBscope(arguments).out);
        EXPECT_EQ(object["error"]["code"], "ANSWER_MALFORMED");
        EXPECT_EQ(object["broker"]["port"], peer.port());
        EXPECT_THAT(object["received"].get<std::string>(), HasSubstr("0000030012000000040000"));
        ASSERT_FALSE(object["diagnostics"].empty()) << object;
        EXPECT_EQ(object["diagnostics"][0]["path"], "apiKeys[1].apiKey");
        EXPECT_EQ(object["diagnostics"][0]["offset"], 18);
    }
}

// A target that is no bootstrap address: nothing of what it did is lost.
TEST_F(BadPeers, WhatAnExplicitTargetDidIsTold) {
    const StubPeer good(answerVersionsOnly);
    const auto sendTo = [&good](const StubPeer& target, const std::vector<std::string>& more = {}) {
        std::vector<std::string> arguments{"--target", address(target)};
        arguments.insert(arguments.end(), more.begin(), more.end());
        return send(good, arguments);
    };
    const StubPeer http(answersWith("485454502f312e31203430302042616420526571756573740d0a0d0a"));
    const CliRun text = sendTo(http);
    EXPECT_EQ(text.status, 3);
    EXPECT_THAT(text.err, AllOf(HasSubstr(address(http)), HasSubstr("received: 485454502f312e31")));
    const CliRun inJson = sendTo(http, {"--format", "json"});
    const auto object = nlohmann::json::parse(inJson.out, nullptr, false);
    ASSERT_TRUE(object.is_object()) << inJson.out;
    EXPECT_EQ(object["error"]["code"], "NOT_KAFKA");
    EXPECT_EQ(object["received"], "485454502f312e31203430302042616420526571756573740d0a0d0a");
    EXPECT_EQ(object["broker"]["port"], http.port());
    const StubPeer wrongId(answersWith("0000000a00ffff00000000000000"));
    EXPECT_THAT(sendTo(wrongId).err, HasSubstr("bscope: " + address(wrongId) + ": byte 4: header.correlationId"));
    const StubPeer cut(cutVersions());
    EXPECT_EQ(sendTo(cut).status, 1);
}

TEST_F(BadPeers, ATargetThatDoesNotAnswerIsNotLookedFor) {
    const StubPeer good(answerVersionsOnly);
    const StubPeer dripping(answersWith("00000014000000"));
    const CliRun run = send(good, {"--target", address(dripping)});
    EXPECT_EQ(run.status, 3);
    EXPECT_THAT(run.err,
                AllOf(HasSubstr(address(dripping) + " (ApiVersions v"), HasSubstr("no response within 500 ms"),
                      HasSubstr("the response stopped after 7 bytes"), Not(HasSubstr("looking for a broker"))));
    const auto object =
        nlohmann::json::parse(send(good, {"--target", address(dripping), "--format", "json"}).out, nullptr, false);
    ASSERT_TRUE(object.is_object());
    EXPECT_EQ(object["received"], "00000014000000");
    EXPECT_EQ(object["diagnostics"][0]["code"], "ANSWER_STOPPED");
}

TEST_F(BadPeers, OfSeveralAddressesEachIsTold) {
    const StubPeer http(answersWith("485454502f312e31203430302042616420526571756573740d0a0d0a"));
    const StubPeer tls(answersWith("15030300020246"));
    const CliRun run = runBscope({"--bootstrap", address(http) + "," + address(tls) + ",127.0.0.1:1", "--timeout",
                                  "500ms", "--format", "json", "send", "Metadata"});
    EXPECT_EQ(run.status, 3);
    const auto object = nlohmann::json::parse(run.out);
    EXPECT_EQ(object["error"]["code"], "NO_BROKER");
    EXPECT_EQ(object["received"], "485454502f312e31203430302042616420526571756573740d0a0d0a");
    ASSERT_EQ(object["attempts"].size(), 2U);
    EXPECT_EQ(object["attempts"][1]["received"], "15030300020246");
    EXPECT_EQ(object["attempts"][1]["error"]["code"], "NOT_KAFKA");
    EXPECT_EQ(object["attempts"][1]["diagnostics"][0]["path"], "size");
}

TEST_F(BadPeers, AddressesOfNoUseAreToldBesideOneThatIs) {
    const StubPeer good(answerVersionsOnly);
    const CliRun run =
        runBscope({"--bootstrap", "127.0.0.1:1," + address(good), "--timeout", "500ms", "send", "ApiVersions"});
    EXPECT_EQ(run.status, 0) << run.err;
    EXPECT_THAT(run.err, HasSubstr("bscope: cannot connect to 127.0.0.1:1: "));
}

TEST_F(BadPeers, TheAddressThatWasDialledIsNamedInPlaceOfAnother) {
    const StubPeer http(answersWith("485454502f312e31203430302042616420526571756573740d0a0d0a"));
    const CliRun run = runBscope({"--bootstrap", "broker:9092", "--resolve", "broker:9092=" + address(http),
                                  "--timeout", "500ms", "send", "Metadata"});
    EXPECT_THAT(run.err, HasSubstr("the peer broker:9092 at " + address(http) + " does not use the Kafka protocol"));
}

TEST_F(BadPeers, EveryLiveCommandTellsAnswersThatNobodyAskedFor) {
    const StubPeer peer([](QTcpSocket& socket, const ByteBuffer& frame) {
        answerVersionsOnly(socket, frame);
        if (frame[5] == 18) {
            answerVersionsOnly(socket, frame);
        }
    });
    for (const std::vector<std::string>& command : {std::vector<std::string>{"send", "ApiVersions", "--show", ""},
                                                    {"versions"},
                                                    {"check", "ApiVersions"},
                                                    {"apis"}}) {
        std::vector<std::string> arguments{"--bootstrap", address(peer), "--timeout", "500ms", "--quiet"};
        arguments.insert(arguments.end(), command.begin(), command.end());
        const CliRun run = runBscope(arguments);
        EXPECT_EQ(run.status, 1) << command.front();
        EXPECT_THAT(run.err, HasSubstr("bscope: " + address(peer) + " sent ")) << command.front();
    }
    const auto objects = testing::objectsOf(send(peer, {"--format", "json"}));
    ASSERT_GE(objects.size(), 2U);
    EXPECT_TRUE(objects.front()["response"].is_object());
    EXPECT_TRUE(objects.back()["request"].is_null());
    EXPECT_EQ(objects.back()["received"].get<std::string>().size(),
              2 * objects.back()["responseBytes"].get<std::size_t>());
    EXPECT_EQ(objects.back()["diagnostics"][0]["code"], "ANSWER_UNASKED");
    EXPECT_THAT(objects.back()["diagnostics"][1]["message"].get<std::string>(),
                HasSubstr("expected no response, got one with correlation id "));
}

TEST_F(BadPeers, AnAnswerThatALimitCutsIsStatusOne) {
    const StubPeer peer(answerVersionsOnly);
    const CliRun run = send(peer, {"--no-negotiation", "--version", "0", "--limit", "nodes=6"});
    EXPECT_EQ(run.status, 1) << run.out;
    EXPECT_THAT(run.out, HasSubstr("exceeds the \"nodes\" limit"));
    // What a broker lists is not concluded from half of its answer.
    const CliRun negotiated = send(peer, {"--limit", "nodes=6"});
    EXPECT_EQ(negotiated.status, 1);
    EXPECT_THAT(negotiated.err, AllOf(HasSubstr("the \"nodes\" limit"), Not(HasSubstr("does not advertise"))));
}

TEST_F(BadPeers, AnApiWithoutAStableVersionIsNotSentAsMinusOne) {
    const StubPeer peer(listsOneMore("004e00010002"));
    for (const bool isNegotiated : {true, false}) {
        std::vector<std::string> arguments{"--bootstrap", address(peer), "--timeout", "500ms", "--release", "3.9.2"};
        if (!isNegotiated) {
            arguments.emplace_back("--no-negotiation");
        }
        arguments.insert(arguments.end(), {"send", "ShareFetch", "--yes", "--target", "any"});
        const CliRun run = runBscope(arguments);
        EXPECT_EQ(run.status, 2) << run.out;
        EXPECT_THAT(run.err, HasSubstr("bscope: client and broker have no common version of ShareFetch (" +
                                       std::string(isNegotiated ? "the broker advertises 1-2, " : "") +
                                       "release 3.9.2 has only 0, unstable); specify --version\n"));
    }
}

TEST_F(BadPeers, AVersionThatNobodyHasIsRefusedBeforeOthersAreSent) {
    const CliRun run =
        runBscope({"--bootstrap", "127.0.0.1:1", "--format", "json", "send", "Metadata", "--version", "12..99"});
    EXPECT_EQ(run.status, 2);
    EXPECT_THAT(run.err, HasSubstr("MetadataRequest has no version 14; known versions: 0-13"));
}

// Lists Metadata 9, FindCoordinator 4 and ApiVersions 0, and is a cluster of one broker, number 1, without topics.
// Metadata names it with this host, a compact string in hexadecimal; every other request closes.
StubServer::OnFrame clusterOfOne(const std::string& host) {
    return [host](QTcpSocket& socket, const ByteBuffer& frame) {
        std::string hex;
        if (frame[5] == 18) {
            hex = frame[7] == 0 ? "00000000 00000000 0000 00000003 000300090009 000a00040004 001200000000"
                                : "00000000 00000000 0023 00000001 001200000000";
        } else if (frame[5] == 3) {
            hex = "00000000 00000000 00 00000000 02 00000001 " + host + fmt::format("{:08x}", socket.localPort()) +
                  " 00 00 00 00000001 01 80000000 00";
        } else {
            socket.disconnectFromHost();
            return;
        }
        ByteBuffer answer = *fromHex(hex);
        answer[3] = static_cast<std::uint8_t>(answer.size() - 4);
        std::copy(frame.begin() + 8, frame.begin() + 12, answer.begin() + 4);
        writeBytes(socket, answer);
    };
}
constexpr const char* kLocalhost = "0a 3132372e302e302e31 ";

TEST_F(BadPeers, AnInternalTopicIsNotMadeUnasked) {
    const StubPeer peer(clusterOfOne(kLocalhost));
    const auto find = [&peer](const std::vector<std::string>& more) {
        std::vector<std::string> arguments{
            "--bootstrap", address(peer),     "--timeout", "500ms",
            "send",        "FindCoordinator", "--body",    R"({"coordinatorKeys":["g"]})"};
        arguments.insert(arguments.end(), more.begin(), more.end());
        return runBscope(arguments);
    };
    const CliRun unasked = find({});
    EXPECT_EQ(unasked.status, 2);
    EXPECT_EQ(unasked.err,
              "bscope: FindCoordinator would create __consumer_offsets. Nothing was sent. Pass --yes to send it.\n");
    EXPECT_THAT(find({"--read-only", "--yes"}).err, HasSubstr("refused in read-only mode"));
    // It is sent: the peer closes.
    EXPECT_EQ(find({"--yes"}).status, 3);
}

TEST_F(BadPeers, GroupsAreNotLookedForBeforeTheirTopicIsThere) {
    const StubPeer peer(clusterOfOne(kLocalhost));
    const CliRun run = runBscope({"--bootstrap", address(peer), "--timeout", "500ms", "groups", "describe", "g"});
    EXPECT_THAT(run.err, HasSubstr("does not support ListGroups"));
    EXPECT_THAT(run.err, Not(HasSubstr("FindCoordinator")));
}

TEST_F(BadPeers, ABrokerThatIsNotThereIsToldWithThoseThatAre) {
    const StubPeer peer(clusterOfOne(kLocalhost));
    const CliRun run = runBscope({"--bootstrap", address(peer), "--timeout", "500ms", "--format", "json", "send",
                                  "Metadata", "--version", "9", "--target", "99"});
    EXPECT_EQ(run.status, 3);
    const auto object = nlohmann::json::parse(run.out);
    EXPECT_EQ(object["api"]["version"], 9);
    EXPECT_EQ(object["error"]["message"], "no broker found for broker 99 (the metadata lists 1)");
}

TEST_F(BadPeers, WhatTheBootstrapAddressToldIsKeptWhereNoBrokerCanBeReached) {
    const StubPeer peer(clusterOfOne("01 "));
    const CliRun run = runBscope({"--bootstrap", address(peer), "--timeout", "500ms", "versions"});
    EXPECT_THAT(run.err, HasSubstr("did not report its API versions"));
    EXPECT_THAT(run.out, HasSubstr("FindCoordinator"));
}

TEST_F(BadPeers, AnErrorInApiVersionsLeavesEverythingUnknown) {
    const StubPeer peer(refuseApiVersions);
    const std::vector<std::string> base{"--bootstrap", address(peer), "--timeout", "2s", "--format", "json"};
    const auto run = [&base](const char* command) {
        std::vector<std::string> arguments = base;
        arguments.emplace_back(command);
        return runBscope(arguments);
    };
    const auto versions = nlohmann::json::parse(run("versions").out);
    for (const nlohmann::json& api : versions["brokers"][0]["apis"]) {
        EXPECT_EQ(api["state"], "unknown") << api;
    }
    const CliRun apis = run("apis");
    EXPECT_EQ(apis.status, 1);
    EXPECT_THAT(apis.err, HasSubstr(address(peer) + " responded to ApiVersions with INVALID_REQUEST (42)"));
    EXPECT_EQ(nlohmann::json::parse(run("check").out)["error"]["code"], "API_VERSIONS_REFUSED");
}

TEST_F(BadPeers, AnAnswerWithoutApisIsNoListOfThem) {
    const StubPeer peer([](QTcpSocket& socket, const ByteBuffer& frame) {
        if (frame[5] != 18) {
            socket.disconnectFromHost();
            return;
        }
        ByteBuffer answer = *fromHex(frame[7] == 0 ? "0000000a 00000000 0000 00000000"
                                                   : "00000010 00000000 0023 00000001 001200000000");
        std::copy(frame.begin() + 8, frame.begin() + 12, answer.begin() + 4);
        writeBytes(socket, answer);
    });
    EXPECT_THAT(send(peer, {"--target", "any"}).err, HasSubstr("the broker's ApiVersions response lists no APIs"));
    const CliRun check = runBscope({"--bootstrap", address(peer), "--timeout", "500ms", "--format", "json", "check"});
    EXPECT_EQ(nlohmann::json::parse(check.out)["error"]["code"], "NO_APIS_LISTED");
}

TEST_F(BadPeers, ApisThatNoDefinitionHasAreListed) {
    const StubPeer peer(listsOneMore("00c800000001"));
    const std::vector<std::string> base{"--bootstrap", address(peer), "--timeout", "500ms", "apis"};
    EXPECT_THAT(runBscope(base).out, HasSubstr("\n200 ?  "));
    std::vector<std::string> inJson = base;
    inJson.insert(inJson.end(), {"--format", "json"});
    const auto apis = nlohmann::json::parse(runBscope(inJson).out);
    EXPECT_EQ(apis.back()["key"], 200);
    EXPECT_TRUE(apis.back()["name"].is_null());
    EXPECT_EQ(apis.back()["brokers"][0]["max"], 1);
    const StubPeer backwards(listsOneMore("000300050002"));
    EXPECT_THAT(runBscope({"--bootstrap", address(backwards), "--timeout", "500ms", "apis"}).out, HasSubstr(":5..2\n"));
}

TEST_F(BadPeers, AReportSaysHowLongEachAnswerTook) {
    const StubPeer peer(answerVersionsOnly);
    const auto file = temporaryPath("check.xml");
    runBscope({"--bootstrap", address(peer), "--timeout", "500ms", "check", "ApiVersions", "--junit", file.string()});
    std::ifstream report(file);
    const std::string xml{std::istreambuf_iterator<char>(report), {}};
    std::filesystem::remove(file);
    EXPECT_THAT(xml, ::testing::ContainsRegex("<testcase [^>]*ApiVersions[^>]* time=\"[0-9]"));
}

// Which release removed them is not known: definitions of those in between are not loaded.
TEST_F(BadPeers, RemovedVersionsAreToldWithTheReleaseThatHadThemLast) {
    const StubPeer peer(listsOneMore("000000000008"));
    const std::vector<std::string> base{"--bootstrap", address(peer), "--timeout", "500ms", "versions"};
    EXPECT_THAT(runBscope(base).out, HasSubstr("removed after Kafka 3.9.2: Produce v0-2, still advertised by broker "));
    std::vector<std::string> inJson = base;
    inJson.insert(inJson.end(), {"--format", "json"});
    EXPECT_EQ(nlohmann::json::parse(runBscope(inJson).out)["removed"][0]["lastRelease"], "3.9.2");
}

}  // namespace
}  // namespace brokerscope
