#include "core/workbench/config/config_reader.h"

#include "core/base/strings/ascii.h"
#include "core/security/compound_settings.h"
#include "core/security/config_keys.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"
#include "core/workbench/config/config_profiles.h"
#include "core/workbench/config/config_variants.h"
#include "core/workbench/config/key_placement.h"
#include "core/workbench/config/placeholders.h"
#include "core/workbench/config/profile_files.h"
#include "core/workbench/config/regex_pattern.h"

#include <QDir>

#include <cstdlib>
#include <filesystem>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr const char* kAddressKey = "bootstrap.servers";
constexpr const char* kProtocolKey = "security.protocol";
constexpr const char* kMechanismKey = "sasl.mechanism";
constexpr const char* kJaasReference = "sasl.jaas.reference";  // a sasl.jaas.config that is one ${…}

std::string answerFor(const char* key, const ConfigAnswers& answers) {
    const auto answer = answers.find(key);
    return answer != answers.end() ? answer->second : std::string();
}

// Whether the file is one for Kafka's own clients, whose keys and values are taken as they are written.
bool hasKafkasOwnKeys(const std::string& text, const std::string& name) {
    if (configSyntaxOf(text, name) != ConfigSyntax::Properties || isLoginFile(text)) {
        return false;
    }
    const std::vector<Property> properties = parseProperties(text, PropertySyntax::Java);
    const auto has = [&properties](std::string_view key) {
        return std::ranges::count(properties, key, &Property::key) > 0;
    };
    const bool hasBootstrap = has("bootstrap.servers") || has("metadata.broker.list");
    if (has(kProtocolKey)) {
        return true;
    }
    if (text.size() > kMaxFlatConfigBytes) {
        return hasBootstrap || std::ranges::any_of(properties, ClientConfig::isSupported, &Property::key);
    }
    // Its settings may be in the file of a profile.
    if (!hasBootstrap && isProfileFileName(name)) {
        return false;
    }
    return std::ranges::none_of(properties, [hasBootstrap](const Property& property) {
        const ConfigKeyPlacement place = placeKey(property);
        if (hasBootstrap) {
            return place.hasFrameworkPrefix && place.key == kProtocolKey;
        }
        const bool isOwn = ClientConfig::isSupported(property.key) || affectsSecurity(property.key);
        return !isOwn && (place.hasFrameworkPrefix || place.concernsKafkaSecurity || place.key == "bootstrap.servers");
    });
}

// The questions about one configuration.
class OpenSettings {
public:
    OpenSettings(const ClientConfig& config, const ConfigAnswers& answers) : m_config(config), m_answers(answers) {}

    std::optional<ConfigQuestion> placeholder(bool isLiteral) const {
        const std::vector<std::string> providers = splitList(m_config.text("config.providers"), ",");
        for (const auto& [key, entry] : m_config.entries()) {
            const std::string asked = key == kJaasReference ? std::string(kJaasKey) : key;
            const std::string unfilled = unfilledPlaceholder(entry.value, providers, isLiteral);
            const bool isAnswered = m_answers.contains(asked) || m_answers.contains(entry.parent);
            if (!unfilled.empty() && !isAnswered && isInUse(key)) {
                return ConfigQuestion{asked, fmt::format("{} has the unfilled placeholder {}", entry.origin, unfilled),
                                      choicesFor(key)};
            }
        }
        return std::nullopt;
    }

    // What was not read or understood may have another address or protocol.
    std::optional<ConfigQuestion> unread(const ConfigVariant& variant, const std::string& name) const {
        for (const char* key : {kAddressKey, kProtocolKey}) {
            if (!variant.doubt.empty() && !m_answers.contains(key)) {
                return ConfigQuestion{key, variant.doubt, choicesFor(key)};
            }
            if (variant.hasImports && valueOf(key).empty()) {
                return ConfigQuestion{
                    key, fmt::format("{} has no {}, and imports other files, which are not read", name, key),
                    choicesFor(key)};
            }
        }
        return std::nullopt;
    }

    // Such an address is not repeated, since the rest of it may be a secret.
    std::optional<ConfigQuestion> address() const {
        const ClientConfig::Entry* entry = m_config.find(kAddressKey);
        if (entry == nullptr || m_answers.contains(kAddressKey) || m_config.isUnresolved(kAddressKey)) {
            return std::nullopt;
        }
        if (isInQuotes(entry->value)) {
            return ConfigQuestion{kAddressKey, entry->origin + " has quotes around its value", {}, kRemoveQuotes};
        }
        if (entry->value.find_first_of("@=") == std::string::npos) {
            return std::nullopt;
        }
        return ConfigQuestion{kAddressKey, entry->origin + " has a login or other settings beside its HOST:PORT"};
    }

