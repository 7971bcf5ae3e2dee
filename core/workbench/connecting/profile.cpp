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
#include <QStandardPaths>

#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr qint64 kLargestProfilesFile = 1 << 20;  // bytes
constexpr int kProfilesVersion = 1;

bool isMisspelledReadOnly(QString key) {
    key.removeIf([](QChar character) { return !character.isLetter(); });
    return !nearestName(key.toStdString(), {"readOnly"}).empty();
}

nlohmann::json profileJson(bool flag) {
    return flag;
}

nlohmann::json profileJson(const QStringList& texts) {
    nlohmann::json array = nlohmann::json::array();
    for (const QString& text : texts) {
        array.push_back(text.toStdString());
    }
    return array;
}

nlohmann::json profileJson(const QMap<QString, QString>& texts) {
    nlohmann::json object = nlohmann::json::object();
    for (const auto& [key, text] : texts.asKeyValueRange()) {
        object[key.toStdString()] = text.toStdString();
    }
    return object;
}

nlohmann::json objectOfProfile(const Profile& profile) {
    nlohmann::json object;
    for (const auto& [key, json] : profile.unknownKeys.asKeyValueRange()) {
        object[key.toStdString()] = nlohmann::json::parse(json, nullptr, false);
    }
    object["name"] = profile.name.toStdString();
    object["id"] = profile.id.toStdString();
    object["colour"] = profile.colour;
    object["bootstrap"] = profile.bootstrap.toStdString();
    object["clientId"] = profile.clientId.toStdString();
    object["schemas"] = profileJson(profile.schemas);
    object["resolve"] = profileJson(profile.resolve);
    object["environment"] = profile.environment.toStdString();
    object["readOnly"] = profile.readOnly;
    object["config"] = profile.config.toStdString();
    object["properties"] = profileJson(profile.properties);
    object["secrets"] = profileJson(profile.secrets);
    object["socks5"] = profile.socks5.toStdString();
    // Earlier releases warn about a key that they do not know.
    if (profile.noRecords) {
        object["noRecords"] = true;
    }
    if (profile.isMetered) {
        object["metered"] = true;
    }
    return object;
}

// 0 unless it is a whole number that fits, such as 2 or 2.0.
int profileInteger(const nlohmann::json& value) {
    if (!value.is_number()) {
        return 0;
    }
    const auto number = value.get<double>();
    if (std::trunc(number) != number || std::abs(number) > std::numeric_limits<int>::max()) {
        return 0;
    }
    return static_cast<int>(number);
}

// People write the value of a property without quotes too: 30000, 3e4 or true. Empty for null, an array or an object.
QString profileText(const nlohmann::json& value) {
    if (value.is_string()) {
        return QString::fromStdString(value.get<std::string>());
    }
    if (value.is_number_float()) {
        return QString::fromStdString(fmt::to_string(value.get<double>()));
    }
    if (value.is_number() || value.is_boolean()) {
        return QString::fromStdString(value.dump());
    }
    return {};
}

QStringList profileTexts(const nlohmann::json& array) {
    QStringList texts;
    for (const nlohmann::json& element : array) {
        texts.append(profileText(element));
    }
    return texts;
}

// Without the unknown keys. `object` must have every key that objectOfProfile() writes, with its type.
Profile profileOfObject(const nlohmann::json& object) {
    const QString name = profileText(object["name"]);
    const QString id = profileText(object["id"]);
    QMap<QString, QString> properties;
    for (const auto& [key, value] : object["properties"].items()) {
        properties.insert(QString::fromStdString(key), profileText(value));
    }
    return {.name = name,
            .id = id.isEmpty() ? name : id,
            .colour = profileInteger(object["colour"]),
            .bootstrap = profileText(object["bootstrap"]),
            .clientId = profileText(object["clientId"]),
            .schemas = profileTexts(object["schemas"]),
            .resolve = profileTexts(object["resolve"]),
            .environment = profileText(object["environment"]),
            .readOnly = object["readOnly"].get<bool>(),
            .config = profileText(object["config"]),
            .properties = properties,
            .secrets = profileTexts(object["secrets"]),
            .socks5 = profileText(object["socks5"]),
            .noRecords = object["noRecords"].get<bool>(),
            .isMetered = object["metered"].get<bool>()};
}

