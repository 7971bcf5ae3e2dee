#include "core/workbench/config/flat_config.h"

#include "core/base/strings/ascii.h"
#include "core/security/compound_settings.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"
#include "core/value/json_edits/commented_json.h"
#include "core/value/json_edits/text_place.h"
#include "core/workbench/config/compose_services.h"
#include "core/workbench/config/regex_pattern.h"
#include "core/workbench/config/variable_entries.h"

#include <fmt/ranges.h>
#include <map>

namespace brokerscope {
namespace {

using ConfigDocuments = std::vector<ConfigDocument>;

bool isApiKeyFile(std::string_view text) {
    static const RegexPattern s_keyFile(R"((?i)^API key:[\s\S]{1,200}^API secret:)");
    return s_keyFile.isIn(text);
}

std::string valueIn(const ConfigDocument& document, std::string_view key) {
    const auto found = std::ranges::find(document.rbegin(), document.rend(), key, &Property::key);
    return found != document.rend() ? found->value : std::string();
}

// Spring separates the documents of a properties file by "#---".
ConfigDocuments propertiesDocuments(std::string_view text) {
    static const RegexPattern s_separator(R"(^[#!]---[ \t]*$)");
    ConfigDocuments documents(1);
    for (const Property& property : parseProperties(s_separator.replaced(text, "---"), PropertySyntax::Java)) {
        if (property.key == "---") {
            documents.emplace_back();
        } else {
            documents.back().push_back(property);
        }
    }
    return documents;
}

Result<ConfigDocuments> jaasDocuments(std::string_view text, const std::string& name) {
    static const RegexPattern s_client(
        R"(^[ \t]*/\*[\s\S]*?\*/(*SKIP)(*F)|^[ \t]*KafkaClient\s*\{([\s\S]*?;[^;"]*?)\})");
    static const std::map<std::string_view, std::string> s_mechanisms{{"PlainLoginModule", "PLAIN"},
                                                                      {"OAuthBearerLoginModule", "OAUTHBEARER"},
                                                                      {"Krb5LoginModule", "GSSAPI"},
                                                                      {"IAMLoginModule", "AWS_MSK_IAM"}};
    const QRegularExpressionMatch client = s_client.match(text);
    if (!client.hasMatch()) {
        return securityError(MessageId::BadConfig, name + " is a JAAS file without a complete KafkaClient section",
                             "Use a client's file, or set sasl.username and sasl.password.");
    }
    const auto line = static_cast<std::size_t>(QString::fromUtf8(text).first(client.capturedStart()).count(u'\n')) + 1;
    ConfigDocument entries{{std::string(kJaasKey), client.captured(1).toStdString(), line}};
    for (const auto& [module, mechanism] : s_mechanisms) {
        if (entries.front().value.find(module) != std::string::npos) {
            entries.push_back({"sasl.mechanism", mechanism, line});
        }
    }
    return ConfigDocuments{entries};
}

class JsonFlattener {
public:
    explicit JsonFlattener(const CommentedJson& json) : m_json(json) {}

    void add(const JsonPart& part, const std::string& key, ConfigDocument& entries) {
        m_line += static_cast<std::size_t>(std::ranges::count(m_json.text().substr(m_at, part.begin - m_at), '\n'));
        m_at = part.begin;
        if (part.kind == JsonPart::Kind::String) {
            entries.push_back({key, m_json.stringOf(part), m_line});
        } else if (part.kind == JsonPart::Kind::Bool || part.kind == JsonPart::Kind::Number) {
            entries.push_back({key, std::string(m_json.textOf(part)), m_line});
        }
        for (std::size_t index = 0; index < part.children.size() && key.size() <= kMaxConfigKeyBytes; ++index) {
            const JsonPart& child = part.children[index];
            const std::string member = key.empty() ? child.name : key + '.' + child.name;
            add(child, part.kind == JsonPart::Kind::Array ? fmt::format("{}[{}]", key, index) : member, entries);
        }
    }

private:
    const CommentedJson& m_json;
    std::size_t m_at = 0;
    std::size_t m_line = 1;  // of m_at
};

Result<ConfigDocuments> documentsOf(std::string_view text, ConfigSyntax syntax, const std::string& name) {
    // Maven replaces @name@ before Spring reads the file; YAML reserves the character.
    static const RegexPattern s_mavenPlaceholder(R"((:[ \t]+)(@[\w.-]+@)[ \t]*$)");
    if (syntax == ConfigSyntax::Properties) {
        return propertiesDocuments(text);
    }
    if (syntax == ConfigSyntax::Variables) {
        return ConfigDocuments{variableEntries(text)};
    }
    if (syntax == ConfigSyntax::Jaas) {
        return jaasDocuments(text, name);
    }
    if (syntax == ConfigSyntax::Yaml) {
        return yamlEntries(s_mavenPlaceholder.replaced(text, R"(\1"\2")"), name);
    }
    const auto json = CommentedJson::parse(std::string(text));
    if (!json) {
        const TextPlace place = remarkOn(name, text, json.error()).place.value_or(TextPlace());
        return securityError(MessageId::BadConfig,
                             fmt::format("{}:{}:{}: invalid JSON", name, place.line, place.column),
                             "Correct that line.");
    }
    ConfigDocument entries;
    JsonFlattener(*json).add(json->root(), "", entries);
    return ConfigDocuments{entries};
}

