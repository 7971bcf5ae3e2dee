#include "core/security/client_config.h"

#include "core/security/security_settings.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

std::string valueIn(std::string_view text, std::string_view key) {
    return ClientConfig::parse(text, "f").value().text(key, "(absent)");
}

std::string configError(std::string_view text) {
    const auto settings = ClientConfig::parse(text, "f").and_then(securitySettings);
    return settings ? "no error" : settings.error().text();
}

TEST(ClientConfig, JavaSyntax) {
    for (const char* text :
         {"client.id=a b", "client.id : a b  \r\n", "  client.id a b", "client.id=x\rclient.id=a\\ b",
          "# c \\\nclient.id=a \\\n    b", "\ufeffclient.id=\\u0061 b"}) {
        EXPECT_EQ(valueIn(text, "client.id"), "a b") << text;
    }
    EXPECT_EQ(valueIn("client.id=\"a\"", "client.id"), "\"a\"");
    EXPECT_EQ(valueIn("client.id=a\\\\\nx=y", "client.id"), "a\\");
    EXPECT_EQ(valueIn("!client.id=a", "client.id"), "(absent)");
}

TEST(ClientConfig, Encodings) {
    for (const char* text : {"client.id=\xf6", "client.id=ö", "client.id=\\u00f6"}) {
        EXPECT_EQ(valueIn(text, "client.id"), "ö");
    }
    EXPECT_EQ(valueIn("client.id=\\ud83d\\ude00", "client.id"), "😀");
    std::string utf16 = "\xff\xfe";
    for (const char c : std::string_view("client.id=a")) {
        utf16 += {c, '\0'};
    }
    EXPECT_EQ(valueIn(utf16, "client.id"), "a");
}

TEST(ClientConfig, LibrdkafkaHasNoEscapes) {
    EXPECT_EQ(valueIn("sasl.password=a\\tb=c\\\nsasl.mechanisms=PLAIN", "sasl.password"), "a\\tb=c\\");
    EXPECT_EQ(valueIn("sasl.password=a\\\nsasl.mechanisms=PLAIN", "sasl.mechanism"), "PLAIN");
    EXPECT_EQ(valueIn("ssl.ca.location=C:\\certs\\new.pem", "ssl.truststore.location"), "C:\\certs\\new.pem");
    EXPECT_EQ(valueIn("sasl.username: a", "sasl.username"), "a");
}

TEST(ClientConfig, JavaSyntaxWithLibrdkafkaKeysLosesNothing) {
    const char* text = "security.protocol: SSL\nssl.ca.pem=a \\\n b";
    EXPECT_EQ(valueIn(text, "security.protocol"), "SSL");
    EXPECT_EQ(valueIn(text, "ssl.truststore.certificates"), "a b");
}

TEST(ClientConfig, AnOverrideReplacesAStoreInEitherForm) {
    auto config = ClientConfig::parse("ssl.ca.pem=a", "f").value();
    config.merge(ClientConfig::parse("ssl.ca.location=b", "g").value());
    EXPECT_EQ(config.find("ssl.truststore.certificates"), nullptr);
}

