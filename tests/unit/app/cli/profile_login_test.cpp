#include "app/cli/live/profile_login.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(ProfileLogin, StaysWithTheProfilesSchemaRegistry) {
    for (const std::string host : {"prod", "staging"}) {
        Profile profile;
        profile.secrets = {QStringLiteral("bearer.auth.token")};
        ClientConfig config =
            ClientConfig::parse("schema.registry.url=https://prod\nbasic.auth.user.info=u:p", "p").value();
        const ClientConfig overrides = ClientConfig::parse("schema.registry.url=https://" + host, "other").value();
        ASSERT_TRUE(confineLogin(profile, config, overrides, ""));
        EXPECT_EQ(config.text("basic.auth.user.info").empty(), host == "staging");
        EXPECT_EQ(profile.secrets.isEmpty(), host == "staging");
    }
}

}  // namespace
}  // namespace brokerscope