// What to do with a file that describes brokers. Empty: it describes none.
std::string listenerAdvice(const ConfigDocument& document) {
    static const RegexPattern s_listeners(R"((?i)(?:advertised[._]listeners=|--advertise-kafka-addr[ =]+)(\S+))");
    std::vector<std::string> listeners;
    for (const Property& entry : document) {
        if (std::string found = s_listeners.captured(entry.key + '=' + entry.value); !found.empty()) {
            listeners.push_back(std::move(found));
        }
    }
    if (listeners.empty()) {
        return {};
    }
    return fmt::format("Connect to an advertised listener whose port is published: {}.", fmt::join(listeners, "; "));
}

Result<void> refuseOtherForms(const ConfigDocument& document, const std::string& name) {
    const std::string kind = valueIn(document, "apiVersion").empty() ? "" : valueIn(document, "kind");
    if (kind == "Secret") {
        return securityError(MessageId::BadConfig, name + " is a Kubernetes Secret, not a client configuration",
                             "Take sasl.jaas.config or the password from it (values under \"data\" are base64), "
                             "and set that together with security.protocol and sasl.mechanism.");
    }
    if (!kind.empty()) {
        return securityError(MessageId::BadConfig, name + " is a Kubernetes manifest, not a client configuration",
                             "Copy the application's properties or variables out of it.");
    }
    return {};
}

ConfigFramework frameworkOfKey(const std::string& key) {
    if (key.starts_with('%') || key.starts_with("quarkus.") || key.starts_with("mp.messaging.")) {
        return ConfigFramework::Quarkus;
    }
    return key.starts_with("spring.") ? ConfigFramework::Spring : ConfigFramework::Unknown;
}

// Quarkus writes a profile before each key, and lets it override the plain key wherever that stands.
void addSections(const ConfigDocument& document, FlatConfig& flat) {
    static const RegexPattern s_springCondition(
        R"(^spring\.(?:profiles|config\.activate\.on-?[Pp]rofile)(?:\[\d+\])?$)");
    static const RegexPattern s_springPlatform(R"((?i)^spring\.config\.activate\.on-?cloud-?platform$)");
    ConfigSection section;
    std::string platform;  // is selected like a profile
    std::map<std::string, ConfigDocument> profiles;
    for (const Property& entry : document) {
        flat.framework = std::max(flat.framework, frameworkOfKey(entry.key));
        if (const std::size_t dot = entry.key.find('.'); entry.key.starts_with('%') && dot != std::string::npos) {
            profiles[entry.key.substr(1, dot - 1)].push_back({entry.key.substr(dot + 1), entry.value, entry.line});
        } else if (s_springCondition.isIn(entry.key)) {
            section.condition += (section.condition.empty() ? "" : ",") + entry.value;
        } else if (s_springPlatform.isIn(entry.key)) {
            platform = asciiLowered(entry.value);
        } else {
            section.entries.push_back(entry);
        }
    }
    section.condition = bothConditions(section.condition, platform);
    flat.sections.push_back(std::move(section));
    // "%dev,test." comes first, since a single profile overrides it.
    for (const bool isList : {true, false}) {
        for (const auto& [condition, entries] : profiles) {
            if ((condition.find(',') != std::string::npos) == isList) {
                flat.sections.push_back({.condition = condition, .entries = entries, .profiles = condition});
            }
        }
    }
}

}  // namespace

Result<std::string> plainConfigText(std::string_view bytes, const std::string& name) {
    static const RegexPattern s_lineEnd(R"(\r\n?)");
    static const RegexPattern s_fence(R"(^```\w*[ \t]*$)");
    return decodeConfigText(bytes, name).transform([](const std::string& text) {
        return s_fence.replaced(s_lineEnd.replaced(text, "\n"), "");
    });
}

