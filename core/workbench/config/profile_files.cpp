#include "core/workbench/config/profile_files.h"

#include "core/security/config_text.h"
#include "core/workbench/config/config_profiles.h"
#include "core/workbench/config/regex_pattern.h"

#include <QDir>

#include <array>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxOtherFiles = 64;
constexpr std::size_t kMaxOtherFileBytes = 1U << 20U;  // of all together
constexpr qsizetype kMaxImportDepth = 8;
constexpr QLatin1String kResourcesFolder("/src/main/resources");
constexpr QLatin1String kConfigFolder("/config");

// From the lowest precedence to the highest.
enum class ConfigLocation : std::uint8_t { Classpath, ClasspathConfig, Working, WorkingConfig };

struct ProfileFile {
    std::string profile;  // empty: a base file
    int rank = 0;         // of its extension, for Spring
    QString path;
    ConfigLocation location = ConfigLocation::Working;
    std::vector<ConfigSection> sections = {};

    bool isYaml() const { return !path.endsWith(u".properties"); }
    // Spring prefers any file outside the jar. Quarkus also prefers YAML, even to the key of a profile.
    int layer(ConfigFramework framework) const {
        if (framework == ConfigFramework::Quarkus) {
            return (2 * static_cast<int>(location)) + (isYaml() ? 1 : 0);
        }
        return location >= ConfigLocation::Working ? 1 : 0;
    }
};

std::optional<ProfileFile> profileFileAt(const QString& path) {
    static const RegexPattern s_name(R"(\Aapplication(?:-([\w.-]+))?\.(yaml|yml|properties)\z)");
    static const QStringList s_extensions{QStringLiteral("yaml"), QStringLiteral("yml"), QStringLiteral("properties")};
    const QRegularExpressionMatch match = s_name.match(QFileInfo(path).fileName().toStdString());
    if (!match.hasMatch()) {
        return std::nullopt;
    }
    return ProfileFile{match.captured(1).toStdString(), static_cast<int>(s_extensions.indexOf(match.captured(2))),
                       path};
}

QString pathIn(const QString& folder, const QString& name) {
    return QDir::cleanPath(QDir(folder).filePath(name));
}

QString absoluteConfigPath(const QString& path) {
    return QDir::cleanPath(QFileInfo(path).absoluteFilePath());
}

std::vector<ProfileFile> profileFilesIn(const QString& folder) {
    std::vector<ProfileFile> files;
    for (const QString& name : QDir(folder).entryList({QStringLiteral("application*")}, QDir::Files)) {
        if (auto file = profileFileAt(pathIn(folder, name))) {
            files.push_back(std::move(*file));
        }
    }
    return files;
}

ConfigSection unreadSection(std::string problem, const std::string& profile = {}) {
    return {.condition = profile, .entries = {}, .problem = std::move(problem), .isOffered = profile.empty()};
}

ConfigSection unreadFile(const QString& path, const std::string& profile = {}) {
    return unreadSection(path.toStdString() + " may have other connection settings, and is not read", profile);
}

// The files of one application.
class ApplicationFiles {
public:
    ApplicationFiles(const std::string& name, const std::string& folder, ConfigFramework framework)
        : m_named(QString::fromStdString(name)), m_folder(QString::fromStdString(folder)), m_framework(framework) {
        const bool isConfigFolder = absoluteConfigPath(m_folder).endsWith(kConfigFolder);
        m_working = isConfigFolder ? pathIn(m_folder, QStringLiteral("..")) : m_folder;
        if (absoluteConfigPath(m_working).endsWith(kResourcesFolder)) {
            m_working = pathIn(m_working, QStringLiteral("../../.."));
        }
        m_classpath = QDir::cleanPath(m_working + kResourcesFolder);
    }

    ConfigFramework framework() const { return m_framework; }

    // Each import follows the document that names it, and overrides that.
    std::vector<ConfigSection> withImports(std::vector<ConfigSection> sections, const QStringList& importers) {
        static const RegexPattern s_importKey(R"(\Aspring\.config\.import(?:\[\d+\])?\z)");
        const auto isImport = [](const Property& entry) { return s_importKey.isIn(entry.key); };
        std::vector<ConfigSection> all;
        for (ConfigSection& section : sections) {
            std::string locations;
            for (const Property& entry : section.entries) {
                locations += isImport(entry) ? entry.value + ',' : "";
            }
            std::erase_if(section.entries, isImport);
            all.push_back(section);
            for (const std::string& location : splitList(locations, ",")) {
                for (ConfigSection& added : imported(location, importers)) {
                    added.condition = bothConditions(section.condition, added.condition);
                    added.isImported = true;
                    all.push_back(std::move(added));
                }
            }
        }
        return all;
    }