std::unexpected<Error> profilesError(const CommentedJson& json, const std::string& path, std::string_view why) {
    const TextPlace place = placeOf(json.text(), json.nearestPart(path).begin);
    return failure(MessageId::Other, {fmt::format("line {}, column {}: {} {}", place.line, place.column, path, why)});
}

// `entry` is at `path` in `json`. One that is no object gives a profile without a name.
Result<Profile> profileOfEntry(const CommentedJson& json, const std::string& path, const nlohmann::json& entry) {
    if (!entry.is_object()) {
        return Profile();
    }
    nlohmann::json known = objectOfProfile({});
    known["noRecords"] = false;
    known["metered"] = false;
    QMap<QString, std::string> unknownKeys;
    for (const auto& [key, value] : entry.items()) {
        if (!known.contains(key)) {
            if (isMisspelledReadOnly(QString::fromStdString(key))) {
                return profilesError(json, path + '.' + key, "must be spelled \"readOnly\"");
            }
            unknownKeys.insert(QString::fromStdString(key), value.dump());
        } else if (std::string_view(known[key].type_name()) != value.type_name()) {
            return profilesError(json, path + '.' + key, "has the wrong type");
        } else {
            known[key] = value;
        }
    }
    Profile profile = profileOfObject(known);
    profile.unknownKeys = unknownKeys;
    for (const QString& key : profile.properties.keys()) {
        // Profiles of version 1 may have a registry's secrets here.
        if (ClientConfig::isSecret(key.toStdString()) && !isRegistryKey(key.toStdString())) {
            return profilesError(json, path + ".properties",
                                 fmt::format("has {}, which may be secret: move it to the file that \"config\" names",
                                             key.toStdString()));
        }
    }
    if (!Socks5Proxy::parse({}, profile.socks5.toStdString()).value_or(Socks5Proxy()).password.empty()) {
        return profilesError(json, path + ".socks5",
                             R"(has a password: remove it, and list "socks5.password" in "secrets")");
    }
    return profile;
}

Result<QList<Profile>> profilesOfJson(const CommentedJson& json) {
    const nlohmann::json document = nlohmann::json::parse(json.plain(), nullptr, false);
    int version = kProfilesVersion;
    if (document.contains("version")) {
        version = profileInteger(document["version"]);
    }
    if (version > kProfilesVersion) {
        return profilesError(
            json, "version",
            fmt::format("{} is newer than this release reads ({}): upgrade Brokerscope", version, kProfilesVersion));
    }
    if (version != kProfilesVersion) {
        return profilesError(json, "version", fmt::format("is invalid: expected the number {}", kProfilesVersion));
    }
    if (!document.contains("profiles") || !document["profiles"].is_array()) {
        return profilesError(json, "profiles", "is not an array");
    }
    QList<Profile> profiles;
    for (const nlohmann::json& entry : document["profiles"]) {
        const std::string path = fmt::format("profiles[{}]", profiles.size());
        const Result<Profile> profile = profileOfEntry(json, path, entry);
        if (!profile) {
            return std::unexpected(profile.error());
        }
        if (profile->name.isEmpty() || std::ranges::count(profiles, profile->name, &Profile::name) > 0) {
            return profilesError(json, path, "needs a unique \"name\"");
        }
        profiles.append(*profile);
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
    constexpr int kIndent = 4;
    nlohmann::json root{{"version", kProfilesVersion}, {"profiles", nlohmann::json::array()}};
    for (const Profile& profile : profiles) {
        root["profiles"].push_back(objectOfProfile(profile));
    }
    QDir().mkpath(QFileInfo(path).path());
    return saveFile(path.toStdString(), asBytes(root.dump(kIndent) + '\n'));
}

Result<void> saveProfileValue(const QString& path, const QString& id, const QString& key, const ProfileValue& value) {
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
    const std::string valueText = std::visit([](const auto& one) { return profileJson(one).dump(); }, value);
    std::string text = json->text();
    // Of a key that is there twice, the last one counts.
    const auto written =
        std::ranges::find(object.children.rbegin(), object.children.rend(), key.toStdString(), &JsonPart::name);
    if (written == object.children.rend()) {
        text.insert(object.begin + 1, fmt::format("{}:{},", nlohmann::json(key.toStdString()).dump(), valueText));
    } else {
        text.replace(written->begin, written->end - written->begin, valueText);
    }
    return saveFile(path.toStdString(), asBytes(text));
}

}  // namespace brokerscope
