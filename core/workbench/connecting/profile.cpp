#include "core/workbench/connecting/profile.h"

#include "core/base/files/output_file.h"
#include "core/base/files/text_decoder.h"
#include "core/base/strings/control_characters.h"
#include "core/base/strings/nearest_name.h"
#include "core/security/client_config.h"
#include "core/security/registry_settings.h"
#include "core/security/security_error.h"
#include "core/value/json_edits/commented_json.h"
#include "core/value/json_edits/text_place.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/config/config_variants.h"
#include "core/workbench/connecting/isolation_setting.h"
#include "core/workbench/connecting/partitioner_setting.h"
#include "core/workbench/connecting/profile_answers.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr qint64 kLargestProfilesFile = 1 << 20;  // bytes
constexpr int kProfilesVersion = 1;

bool isMisspelledReadOnly(QString key) {
    key.removeIf([](QChar character) { return !character.isLetter(); });
    return !nearestName(key.toStdString(), {"readOnly"}).empty();
}

QJsonObject objectOfProfile(const Profile& profile) {
    QJsonObject object = profile.unknownKeys;
    object[u"name"] = profile.name;
    object[u"id"] = profile.id;
    object[u"colour"] = profile.colour;
    object[u"bootstrap"] = profile.bootstrap;
    object[u"clientId"] = profile.clientId;
    object[u"schemas"] = QJsonArray::fromStringList(profile.schemas);
    object[u"resolve"] = QJsonArray::fromStringList(profile.resolve);
    object[u"environment"] = profile.environment;
    object[u"readOnly"] = profile.readOnly;
    object[u"config"] = profile.config;
    QJsonObject properties;
    for (const auto& [key, value] : profile.properties.asKeyValueRange()) {
        properties.insert(key, value);
    }
    object[u"properties"] = properties;
    object[u"secrets"] = QJsonArray::fromStringList(profile.secrets);
    object[u"socks5"] = profile.socks5;
    // Earlier releases warn about a key that they do not know.
    if (profile.noRecords) {
        object[u"noRecords"] = true;
    }
    if (profile.isMetered) {
        object[u"metered"] = true;
    }
    return object;
}

Profile profileOfObject(const QJsonObject& object) {
    const QString name = object[u"name"].toString();
    const QString id = object[u"id"].toString();
    QMap<QString, QString> properties;
    const QJsonObject written = object[u"properties"].toObject();
    for (const QString& key : written.keys()) {
        properties.insert(key, written[key].toVariant().toString());
    }
    return {.name = name,
            .id = id.isEmpty() ? name : id,
            .colour = object[u"colour"].toInt(),
            .bootstrap = object[u"bootstrap"].toString(),
            .clientId = object[u"clientId"].toString(),
            .schemas = object[u"schemas"].toVariant().toStringList(),
            .resolve = object[u"resolve"].toVariant().toStringList(),
            .environment = object[u"environment"].toString(),
            .readOnly = object[u"readOnly"].toBool(),
            .config = object[u"config"].toString(),
            .properties = properties,
            .secrets = object[u"secrets"].toVariant().toStringList(),
            .socks5 = object[u"socks5"].toString(),
            .noRecords = object[u"noRecords"].toBool(),
            .isMetered = object[u"metered"].toBool()};
}

Result<QList<Profile>> profilesOfJson(const CommentedJson& json) {
    const auto refuse = [&json](const std::string& path, std::string_view why) {
        const TextPlace place = placeOf(json.text(), json.nearestPart(path).begin);
        return failure(MessageId::Other,
                       {fmt::format("line {}, column {}: {} {}", place.line, place.column, path, why)});
    };
    const QJsonDocument document = QJsonDocument::fromJson(QByteArray::fromStdString(json.plain()));
    if (const QJsonValue version = document[u"version"];
        !version.isUndefined() && version.toInt() != kProfilesVersion) {
        return refuse("version", version.toInt() > kProfilesVersion
                                     ? fmt::format("{} is newer than this release reads ({}): upgrade Brokerscope",
                                                   version.toInt(), kProfilesVersion)
                                     : fmt::format("is invalid: expected the number {}", kProfilesVersion));
    }
    const QJsonValue all = document[u"profiles"];
    if (!all.isArray()) {
        return refuse("profiles", "is not an array");
    }
    Profile complete;
    complete.noRecords = true;
    complete.isMetered = true;
    const QJsonObject pattern = objectOfProfile(complete);
    QList<Profile> profiles;
    for (const QJsonValue entry : all.toArray()) {
        const QJsonObject object = entry.toObject();
        const std::string path = fmt::format("profiles[{}]", profiles.size());
        Profile profile = profileOfObject(object);
        for (const QString& key : object.keys()) {
            if (!pattern.contains(key) && !isMisspelledReadOnly(key)) {
                profile.unknownKeys.insert(key, object[key]);
            } else if (pattern[key].type() != object[key].type()) {
                return refuse(path + '.' + key.toStdString(),
                              pattern.contains(key) ? "has the wrong type" : "must be spelled \"readOnly\"");
            }
        }
        for (const QString& key : profile.properties.keys()) {
            // Profiles of version 1 may have a registry's secrets here.
            if (ClientConfig::isSecret(key.toStdString()) && !isRegistryKey(key.toStdString())) {
                return refuse(path + ".properties",
                              fmt::format("has {}, which may be secret: move it to the file that \"config\" names",
                                          key.toStdString()));
            }
        }
        if (!Socks5Proxy::parse({}, profile.socks5.toStdString()).value_or(Socks5Proxy()).password.empty()) {
            return refuse(path + ".socks5", R"(has a password: remove it, and list "socks5.password" in "secrets")");
        }
        if (profile.name.isEmpty() || std::ranges::count(profiles, profile.name, &Profile::name) > 0) {
            return refuse(path, "needs a unique \"name\"");
        }
        profiles.append(profile);
    }
    return profiles;
}