    // `named` takes the place of the file that was named.
    std::vector<ConfigSection> withProfileFiles(const std::vector<ConfigSection>& named) {
        std::vector<ProfileFile> files = listProfileFiles();
        for (ProfileFile& file : files) {
            file.sections = isNamed(file) ? named : withImports(read(file.path, file.isYaml()), {file.path});
        }
        std::vector<ConfigSection> sections;
        for (ProfileFile& file : files) {
            for (ConfigSection& section : file.sections) {
                section.layer = file.layer(m_framework);
                if (!file.profile.empty()) {
                    section.condition = section.condition.empty() ? file.profile : section.condition;
                    section.profiles = file.profile;
                    section.isOffered = false;
                }
                sections.push_back(std::move(section));
            }
        }
        addUnreadFiles(sections);
        return sections;
    }

private:
    bool isNamed(const ProfileFile& file) const {
        return absoluteConfigPath(file.path) == absoluteConfigPath(pathIn(m_folder, QFileInfo(m_named).fileName()));
    }

    // The base files come first.
    std::vector<ProfileFile> listProfileFiles() const {
        const bool isQuarkusProject = m_framework == ConfigFramework::Quarkus && QFileInfo(m_classpath).isDir();
        const std::array folders{m_classpath, m_classpath + kConfigFolder, m_working, m_working + kConfigFolder};
        std::vector<ProfileFile> files;
        for (std::size_t index = 0; index < folders.size(); ++index) {
            const auto location = static_cast<ConfigLocation>(index);
            const bool isOfSpring = location == ConfigLocation::ClasspathConfig || location == ConfigLocation::Working;
            for (ProfileFile& file : profileFilesIn(folders.at(index))) {
                file.location = location;
                if (!isQuarkusProject || !isOfSpring || isNamed(file)) {
                    files.push_back(std::move(file));
                }
            }
        }
        // A pipe is not listed.
        if (std::ranges::none_of(files, [this](const ProfileFile& file) { return isNamed(file); })) {
            files.push_back(profileFileAt(m_named).value_or(ProfileFile()));
        }
        std::ranges::sort(files, {},
                          [](const ProfileFile& file) { return std::tie(file.profile, file.location, file.rank); });
        return files;
    }

    // Spring Cloud's bootstrap file usually names a config server.
    void addUnreadFiles(std::vector<ConfigSection>& sections) const {
        if (m_framework == ConfigFramework::Quarkus) {
            if (const QString path = pathIn(m_working, QStringLiteral(".env")); QFileInfo(path).isFile()) {
                sections.push_back(unreadFile(path));
            }
            return;
        }
        for (const char* name : {"bootstrap.yml", "bootstrap.yaml", "bootstrap.properties"}) {
            if (const QString path = pathIn(m_folder, QLatin1String(name)); QFileInfo(path).isFile()) {
                sections.push_back(unreadFile(path));
            }
        }
        const QString config = m_working + kConfigFolder;
        for (const QString& name : QDir(config).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            for (const ProfileFile& file : profileFilesIn(pathIn(config, name))) {
                sections.push_back(unreadFile(file.path, file.profile));
            }
        }
    }

    std::vector<ConfigSection> read(const QString& file, bool isYaml) {
        const std::string path = file.toStdString();
        if (++m_fileCount > kMaxOtherFiles || m_byteCount > kMaxOtherFileBytes) {
            return {unreadSection(fmt::format("{} is not read: the configuration has more than {} files or {} bytes",
                                              path, kMaxOtherFiles, kMaxOtherFileBytes))};
        }
        auto flat = readSecurityFile(path, kMaxFlatConfigBytes).and_then([&](const std::string& bytes) {
            m_byteCount += bytes.size();
            return plainConfigText(bytes, path).and_then([&](const std::string& text) {
                return flattenConfigAs(isYaml ? ConfigSyntax::Yaml : ConfigSyntax::Properties, text, path);
            });
        });
        if (!flat) {
            return {unreadSection(flat.error().text())};
        }
        m_framework = std::max(m_framework, flat->framework);
        for (ConfigSection& section : flat->sections) {
            section.file = path;
        }
        return std::move(flat->sections);
    }

    // The application may run in another folder than the one that its files suggest.
    bool isInOtherFolder(const QString& name) const {
        return std::ranges::any_of(std::array{m_folder, pathIn(m_working, QStringLiteral("..")), QDir::currentPath()},
                                   [&name](const QString& folder) { return QFileInfo::exists(pathIn(folder, name)); });
    }

