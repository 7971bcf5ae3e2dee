#include "core/workbench/config/key_placement.h"

#include "core/base/strings/ascii.h"
#include "core/security/compound_settings.h"
#include "core/security/config_keys.h"
#include "core/security/unsupported_keys.h"
#include "core/workbench/config/flat_config.h"
#include "core/workbench/config/regex_pattern.h"

#include <array>
#include <map>

namespace brokerscope {
namespace {

// Fills in the client and rank of a framework's prefix.
void placePrefix(const std::string& prefix, ConfigKeyPlacement& placement) {
    // In the order of precedence of Spring Boot's KafkaProperties, SmallRye's Kafka connector and Spring Cloud Stream's
    // binder. The first group is the client.
    static const std::array s_prefixes{
        RegexPattern(R"(^(?:spring\.)?kafka\.$)"),
        RegexPattern(R"(^(?:spring\.)?kafka\.properties\.$)"),
        RegexPattern(R"(^mp\.messaging\.connector\.smallrye\.kafka\.$)"),
        RegexPattern(R"(^mp\.messaging\.((?:incoming|outgoing)\..+)\.$)"),
        RegexPattern(R"(^(?:spring\.|quarkus\.)?kafka\.(consumer|producer|admin|streams)\.$)"),
        RegexPattern(R"(^(?:spring\.)?kafka\.(consumer|producer|admin|streams)\.properties\.$)"),
        RegexPattern(R"(^spring\.cloud\.stream\.kafka\.(?:(streams)\.)?binder\.(?:configuration\.)?$)"),
        RegexPattern(
            R"(^spring\.cloud\.stream\.binders\.(.+)\.environment\.spring\.)"
            R"((?:kafka\.(?:properties\.)?|cloud\.stream\.kafka\.(?:streams\.)?binder\.(?:configuration\.)?)$)")};
    constexpr int kRankStep = 3;
    constexpr int kClientMapRank = 6 * kRankStep;
    static const RegexPattern s_typedPrefix(R"(^spring\.kafka\.(?:(?:consumer|producer|admin|streams)\.)?$)");
    static const RegexPattern s_propertiesMap(R"((?:^|\.)(?:properties|configuration|config|props)\.$|\.$)");
    for (const RegexPattern& pattern : s_prefixes) {
        placement.rank += kRankStep;
        if (pattern.isIn(prefix)) {
            placement.client = pattern.captured(prefix);
            placement.hasFrameworkPrefix = true;
            break;
        }
    }
    // Spring Boot applies these last: the address since 3.1, and the protocol since 3.5.
    placement.overridesMaps =
        (placement.key == "bootstrap.servers" || placement.key == "security.protocol") && s_typedPrefix.isIn(prefix);
    if (placement.overridesMaps) {
        placement.rank = kClientMapRank + (placement.client.empty() ? 1 : 2);
    }
    if (placement.hasFrameworkPrefix) {
        return;
    }
    placement.client = s_propertiesMap.replaced(prefix, "");
}

// Kafka's key for the end of a dotted key; empty: none.
std::string kafkaKeyOf(const std::string& prefix, const std::string& rest, const Property& entry) {
    static const RegexPattern s_ownPrefix(R"((?:kafka|binder)\.$)");
    static const RegexPattern s_bootstrapAlias(R"(^(?:brokers?|bootstrap(?:\.server)?|servers|url)$)");
    static const RegexPattern s_loginAlias(
        R"(^(?:sasl\.(?:plain\.)?)?(?:user(?:name)?|password|api\.key|api\.secret)$)");
    static const RegexPattern s_address(R"(\w:\d+$)");
    static const RegexPattern s_jaasPart(R"(^jaas\.(?:enabled|login\.module|control\.flag|options\..+)$)");
    static const RegexPattern s_jaasOption(R"((?i)options[._\[]+([^\]]+))");
    if (const ConfigKey* known = findConfigKey(rest)) {
        return std::string(known->name);
    }
    if (rest == kJaasKey || rest == kUnsecuredConfigKey) {
        return rest;
    }
    if (isProviderKey(rest)) {
        // A provider's name keeps its spelling.
        const std::size_t written = entry.key.find("config.providers");
        return written != std::string::npos ? entry.key.substr(written, entry.key.find(']') - written) : rest;
    }
    // Those of Redpanda Console and of programs that follow it.
    static const std::map<std::string, std::string> s_consoleKeys{{kTlsSwitchKey, kTlsSwitchKey},
                                                                  {kSaslSwitchKey, kSaslSwitchKey},
                                                                  {"tls.ca.filepath", "ssl.truststore.location"},
                                                                  {"tls.cafilepath", "ssl.truststore.location"},
                                                                  {"tls.cert.filepath", "ssl.keystore.location"},
                                                                  {"tls.certfilepath", "ssl.keystore.location"},
                                                                  {"tls.key.filepath", "ssl.key.location"},
                                                                  {"tls.keyfilepath", "ssl.key.location"}};
    if (const auto key = s_consoleKeys.find(rest); prefix == "kafka." && key != s_consoleKeys.end()) {
        return key->second;
    }
    const bool hasOwnPrefix = s_ownPrefix.isIn(prefix);
    if ((hasOwnPrefix && s_bootstrapAlias.isIn(rest)) || (rest == "brokers" && s_address.isIn(entry.value))) {
        return "bootstrap.servers";
    }
    if (hasOwnPrefix && s_loginAlias.isIn(rest)) {
        return rest.ends_with("password") || rest.ends_with("secret") ? "sasl.password" : "sasl.username";
    }
    if (hasOwnPrefix && s_jaasPart.isIn(rest)) {
        const std::string option = s_jaasOption.captured(entry.key);
        return option.empty() ? rest : "jaas.options." + option;
    }
    return {};
}

}  // namespace

std::string dottedKey(std::string_view key) {
    static const RegexPattern s_wordStart("([a-z0-9])([A-Z])(?=[a-z])");
    static const RegexPattern s_separators("[^a-z0-9]+");
    static const RegexPattern s_ends(R"(^\.|\.$)");
    static const RegexPattern s_store(R"((key|trust)\.store)");
    static const RegexPattern s_joinedWords(
        R"((?|(bootstrap)(servers)|(client)(id)\b|(store|key)(location|password|type)|(security)(protocol)))");
    const std::string lower = asciiLowered(s_wordStart.replaced(key, R"(\1.\2)"));
    const std::string dotted = s_ends.replaced(s_separators.replaced(lower, "."), "");
    return s_store.replaced(s_joinedWords.replaced(dotted, R"(\1.\2)"), R"(\1store)");
}

ConfigKeyPlacement placeKey(const Property& entry) {
    static const RegexPattern s_securityPart(
        R"((?:^|\.)((?:(?:use|enable)\.)?(?:ssl|tls|sasl|security|jaas)(?:\..*)?)$)");
    static const RegexPattern s_kafkaSecurity(
        R"((?:^|\.)(?:security\.prot|sasl(?:\.|$))|kafka.*(?:ssl|tls|jaas)(?:\.|$)|kafka\.security|^mp\.messaging\..*\.tls\.)");
    static const RegexPattern s_otherService(R"((?:registry|rabbitmq|amqp|ldap|mail|zookeeper)\.)");
    ConfigKeyPlacement placement;
    if (entry.key.size() > kMaxConfigKeyBytes) {
        return placement;
    }
    // The first describe a deployment. Spring Boot has the other only below `properties`, and else ignores it.
    static const RegexPattern s_ignored(
        R"(^quarkus\.(?:kubernetes|openshift|knative)\.|^spring\.kafka\.(?!properties)(?:\w+\.)?ssl\.endpoint\.)");
    const std::string key = dottedKey(entry.key);
    if (s_ignored.isIn(key)) {
        return placement;
    }
    for (std::size_t at = 0; at < key.size() && placement.key.empty();
         at = std::min(key.find('.', at), key.size()) + 1) {
        const std::string prefix = key.substr(0, at);
        placement.key = kafkaKeyOf(prefix, key.substr(at), entry);
        // The schema registry's client has the same keys as Kafka's.
        if (!placement.key.empty() && prefix.ends_with("registry.")) {
            return {};
        }
        if (!placement.key.empty()) {
            placement.kind = ConfigKeyPlacement::Kind::Setting;
            placePrefix(prefix, placement);
        }
    }
    placement.concernsKafkaSecurity = s_kafkaSecurity.isIn(key) && !s_otherService.isIn(key);
    const std::string part = s_securityPart.captured(key);
    if (placement.kind == ConfigKeyPlacement::Kind::Setting || part.empty()) {
        return placement;
    }
    const bool isKafkaNamespace =
        part.starts_with("ssl.") || part.starts_with("sasl.") || part.starts_with("security.");
    const bool hasNoEffect = (isKafkaNamespace && !affectsSecurity(part)) || !refusalReason(part, entry.value) ||
                             equalIgnoringCase(entry.value, "false");
    if (!hasNoEffect) {
        placement.kind = ConfigKeyPlacement::Kind::Unknown;
        placePrefix(key.substr(0, key.size() - part.size()), placement);
    }
    return placement;
}

}  // namespace brokerscope
