#include "core/workbench/connecting/profile_import.h"

#include "core/security/security_error.h"
#include "core/workbench/client_settings.h"

#include <QFileInfo>

namespace brokerscope {
namespace {

Result<ImportedProfile> withoutOwnSecurity(Profile profile, const ClientConfig& config, const std::string& name) {
    if (config.entries().empty()) {
        return securityError(message::kBadConfig, name + " has no connection settings",
                             "Use a client configuration file for the Kafka tools or kcat.");
    }
    // A missing value can be typed afterwards; what is written and cannot be honoured must not be dropped silently.
    if (const auto settings = securitySettings(config); !settings && settings.error().text().starts_with(name)) {
        return tl::unexpected(settings.error());
    }
    const auto sources = config.providerSources();
    if (!sources) {
        return tl::unexpected(sources.error());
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

}  // namespace

Result<ImportedProfile> importConfigFile(Profile profile, const QString& path) {
    auto imported = ClientConfig::load(path.toStdString()).and_then([&](const ClientConfig& config) {
        return withoutOwnSecurity(std::move(profile), config, path.toStdString());
    });
    if (imported) {
        imported->profile.config = QFileInfo(path).absoluteFilePath();
    }
    return imported;
}

Result<ImportedProfile> importConfigText(Profile profile, const QString& text) {
    const std::string name = "The pasted text";
    const auto config = ClientConfig::parse(text.toStdString(), name);
    auto imported =
        config.and_then([&](const ClientConfig& read) { return withoutOwnSecurity(std::move(profile), read, name); });
    if (!imported) {
        return imported;
    }
    for (const auto& [key, entry] : config->entries()) {
        if (ClientConfig::isSupported(key) && (key != "bootstrap.servers" || config->isUnresolved(key))) {
            const bool hasLogin = key == "schema.registry.url" && entry.value.find('@') != std::string::npos;
            auto& values =
                ClientConfig::isSecret(key) || hasLogin ? imported->profile.secretValues : imported->profile.properties;
            values.insert(QString::fromStdString(key), QString::fromStdString(entry.value));
        }
    }
    imported->profile.secrets = imported->profile.secretValues.keys();
    return imported;
}

bool isClientConfigFile(const QString& path) {
    constexpr qint64 kMaxConfigBytes = 1 << 18;
    const QFileInfo file(path);
    // A segment or a capture may hold such lines as records.
    const bool isNamedSo = QStringLiteral("properties conf config cfg ini txt").split(u' ').contains(file.suffix()) ||
                           file.suffix().isEmpty();
    const auto config = isNamedSo && file.isFile() && file.size() <= kMaxConfigBytes
                            ? ClientConfig::load(path.toStdString())
                            : ClientConfig();
    return !config || config->find("bootstrap.servers") != nullptr || config->find("security.protocol") != nullptr;
}

}  // namespace brokerscope
