#include "core/workbench/connecting/config_import.h"

#include "core/security/config_text.h"
#include "core/security/refusals/client_refusals.h"
#include "core/security/security_error.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/config/flat_config.h"

#include <QFileInfo>

namespace brokerscope {
namespace {

std::string configName(const ConfigSource& source) {
    return source.path.isEmpty() ? "The pasted text" : source.path.toStdString();
}

Result<ImportedProfile> withoutOwnSecurity(Profile profile, const ClientConfig& config, const std::string& name) {
    if (config.entries().empty()) {
        return securityError(MessageId::BadConfig, name + " has no connection settings",
                             "Use the configuration of a Kafka client or application.");
    }
    // A missing value can be typed afterwards; what is written and cannot be honoured must not be dropped silently.
    if (const auto settings = securitySettings(config); !settings && settings.error().text().starts_with(name)) {
        return std::unexpected(settings.error());
    }
    const auto sources = config.providerSources();
    if (!sources) {
        return std::unexpected(sources.error());
    }
    ImportedProfile imported{std::move(profile), {}};
    imported.profile.config.clear();
    imported.profile.properties.clear();
    imported.profile.secrets.removeIf([](const QString& key) { return key != kSocks5PasswordKey; });
    imported.profile.secretValues.removeIf(
        [](QMap<QString, QString>::iterator secret) { return secret.key() != kSocks5PasswordKey; });
    imported.profile.bootstrap =
        QString::fromStdString(config.text("bootstrap.servers", imported.profile.bootstrap.toStdString()));
    if (config.isUnresolved("bootstrap.servers")) {
        imported.profile.bootstrap.clear();
    }
    for (const std::string& source : *sources) {
        imported.warnings.append(QString::fromStdString("This profile will read the " + source));
    }
    std::ranges::transform(config.warnings(), std::back_inserter(imported.warnings), &QString::fromStdString);
    return imported;
}

void storeSettings(const ClientConfig& config, Profile& profile) {
    for (const auto& [key, entry] : config.entries()) {
        if (ClientConfig::isSupported(key) && (key != "bootstrap.servers" || config.isUnresolved(key))) {
            const bool hasLogin = key == "schema.registry.url" && entry.value.find('@') != std::string::npos;
            auto& values = ClientConfig::isSecret(key) || hasLogin ? profile.secretValues : profile.properties;
            values.insert(QString::fromStdString(key), QString::fromStdString(entry.value));
        }
    }
    // The profile's field would show an empty value as the default, which is its opposite.
    const QString hostCheck = QStringLiteral("ssl.endpoint.identification.algorithm");
    if (profile.properties.contains(hostCheck) && profile.properties[hostCheck].isEmpty()) {
        profile.properties[hostCheck] = QStringLiteral("none");
    }
}

}  // namespace

Result<ConfigReading> readConfig(const ConfigSource& source, const ConfigAnswers& answers) {
    if (source.path.isEmpty()) {
        return readConfigText(source.text.toStdString(), configName(source), {}, answers);
    }
    return readConfigFile(source.path.toStdString(), answers);
}

Result<ImportedProfile> importConfig(Profile profile, const ConfigSource& source, const ConfigAnswers& answers) {
    auto reading = readConfig(source, answers);
    if (!reading || reading->question) {
        return std::unexpected(reading ? reading->question->error() : reading.error());
    }
    ClientConfig given;
    for (const auto& [key, value] : answers) {
        if (const auto set = given.set(key, value, "The answer"); !set) {
            return std::unexpected(set.error());
        }
    }
    const std::string addressOfFile = reading->config.text("bootstrap.servers");
    reading->config.merge(given);
    auto imported = withoutOwnSecurity(std::move(profile), reading->config, configName(source));
    if (!imported) {
        return imported;
    }
    Profile& result = imported->profile;
    if (source.path.isEmpty()) {
        storeSettings(reading->config, result);
        // The profile does not keep the text, so a diagnosis cannot report these.
        for (const ClientRefusal& refusal : clientRefusals(reading->config)) {
            imported->warnings.append(QString::fromStdString(refusal.message));
        }
    } else {
        result.config = QFileInfo(source.path).absoluteFilePath();
        for (const auto& [key, value] : answers) {
            auto& values = ClientConfig::isSecret(key) ? result.secretValues : result.properties;
            values.insert(QString::fromStdString(key), QString::fromStdString(value));
        }
        result.properties.remove(QStringLiteral("bootstrap.servers"));
        // The address is a copy, so the login must not follow the file to another cluster.
        if (!reading->profile.empty()) {
            result.properties.insert(QLatin1String(kConfigProfileKey), QString::fromStdString(reading->profile));
        }
        if (parseBootstrapServers(addressOfFile) && addressOfFile.find_first_of("$@{") == std::string::npos) {
            result.properties.insert(QLatin1String(kConfigAddressKey),
                                     QString::fromStdString(addressOfFile).simplified());
        }
    }
    result.secrets += result.secretValues.keys();
    result.secrets.removeDuplicates();
    return imported;
}

bool isClientConfigFile(const QString& path) {
    if (!QFileInfo(path).isFile()) {
        return false;
    }
    const auto bytes = readSecurityFile(path.toStdString(), kMaxFlatConfigBytes);
    return bytes && isConfigText(*bytes);
}

}  // namespace brokerscope
