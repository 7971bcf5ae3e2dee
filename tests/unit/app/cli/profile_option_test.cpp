#include "tests/unit/app/cli/cli_run.h"

#include "tests/support/temporary_path.h"
#include "tests/unit/app/cli/bad_peers.h"

#include <QByteArray>

#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

testing::CliRun runWithProfiles(std::string_view file, const std::vector<std::string>& arguments) {
    const std::string path = temporaryPath("profiles.json").string();
    std::ofstream(path) << file;
    qputenv("BROKERSCOPE_PROFILES", QByteArray::fromStdString(path));
    const auto run = testing::runBscope(arguments);
    qunsetenv("BROKERSCOPE_PROFILES");
    std::filesystem::remove(path);
    return run;
}

TEST(ProfileOption, SaysWhatTheCommandLineDoesNot) {
    const auto* file = R"({"profiles":[{"name":"p","bootstrap":"k:1","resolve":["k:1=127.0.0.1:1"],"readOnly":true}]})";
    EXPECT_THAT(runWithProfiles(file, {"--profile", "p", "versions"}).err, HasSubstr("k:1 at 127.0.0.1:1"));
    EXPECT_THAT(runWithProfiles(file, {"--profile", "p", "--resolve", "k:1=127.0.0.1:2", "versions"}).err,
                HasSubstr("k:1 at 127.0.0.1:2"));
    EXPECT_THAT(runWithProfiles(file, {"--profile", "p", "--yes", "send", "DeleteTopics"}).err, HasSubstr("read-only"));
    EXPECT_THAT(runWithProfiles(file, {"--profile", "q", "versions"}).err, HasSubstr("has p\n"));
}

TEST(ProfileOption, ALockThatIsMisspelledIsNoProfile) {
    for (const std::string lock : {R"("readonly":true)", R"("readOnly":"yes")"}) {
        const auto run =
            runWithProfiles("{\"profiles\":[{\"name\":\"p\",\n" + lock + "}]}", {"--profile", "p", "apis"});
        EXPECT_EQ(run.status, 2);
        EXPECT_THAT(run.err, HasSubstr("line 2, column 12: profiles[0].read"));
    }
}

using ProfileAddress = testing::BadPeers;

TEST_F(ProfileAddress, DoesNotGetTheLoginOfAnotherSelection) {
    const testing::StubPeer dev([](auto&&...) {});
    const testing::StubPeer prod([](auto&&...) {});
    const std::string config = temporaryPath("stages.properties").generic_string();
    std::ofstream(config) << "%dev.kafka.bootstrap.servers=" << address(dev)
                          << "\n%prod.kafka.bootstrap.servers=" << address(prod);
    const nlohmann::json profile{{"name", "p"}, {"bootstrap", address(dev)}, {"config", config}};
    const auto run = [&profile](std::vector<std::string> arguments) {
        arguments.insert(arguments.end(), {"--profile", "p", "--timeout", "100ms", "versions"});
        return runWithProfiles(R"({"profiles":[)" + profile.dump() + "]}", arguments);
    };
    EXPECT_EQ(run({}).status, 3);
    EXPECT_THAT(run({"--config-profile", "prod"}).err, HasSubstr("may be another cluster's"));
    EXPECT_EQ(run({"--config-profile", "prod", "-b", address(prod)}).status, 3);
    EXPECT_THAT(run({"-X", "bootstrap.server=" + address(prod)}).err, HasSubstr("Did you mean bootstrap.servers?"));
    std::filesystem::remove(config);
}

TEST_F(ProfileAddress, AnotherAddressNeedsItsOwnLogin) {
    const testing::StubPeer dev([](auto&&...) {});
    const testing::StubPeer prod([](auto&&...) {});
    const std::string login = temporaryPath("prod.properties").generic_string();
    std::ofstream(login) << "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=u\nsasl.password=p";
    const std::string onlyAddress = temporaryPath("dev.properties").generic_string();
    std::ofstream(onlyAddress) << "bootstrap.servers=" << address(dev);
    const nlohmann::json profile{{"name", "p"}, {"bootstrap", address(prod)}, {"config", login}};
    const auto run = [&profile](std::vector<std::string> arguments) {
        arguments.insert(arguments.end(), {"--profile", "p", "--timeout", "100ms", "versions"});
        return runWithProfiles(R"({"profiles":[)" + profile.dump() + "]}", arguments);
    };
    const std::vector<std::vector<std::string>> elsewhere{{"-b", address(dev)},
                                                          {"-b", address(prod) + ',' + address(dev)},
                                                          {"-X", "bootstrap.servers=" + address(dev)},
                                                          {"-X", "bootstrap.servers="},
                                                          {"-F", onlyAddress}};
    for (const auto& arguments : elsewhere) {
        const testing::CliRun refused = run(arguments);
        EXPECT_EQ(refused.status, 2) << arguments.back();
        EXPECT_THAT(refused.err, HasSubstr("the profile's login is not sent"));
    }
    constexpr int kNoResponse = 3;
    EXPECT_EQ(run({"-b", address(prod)}).status, kNoResponse);
    EXPECT_EQ(run({"-b", address(dev), "-X", "security.protocol=PLAINTEXT"}).status, kNoResponse);
    EXPECT_EQ(run({"-b", address(dev), "-X", "sasl.username=d", "-X", "sasl.password=d"}).status, kNoResponse);
    const testing::CliRun halfALogin = run({"-b", address(dev), "-X", "sasl.username=d"});
    EXPECT_EQ(halfALogin.status, 2) << "the profile's password does not complete it";
    EXPECT_THAT(halfALogin.err, HasSubstr("password"));
}

TEST(ProfileOption, AnUnknownKeyIsAWarning) {
    const auto run = runWithProfiles(R"({"profiles":[{"name":"p","proxy":1}]})", {"--profile", "p", "apis"});
    EXPECT_EQ(run.status, 0);
    EXPECT_THAT(run.err, HasSubstr("warning: profile \"p\": unknown key \"proxy\" has no effect"));
}

}  // namespace

}  // namespace brokerscope
