#include "core/codec/encoder.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_reader.h"
#include "core/value/overlay_values.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

bool isSecretIn(const char* message, const std::string& json, const char* path) {
    const auto layout =
        SchemaRegistry::embedded().layout(message, message == std::string_view("ConfigRecord") ? 0 : 1).value();
    return isSecret(
        NodeRef::root(encodeMessage(layout, draftFromJson(layout->spec, json).value().draft)).find(path).value());
}

void expectSecret(const std::string& type, const std::string& name, bool isExpected) {
    const std::string setting = R"("name":")" + name + R"(","value":"v")";
    const std::string resources =
        R"({"resources":[{"resourceType":4},{"resourceType":)" + type + R"(,"configs":[{)" + setting + "}]}]}";
    for (const char* request : {"AlterConfigsRequest", "IncrementalAlterConfigsRequest"}) {
        EXPECT_EQ(isSecretIn(request, resources, "resources[1].configs[0].value"), isExpected)
            << request << ' ' << name;
    }
    EXPECT_EQ(isSecretIn("ConfigRecord", R"({"resourceType":)" + type + ',' + setting + '}', "value"), isExpected)
        << name;
}

TEST(SecretSettings, ABrokerSettingThatIsNotKnownIsASecret) {
    for (const char* name :
         {"bearer.auth.token", "confluent.basic.auth.user.info", "listener.name.x.plugin.node.id", "listener.name.",
          "listener.name.x.plain.sasl.jaas.config", "delegation.token.master.key", "ssl.key.password", ""}) {
        expectSecret("4", name, true);
    }
    for (const char* name : {"log.retention.ms", "leader.replication.throttled.rate", "zookeeper.connect",
                             "listener.name.x.ssl.keystore.location", "listener.name.x.plain.sasl.login.class",
                             "listener.name.x.plain.connections.max.reauth.ms"}) {
        expectSecret("4", name, false);
    }
    expectSecret("2", "vendor.tier.enable", false);
    expectSecret("8", "kafka.server.KafkaApis", false);
}

TEST(SecretSettings, AResponseSaysItselfWhatIsSensitive) {
    const auto response = [](const std::string& isSensitive) {
        return R"({"results":[{"resourceType":4,"configs":[{"name":"vendor.option","value":"v","isSensitive":)" +
               isSensitive + "}]}]}";
    };
    EXPECT_TRUE(isSecretIn("DescribeConfigsResponse", response("true"), "results[0].configs[0].value"));
    EXPECT_FALSE(isSecretIn("DescribeConfigsResponse", response("false"), "results[0].configs[0].value"));
}

}  // namespace
}  // namespace brokerscope
