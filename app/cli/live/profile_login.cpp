#include "app/cli/live/profile_login.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/text_conversion.h"
#include "core/security/security_error.h"
#include "core/workbench/config/config_reader.h"
#include "core/workbench/config/config_variants.h"
#include "core/workbench/connecting/profile_answers.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::string_view kAddressSeparators = ", \t\r\n";

// The profile's own, that of its import, and what its file has now for the application's profile `selection`.
std::string addressesOfProfile(const Profile& profile, const std::string& selection) {
    ConfigAnswers answers = answersOf(profile);
    std::string addresses = profile.bootstrap.toStdString();
    for (const char* key : {"bootstrap.servers", kConfigAddressKey}) {
        addresses += ',' + profile.properties.value(QLatin1String(key)).toStdString();
    }
    if (profile.config.isEmpty()) {
        return addresses;
    }
    if (!selection.empty()) {
        answers[kConfigProfileKey] = selection;
    }
    const auto file = loadAnsweredConfig(profile.config.toStdString(), answers);
    return addresses + ',' + file.value_or(ClientConfig()).text("bootstrap.servers");
}

// An empty value is no login.
void confineRegistryLogin(Profile& profile, ClientConfig& config, const ClientConfig& overrides) {
    const std::string own = config.text("schema.registry.url");
    if (own.empty() || overrides.text("schema.registry.url", own) == own) {
        return;
    }
    const auto isRegistryLogin = [](const std::string& key) {
        return key.starts_with("basic.auth.") || key.starts_with("bearer.auth.");
    };
    const ClientConfig::Entries entries = config.entries();
    for (const auto& [key, entry] : entries) {
        if (isRegistryLogin(key)) {
            std::ignore = config.set(key, "", "profile");
        }
    }
    profile.secrets.removeIf([&](const QString& key) { return isRegistryLogin(key.toStdString()); });
}

}  // namespace

Result<void> confineLogin(Profile& profile, ClientConfig& config, const ClientConfig& overrides,
                          const std::string& selection) {
    confineRegistryLogin(profile, config, overrides);
    const auto isLoginSecret = [](const QString& key) { return ClientConfig::isLogin(key.toStdString()); };
    if (overrides.find("bootstrap.servers") == nullptr ||
        (!config.hasLogin() && std::ranges::none_of(profile.secrets, isLoginSecret))) {
        return {};
    }
    const std::string own = addressesOfProfile(profile, selection);
    // Any address of a list may be the one that gets the login. With an empty list, the environment gives the address.
    const auto given = splitList(overrides.text("bootstrap.servers"), kAddressSeparators);
    const auto isOwn = [&own](const std::string& address) { return sharesAddress(address, own); };
    if (splitList(own, kAddressSeparators).empty() || (!given.empty() && std::ranges::all_of(given, isOwn))) {
        return {};
    }
    const std::string protocol = overrides.text("security.protocol", config.text("security.protocol"));
    if (!overrides.hasLogin() && !equalIgnoringCase(protocol, "PLAINTEXT")) {
        return securityError(
            MessageId::BadConfig,
            fmt::format("{} has an address that profile \"{}\" does not have, so the profile's login is not sent",
                        overrides.find("bootstrap.servers")->origin, profile.name.toStdString()),
            fmt::format(
                "The profile has {}. Give another address its own login, with -F or -X. Use --resolve for a tunnel, "
                "and --target for another broker of the cluster.",
                own));
    }
    config.removeLogin();
    profile.secrets.removeIf(isLoginSecret);
    return {};
}

}  // namespace brokerscope
