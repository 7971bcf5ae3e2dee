#include "app/cli/live/cluster_options.h"

#include "app/cli/live/profile_login.h"
#include "app/cli/live/profile_secrets.h"
#include "app/cli/streams/standard_output.h"
#include "core/base/strings/nearest_name.h"
#include "core/base/strings/parse_integer.h"
#include "core/security/security_error.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/config/config_reader.h"
#include "core/workbench/connecting/profile.h"

#include <array>
#include <fmt/format.h>
#include <istream>
#include <ostream>

namespace brokerscope {

namespace {

constexpr const char* kBootstrapVariable = "BROKERSCOPE_BOOTSTRAP";

// Empty: another source has given an address, or the variable is not set.
std::string bootstrapOfEnvironment(const CommandContext& context) {
    return context.connection.bootstrap.empty() ? qEnvironmentVariable(kBootstrapVariable).trimmed().toStdString() : "";
}

// The settings of -X, which are also answers to the questions about a --config file.
Result<ClientConfig> givenProperties(const ConnectionOptions& options, ConfigAnswers& answers) {
    ClientConfig given;
    for (const std::string& property : options.properties) {
        const std::size_t equals = property.find_first_of("=: ");
        const auto set =
            equals == std::string::npos || property[equals] != '='
                ? securityError(MessageId::BadConfig, "-X is missing \"=\" after the key", "Use -X KEY=VALUE.")
                : given.set(property.substr(0, equals), property.substr(equals + 1), "-X");
        if (!set) {
            return std::unexpected(set.error());
        }
        answers[property.substr(0, equals)] = property.substr(equals + 1);
    }
    for (const auto& [key, entry] : given.entries()) {
        answers[key] = entry.value;
    }
    return given;
}

// Without one of these, a command would use another cluster, no TLS, or other records.
Result<void> checkGivenKeys(const CommandContext& context) {
    for (const std::string& property : context.connection.properties) {
        const std::string key = property.substr(0, property.find_first_of("=: "));
        if (ClientConfig::isSupported(key) || ClientConfig::isSecret(key) || key == kConfigProfileKey) {
            continue;
        }
        const std::string meant = nearestName(key, {"bootstrap.servers", "security.protocol", "isolation.level"});
        if (!meant.empty()) {
            return securityError(MessageId::BadConfig, "-X " + key + " is not a setting",
                                 "Did you mean " + meant + '?');
        }
        context.remark("warning: -X " + key + " is not a connection setting and has no effect");
    }
    return {};
}

// The command line also answers the questions about the profile's own file.
Profile withAnswers(Profile profile, const ClientConfig& given, const ConnectionOptions& options,
                    const std::string& selection) {
    for (const auto& [key, entry] : given.entries()) {
        profile.properties.insert(QString::fromStdString(key), QString::fromStdString(entry.value));
    }
    if (!options.bootstrap.empty()) {
        profile.properties.insert(QStringLiteral("bootstrap.servers"), QString::fromStdString(options.bootstrap));
    }
    const QLatin1String selectionKey(kConfigProfileKey);
    const QLatin1String addressKey(kConfigAddressKey);
    if (options.config.empty() && !selection.empty() &&
        profile.properties.value(selectionKey).toStdString() != selection) {
        profile.properties.insert(selectionKey, QString::fromStdString(selection));
        // The profile's address must not get the login of another selection.
        profile.properties.insert(addressKey, profile.properties.value(addressKey, profile.bootstrap));
    }
    return profile;
}

// In the order of precedence: the profile's, --config, -X. Removes from the profile the secrets that those override.
Result<ClientConfig> mergedClientConfig(Profile& profile, const ConnectionOptions& options) {
    ConfigAnswers answers;
    const auto given = givenProperties(options, answers);
    if (!given) {
        return given;
    }
    if (!options.bootstrap.empty()) {
        answers["bootstrap.servers"] = options.bootstrap;
    }
    std::string& selection = answers[kConfigProfileKey];
    selection = options.configProfile.empty() ? selection : options.configProfile;
    if (!selection.empty() && options.config.empty() && profile.config.isEmpty()) {
        return securityError(MessageId::BadConfig, "--config-profile needs a file", "Add --config FILE.");
    }
    auto config =
        (profile.config.isEmpty() ? profile : withAnswers(profile, *given, options, selection)).clientConfig();
    const auto file = options.config.empty() ? ClientConfig() : loadAnsweredConfig(options.config, answers);
    if (!config || !file) {
        return config ? file : config;
    }
    ClientConfig overrides = *file;
    overrides.merge(*given);
    if (!options.bootstrap.empty()) {
        std::ignore = overrides.set("bootstrap.servers", options.bootstrap, "-b");
    }
    const std::string ownSelection = options.config.empty() ? selection : "";
    if (const auto confined = confineLogin(profile, *config, overrides, ownSelection); !confined) {
        return std::unexpected(confined.error());
    }
    profile.secrets.removeIf([&overrides](const QString& key) { return overrides.find(key.toStdString()) != nullptr; });
    for (const auto& [key, value] :
         {std::pair{"bootstrap.servers", profile.bootstrap}, {"client.id", profile.clientId}}) {
        if (!value.isEmpty()) {
            std::ignore = config->set(key, value.toStdString(), "profile");
        }
    }
    config->merge(*file);
    config->merge(*given);
    return config;
}

}  // namespace

Result<void> applyProfile(CommandContext& context) {
    ConnectionOptions& options = context.connection;
    auto profile = options.profile ? loadProfile(profilesPath(), QString::fromStdString(*options.profile)) : Profile();
    if (!profile) {
        return std::unexpected(profile.error());
    }
    for (const Diagnostic& warning : profile->warnings()) {
        context.remark("warning: " + warning.text());
    }
    const auto merged = checkGivenKeys(context).and_then([&] { return mergedClientConfig(*profile, options); });
    context.clientConfig = merged.and_then([&](ClientConfig config) {
        return addProfileSecrets(context, *profile, config).and_then([&config] { return config.resolved(); });
    });
    if (const auto proxy = options.socks5.empty() ? profileSocks5(context, *profile) : options.socks5) {
        options.socks5 = *proxy;
    } else {
        context.clientConfig = std::unexpected(proxy.error());
    }
    if (context.clientConfig) {
        for (const char* key : {"bootstrap.servers", "schema.registry.url"}) {
            context.hidePasswordOf(context.clientConfig->text(key));
        }
        for (const std::string& warning : context.clientConfig->warnings()) {
            context.remark("warning: " + warning);
        }
        if (options.bootstrap.empty()) {
            options.bootstrap = context.clientConfig->text("bootstrap.servers");
        }
        if (!options.clientId && context.clientConfig->find("client.id") != nullptr) {
            options.clientId = context.clientConfig->text("client.id");
        }
    }
    context.hidePasswordOf(bootstrapOfEnvironment(context));
    options.readOnly = options.readOnly || profile->readOnly;
    options.noRecords = options.noRecords || profile->noRecords;
    // Of mappings the last one counts, of definitions the first.
    std::ranges::transform(profile->resolve, std::inserter(options.resolve, options.resolve.begin()),
                           &QString::toStdString);
    std::ranges::transform(profile->schemas, std::back_inserter(context.global.schemas), &QString::toStdString);
    return {};
}

Result<std::chrono::milliseconds> parseDuration(std::string_view option, std::string_view text) {
    struct Unit {
        std::string_view name;
        std::int64_t milliseconds;
    };
    constexpr std::int64_t kMaxMs = 86'400'000;
    static constexpr std::array kUnits{Unit{"d", kMaxMs}, Unit{"h", 3'600'000}, Unit{"m", 60'000}, Unit{"s", 1000},
                                       Unit{"ms", 1}};
    constexpr std::string_view kDigits = "0123456789";
    const auto refuse = [&](const char* expected) {
        return failure(MessageId::InvalidValue, {std::string(option), std::string(text), expected});
    };
    constexpr const char* kForm = "a duration such as 500ms, 30s, 2m or 1h30m";
    const bool isSeconds = text.find_first_not_of(kDigits) == std::string_view::npos;
    std::int64_t totalMs = 0;
    auto unit = kUnits.begin();  // each comes once, the largest first
    for (std::string_view rest = text; !rest.empty(); ++unit) {
        const std::string_view digits = rest.substr(0, rest.find_first_not_of(kDigits));
        rest.remove_prefix(digits.size());
        const std::string_view name = rest.substr(0, rest.find_first_of(kDigits));
        rest.remove_prefix(name.size());
        unit = std::ranges::find(unit, kUnits.end(), isSeconds ? "s" : name, &Unit::name);
        if (digits.empty() || unit == kUnits.end()) {
            return refuse(kForm);
        }
        const auto number = parseInteger<std::int64_t>(digits);
        if (!number || *number > (kMaxMs - totalMs) / unit->milliseconds) {
            return refuse("within the maximum of 24h");
        }
        totalMs += *number * unit->milliseconds;
    }
    if (totalMs == 0) {
        return refuse(kForm);
    }
    return std::chrono::milliseconds(totalMs);
}

namespace {

Result<ClusterSettings> readSettings(const CommandContext& context, const std::string& address) {
    const ConnectionOptions& options = context.connection;
    ClusterSettings settings;
    if (!address.empty()) {
        auto bootstrap = parseBootstrapServers(address);
        if (!bootstrap) {
            return failure(MessageId::InvalidValue, {options.bootstrap.empty() ? kBootstrapVariable : "--bootstrap",
                                                     address.substr(0, address.find('=')), "HOST:PORT[,HOST:PORT]"});
        }
        settings.bootstrap = std::move(*bootstrap);
    }
    const auto timeout = parseDuration("--timeout", options.timeout);
    if (!timeout) {
        return std::unexpected<Error>(timeout.error());
    }
    settings.timeout = *timeout;
    settings.clientId = options.clientId.value_or("bscope");
    for (const std::string& resolve : options.resolve) {
        const auto mapping = parseAddressMapping("--resolve", resolve);
        if (!mapping) {
            return std::unexpected(mapping.error());
        }
        settings.resolve[mapping->first] = mapping->second;
    }
    if (!options.socks5.empty()) {
        const auto proxy = Socks5Proxy::parse("--socks5", options.socks5);
        if (!proxy) {
            return std::unexpected(proxy.error());
        }
        settings.socks5 = *proxy;
    }
    settings.negotiate = !options.noNegotiation;
    settings.readOnly = options.readOnly;
    settings.noRecords = options.noRecords;
    return settings;
}

}  // namespace

Result<void> checkConnectionOptions(const CommandContext& context) {
    const auto settings = readSettings(context, context.connection.bootstrap);
    return settings ? Result<void>() : std::unexpected<Error>(settings.error());
}

Result<ClusterSettings> clusterSettings(const CommandContext& context) {
    const std::string address = context.connection.bootstrap + bootstrapOfEnvironment(context);
    const auto security = context.clientConfig.and_then(
        [&](const ClientConfig& config) { return connectionSecurity(config, address, context.connection.keyLog); });
    if (!security) {
        return std::unexpected(security.error());
    }
    if (address.empty()) {
        return failure(MessageId::Other,
                       {"no broker specified; use --bootstrap HOST:PORT, or set BROKERSCOPE_BOOTSTRAP"});
    }
    auto settings = readSettings(context, address);
    if (settings) {
        settings->security = *security;
        settings->config = std::make_shared<const ClientConfig>(*context.clientConfig);
        settings->limits = context.limits;
        settings->schemas = context.choice();
        settings->registry = context.loadedRegistry();
    }
    return settings;
}

bool mayChangeCluster(const CommandContext& context, const std::string& sentence) {
    continueWithoutReader();
    if (context.connection.yes) {
        return true;
    }
    const auto address = parseBootstrapServers(bootstrapOfEnvironment(context));
    const std::string where =
        address && !address->empty()
            ? fmt::format(" The cluster is {}, from {}.", address->front().toString(), kBootstrapVariable)
            : "";
    if (!context.streams.inIsTerminal) {
        context.fail(kUsageError, fmt::format("{}.{} Nothing was sent. Pass --yes to send it.", sentence, where));
        return false;
    }
    context.streams.err << sentence << '.' << where << " Send it? [y/N] " << std::flush;
    std::string answer;
    std::getline(context.streams.in, answer);
    const bool isAllowed = answer == "y" || answer == "Y" || answer == "yes";
    if (!isAllowed) {
        context.fail(kUsageError, "not sent");
    }
    return isAllowed;
}

}  // namespace brokerscope