    // Without its command, the login would fall back to other credentials, such as the environment's. Kerberos does
    // not need its command.
    std::optional<ConfigQuestion> command() const {
        for (const auto& [key, place] : m_config.ignoredCommands()) {
            if (usesSasl() && !usesPassword() && !key.starts_with("sasl.kerberos.") && !m_answers.contains(key)) {
                return ConfigQuestion{key,
                                      fmt::format("{}: {} is a command, which is never run from a file", place, key)};
            }
        }
        return std::nullopt;
    }

    // A framework falls back to PLAINTEXT here, but its application may set the rest in code.
    std::optional<ConfigQuestion> security(const ConfigVariant& variant, const std::string& name) const {
        const auto ask = [](const char* key, std::string problem) {
            return ConfigQuestion{key, std::move(problem), choicesFor(key)};
        };
        if (!variant.unplaced.empty() && !m_answers.contains(kProtocolKey)) {
            return ask(kProtocolKey, unplacedProblem(variant.unplaced.front(), name));
        }
        for (const auto& [key, entry] : m_config.entries()) {
            if (affectsSecurity(key) && isProtocolOpen()) {
                return ask(kProtocolKey, fmt::format("{} is set, but {} is not", entry.origin, kProtocolKey));
            }
        }
        if (usesSasl() && valueOf(kMechanismKey).empty() && m_config.find("sasl.username") != nullptr) {
            return ask(kMechanismKey, fmt::format("{} has a username, but no {}", name, kMechanismKey));
        }
        return std::nullopt;
    }

    // Kafka's tools then take it from the JVM's JAAS file.
    bool lacksPasswordLogin() const {
        const auto isSet = [this](const char* key) { return m_answers.contains(key) || m_config.find(key) != nullptr; };
        return usesSasl() && usesPassword() && !isSet("sasl.username") && !isSet("sasl.password") &&
               !isSet(kJaasReference);
    }

    bool isProtocolOpen() const { return valueOf(kProtocolKey).empty(); }
    bool usesSasl() const { return protocolHas("sasl") && !equalIgnoringCase(valueOf("sasl.login.skip"), "true"); }
    bool usesPassword() const {
        const std::string mechanism = asciiLowered(valueOf(kMechanismKey));
        return mechanism == "plain" || mechanism.starts_with("scram");
    }

    static std::string unplacedProblem(const FileProperty& entry, const std::string& name) {
        return fmt::format("{}:{}: {} looks like a security setting, but it cannot be used",
                           entry.file.empty() ? name : entry.file, entry.line, entry.key);
    }

private:
    static std::vector<std::string> choicesFor(std::string_view key) {
        if (key == kProtocolKey) {
            return {"SASL_SSL", "SSL", "SASL_PLAINTEXT", "PLAINTEXT"};
        }
        if (key == kMechanismKey) {
            return {"SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", "OAUTHBEARER", "GSSAPI", "AWS_MSK_IAM"};
        }
        return {};
    }

    std::string valueOf(const char* key) const {
        const auto answer = m_answers.find(key);
        return answer != m_answers.end() ? answer->second : m_config.text(key);
    }
    // A protocol from a config provider may be any.
    bool protocolHas(std::string_view part) const {
        const std::string protocol = asciiLowered(valueOf(kProtocolKey));
        return protocol.find(part) != std::string::npos || protocol.starts_with("${");
    }
    bool isInUse(std::string_view key) const {
        return key == "bootstrap.servers" || key == kProtocolKey || (key.starts_with("sasl.") && usesSasl()) ||
               (key.starts_with("ssl.") && protocolHas("ssl"));
    }

    const ClientConfig& m_config;
    const ConfigAnswers& m_answers;
};

