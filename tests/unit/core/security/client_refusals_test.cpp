#include "core/security/refusals/client_refusals.h"

#include "core/security/sasl_mechanism.h"
#include "core/security/security_error.h"
#include "core/security/security_settings.h"
#include "tests/support/temporary_path.h"

#include <fstream>
#include <gmock/gmock.h>

// Each line here was given to the Java client 4.4.0 or to kcat 1.7.1, with a broker that has such a login.
namespace brokerscope {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using RefusalCases = std::vector<std::pair<std::string, std::string>>;  // what is added to a file, and the warning

std::string refusalsIn(const std::string& text) {
    std::string all;
    for (const ClientRefusal& refusal : clientRefusals(ClientConfig::parse(text, "f").value())) {
        all += refusal.message + ". " + refusal.nextStep + '\n';
    }
    return all;
}

void expectRefusals(const std::string& file, const RefusalCases& cases) {
    for (const auto& [lines, warning] : cases) {
        const std::string found = refusalsIn(file + lines);
        EXPECT_THAT(found, AllOf(HasSubstr(warning), Not(HasSubstr("hunter")))) << lines;
        EXPECT_EQ(std::ranges::count(found, '\n'), warning.empty() ? 0 : 1) << lines << '\n' << found;
    }
}

std::string javaLoginFile(const std::string& options = "username=\"u\" password=\"hunter\";\n") {
    return "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n"
           "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required " +
           options;
}

TEST(ClientRefusals, JaasSyntax) {
    expectRefusals(javaLoginFile("username=u password="),
                   {{"\"hunter\"", "f:3: The Java client refuses a sasl.jaas.config that does not end with \";\""},
                    {"'hunter'; // comment", ""},
                    {"hunter1.b-c_d$e;", ""},
                    {"${env:PASSWORD};", ""},
                    {"1hunter;", "unquoted value of password"},
                    {"-hunter;", "unquoted value of password"},
                    {"hunter@2;", "unquoted value of password"},
                    {"x hunter=1;", "unquoted value of an option"},
                    {"\"hunter\xc3\xa4\";", "ISO-8859-1"},
                    {"\"hunter\xe4\";", ""},
                    {"\"hunter\\u00e4\";", ""}});
}

TEST(ClientRefusals, ValuesAndKeysOfJava) {
    expectRefusals(javaLoginFile(),
                   {{"security.protocol=sasl_plaintext\nsasl.mechanism=PLAIN  \r\nsasl.username=u", ""},
                    {"sasl.mechanism=plain", "f:4: The Java client cannot log in with sasl.mechanism=plain"},
                    {"sasl.mechanism=plain\nsecurity.protocol=PLAINTEXT", ""},
                    {"sasl.mechanism=plain\nsasl.handshake.version=0", ""},
                    {"bootstrap.servers=SASL_PLAINTEXT://a:1 , [::1]:2", ""},
                    {"bootstrap.servers=a", "without a port"},
                    {"bootstrap.servers=a:1 b:1", "separated by spaces"},
                    {"bootstrap.servers=a:1,", "empty entry"},
                    {"metadata.broker.list=a:1", "ignores librdkafka's"},
                    {"isolation.level=READ_COMMITTED", "lower case"},
                    {"sasl.oauthbearer.header.urlencode=TRUE", ""},
                    {"sasl.oauthbearer.header.urlencode=1", "true or false"},
                    {"client.id=C:\\users", "four hex digits"},
                    {"client.id=C:\\\\users\n# C:\\users", ""},
                    {"sasl.jaas.config=PlainLoginModule required;", "without its package"},
                    {"sasl.mechanism=SCRAM-SHA-256", "this login module with that sasl.mechanism"},
                    {"sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required;", "service name"}});
    expectRefusals("\xef\xbb\xbf", {{javaLoginFile(), "security.protocol behind"}, {"#\n" + javaLoginFile(), ""}});
}

TEST(ClientRefusals, Librdkafka) {
    expectRefusals("security.protocol=sasl_plaintext\nsasl.username=u\n  sasl.password= hunter \r\n",
                   {{"sasl.mechanisms=PLAIN\nbootstrap.servers=SASL_PLAINTEXT://a", ""},
                    {"sasl.mechanisms=plain", "f:4: librdkafka cannot log in"},
                    {"sasl.password = hunter", "f:4: kcat refuses a line"},
                    {"! comment", "kcat refuses a line"},
                    {"ssl.protocol=TLSv1.2", "Java's key ssl.protocol"},
                    {"bootstrap.servers=a:1 b:1", "separated by spaces"},
                    {"bootstrap.servers=PLAINTEXT://a:1", "prefix"}});
}

TEST(ClientRefusals, AFileOfEitherClientCountsOnlyIfBothRefuseIt) {
    EXPECT_EQ(refusalsIn("bootstrap.servers=a"), "");
    EXPECT_EQ(refusalsIn("bootstrap.servers = a:1"), "");
    EXPECT_THAT(refusalsIn("bootstrap.servers=a:1 b:1"), AllOf(HasSubstr("Java"), HasSubstr("librdkafka")));
}

TEST(ClientRefusals, Stores) {
    const std::string pem = temporaryPath("refusals.pem").generic_string();
    const std::string jks = temporaryPath("refusals.jks").generic_string();
    std::ofstream(pem) << "-----BEGIN CERTIFICATE-----\n";
    std::ofstream(jks, std::ios::binary) << "\xfe\xed\xfe\xed";
    expectRefusals("security.protocol=SSL\nssl.truststore.location=",
                   {{pem + "\nssl.truststore.type=PEM\nssl.endpoint.identification.algorithm=", ""},
                    {pem, "only with ssl.truststore.type=PEM"},
                    {pem + "\nssl.truststore.type=pem", "only with ssl.truststore.type=PEM"},
                    {pem + "\nssl.truststore.type=PEM\nssl.truststore.password=hunter", "for a PEM store"},
                    {jks + "\nssl.truststore.type=pkcs12", ""},
                    {jks + "\nssl.truststore.type=PEM", "Set the type to JKS"},
                    {jks + "\nssl.endpoint.identification.algorithm=none", "Leave the value empty"},
                    {jks + "\nssl.cipher.suites=ECDHE-RSA-AES128-GCM-SHA256", "OpenSSL's names"},
                    {"~/missing.jks", "does not expand"}});
    expectRefusals("security.protocol=SSL\nssl.ca.location=",
                   {{pem, ""}, {jks, "only PEM"}, {pem + "\nssl.keystore.location=" + jks, "only PKCS#12"}});
    std::filesystem::remove(pem);
    std::filesystem::remove(jks);
}

TEST(ClientRefusals, OfAnApplicationOnlyTheLoginIsChecked) {
    const std::vector<Property> properties =
        parseProperties("bootstrap.servers=a\n" + javaLoginFile("username=u password=p"), PropertySyntax::Java);
    const auto found = clientRefusals(ClientConfig::fromProperties(properties, "application.yml").value());
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found.front().nextStep, "Add the semicolon.");
}