    std::vector<ConfigSection> imported(const std::string& location, const QStringList& importers) {
        static const RegexPattern s_localFile(
            R"(\A(optional:)?(?:(file:)(?://(?=/))?(?:/(?=[A-Za-z]:))?|(classpath:)/?)?((?:[A-Za-z]:)?[^:*$@\[]+?))"
            R"((?:(\.(?:properties|ya?ml))|\[(\.(?:properties|ya?ml))\])\z)");
        enum Group : std::uint8_t { Optional = 1, FilePrefix, ClasspathPrefix, Stem, Extension, ExtensionHint };
        // What follows the kind of another source may have a login.
        static const RegexPattern s_shown(R"(\A(?:optional:)?((?:file:|classpath:)?[^:]{0,200}:?))");
        const auto unread = [&](std::string_view reason) {
            return std::vector{unreadSection(fmt::format("{} imports \"{}\", which {}", importers.back().toStdString(),
                                                         s_shown.captured(location), reason))};
        };
        const QRegularExpressionMatch match = s_localFile.match(location);
        if (!match.hasMatch() || m_folder.isEmpty()) {
            return unread("is not read");
        }
        if (importers.size() > kMaxImportDepth) {
            return unread(fmt::format("is more than {} imports deep", kMaxImportDepth));
        }
        QString folder = QFileInfo(importers.back()).path();
        if (match.hasCaptured(FilePrefix)) {
            folder = m_working;
        } else if (match.hasCaptured(ClasspathPrefix)) {
            folder = QFileInfo(m_classpath).isDir() ? m_classpath : m_working;
        }
        const QString name = match.captured(Stem) + match.captured(Extension);
        const QString path = pathIn(folder, name);
        const auto isThisFile = [&path](const QString& importer) { return QFileInfo(importer) == QFileInfo(path); };
        std::vector<ConfigSection> sections;
        if (!QFileInfo(path).isFile()) {
            // A file on the classpath may be in a jar.
            if (!match.hasCaptured(Optional) || match.hasCaptured(ClasspathPrefix) || isInOtherFolder(name)) {
                return unread("was not found at " + path.toStdString());
            }
        } else if (std::ranges::none_of(importers, isThisFile)) {
            const bool isYaml = match.captured(Extension) + match.captured(ExtensionHint) != u".properties";
            sections = withImports(read(path, isYaml), importers + QStringList{path});
        }
        addProfileVariants(path.chopped(match.capturedLength(Extension)), match.captured(Extension), sections);
        return sections;
    }

    // With kafka.yml, Spring also imports kafka-prod.yml.
    void addProfileVariants(const QString& stem, const QString& extension, std::vector<ConfigSection>& sections) {
        const QFileInfo file(stem);
        const QString prefix = file.fileName() + u'-';
        if (++m_listingCount > kMaxOtherFiles) {
            sections.push_back(
                unreadSection(fmt::format("{} has more than {} imports", m_named.toStdString(), kMaxOtherFiles)));
            return;
        }
        for (const QString& name : file.dir().entryList({prefix + u'*' + extension}, QDir::Files | QDir::Hidden)) {
            const std::string profile = name.mid(prefix.size()).chopped(extension.size()).toStdString();
            sections.push_back(unreadFile(pathIn(file.path(), name), profile));
        }
    }

    QString m_named;
    QString m_folder;     // of m_named; empty: nothing is read
    QString m_working;    // where the application runs
    QString m_classpath;  // need not exist
    ConfigFramework m_framework;
    std::size_t m_fileCount = 0;
    std::size_t m_byteCount = 0;
    std::size_t m_listingCount = 0;
};

}  // namespace

bool isProfileFileName(const std::string& name) {
    return profileFileAt(QString::fromStdString(name)).has_value();
}

void addProfileFiles(FlatConfig& flat, const std::string& name, const std::string& folder,
                     const std::string& selection) {
    ApplicationFiles files(name, folder, flat.framework);
    const auto own = folder.empty() ? std::nullopt : profileFileAt(QString::fromStdString(name));
    flat.sections = files.withImports(std::move(flat.sections), {QString::fromStdString(name)});
    if (own) {
        flat.sections = files.withProfileFiles(flat.sections);
    }
    flat.framework = files.framework();
    if (!own || own->profile.empty()) {
        return;
    }
    // If the application activates that profile anyway, the others that it activates apply too.
    const PlacedEntries entries = placedEntries(flat);
    const std::string profiles =
        selection.empty() ? activatedProfiles(flat, entries).profiles : selection.substr(0, selection.find('/'));
    if (std::ranges::none_of(activeEntries(entries, profiles),
                             [&own](const PlacedEntry* placed) { return placed->section->profiles == own->profile; })) {
        flat.ownProfile = own->profile;
    }
}

}  // namespace brokerscope