// An empty list if there is no file.
Result<CommentedJson> readProfilesFile(const QString& path) {
    QFile file(path);
    if (!file.exists()) {
        return CommentedJson::parse(R"({"profiles":[]})");
    }
    if (!file.open(QIODevice::ReadOnly) || file.size() > kLargestProfilesFile) {
        return failure(MessageId::Other,
                       {file.isOpen() ? "it is larger than 1 MiB" : file.errorString().toStdString()});
    }
    return decodeText(file.read(kLargestProfilesFile).toStdString(), NonUtf8::Keep).and_then([](std::string text) {
        return CommentedJson::parse(std::move(text));
    });
}

// Without one of these, the login would go to another address, or records would be read.
Result<void> checkKeySpellings(const Profile& profile) {
    for (const QString& key : profile.unknownKeys.keys()) {
        const QString letters = QString(key).removeIf([](QChar character) { return !character.isLetter(); });
        for (const char* known : {"bootstrap", "config", "properties", "resolve", "socks5", "noRecords"}) {
            if (letters.startsWith(QString::fromLatin1(known).remove(u'5'), Qt::CaseInsensitive)) {
                return securityError(MessageId::BadConfig,
                                     fmt::format("Profile \"{}\" has the unknown key \"{}\"",
                                                 profile.name.toStdString(),
                                                 escapedControls(key.toStdString(), LineBreaks::Escaped)),
                                     fmt::format("Spell it \"{}\" in the profiles file, or remove it.", known));
            }
        }
    }
    return {};
}

// An address among the properties was given for this one connection.
Result<ClientConfig> configFileOf(const Profile& profile) {
    auto file = loadAnsweredConfig(profile.config.toStdString(), answersOf(profile));
    const std::string imported = profile.properties.value(QLatin1String(kConfigAddressKey)).toStdString();
    const ClientConfig::Entry* address = file ? file->find("bootstrap.servers") : nullptr;
    if (address == nullptr || profile.bootstrap.isEmpty() ||
        profile.properties.contains(QStringLiteral("bootstrap.servers")) ||
        sharesAddress(address->value, imported + ',' + profile.bootstrap.toStdString())) {
        return file;
    }
    // Without the address of the import, an override cannot be told from a file that has moved to another cluster.
    const bool hasSecret =
        std::ranges::any_of(file->entries(), [](const auto& entry) { return ClientConfig::isSecret(entry.first); });
    if (imported.empty() && (!hasSecret || profile.properties.contains(QLatin1String(kConfigProfileKey)))) {
        return file;
    }
    return securityError(MessageId::BadConfig,
                         fmt::format("{} is not {}, as profile \"{}\" expects, so the login may be another cluster's",
                                     address->origin, imported.empty() ? profile.bootstrap.toStdString() : imported,
                                     profile.name.toStdString()),
                         "Import the file into the profile again, or give bscope the address with -b.");
}

}  // namespace

std::vector<Diagnostic> Profile::warnings() const {
    std::vector<Diagnostic> diagnostics;
    for (const QString& key : unknownKeys.keys()) {
        diagnostics.push_back({Severity::Warning,
                               MessageId::ProfileKeyUnknown,
                               {name.toStdString(), escapedControls(key.toStdString(), LineBreaks::Escaped)},
                               {},
                               {}});
    }
    return diagnostics;
}

Result<ClientConfig> Profile::clientConfig() const {
    auto merged = checkKeySpellings(*this).and_then(
        [this]() -> Result<ClientConfig> { return config.isEmpty() ? ClientConfig() : configFileOf(*this); });
    ClientConfig own;
    for (const auto* values : {&properties, &secretValues}) {
        for (const auto& [key, value] : values->asKeyValueRange()) {
            if (const auto set = own.set(key.toStdString(), value.toStdString(), "profile"); !set) {
                return std::unexpected(set.error());
            }
        }
    }
    if (merged) {
        merged->merge(own);
    }
    return merged;
}