void addLoginOfKafkaOpts(ClientConfig& config) {
    static const RegexPattern s_option(R"re(-Djava\.security\.auth\.login\.config==?(?:file:)?(?|"([^"]*)"|(\S+)))re");
    const char* options = std::getenv("KAFKA_OPTS");
    const std::string path = s_option.captured(options != nullptr ? options : "");
    if (path.empty()) {
        return;
    }
    const auto plain = [&path](const std::string& bytes) { return plainConfigText(bytes, path); };
    const auto added = readSecurityFile(path).and_then(plain).and_then([&](const std::string& text) -> Result<void> {
        const auto flat = flattenConfig(text, path);
        if (!flat || flat->syntax != ConfigSyntax::Jaas) {
            return failure(MessageId::Other, {flat ? path + " is not a JAAS file" : flat.error().text()});
        }
        return config.set(kJaasKey, flat->sections.front().entries.front().value, path);
    });
    config.addWarning(added ? fmt::format("The login is from {}, which KAFKA_OPTS names", path)
                            : "The JAAS file that KAFKA_OPTS names is not used: " + added.error().text());
}

void warnOfDisabledVerification(ClientConfig& config) {
    for (const auto& [key, isOn] : {std::pair{"ssl.endpoint.identification.algorithm", "https"},
                                    {"enable.ssl.certificate.verification", "true"}}) {
        if (const ClientConfig::Entry* entry = config.find(key); entry && !equalIgnoringCase(entry->value, isOn)) {
            config.addWarning(entry->origin + " turns a check of the brokers' certificates off");
        }
    }
}

// Where all of sasl.jaas.config is a placeholder, a user would rather be asked for a name and a password, or not at
// all.
void replaceUnfilledJaas(const OpenSettings& open, const std::string& name, ClientConfig& config) {
    const std::string unfilled =
        unfilledPlaceholder(config.text(kJaasReference), splitList(config.text("config.providers"), ","), false);
    if (unfilled.empty() || (open.usesSasl() && !open.usesPassword()) || open.isProtocolOpen()) {
        return;
    }
    std::ignore = config.set(kJaasKey, "", name);
    for (const char* key : {"sasl.username", "sasl.password"}) {
        if (open.usesSasl() && config.find(key) == nullptr) {
            std::ignore = config.set(key, unfilled, name);
        }
    }
}

// Each entry names its own file. With `isForQuestions`, a "$" that stands for itself stays marked.
Result<ClientConfig> configOfVariant(const ConfigVariant& variant, const std::string& name, const std::string& folder,
                                     bool isForQuestions) {
    std::map<std::string, std::vector<Property>> byFile;
    for (const auto& [key, setting] : variant.settings) {
        byFile[setting.file].push_back(
            {key, isForQuestions ? setting.value : withLiteralDollars(setting.value), setting.line});
    }
    if (byFile.empty()) {
        return ClientConfig::fromProperties({}, name, folder);
    }
    ClientConfig config;
    std::vector<std::string> files{""};
    files.insert(files.end(), variant.otherFiles.begin(), variant.otherFiles.end());
    for (const std::string& file : files) {
        if (const auto properties = byFile.find(file); properties != byFile.end()) {
            const auto part = ClientConfig::fromProperties(properties->second, file.empty() ? name : file, folder);
            if (!part) {
                return part;
            }
            config.merge(*part);
        }
    }
    return config;
}

Result<ConfigReading> readApplicationConfig(const std::string& text, const std::string& name, const std::string& folder,
                                            const ConfigAnswers& answers) {
    const std::string selection = answerFor(kConfigProfileKey, answers);
    const auto found = flattenConfig(text, name, folder).and_then([&](FlatConfig flat) {
        addProfileFiles(flat, name, folder, selection);
        return configVariants(flat, name, selection, answerFor(kSavedAddressKey, answers));
    });
    if (!found) {
        return std::unexpected(found.error());
    }
    if (!found->question.empty()) {
        ConfigQuestion question{kConfigProfileKey, name + ' ' + found->question};
        std::ranges::transform(found->variants, std::back_inserter(question.choices), &ConfigVariant::name);
        return ConfigReading{{}, question};
    }
    const ConfigVariant& variant = found->variants.front();
    auto marked = configOfVariant(variant, name, folder, true);
    auto config = configOfVariant(variant, name, folder, false);
    if (!config || !marked) {
        return std::unexpected(config ? marked.error() : config.error());
    }
    for (const std::string& warning : found->warnings) {
        config->addWarning(name + ' ' + warning);
    }
    if (!variant.otherFiles.empty()) {
        config->addWarning(fmt::format("{} is read together with {}", name, fmt::join(variant.otherFiles, " and ")));
    }
    if (variant.hasImports) {
        config->addWarning(name + " imports other files, which are not read");
    }
    if (answers.contains(kProtocolKey)) {
        for (const FileProperty& entry : variant.unplaced) {
            config->addWarning(OpenSettings::unplacedProblem(entry, name));
        }
    }
    warnOfDisabledVerification(*config);
    const OpenSettings open(*marked, answers);
    replaceUnfilledJaas(OpenSettings(*config, answers), name, *config);
    replaceUnfilledJaas(open, name, *marked);
    for (const auto& question : {open.unread(variant, name), open.security(variant, name), open.placeholder(false),
                                 open.address(), open.command()}) {
        if (question) {
            return ConfigReading{std::move(*config), question};
        }
    }
    return ConfigReading{std::move(*config), std::nullopt, variant.name};
}

Result<ConfigReading> readKafkaConfig(std::string_view bytes, const std::string& name, const std::string& folder,
                                      const ConfigAnswers& answers) {
    if (const std::string selection = answerFor(kConfigProfileKey, answers);
        !selection.empty() && selection != kDefaultVariant) {
        return securityError(MessageId::BadConfig, fmt::format("{} has no profile \"{}\"", name, selection),
                             "It has no profiles at all, so do not select one.");
    }
    return ClientConfig::parse(bytes, name, folder).transform([&answers](const ClientConfig& config) {
        const OpenSettings open(config, answers);
        for (const auto& question : {open.placeholder(true), open.address(), open.command()}) {
            if (question) {
                return ConfigReading{config, question};
            }
        }
        return ConfigReading{config};
    });
}

}  // namespace