TEST(ClientConfig, JaasIsUnescapedASecondTime) {
    const auto password = [](const std::string& options) {
        return valueIn("sasl.jaas.config=M REQUIRED " + options, "sasl.password");
    };
    EXPECT_EQ(password(R"(password="a\\"b\\\\c";)"), R"(a"b\c)");
    EXPECT_EQ(password(R"(username="u"password='x;y=z' ;)"), "x;y=z");
    EXPECT_EQ(password(R"(/* old */ password=word;)"), "word");
    EXPECT_EQ(password(R"(password="\\101\\n//";)"), "A\n//");
    EXPECT_EQ(password(R"(username="$ConnectionString" password="Endpoint=sb://n/;Key=k=";)"),
              "Endpoint=sb://n/;Key=k=");
    EXPECT_EQ(valueIn(R"(sasl.jaas.config=M required extension_a="1" extension_b="2";)", "sasl.oauthbearer.extensions"),
              "a=1,b=2");
}

TEST(ClientConfig, AnErrorHasThePlaceAndNoSecret) {
    const std::string error = configError("\n\nsasl.jaas.config=M required password=\"hunter2;");
    EXPECT_THAT(error, HasSubstr("f:3: sasl.jaas.config: expected a value with its closing quote"));
    EXPECT_THAT(error, ::testing::Not(HasSubstr("hunter2")));
}

TEST(ClientConfig, WhatCannotBeHonouredIsAnErrorWhereItIsInUse) {
    EXPECT_EQ(configError("acks=all\nssl.crl.location=x\nsasl.foo=1"), "no error");
    EXPECT_EQ(configError("security.protocol=ssl\nssl.keymanager.algorithm=PKIX\nsasl.foo=1"), "no error");
    EXPECT_THAT(configError("security.protocol=SSL\nssl.crl.location=x"), HasSubstr("f:2: ssl.crl.location is not"));
    EXPECT_THAT(configError("security.protocol=SSL\nssl.keystore.type=PKCS11"), HasSubstr("ssl.keystore.type"));
    EXPECT_THAT(configError("security.protocl=SSL"), HasSubstr("security.protocl"));
    EXPECT_THAT(configError("security.protocol=TLS"), HasSubstr("\"SASL_SSL\""));
    EXPECT_THAT(configError("config.providers=file\nssl.key.password=${file:/x:y}"), HasSubstr("config.providers"));
    const std::string sasl = "security.protocol=SASL_SSL\n";
    EXPECT_THAT(configError(sasl + "sasl.jaas.config=M required awsRoleArn=\"r\";"), HasSubstr("option awsRoleArn"));
    EXPECT_THAT(configError(sasl + "sasl.login.callback.handler.class=my.Own"), HasSubstr("my.Own"));
    EXPECT_THAT(configError(sasl + "sasl.username=u\nsasl.password=p"), HasSubstr("sasl.mechanism is missing"));
    EXPECT_THAT(configError(sasl + "sasl.mechanism=PLAIN\nsasl.username=u"), HasSubstr("sasl.password is missing"));
}

TEST(ClientConfig, ChecksAreOnUnlessTurnedOff) {
    const auto tls = [](const std::string& line) {
        return ClientConfig::parse("security.protocol=SSL\n" + line, "f")
            .and_then(securitySettings)
            .value()
            .tls.value();
    };
    EXPECT_TRUE(tls("").verifyCertificate && tls("").verifyHostName);
    EXPECT_FALSE(tls("ssl.endpoint.identification.algorithm=").verifyHostName);
    EXPECT_FALSE(tls("ssl.endpoint.identification.algorithm=none").verifyHostName);
    EXPECT_FALSE(tls("enable.ssl.certificate.verification=false").verifyCertificate);
}

TEST(ClientConfig, KcatDropsBackslashesBeforeSeparators) {
    EXPECT_EQ(valueIn(R"(sasl.password=a\=b\:c\\d\#f\\=g)", "sasl.password"), R"(a=b:c\\d\#f=g)");
}

TEST(ClientConfig, KeepsTheIsolationLevel) {
    EXPECT_EQ(valueIn("isolation.level=read_committed", "isolation.level"), "read_committed");
    EXPECT_TRUE(ClientConfig::isSupported("isolation.level"));
    EXPECT_FALSE(ClientConfig::isSecret("isolation.level"));
}

TEST(ClientConfig, AnOAuthPropertyOverridesItsJaasOptionInTheSameSourceOnly) {
    const std::string property = "sasl.oauthbearer.client.credentials.client.id=alice\n";
    const std::string jaas = "sasl.jaas.config=M required clientId=admin;\n";
    for (const std::string& text : {property + jaas, jaas + property}) {
        auto config = ClientConfig::parse(text, "f").value();
        EXPECT_EQ(config.text("sasl.oauthbearer.client.id"), "alice");
        EXPECT_THAT(config.warnings(), ::testing::Contains(HasSubstr("option clientId is overridden by f:")));
        config.merge(ClientConfig::parse(jaas, "g").value());
        EXPECT_EQ(config.text("sasl.oauthbearer.client.id"), "admin");
    }
}

TEST(ClientConfig, AKeytabThatJavaWouldNotUseDoesNotLogIn) {
    const std::string keytab = "sasl.jaas.config=M required useKeyTab=true keyTab=k principal=admin;\n";
    const std::string cache = "sasl.jaas.config=M required useTicketCache=true useKeyTab=false keyTab=k;\n";
    EXPECT_EQ(valueIn(keytab, "sasl.kerberos.keytab"), "k");
    EXPECT_EQ(valueIn(keytab + cache, "sasl.kerberos.keytab"), "(absent)");
    auto config = ClientConfig::parse(keytab, "f").value();
    config.merge(ClientConfig::parse(cache, "g").value());
    EXPECT_TRUE(config.entries().empty());
}

TEST(ClientConfig, AnUnsecuredSubjectConflictsWithAnEndpointThatIsNotSelected) {
    const std::string text = "security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n"
                             "sasl.oauthbearer.config=principal=bob\nsasl.oauthbearer.token.endpoint.url=file:/t\n";
    EXPECT_THAT(configError(text), HasSubstr("option principal conflicts with"));
    EXPECT_EQ(configError(text + "sasl.oauthbearer.method=oidc"), "no error");
}

TEST(ClientConfig, OnlyTheUserSetsCommands) {
    auto config =
        ClientConfig::parse("client.id=a\nsasl.oauthbearer.token.command=x\nsasl.kerberos.kinit.cmd=y", "f").value();
    EXPECT_EQ(config.entries().size(), 1U);
    EXPECT_EQ(config.warnings().size(), 2U);
    ASSERT_TRUE(config.set("sasl.oauthbearer.token.command", "x", "-X"));
    EXPECT_EQ(config.text("sasl.oauthbearer.token.command"), "x");
}

}  // namespace
}  // namespace brokerscope
