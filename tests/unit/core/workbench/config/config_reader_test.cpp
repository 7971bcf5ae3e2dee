#include "core/workbench/config/config_reader.h"

#include "core/security/security_settings.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/connecting/config_import.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>
#include <QTemporaryDir>

#include <fmt/ranges.h>
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

// "ADDRESS PROTOCOL USER:PASSWORD", "? KEY [CHOICES] PROBLEM", or "! ERROR".
std::string readingOf(std::string_view text, const ConfigAnswers& answers = {}) {
    const auto reading = readConfigText(text, "f", {}, answers);
    if (reading && reading->question) {
        const ConfigQuestion& question = *reading->question;
        return fmt::format("? {} [{}] {}", question.key, fmt::join(question.choices, " "), question.problem);
    }
    const auto config = reading.and_then([](const ConfigReading& one) { return one.config.resolved(); });
    if (!config) {
        return "! " + config.error().text();
    }
    return fmt::format("{} {} {}:{}", config->text("bootstrap.servers"), config->text("security.protocol"),
                       config->text("sasl.username"), config->text("sasl.password"));
}

std::string withJaas(std::string text) {
    return text.replace(text.find("JAAS;"), 4,
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username='u' password='p'");
}

auto setVariable(const char* name, const char* value) {
    qputenv(name, value);
    return qScopeGuard([name] { qunsetenv(name); });
}

QString writeConfig(const QTemporaryDir& folder, const char* name, const std::string& text) {
    QFile file(folder.filePath(QLatin1String(name)));
    QDir().mkpath(QFileInfo(file).path());
    EXPECT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(QByteArray::fromStdString(text));
    return file.fileName();
}

const std::vector<std::string> kFormsOfOneLogin{
    withJaas("server.port=80\nspring.kafka.bootstrap-servers=b:1\nspring.kafka.security.protocol=SASL_SSL\n"
             "spring.kafka.properties[sasl.mechanism]=PLAIN\nspring.kafka.properties.sasl.jaas.config=JAAS;\n"
             "server.ssl.key-store=web.p12\nspring.security.user.password=other\n"),
    withJaas(
        "spring:\n  kafka:\n    bootstrapServers:\n    - b:1\n    security: {protocol: SASL_SSL}\n    properties:\n"
        "      \"[sasl.mechanism]\": PLAIN  # comment\n      sasl:\n        jaas:\n          config: >\n"
        "            JAAS;\n  application:\n    name: @project.name@\n"),
    std::string(
        "spring:\n  kafka:\n    bootstrap-servers: b:1\n    security.protocol: SASL_SSL\n    "
        "properties.sasl.mechanism: "
        "PLAIN\n"
        "    jaas:\n      enabled: true\n      login-module: x.security.plain.PlainLoginModule\n      options:\n"
        "        username: u\n        password: p\n"),
    withJaas("spring.kafka.bootstrap-servers=other:1\nspring.cloud.stream.kafka.binder.brokers=b:1\n"
             "spring.cloud.stream.kafka.binder.configuration.security.protocol=SASL_SSL\n"
             "spring.cloud.stream.kafka.binder.configuration.sasl.mechanism=PLAIN\n"
             "spring.cloud.stream.kafka.binder.configuration.sasl.jaas.config=JAAS;\n"),
    withJaas("%prod.kafka.bootstrap.servers=b:1\nkafka.security.protocol=SSL\nkafka.sasl.mechanism=PLAIN\n"
             "%prod.mp.messaging.incoming.security-events.security.protocol=SASL_SSL\n"
             "%prod.mp.messaging.connector.smallrye-kafka.sasl.jaas.config=JAAS;\nkafka.sasl.mechanism=PLAIN\n"
             "%prod.mp.messaging.incoming.security-events.topic=t\n%prod.kafka.security.protocol=SASL_SSL\n"
             "kafka.security.protocol=\n"),
    std::string("# comment\nexport KAFKA_BROKERS=\"b:1\"\r\nKAFKA_SECURITY_PROTOCOL=SASL_SSL # "
                "comment\nKAFKA_SASL_MECHANISM='PLAIN'\n"
                "KAFKA_USERNAME=u\nSECRET=p\nKAFKA_PASSWORD=$SECRET\nKAFKA_SSL_CA_LOCATION=\nDB_PASSWORD=other\n"),
    withJaas("SPRING_KAFKA_BOOTSTRAPSERVERS=b:1\nSPRING_KAFKA_SECURITY_PROTOCOL=SASL_SSL\n"
             "SPRING_KAFKA_PROPERTIES_SASL_MECHANISM=PLAIN\nSPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG=\"JAAS;\"\n"),
    std::string("// comment\n{\n\t\"bootstrap.servers\":[\"b:1\"], \"security.protocol\":\"SASL_SSL\", "
                "\"sasl.mechanism\":\"PLAIN\",\n"
                "\t\"sasl\": {\"username\":\"u\",\"password\":\"\\u0070\"},\n}\n"),
    std::string(
        "x-kafka: &login\n  KAFKA_SECURITY_PROTOCOL: SASL_SSL\n  KAFKA_SASL_MECHANISM: PLAIN\n  KAFKA_SASL_USERNAME: "
        "other\n"
        "services:\n  app:\n    environment:\n      KAFKA_SASL_USERNAME: u\n      <<: *login\n"
        "      KAFKA_SASL_PASSWORD: ${UNSET_BY_TEST:-p}\n      KAFKA_BOOTSTRAP_SERVERS: b:1\n"
        "  tool:\n    environment:\n      - KAFKA_BOOTSTRAP_SERVERS=app:9092\n"),
    std::string("shop:\n  events:\n    props:\n      bootstrap.servers: b:1\n      security.protocol: SASL_SSL\n"
                "      sasl.mechanism: PLAIN\n      sasl.username: u\n      sasl.password: p\n"),
};

TEST(ConfigReader, EveryFormGivesTheSameLogin) {
    for (const std::string& text : kFormsOfOneLogin) {
        EXPECT_EQ(readingOf(text), "b:1 SASL_SSL u:p") << text;
        EXPECT_TRUE(isConfigText(text)) << text;
        std::string fenced = "```yaml\n" + text + "```\n";
        std::ranges::replace(fenced, '\n', '\r');
        EXPECT_EQ(readingOf(fenced), "b:1 SASL_SSL u:p") << text;
    }
    EXPECT_EQ(readingOf(R"({"sasl.username":"\ud83d\ude00","security.protocol":"SSL"})"), " SSL \xf0\x9f\x98\x80:");
}

TEST(ConfigReader, KafkasOwnFilesAreTakenAsTheyAreWritten) {
    const auto variable = setVariable("secret", "other");
    EXPECT_EQ(
        readingOf("bootstrap.servers: b:1\nsecurity.protocol: SASL_SSL\nsasl.username: 'u\nsasl.password: a${secret}\n"
                  "kafka.security.protocol=PLAINTEXT\nbasic.auth.user.info={{ KEY }}\n"),
        "b:1 SASL_SSL 'u:a${secret}");
    EXPECT_EQ(readingOf("bootstrap.servers=b:1\nkafka.bootstrap.servers=c:1\nproducer.security.protocol=SSL\n"),
              "b:1  :");
}

TEST(ConfigReader, SpringsPrecedenceDoesNotDependOnTheOrder) {
    const std::string client = "spring.kafka.consumer.security.protocol=SASL_SSL\n"
                               "spring.kafka.consumer.properties.security.protocol=SASL_PLAINTEXT\n";
    const std::string common =
        "spring.kafka.security.protocol=SSL\nspring.kafka.properties.security.protocol=PLAINTEXT\n"
        "spring.kafka.bootstrap-servers[0]=a:1\nspring.kafka.bootstrap-servers[1]=b:1\n"
        "spring.kafka.properties.bootstrap.servers=other:1\n";
    EXPECT_EQ(readingOf(common), "a:1,b:1 SSL :");
    EXPECT_THAT(readingOf(client + common), HasSubstr("? config.profile [default consumer]"));
    EXPECT_EQ(readingOf(client + common, {{kConfigProfileKey, "consumer"}}), "a:1,b:1 SASL_SSL :");
    EXPECT_THAT(readingOf("spring.kafka.bootstrap-servers=a:1\nspring.kafka.security.protocol=PLAINTEXT\n"
                          "spring.kafka.properties.security.protocol=SSL\n"),
                HasSubstr("? security.protocol"));
}

TEST(ConfigReader, VariablesAreReadAsShellsAndIdesWriteThem) {
    const std::vector<std::pair<std::string, std::string>> variables{{"KAFKA_BOOTSTRAP_SERVERS", "b:1"},
                                                                     {"KAFKA_SECURITY_PROTOCOL", "SASL_SSL"},
                                                                     {"KAFKA_SASL_MECHANISM", "PLAIN"},
                                                                     {"KAFKA_SASL_USERNAME", "u"},
                                                                     {"KAFKA_SASL_PASSWORD", "p"}};
    for (const char* form : {"{}={};", "{}={} ", "export {}='{}'; ", "set {}={}\r\n", "SET \"{}={}\"\r\n",
                             "$env:{} = \"{}\"\r\n", "$Env:{}='{}'; ", "set {}={}&& ", "-e {}={} \\\n"}) {
        std::string text;
        for (const auto& [name, value] : variables) {
            text += fmt::format(fmt::runtime(form), name, value);
        }
        text.erase(text.find_last_not_of(" &\\\n") + 1);
        EXPECT_EQ(readingOf(text), "b:1 SASL_SSL u:p") << text;
        EXPECT_TRUE(isConfigText(text)) << text;
    }
}

TEST(ConfigReader, AFinalSemicolonSeparatesOnlyInAListOrAScript) {
    const std::string login = "KAFKA_SECURITY_PROTOCOL=SASL_SSL;KAFKA_SASL_MECHANISM=PLAIN;KAFKA_SASL_USERNAME=u";
    for (const char* last :
         {";KAFKA_SASL_PASSWORD=p;", ";KAFKA_SASL_PASSWORD=p; \n", "\nexport KAFKA_SASL_PASSWORD=p;",
          ";KAFKA_SASL_JAAS_CONFIG=M required password='p';", ";KAFKA_SASL_JAAS_CONFIG=M required password='p';;",
          ";KAFKA_SASL_JAAS_CONFIG=M required password='p';KAFKA_CLIENT_ID=c;"}) {
        EXPECT_EQ(readingOf(login + last), " SASL_SSL u:p") << last;
    }
    for (const char* last : {"\nKAFKA_SASL_PASSWORD=p;", ";KAFKA_SASL_PASSWORD='p;';"}) {
        EXPECT_EQ(readingOf(login + last), " SASL_SSL u:p;") << last;
    }
}

TEST(ConfigReader, ACommandThatIsNotRunIsNotReplacedByOtherCredentials) {
    for (const std::string prefix : {"", "kafka."}) {
        const std::string text = fmt::format("{0}security.protocol=SASL_SSL\n{0}sasl.mechanism=AWS_MSK_IAM\n"
                                             "{0}sasl.aws.credentials.command=x\n",
                                             prefix);
        EXPECT_THAT(readingOf(text), StartsWith("? sasl.aws.credentials.command [] f:3"));
        EXPECT_EQ(readingOf(text, {{"sasl.aws.credentials.command", "x"}}), " SASL_SSL :");
    }
}

TEST(ConfigReader, ADollarIsAReferenceOnlyWhereTheShellTakesItAsOne) {
    const std::string login = "KAFKA_SECURITY_PROTOCOL=SASL_SSL\nKAFKA_SASL_MECHANISM=PLAIN\nKAFKA_SASL_USERNAME=u\n";
    EXPECT_EQ(readingOf(login + "BY_TEST_HOST=b\nBY_TEST=$BY_TEST_HOST:1\nKAFKA_BROKERS=${BY_TEST}\n"
                                "KAFKA_SASL_PASSWORD='a${b}c'\n"),
              "b:1 SASL_SSL u:a${b}c");
    EXPECT_EQ(readingOf("services:\n  app:\n    environment:\n      KAFKA_BROKERS: b:1\n"
                        "      KAFKA_SECURITY_PROTOCOL: SASL_SSL\n      KAFKA_SASL_MECHANISM: PLAIN\n"
                        "      KAFKA_SASL_USERNAME: u\n      KAFKA_SASL_PASSWORD: a$${b}c\n"),
              "b:1 SASL_SSL u:a${b}c");
    EXPECT_EQ(readingOf("app.broker.host=b\napp.broker=${app.broker.host}:1\n"
                        "spring.kafka.bootstrap-servers=${app.broker:other:1}\n"),
              "b:1  :");
    EXPECT_THAT(readingOf("KAFKA_BROKERS=kafka://u:made-up@b:1\n"),
                AllOf(HasSubstr("? bootstrap.servers"), Not(HasSubstr("made-up"))));
}

TEST(ConfigReader, SwitchesForTlsAndSaslBecomeTheProtocol) {
    const std::string sasl =
        "kafka:\n  brokers: [\"b:1\"]\n  sasl: {enabled: true, mechanism: PLAIN, username: u, password: p}\n";
    EXPECT_EQ(readingOf(sasl + "  tls: {enabled: true}\n"), "b:1 SASL_SSL u:p");
    EXPECT_THAT(readingOf(sasl), HasSubstr("? security.protocol"));
    EXPECT_EQ(readingOf("KAFKA_BROKERS=b:1\nKAFKA_TLS_ENABLED=true\n"), "b:1 SSL :");
}

TEST(ConfigReader, QuarkusProfilesOverrideInTheOrderOfTheirActivation) {
    const std::string text = "kafka.bootstrap.servers=base:1\n%eu.kafka.bootstrap.servers=eu:1\n"
                             "%prod.kafka.bootstrap.servers=prod:1\n";
    EXPECT_EQ(readingOf(text, {{kConfigProfileKey, "prod,eu"}}), "eu:1  :");
    EXPECT_EQ(readingOf(text, {{kConfigProfileKey, "eu,prod"}}), "prod:1  :");
    EXPECT_EQ(readingOf(text + "quarkus.http.port=80\n", {{kConfigProfileKey, "dev"}}), "base:1  :");
    EXPECT_EQ(readingOf(text + "quarkus.config.profile.parent=prod\n", {{kConfigProfileKey, "eu"}}), "eu:1  :");
}

TEST(ConfigReader, WhatIsNotUnderstoodIsAQuestion) {
    const std::string parentheses = "spring.kafka.bootstrap-servers: a:1\nspring.profiles.active: x\n---\n"
                                    "spring.config.activate.on-profile: (x | y) & !z\n"
                                    "spring.kafka.bootstrap-servers: b:1\n";
    EXPECT_THAT(readingOf(parentheses), AllOf(HasSubstr("? bootstrap.servers"), HasSubstr("parentheses")));
    EXPECT_THAT(readingOf(parentheses, {{"bootstrap.servers", "c:1"}}), HasSubstr("? security.protocol"));
    const std::string complete = "spring.kafka.bootstrap-servers=a:1\nspring.kafka.security.protocol=SSL\n";
    for (const char* line : {"spring.config.import=other.yml", "spring.config.import=configserver:http://u:hunter2@h",
                             "quarkus.config.locations=other.properties", "spring.profiles.include=${UNSET_BY_TEST}"}) {
        EXPECT_THAT(readingOf(complete + line), AllOf(StartsWith("? bootstrap.servers"), Not(HasSubstr("hunter2"))));
        EXPECT_EQ(readingOf(complete + line, {{"bootstrap.servers", "c:1"}, {"security.protocol", "SSL"}}),
                  "a:1 SSL :");
    }
}

TEST(ConfigReader, AVariableThatWouldOverrideTheFileIsAQuestion) {
    const auto variable = setVariable("SPRING_KAFKA_BOOTSTRAP_SERVERS", "b:1");
    EXPECT_THAT(readingOf("spring.kafka.bootstrap-servers=a:1"),
                HasSubstr("SPRING_KAFKA_BOOTSTRAP_SERVERS may override"));
    EXPECT_EQ(readingOf("spring.kafka.bootstrap-servers=${SPRING_KAFKA_BOOTSTRAP_SERVERS:a:1}"), "b:1  :");
}

TEST(ConfigReader, ADocumentForAPlatformNeedsItsProfileToo) {
    const std::string text =
        "spring.profiles.active=prod\nspring.kafka.bootstrap-servers=a:1\n#---\n"
        "spring.config.activate.on-profile=qa,prod\n"
        "spring.config.activate.on-cloud-platform=kubernetes\nspring.kafka.bootstrap-servers=b:1\n";
    EXPECT_EQ(readingOf(text), "a:1  :");
    EXPECT_EQ(readingOf(text, {{kConfigProfileKey, "kubernetes"}}), "a:1  :");
    EXPECT_EQ(readingOf(text, {{kConfigProfileKey, "prod,kubernetes"}}), "b:1  :");
    EXPECT_EQ(readingOf("spring.main.cloud-platform=kubernetes\n" + text), "b:1  :");
}

class ConfigFolder : public ::testing::Test {
protected:
    void write(const char* name, const std::string& text) { writeConfig(m_folder, name, text); }
    // "ADDRESS PROTOCOL WARNINGS", or "? KEY".
    std::string read(const char* name, const ConfigAnswers& answers = {}) const {
        const ConfigReading reading =
            readConfigFile(m_folder.filePath(QLatin1String(name)).toStdString(), answers).value();
        if (reading.question) {
            return "? " + reading.question->key;
        }
        const ClientConfig config = reading.config.resolved().value();
        return fmt::format("{} {} {}", config.text("bootstrap.servers"), config.text("security.protocol"),
                           fmt::join(reading.config.warnings(), "; "));
    }

    QString path(const char* name) const { return m_folder.filePath(QLatin1String(name)); }

private:
    QTemporaryDir m_folder;
};

TEST_F(ConfigFolder, AnImportOverridesTheDocumentThatNamesIt) {
    write("application.yml", "spring:\n  config.import: [optional:file:kafka.yml, optional:file:absent.yml]\n"
                             "  kafka: {bootstrap-servers: base:1, security.protocol: PLAINTEXT}\n---\n"
                             "spring.config.activate.on-profile: prod\nspring.config.import: more/prod.properties\n");
    write("kafka.yml", "spring.kafka.bootstrap-servers: kafka:1\n");
    write("more/prod.properties", "spring.config.import=tls.yml\nspring.kafka.bootstrap-servers=prod:1\n");
    write("more/tls.yml", "spring.kafka.security.protocol: SSL\nspring.config.import: prod.properties\n");
    EXPECT_THAT(read("application.yml", {{kConfigProfileKey, "default"}}),
                AllOf(StartsWith("kafka:1 PLAINTEXT"), HasSubstr("kafka.yml")));
    EXPECT_THAT(read("application.yml", {{kConfigProfileKey, "prod"}}), StartsWith("prod:1 SSL"));
    write("kafka-prod.yml", "spring.kafka.bootstrap-servers: other:1\n");
    EXPECT_EQ(read("application.yml", {{kConfigProfileKey, "prod"}}), "? bootstrap.servers");
}

TEST_F(ConfigFolder, AnImportedDotEnvFillsPlaceholders) {
    const std::string text = "spring.config.import=optional:file:.env[.properties]\n"
                             "spring.kafka.bootstrap-servers=${BY_TEST:base:1}\n"
                             "spring.kafka.security.protocol=${BY_TEST_PROTOCOL:PLAINTEXT}\n";
    for (const std::string folder : {"plain/", "project/src/main/resources/"}) {
        const std::string name = folder + "application.properties";
        const std::string variables = folder.substr(0, folder.find('/')) + "/.env";
        write(name.c_str(), text);
        write(variables.c_str(), "BY_TEST=file:1\nBY_TEST_PROTOCOL=SSL\nKAFKA_PASSWORD=of-another-client\n");
        EXPECT_THAT(read(name.c_str()), StartsWith("file:1 SSL"));
        write(variables.c_str(), "SPRING_KAFKA_BOOTSTRAP_SERVERS=file:1\n");
        EXPECT_EQ(read(name.c_str()), "? bootstrap.servers");
    }
}

TEST_F(ConfigFolder, AnImportThatIsNotReadIsAQuestion) {
    write("damaged.yml", "a: [\n");
    write("large.yml", std::string(300'000, '#'));
    for (int depth = 0; depth < 10; ++depth) {
        write(fmt::format("{}.yml", depth).c_str(), fmt::format("spring.config.import: optional:{}.yml\n", depth + 1));
    }
    std::string many;
    for (int count = 0; count < 70; ++count) {
        many += "9.yml,";
    }
    for (const std::string& location :
         std::vector<std::string>{"absent.yml", "optional:classpath:absent.yml", "optional:configtree:/run/secrets/",
                                  "optional:file:${user.home}/a.yml", "damaged.yml", "large.yml", "0.yml", many}) {
        write("application.properties", "spring.kafka.bootstrap-servers=a:1\nspring.kafka.security.protocol=SSL\n"
                                        "spring.config.import=" +
                                            location);
        EXPECT_EQ(read("application.properties"), "? bootstrap.servers") << location;
    }
}

TEST_F(ConfigFolder, TheActiveProfilesAreExpandedLikeAnyValue) {
    write("application-prod.properties", "spring.kafka.bootstrap-servers=prod:1\n");
    const auto readWith = [this](const std::string& active) {
        write("application.properties",
              "stage=prod\nspring.kafka.bootstrap-servers=base:1\nspring.profiles.active=" + active);
        return read("application.properties");
    };
    EXPECT_THAT(readWith("${UNSET_BY_TEST:prod},cloud"), StartsWith("prod:1 "));
    EXPECT_THAT(readWith("${stage:dev}"), StartsWith("prod:1 "));
    EXPECT_EQ(readWith("@activatedProperties@"), "? config.profile");
    EXPECT_EQ(readWith("${BY_TEST}"), "? config.profile");
    const auto variable = setVariable("BY_TEST", "prod");
    EXPECT_THAT(readWith("cloud,${BY_TEST}"), StartsWith("prod:1 "));
}

TEST_F(ConfigFolder, TheConfigFolderAndFilesOutsideTheJarOverride) {
    write("src/main/resources/application.yml", "spring.profiles.active: prod\nspring.kafka.security.protocol: SSL\n");
    write("src/main/resources/application-prod.yml", "spring.kafka.bootstrap-servers: packaged:1\n");
    EXPECT_THAT(read("src/main/resources/application.yml"), StartsWith("packaged:1 SSL"));
    write("application.properties", "spring.kafka.bootstrap-servers=outside:1\n");
    EXPECT_THAT(read("application.properties"), StartsWith("outside:1 SSL"));
    write("config/application.yml", "spring.kafka.bootstrap-servers: config:1\n");
    for (const char* name :
         {"src/main/resources/application.yml", "application.properties", "config/application.yml"}) {
        EXPECT_THAT(read(name), StartsWith("config:1 SSL")) << name;
    }
    write("config/kafka/application.yml", "spring.kafka.bootstrap-servers: deeper:1\n");
    EXPECT_EQ(read("application.properties"), "? bootstrap.servers");
}

TEST_F(ConfigFolder, QuarkusPrefersYamlAndAlwaysHasAProfile) {
    write("application.properties", "quarkus.application.name=a\nkafka.bootstrap.servers=properties:1\n");
    write("application.yaml", "kafka:\n  bootstrap:\n    servers: yaml:1\n");
    EXPECT_THAT(read("application.properties"), StartsWith("yaml:1 "));
    write("application.yaml", "other: 1\n");
    write("application-prod.properties", "kafka.bootstrap.servers=prod:1\n");
    EXPECT_EQ(read("application.properties"), "? config.profile");
    EXPECT_THAT(read("application.properties", {{kConfigProfileKey, "prod"}}), StartsWith("prod:1 "));
    write(".env", "KAFKA_BOOTSTRAP_SERVERS=variable:1\n");
    EXPECT_EQ(read("application.properties", {{kConfigProfileKey, "prod"}}), "? bootstrap.servers");
}

TEST_F(ConfigFolder, OtherComposeFilesAreAQuestion) {
    write("compose.yaml", "services:\n  app:\n    environment:\n      KAFKA_BROKERS: a:1\n");
    write(".env", "COMPOSE_FILE=compose.yaml:compose.prod.yaml\n");
    EXPECT_EQ(read("compose.yaml"), "? bootstrap.servers");
    write(".env", "COMPOSE_FILE=compose.yaml\n");
    EXPECT_THAT(read("compose.yaml"), StartsWith("a:1 "));
}

class SavedProfile : public ConfigFolder {
protected:
    void SetUp() override {
        activate("dev");
        writeStage("dev", "dev:1");
        writeStage("prod", "prod:1");
    }

    void activate(const std::string& profiles) {
        write("application.yml", "spring.kafka:\n  security.protocol: SASL_SSL\n  properties.sasl.mechanism: PLAIN\n"
                                 "spring.profiles.active: " +
                                     profiles);
    }
    void writeStage(const std::string& stage, const std::string& address) {
        write(fmt::format("application-{}.properties", stage).c_str(),
              fmt::format("spring.kafka.bootstrap-servers={}\nspring.kafka.properties.sasl.jaas.config="
                          "M required username='u' password='{}';\n",
                          address, stage));
    }
    // "ADDRESS PASSWORD", or the error.
    static std::string loginOf(const Profile& profile) {
        const auto settings = profile.clusterSettings();
        return settings ? settings->bootstrap.front().toString() + ' ' + securityOf(*settings).sasl.value().password
                        : settings.error().text();
    }
};

TEST_F(SavedProfile, KeepsTheProfileThatWasActiveAtTheImport) {
    activate("dev,without-settings");
    const Profile profile = importConfig({}, {.path = path("application.yml")}).value().profile;
    EXPECT_EQ(profile.properties.value(QLatin1String(kConfigProfileKey)), u"dev");
    activate("prod");
    EXPECT_EQ(loginOf(profile), "dev:1 dev");
    const auto variable = setVariable("SPRING_PROFILES_ACTIVE", "prod");
    EXPECT_EQ(loginOf(profile), "dev:1 dev");
}

TEST_F(SavedProfile, OfAProfilesOwnFileKeepsThatFile) {
    const Profile profile = importConfig({}, {.path = path("application-prod.properties")}).value().profile;
    activate("prod");
    EXPECT_EQ(loginOf(profile), "prod:1 prod");
}

TEST_F(SavedProfile, WithoutASelectionTakesTheOneThatHasItsAddress) {
    Profile profile;
    profile.config = path("application.yml");
    profile.bootstrap = QStringLiteral("dev:1");
    EXPECT_EQ(loginOf(profile), "dev:1 dev");
    activate("prod");
    EXPECT_EQ(loginOf(profile), "dev:1 dev");
    writeStage("qa", "dev:1");
    EXPECT_THAT(loginOf(profile), HasSubstr("does not identify one"));
    profile.bootstrap = QStringLiteral("tunnel:1");
    EXPECT_THAT(loginOf(profile), HasSubstr("does not identify one"));
}

TEST_F(SavedProfile, IsRefusedOnceItsFileHasAnotherAddress) {
    const std::string login = "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.username=u\nsasl.password=";
    write("client.properties", login + "dev\nbootstrap.servers=dev:1");
    Profile profile = importConfig({}, {.path = path("client.properties")}).value().profile;
    profile.bootstrap = QStringLiteral("tunnel:1");
    write("client.properties", login + "new\nbootstrap.servers=dev:2,DEV:1");
    EXPECT_EQ(loginOf(profile), "tunnel:1 new");
    write("client.properties", login + "prod\nbootstrap.servers=prod:1");
    EXPECT_THAT(loginOf(profile), HasSubstr("client.properties:5: bootstrap.servers is not dev:1"));
}

TEST_F(ConfigFolder, AProfilesFileIsReadWithItsBaseFile) {
    write("application.yml", "spring.kafka:\n  bootstrap-servers: base:1\n  security.protocol: SSL\n");
    write("application-prod.properties", "spring.kafka.bootstrap-servers=prod:1\n");
    EXPECT_THAT(read("application.yml"), AllOf(StartsWith("base:1 SSL"), HasSubstr("settings: prod")));
    EXPECT_THAT(read("application.yml", {{kConfigProfileKey, "prod"}}),
                AllOf(StartsWith("prod:1 SSL"), HasSubstr("application-prod.properties")));
    EXPECT_THAT(read("application-prod.properties"), AllOf(StartsWith("prod:1 SSL"), HasSubstr("application.yml")));
    const auto variable = setVariable("SPRING_PROFILES_ACTIVE", "prod");
    EXPECT_THAT(read("application.yml"), AllOf(StartsWith("prod:1 SSL"), HasSubstr("SPRING_PROFILES_ACTIVE")));
}

TEST_F(ConfigFolder, AFileOfAnIncludedProfileKeepsTheActiveOne) {
    write("application.yml", "spring.profiles:\n  active: dev\n  include: kafka\n");
    write("application-kafka.yml", "spring.kafka:\n  bootstrap-servers: kafka:1\n");
    write("application-dev.yml", "spring.kafka:\n  bootstrap-servers: dev:1\n");
    EXPECT_THAT(read("application-kafka.yml"), StartsWith("dev:1 "));
}

TEST_F(ConfigFolder, AProfileThatNothingActivatesIsAQuestion) {
    write("application.properties", "spring.application.name=a\n");
    write("application-cloud.properties", "spring.kafka.bootstrap-servers=cloud:1\n");
    EXPECT_EQ(read("application.properties"), "? config.profile");
    EXPECT_THAT(read("application.properties", {{kConfigProfileKey, "cloud"}}), StartsWith("cloud:1 "));
    write("application.properties", "spring.config.activate.on-profile=qa\nspring.kafka.bootstrap-servers=qa:1\n");
    EXPECT_EQ(read("application.properties"), "? config.profile");
}

TEST_F(ConfigFolder, AnActiveProfileWhoseFileIsDamagedIsAQuestion) {
    write("application.yml", "spring:\n  profiles.active: qa\n  kafka.bootstrap-servers: base:1\n");
    write("application-qa.yml", "spring:\n  kafka.bootstrap-servers: qa:1\n");
    EXPECT_THAT(read("application.yml"), StartsWith("qa:1 "));
    write("application-qa.yml", "spring:\n  kafka: [\n");
    EXPECT_EQ(read("application.yml"), "? bootstrap.servers");
}

TEST_F(ConfigFolder, ComposeReadsItsVariablesAndItsOverrideFile) {
    const std::string service = "services:\n  app:\n    environment:\n";
    write("compose.yaml", service + "      KAFKA_BROKERS: ${BY_TEST:-default:1}\n");
    write(".env", "BY_TEST=file:1\n");
    EXPECT_THAT(read("compose.yaml"), AllOf(StartsWith("file:1 "), HasSubstr(".env")));
    write("compose.override.yaml", service + "      - KAFKA_SECURITY_PROTOCOL=SSL\n");
    EXPECT_THAT(read("compose.yaml"), AllOf(StartsWith("file:1 SSL"), HasSubstr("compose.override.yaml")));
    const auto variable = setVariable("BY_TEST", "shell:1");
    EXPECT_THAT(read("compose.yaml"), StartsWith("shell:1 SSL"));
}

TEST(ConfigReader, SpringsStoresBecomeKafkas) {
    const auto reading = readConfigText("spring.kafka.security.protocol=SSL\nspring.kafka.ssl.key-store-password=k\n"
                                        "spring.kafka.ssl.trust-store-location=file:///certs/t.jks\n"
                                        "spring.kafka.properties.schema.registry.ssl.truststore.type=X\n",
                                        "f", {}, {});
    ASSERT_TRUE(reading && !reading->question);
    const TlsSettings tls = securitySettings(reading->config).value().tls.value();
    EXPECT_EQ(reading->config.text("ssl.truststore.location"), "/certs/t.jks");
    EXPECT_EQ(tls.identity.password, "k");
}

TEST(ConfigReader, AFileUrlWithADriveLetterIsAWindowsPath) {
    for (const std::string prefix : {"file:", "file:/", "file://", "file:///"}) {
        const auto reading = readConfigText(
            "spring.kafka.security.protocol=SSL\nspring.kafka.ssl.trust-store-location=" + prefix + "C:/t.jks\n", "f",
            {}, {});
        ASSERT_TRUE(reading && !reading->question);
        EXPECT_EQ(reading->config.text("ssl.truststore.location"), "C:/t.jks") << prefix;
    }
}

TEST(ConfigReader, ProfilesThatDifferAreAQuestion) {
    const std::string yaml =
        "spring:\n  kafka:\n    bootstrap-servers: b:1\n---\nspring.config.activate.on-profile: prod | qa\n"
        "spring.kafka.security.protocol: SSL\n---\nspring.profiles: quiet\nlogging.level: off\n";
    EXPECT_THAT(readingOf(yaml), HasSubstr("? config.profile [default prod] "));
    EXPECT_EQ(readingOf(yaml, {{kConfigProfileKey, "qa"}}), "b:1 SSL :");
    EXPECT_EQ(readingOf(yaml, {{kConfigProfileKey, "quiet,prod"}}), "b:1 SSL :");
    EXPECT_EQ(readingOf(yaml, {{kConfigProfileKey, "default"}}), "b:1  :");
    EXPECT_THAT(readingOf(yaml, {{kConfigProfileKey, "live"}}),
                HasSubstr("no profile \"live\". Use one of: default, prod"));
    EXPECT_EQ(readingOf("spring.profiles.active: prod\n" + yaml), "b:1 SSL :");
    EXPECT_THAT(
        readingOf(
            "kafka.bootstrap.servers=b:1\n#---\nspring.config.activate.on-profile=!dev\nkafka.security.protocol=SSL"),
        HasSubstr("[default dev]"));
    // The address may come from -b, so a profile without one is not passed over.
    EXPECT_THAT(
        readingOf(
            "kafka.security.protocol=SSL\n%dev.kafka.security.protocol=PLAINTEXT\n%dev.kafka.bootstrap.servers=b:1"),
        HasSubstr("[default dev]"));
}

TEST(ConfigReader, ActiveProfilesBringTheirGroupsAndIncludes) {
    const std::string secure = "spring.kafka.bootstrap-servers=b:1\n#---\nspring.config.activate.on-profile=secure\n"
                               "spring.kafka.security.protocol=SSL\n";
    for (const char* activation :
         {"spring.profiles.active=prod\nspring.profiles.group.prod[0]=a\nspring.profiles.group.a=secure\n",
          "spring.profiles.include=secure\n", "spring.profiles.active=${UNSET_BY_TEST:secure}\n"}) {
        EXPECT_EQ(readingOf(activation + secure), "b:1 SSL :") << activation;
    }
    EXPECT_EQ(readingOf("spring.profiles.group.prod=secure\n" + secure, {{kConfigProfileKey, "prod"}}), "b:1 SSL :");
    EXPECT_THAT(readingOf("spring.profiles.active=${UNSET_BY_TEST}\n" + secure), HasSubstr("? config.profile"));
}

TEST(ConfigReader, VerificationIsOffOnlyIfTheFrameworkTurnsItOffAndThenVisibly) {
    const auto imported = [](const char* prefix) {
        const QString text =
            QStringLiteral("spring.kafka.security.protocol=SSL\n%1ssl.endpoint.identification.algorithm=");
        return importConfig({}, {.text = text.arg(QLatin1String(prefix))}).value();
    };
    const QString key = QStringLiteral("ssl.endpoint.identification.algorithm");
    EXPECT_FALSE(imported("spring.kafka.").profile.properties.contains(key));
    EXPECT_EQ(imported("spring.kafka.properties.").profile.properties.value(key), u"none");
    EXPECT_THAT(imported("spring.kafka.properties.").warnings.value(0).toStdString(), HasSubstr("certificates off"));
}

TEST(ConfigReader, APlaceholderForTheWholeLoginIsAskedForOnlyIfItIsUsed) {
    const std::string text =
        "kafka.sasl.mechanism=PLAIN\nkafka.sasl.jaas.config=${UNSET_BY_TEST}\n"
        "quarkus.openshift.env.mapping.KAFKA_SSL_TRUSTSTORE_PASSWORD.from-secret=s\nkafka.security.protocol=";
    EXPECT_EQ(readingOf(text + "PLAINTEXT"), " PLAINTEXT :");
    EXPECT_THAT(readingOf(text + "SASL_SSL"), HasSubstr("? sasl.password"));
}

TEST(ConfigReader, SecurityIsNeverDroppedInSilence) {
    for (const char* line :
         {"spring.kafka.ssl.bundle=b", "kafka.api.secret=hunter2", "spring.kafka.ssl=true",
          "kafka.tls-configuration-name=t", "spring.kafka.security.protocl=SSL", "shop.security.protocol=SSL",
          "shop.sasl.mechanism=PLAIN", "spring.kafka.properties.sasl.password=hunter2",
          "spring.kafka.ssl.trust-store-location=t"}) {
        const std::string text = std::string("spring.kafka.bootstrap-servers=b:1\n") + line;
        EXPECT_THAT(readingOf(text),
                    AllOf(HasSubstr("? security.protocol [SASL_SSL"), HasSubstr("f:2: "), Not(HasSubstr("hunter2"))));
        EXPECT_THAT(readingOf(text, {{"security.protocol", "PLAINTEXT"}}), ::testing::StartsWith("b:1 ")) << line;
    }
    EXPECT_THAT(readingOf("contexts:\n  dev:\n    brokers: [b:1]\n    tls:\n      enabled: true\n"),
                HasSubstr("contexts.dev.tls.enabled"));
    EXPECT_EQ(readingOf("kafka.bootstrap.servers=b:1\nkafka.ssl.enabled=false\nserver.ssl.enabled=true\nspring.mail."
                        "sasl.enable=true"),
              "b:1  :");
}

TEST(ConfigReader, PlaceholdersComeFromTheEnvironmentTheFileOrTheirDefault) {
    const std::string text =
        "kafka.bootstrap.servers=${TEST_HOST:${app.host:c}}:1\napp.host=b\napp.protocol=SASL_SSL\n"
        "kafka.security.protocol=${app.protocol}\nkafka.sasl.mechanism=PLAIN\nkafka.client.id=${random.uuid}\n"
        "kafka.sasl.jaas.config=M required username=\"${TEST_USER:-1}\" password=\"${test.secret}\";\n";
    EXPECT_THAT(readingOf(text), AllOf(HasSubstr("? sasl.password"), HasSubstr("f:7"), HasSubstr("${test.secret}")));
    EXPECT_THAT(readingOf(text, {{"sasl.password", ""}}), ::testing::StartsWith("b:1 SASL_SSL -1:"));
    const auto host = setVariable("TEST_HOST", "a");
    const auto secret = setVariable("TEST_SECRET", "p\"");
    EXPECT_EQ(readingOf(text), "a:1 SASL_SSL -1:p\"");
    const ImportedProfile imported = importConfig({}, {.text = QString::fromStdString(text)}, {}).value();
    EXPECT_EQ(imported.profile.secretValues.value(QStringLiteral("sasl.password")), u"${environment:TEST_SECRET}");
    EXPECT_THAT(imported.warnings.join(u' ').toStdString(), HasSubstr("environment variable TEST_SECRET"));
}

TEST(ConfigReader, KafkasReferencesKeepTheirMeaning) {
    const auto host = setVariable("TEST_HOST", "b:1");
    EXPECT_EQ(
        readingOf("kafka.config.providers=myEnv\nkafka.bootstrap.servers=${myEnv:TEST_HOST}\n"
                  "kafka.config.providers.myEnv.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider"),
        "b:1  :");
}

TEST(ConfigReader, UnfilledPlaceholdersAreAQuestion) {
    for (const char* value : {"{{ CLUSTER_API_SECRET }}", "<password>", "${KAFKA_PASSWORD}"}) {
        EXPECT_THAT(readingOf(std::string("security.protocol=SASL_SSL\nsasl.password=") + value),
                    AllOf(HasSubstr("? sasl.password"), HasSubstr(value)));
    }
    for (const char* value : {"@secret@", "{cipher}hunter2", "${aes-gcm-nopadding::hunter2}", "${a}"}) {
        EXPECT_THAT(
            readingOf(std::string("a=${b}${b}\nb=${a}${a}\nkafka.security.protocol=SASL_SSL\nkafka.sasl.password=") +
                      value),
            AllOf(HasSubstr("? sasl.password"), Not(HasSubstr("hunter2"))));
    }
}

TEST(ConfigReader, AJaasFileLeavesTheProtocolOpen) {
    const std::string jaas =
        "/*\nKafkaClient { Old required; };\n*/\nKafkaClient {\n"
        "  x.security.scram.ScramLoginModule required\n  username=\"u\"\n  password=\"p};\";\n};\n";
    EXPECT_TRUE(isConfigText(jaas));
    EXPECT_THAT(readingOf(jaas), HasSubstr("? security.protocol"));
    EXPECT_THAT(readingOf(jaas, {{"security.protocol", "SASL_SSL"}}), HasSubstr("? sasl.mechanism"));
    EXPECT_EQ(readingOf(jaas, {{"security.protocol", "SASL_SSL"}, {"sasl.mechanism", "SCRAM-SHA-512"}}), "  u:p};");
    const QTemporaryDir folder;
    const QString options =
        QStringLiteral("-Xmx1g -Djava.security.auth.login.config=") + writeConfig(folder, "j", jaas);
    const auto variable = setVariable("KAFKA_OPTS", qPrintable(options));
    const std::string beside = "security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\n";
    EXPECT_EQ(readingOf(beside), " SASL_SSL u:p};");
    EXPECT_EQ(readingOf(beside + "sasl.username=own"), " SASL_SSL own:");
}

TEST(ConfigReader, OtherFormsAreNamed) {
    for (const auto& [text, name] : std::map<std::string, std::string>{
             {"=== key ===\n\nAPI key:\nk\n\nAPI secret:\nhunter2\n", "Confluent Cloud API key file"},
             {"apiVersion: v1\nkind: Secret\ndata:\n  password: hunter2\n", "Kubernetes Secret"},
             {"KafkaServer {\n  PlainLoginModule required user_a=\"hunter2\";\n};",
              "without a complete KafkaClient section"},
             {"services:\n  k:\n    environment:\n      KAFKA_ADVERTISED_LISTENERS: A://localhost:2\n"
              "  ui:\n    environment:\n      KAFKA_BROKERS: k:1\n",
              "is published: A://localhost:2"},
             {"kafka:\n  bootstrap-servers: b:1\n password: [hunter2\n", "f:3: invalid YAML"},
             {"My file\nkafka:\n  bootstrap-servers: b:1\n  security:\n    protocol: SSL\n", "f:2: invalid YAML"},
             {"{\n\"bootstrap.servers\": hunter2}", "f:2:"}}) {
        EXPECT_THAT(readingOf(text), AllOf(::testing::StartsWith("! "), HasSubstr(name), Not(HasSubstr("hunter2"))));
        EXPECT_TRUE(isConfigText(text)) << text;
    }
}

TEST(ConfigReader, HostileFilesEndAtALimit) {
    std::string laughs = "a0: &a0\n  - x\n";
    std::string profiles;
    for (int number = 1; number < 40; ++number) {
        laughs += fmt::format("a{0}: &a{0} [*a{1}, *a{1}]\n", number, number - 1);
        profiles += fmt::format("%p{0}.kafka.bootstrap.servers=b:{0}\n", number);
    }
    EXPECT_THAT(readingOf(laughs), HasSubstr("too many values"));
    EXPECT_THAT(readingOf("a:\n  " + std::string(100'000, '[')), HasSubstr("more than 32 levels"));
    EXPECT_THAT(readingOf(profiles), HasSubstr("more than 32 profiles"));
    EXPECT_THAT(readingOf("a:\n  b: " + std::string(300'000, 'x')), HasSubstr("larger than 262144 bytes"));
    EXPECT_THAT(readingOf("kafka.bootstrap.servers=b:1\n" + std::string(300'000, '#')),
                HasSubstr("larger than 262144 bytes"));
}

TEST(ConfigReader, LogsBytesAndBodiesAreNoConfigurations) {
    for (const char* text : {"0000000a0012000000000001ffff", "b:1,kafka:9092", "Invalid url in bootstrap.servers: x",
                             "[2026-01-02 03:04:05,000] INFO ProducerConfig values:\n\tbootstrap.servers = [b:1]\n",
                             R"({"brokers":[{"host":"kafka","port":1}],"configs":[{"name":"sasl.jaas.config"}]})"}) {
        EXPECT_FALSE(isConfigText(text)) << text;
    }
}

TEST(ConfigReader, AProfileStoresTheAnswersAboutItsFile) {
    const QTemporaryDir folder;
    const QString path = writeConfig(folder, "application.properties",
                                     "kafka.bootstrap.servers=a:1\n%prod.kafka.bootstrap.servers=b:1\n"
                                     "%prod.kafka.security.protocol=SASL_PLAINTEXT\nkafka.sasl.mechanism=PLAIN\n"
                                     "kafka.sasl.username=u\nkafka.sasl.password=${UNSET_BY_TEST}\n");
    writeConfig(folder, "application-prod.yml", "server:\n  port: 80\n");
    EXPECT_THAT(importConfig({}, {.path = path}).error().text(), HasSubstr("--config-profile: default, prod"));
    const auto imported =
        importConfig({}, {.path = path}, {{kConfigProfileKey, "prod"}, {"sasl.password", "p"}}).value();
    EXPECT_THAT(imported.warnings.join(u' ').toStdString(), HasSubstr("application-prod.yml"));
    EXPECT_EQ(imported.profile.bootstrap, u"b:1");
    EXPECT_EQ(imported.profile.properties.keys(),
              (QStringList{QLatin1String(kConfigAddressKey), QLatin1String(kConfigProfileKey)}));
    EXPECT_EQ(securitySettings(imported.profile.clientConfig().value()).value().sasl->password, "p");
}

TEST(StoredProfile, TheLoginOfAFileThatHasAnotherAddressIsNotUsed) {
    const QTemporaryDir folder;
    Profile profile;
    profile.bootstrap = QStringLiteral("dev:9092");
    profile.config = folder.filePath(QStringLiteral("client.properties"));
    const auto isUsable = [&profile](const char* text) {
        std::ofstream(profile.config.toStdString()) << text;
        return profile.clientConfig().has_value();
    };
    EXPECT_TRUE(isUsable("bootstrap.servers=dev:9092\nsasl.password=p\n"));
    EXPECT_TRUE(isUsable("bootstrap.servers=prod:9092\n"));
    EXPECT_FALSE(isUsable("bootstrap.servers=prod:9092\nsasl.password=p\n"));
    profile.properties.insert(QLatin1String(kConfigAddressKey), QStringLiteral("prod:9092"));
    EXPECT_TRUE(isUsable("bootstrap.servers=prod:9092\nsasl.password=p\n")) << "the address was changed on purpose";
}

}  // namespace
}  // namespace brokerscope