Result<ClusterSettings> Profile::clusterSettings() const {
    const auto client = clientConfig().and_then(&ClientConfig::resolved);
    const std::string servers =
        bootstrap.isEmpty() && client ? client->text("bootstrap.servers") : bootstrap.toStdString();
    auto addresses = client.and_then([&servers](const ClientConfig&) { return parseBootstrapServers(servers); });
    const auto security = addresses.and_then([&](const auto&) { return connectionSecurity(*client, servers); });
    if (!security) {
        return std::unexpected(security.error());
    }
    const auto isolation = isolationSetting(*client);
    if (!isolation) {
        return std::unexpected(isolation.error());
    }
    ClusterSettings settings;
    settings.isolation = *isolation;
    settings.partitioner = partitionerSetting(*client);
    settings.bootstrap = std::move(*addresses);
    settings.security = *security;
    settings.config = std::make_shared<const ClientConfig>(*client);
    settings.readOnly = readOnly;
    settings.noRecords = noRecords;
    settings.clientId = clientId.isEmpty() ? client->text("client.id", settings.clientId) : clientId.toStdString();
    for (const QString& text : resolve) {
        const auto mapping = parseAddressMapping("address mapping", text.toStdString());
        if (!mapping) {
            return std::unexpected(mapping.error());
        }
        settings.resolve[mapping->first] = mapping->second;
    }
    if (!socks5.isEmpty()) {
        const auto proxy = Socks5Proxy::parse("SOCKS5 proxy", socks5.toStdString());
        if (!proxy) {
            return std::unexpected(proxy.error());
        }
        settings.socks5 = {proxy->address, proxy->user, secretValues.value(kSocks5PasswordKey).toStdString()};
    }
    return settings;
}

QString profilesPath() {
    return qEnvironmentVariable("BROKERSCOPE_PROFILES",
                                QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
                                    QStringLiteral("/brokerscope/profiles.json"));
}

Result<QList<Profile>> loadProfiles(const QString& path) {
    auto profiles = readProfilesFile(path).and_then(profilesOfJson);
    return profiles ? profiles : failure(MessageId::FileUnreadable, {path.toStdString(), profiles.error().text()});
}

Result<Profile> loadProfile(const QString& path, const QString& name) {
    return loadProfiles(path).and_then([&](const QList<Profile>& profiles) -> Result<Profile> {
        std::vector<std::string> names;
        for (const Profile& profile : profiles) {
            if (profile.name == name) {
                return profile;
            }
            names.push_back(profile.name.toStdString());
        }
        return failure(MessageId::Other,
                       {fmt::format("unknown profile \"{}\"; {} has {}{}", name.toStdString(), path.toStdString(),
                                    fmt::join(names, ", "), names.empty() ? "none" : "")});
    });
}

Result<void> saveProfiles(const QString& path, const QList<Profile>& profiles) {
    QJsonArray all;
    for (const Profile& profile : profiles) {
        all.append(objectOfProfile(profile));
    }
    const QJsonObject root{{QStringLiteral("version"), kProfilesVersion}, {QStringLiteral("profiles"), all}};
    QDir().mkpath(QFileInfo(path).path());
    return saveFile(path.toStdString(), asBytes(QJsonDocument(root).toJson().toStdString()));
}

Result<void> saveProfileValue(const QString& path, const QString& id, const QString& key, const QJsonValue& value) {
    const auto json = readProfilesFile(path);
    const auto profiles = json.and_then(profilesOfJson);
    if (!profiles) {
        return failure(MessageId::FileUnreadable, {path.toStdString(), profiles.error().text()});
    }
    const auto found = std::ranges::find(*profiles, id, &Profile::id);
    if (found == profiles->end()) {
        return failure(MessageId::Other, {path.toStdString() + " no longer has this profile"});
    }
    const JsonPart& object = json->nearestPart(fmt::format("profiles[{}]", found - profiles->begin()));
    const std::string member =
        QJsonDocument(QJsonObject{{key, value}}).toJson(QJsonDocument::Compact).mid(1).chopped(1).toStdString();
    std::string text = json->text();
    // Of a key that is there twice, the last one counts.
    const auto written =
        std::ranges::find(object.children.rbegin(), object.children.rend(), key.toStdString(), &JsonPart::name);
    if (written == object.children.rend()) {
        text.insert(object.begin + 1, member + ',');
    } else {
        text.replace(written->begin, written->end - written->begin, member.substr(member.find(':') + 1));
    }
    return saveFile(path.toStdString(), asBytes(text));
}

}  // namespace brokerscope
