#include "core/security/compound_settings.h"

#include "core/base/strings/ascii.h"
#include "core/security/config_keys.h"
#include "core/security/config_text.h"
#include "core/security/jaas.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <array>
#include <map>

namespace brokerscope {
namespace {

using OptionValues = std::map<std::string, std::string>;

constexpr const char* kExtensionsKey = "sasl.oauthbearer.extensions";
constexpr const char* kUnsecuredExtensionsKey = "sasl.oauthbearer.unsecured.extensions";

// By suffix, since some platforms relocate Kafka's packages.
bool isStandardLoginModule(const std::string& name) {
    constexpr std::array kSuffixes{".security.plain.PlainLoginModule", ".security.scram.ScramLoginModule",
                                   ".security.oauthbearer.OAuthBearerLoginModule", ".auth.module.Krb5LoginModule",
                                   ".msk.auth.iam.IAMLoginModule"};
    return std::ranges::any_of(kSuffixes, [&name](const char* suffix) { return name.ends_with(suffix); });
}

// The options PREFIX + NAME become one list of NAME=VALUE.
void takeExtensions(OptionValues& options, const std::string& prefix, const char* key, CompoundSetting& setting) {
    std::string list;
    for (auto at = options.lower_bound(prefix); at != options.end() && at->first.starts_with(prefix);
         at = options.erase(at)) {
        list += (list.empty() ? "" : ",") + at->first.substr(prefix.size()) + '=' + at->second;
    }
    if (!list.empty()) {
        setting.options.push_back({key, list, prefix + '*'});
    }
}

// Krb5LoginModule then logs in as the user of the ticket cache, whoever the keytab belongs to.
void dropUnusedKeytab(OptionValues& options) {
    const auto isEnabled = [&options](const char* name) {
        return options.contains(name) && equalIgnoringCase(options.at(name), "true");
    };
    if (isEnabled("useTicketCache") && (!isEnabled("useKeyTab") || !options.contains("principal"))) {
        options.erase("keyTab");
    }
}

Result<CompoundSetting> splitJaas(std::string_view text, const std::string& origin) {
    const auto entry = parseJaas(text);
    if (!entry && isInQuotes(text)) {
        return securityError(MessageId::BadConfig, origin + " has quotes around its value", kRemoveQuotes);
    }
    if (!entry && text.find("\xc2\xa0") != std::string_view::npos) {
        return securityError(MessageId::BadConfig, origin + " has a no-break space (U+00A0)",
                             "Replace it with an ordinary space.");
    }
    if (!entry) {
        return securityError(MessageId::BadConfig, origin + ": " + entry.error().text(),
                             "Write it as: LoginModule required username=\"NAME\" password=\"SECRET\";");
    }
    CompoundSetting setting{{}, !isStandardLoginModule(entry->module)};
    OptionValues options;
    for (const auto& [name, value] : entry->options) {
        options[name] = value;
    }
    dropUnusedKeytab(options);
    takeExtensions(options, "extension_", kExtensionsKey, setting);
    takeExtensions(options, "oauth.sasl.extension.", kExtensionsKey, setting);
    takeExtensions(options, "unsecuredLoginExtension_", kUnsecuredExtensionsKey, setting);
    for (const auto& [name, value] : options) {
        if (const ConfigKey* key = findJaasOption(name)) {
            setting.options.push_back({std::string(key->name), value, name});
        } else if (jaasOptionAffectsSecurity(name)) {
            setting.options.push_back({"sasl.jaas." + name, value, name});
        }
    }
    return setting;
}

// The text may be meant for an application's own callback, so another syntax is an error only where SASL is used.
CompoundSetting splitUnsecuredConfig(std::string_view text) {
    CompoundSetting setting;
    OptionValues options;
    for (const std::string& word : splitList(text, " ")) {
        const std::size_t equals = word.find('=');
        const bool isPair = equals != word.npos;
        options[isPair ? word.substr(0, equals) : "without \"=\""] = isPair ? word.substr(equals + 1) : word;
    }
    takeExtensions(options, "extension_", kUnsecuredExtensionsKey, setting);
    for (const auto& [name, value] : options) {
        if (name == "principal") {
            setting.options.push_back({"sasl.oauthbearer.unsecured.subject", value, name});
        } else if (name == "scope") {
            setting.options.push_back({"sasl.oauthbearer.unsecured.scope", value, name});
        } else if (name != "lifeSeconds") {
            setting.options.push_back({"sasl.oauthbearer.config." + name, value, name});
        }
    }
    return setting;
}

}  // namespace

Result<CompoundSetting> splitCompoundSetting(std::string_view key, std::string_view text, const std::string& origin) {
    if (text.empty()) {
        return {};
    }
    return key == kJaasKey ? splitJaas(text, origin) : splitUnsecuredConfig(text);
}

}  // namespace brokerscope