TEST(ClientRefusals, ANoBreakSpaceInJaasIsNamed) {
    const auto config = ClientConfig::parse("sasl.jaas.config=Module\u00a0required;", "f");
    ASSERT_FALSE(config);
    EXPECT_THAT(config.error().text(), HasSubstr("no-break space"));
}

TEST(QuotedValues, AreNamedWhereTheyFail) {
    for (const char* line : {"sasl.jaas.config=\"Module required password='hunter';\"", "security.protocol='SSL'",
                             "sasl.mechanism=\"PLAIN\""}) {
        const auto settings = ClientConfig::parse(javaLoginFile() + line, "f").and_then(securitySettings);
        ASSERT_FALSE(settings) << line;
        EXPECT_THAT(settings.error().text(),
                    AllOf(HasSubstr("f:4: "), HasSubstr("has quotes around its value"), Not(HasSubstr("hunter"))));
    }
}

TEST(QuotedValues, APasswordKeepsThemUntilItIsRefused) {
    const std::string file =
        "security.protocol=SASL_PLAINTEXT\nsasl.mechanisms=PLAIN\nsasl.username=u\nsasl.password=\"hunter\"";
    EXPECT_EQ(ClientConfig::parse(file, "f").value().text("sasl.password"), "\"hunter\"");
    EXPECT_EQ(refusalsIn(file), "");
    for (const Error& error :
         {plainMechanism("u", "\"hunter\"")->explainRefusal("no"), wrongStorePassword("store", "'hunter'").error()}) {
        EXPECT_THAT(error.text(), AllOf(HasSubstr("password begins and ends with a quote"), Not(HasSubstr("hunter"))));
    }
    EXPECT_THAT(plainMechanism("u", "\"hunter")->explainRefusal("no").text(), Not(HasSubstr("quote")));
}

}  // namespace
}  // namespace brokerscope