Error ConfigQuestion::error() const {
    std::string advice = fmt::format("Set {0} yourself, as with -X {0}=VALUE.", key);
    if (!nextStep.empty()) {
        advice = nextStep;
    } else if (key == kAddressKey) {
        advice = "Give the address yourself, as with -b HOST:PORT.";
    } else if (key == kConfigProfileKey) {
        advice = fmt::format("Select one with --config-profile: {}.", fmt::join(choices, ", "));
    }
    return securityError(MessageId::BadConfig, problem, advice).error();
}

Result<ConfigReading> readConfigText(std::string_view bytes, const std::string& name, const std::string& folder,
                                     const ConfigAnswers& answers) {
    auto reading = plainConfigText(bytes, name).and_then([&](const std::string& text) {
        return hasKafkasOwnKeys(text, name) ? readKafkaConfig(bytes, name, folder, answers)
                                            : readApplicationConfig(text, name, folder, answers);
    });
    if (reading && OpenSettings(reading->config, answers).lacksPasswordLogin()) {
        addLoginOfKafkaOpts(reading->config);
    }
    return reading;
}

Result<ConfigReading> readConfigFile(const std::string& path, const ConfigAnswers& answers) {
    return readSecurityFile(path).and_then([&](const std::string& bytes) {
        const std::string folder = std::filesystem::path(path).parent_path().string();
        return readConfigText(bytes, path, folder.empty() ? "." : folder, answers);
    });
}

Result<ClientConfig> loadAnsweredConfig(const std::string& path, const ConfigAnswers& answers) {
    return readConfigFile(path, answers).and_then([](ConfigReading reading) -> Result<ClientConfig> {
        if (reading.question) {
            return std::unexpected(reading.question->error());
        }
        return std::move(reading.config);
    });
}

bool isConfigText(std::string_view bytes) {
    // Clients log all their settings at the start, and segments and captures may hold some as records.
    static const RegexPattern s_logOrBinary(
        R"(Config values:|^.{0,80}\d\d:\d\d:\d\d.*\b(?:INFO|WARN|DEBUG)\b|[\x00-\x08])");
    static const RegexPattern s_hint("(?i)kafka|bootstrap|broker|sasl|security|LoginModule|secret");
    static const RegexPattern s_lineOfConfig(
        R"(^[ \t]*(?:- |(?i:export |set |\$env:))?["']?[\w.%-]*(?i:bootstrap[._-]?servers|security[._]protocol|sasl[._](?:jaas[._]config|password))"
        R"(|advertised[._]listeners)["']?[ \t]*[=:])");
    if (bytes.size() > kMaxFlatConfigBytes) {
        return false;
    }
    const std::string text = plainConfigText(bytes, {}).value_or("");
    if (!s_hint.isIn(text) || s_logOrBinary.isIn(text)) {
        return false;
    }
    if (s_lineOfConfig.isIn(text) || isLoginFile(text)) {
        return true;
    }
    const auto isConnectionEntry = [](const Property& entry) {
        const ConfigKeyPlacement place = placeKey(entry);
        const bool isCentral = place.key == "bootstrap.servers" || place.key == kProtocolKey || place.key == kJaasKey ||
                               place.key == "sasl.password";
        return isCentral && (place.hasFrameworkPrefix || !dottedKey(entry.key).ends_with("brokers"));
    };
    return std::ranges::any_of(
        flattenConfig(text, {}).value_or(FlatConfig()).sections,
        [&](const ConfigSection& section) { return std::ranges::any_of(section.entries, isConnectionEntry); });
}

}  // namespace brokerscope