ConfigSyntax configSyntaxOf(std::string_view text, const std::string& name) {
    static const RegexPattern s_firstLine(R"(^[ \t]*+(?![#!]|//|/?\*)(\S.*))");
    static const RegexPattern s_jaas(R"(^[ \t]*\w+\s*\{[^{}=]{0,400}LoginModule\s)");
    static const RegexPattern s_yamlStart(R"(^(?:---|[^=\s]+:(?:\s|$)))");
    static const RegexPattern s_onlyYaml(R"(^([ \t]*)[^#\s]+:[ \t]*(?:[#&].*)?\n(?:[ \t]*(?:#.*)?\n)*+\1(?:[ \t]|- ))"
                                         R"(|^\S*servers:[ \t]+["'\[])");
    static const RegexPattern s_property(R"(^[ \t]*[\w.%-]*(?:kafka|bootstrap|security|sasl|ssl)\.[\w.-]+[ \t]*[=:])");
    const std::string firstLine = s_firstLine.captured(text);
    if (firstLine.starts_with('{')) {
        return ConfigSyntax::Json;
    }
    const bool startsWithProperty = firstLine.find('=') != std::string::npos && !s_yamlStart.isIn(firstLine);
    if (!startsWithProperty && s_jaas.isIn(text)) {
        return ConfigSyntax::Jaas;
    }
    // A stray line above YAML must give an error. As properties, the nested keys would be lost.
    const bool isNamedYaml = name.ends_with(".yml") || name.ends_with(".yaml");
    if (!startsWithProperty && (s_onlyYaml.isIn(text) || (isNamedYaml && s_yamlStart.isIn(firstLine)))) {
        return ConfigSyntax::Yaml;
    }
    return !s_property.isIn(text) && hasKafkaVariable(text) ? ConfigSyntax::Variables : ConfigSyntax::Properties;
}

std::string bothConditions(const std::string& first, const std::string& second) {
    constexpr std::size_t kMaxConditionBytes = 1024;
    if (first.empty() || second.empty()) {
        return first + second;
    }
    std::string both;
    const std::vector<std::string> others = splitList(second, ",|");
    for (const std::string& one : splitList(first, ",|")) {
        for (const std::string& other : others) {
            both += fmt::format("{}{} & {}", both.empty() ? "" : ",", one, other);
            // Parentheses lead to a question.
            if (both.size() > kMaxConditionBytes) {
                return "(too long)";
            }
        }
    }
    return both;
}

Result<FlatConfig> flattenConfigAs(ConfigSyntax syntax, std::string_view text, const std::string& name) {
    return documentsOf(text, syntax, name).transform([syntax](const ConfigDocuments& documents) {
        FlatConfig flat{.syntax = syntax};
        for (const ConfigDocument& document : documents) {
            addSections(document, flat);
        }
        return flat;
    });
}

bool isLoginFile(std::string_view text) {
    static const RegexPattern s_secret(R"(^[ \t-]*"?kind"?:[ \t]*"?Secret\b)");
    return isApiKeyFile(text) || s_secret.isIn(text) || configSyntaxOf(text, {}) == ConfigSyntax::Jaas;
}

Result<FlatConfig> flattenConfig(std::string_view text, const std::string& name, const std::string& folder) {
    if (text.size() > kMaxFlatConfigBytes) {
        return securityError(MessageId::BadConfig, fmt::format("{} is larger than {} bytes", name, kMaxFlatConfigBytes),
                             "Copy its Kafka settings into a file of their own.");
    }
    if (isApiKeyFile(text)) {
        return securityError(MessageId::BadConfig,
                             name + " is a Confluent Cloud API key file, not a client configuration",
                             "Set security.protocol=SASL_SSL and sasl.mechanism=PLAIN, with the API key as "
                             "sasl.username and the API secret as sasl.password.");
    }
    FlatConfig flat{.syntax = configSyntaxOf(text, name)};
    flat.hasShellPlaceholders = flat.syntax == ConfigSyntax::Variables;
    const auto documents = documentsOf(text, flat.syntax, name);
    if (!documents) {
        return std::unexpected(documents.error());
    }
    static const RegexPattern s_composeKey(R"(^services\.[^.]+\.(?:image|build|environment)\b)");
    for (const ConfigDocument& document : *documents) {
        if (const auto accepted = refuseOtherForms(document, name); !accepted) {
            return std::unexpected(accepted.error());
        }
        const std::string advice = listenerAdvice(document);
        if (std::ranges::any_of(document, [](const Property& entry) { return s_composeKey.isIn(entry.key); })) {
            if (auto services = composeServices(document, name, folder); !services || !services->sections.empty()) {
                return services;
            }
            return securityError(MessageId::BadConfig,
                                 name + " is a Docker Compose file without a client of brokers outside its network",
                                 advice.empty() ? "Connect to a port that its broker publishes." : advice);
        }
        if (flat.syntax == ConfigSyntax::Variables && !advice.empty() && text.find("BOOTSTRAP") == text.npos) {
            return securityError(MessageId::BadConfig, name + " has the variables of a broker, not of a client",
                                 advice);
        }
        addSections(document, flat);
    }
    return flat;
}

}  // namespace brokerscope
