#include "core/workbench/config/detail/profile_files.h"

#include "core/security/config_text.h"
#include "core/workbench/config/detail/config_profiles.h"
#include "core/workbench/config/detail/text_pattern.h"

#include <QDir>

#include <set>
#include <utility>

namespace brokerscope::detail {
namespace {

constexpr qsizetype kMaxProfileFiles = 64;

struct ProfileFile {
    std::string profile;  // empty: a base file
    int rank = 0;         // of its extension
    QString name;

    bool operator<(const ProfileFile& other) const {
        return std::tie(profile, rank) < std::tie(other.profile, other.rank);
    }
};

std::optional<ProfileFile> profileFileNamed(const QString& name) {
    static const TextPattern s_name(R"(\Aapplication(?:-([\w.-]+))?\.(yaml|yml|properties)\z)");
    static const QStringList s_extensions{QStringLiteral("yaml"), QStringLiteral("yml"), QStringLiteral("properties")};
    const QRegularExpressionMatch match = s_name.match(name.toStdString());
    if (!match.hasMatch()) {
        return std::nullopt;
    }
    return ProfileFile{match.captured(1).toStdString(), static_cast<int>(s_extensions.indexOf(match.captured(2))),
                       name};
}

std::vector<ConfigSection> sectionsOfFile(const std::string& path) {
    auto flat = readSecurityFile(path, kMaxFlatConfigBytes).and_then([&path](const std::string& bytes) {
        return flattenConfig(plainConfigText(bytes), path);
    });
    std::vector<ConfigSection> sections =
        flat ? std::move(flat->sections)
             : std::vector{ConfigSection{.condition = {}, .entries = {}, .problem = flat.error().text()}};
    for (ConfigSection& section : sections) {
        section.file = path;
    }
    return sections;
}

}  // namespace

bool isProfileFileName(const std::string& name) {
    return profileFileNamed(QFileInfo(QString::fromStdString(name)).fileName()).has_value();
}

void addProfileFiles(FlatConfig& flat, const std::string& name, const std::string& folder) {
    const auto own = profileFileNamed(QFileInfo(QString::fromStdString(name)).fileName());
    if (!own || folder.empty()) {
        return;
    }
    const QDir directory(QString::fromStdString(folder));
    std::set<ProfileFile> files{*own};
    for (const QString& other : directory.entryList({QStringLiteral("application*")}, QDir::Files)) {
        if (const auto file = profileFileNamed(other);
            file && (file->profile.empty() || std::ssize(files) < kMaxProfileFiles)) {
            files.insert(*file);
        }
    }
    flat.ownProfile = own->profile;
    const std::vector<ConfigSection> ownSections = std::exchange(flat.sections, {});
    for (const ProfileFile& file : files) {
        const std::string path = QDir::cleanPath(directory.filePath(file.name)).toStdString();
        for (ConfigSection section : file.name == own->name ? ownSections : sectionsOfFile(path)) {
            if (!file.profile.empty()) {
                section.condition = section.condition.empty() ? file.profile : section.condition;
                section.profiles = file.profile;
                section.isOffered = false;
            }
            flat.sections.push_back(std::move(section));
        }
    }
    // If the application activates that profile anyway, the others that it activates apply too.
    const PlacedEntries entries = placedEntries(flat);
    if (std::ranges::any_of(activeEntries(entries, activatedProfiles(entries).profiles),
                            [&own](const PlacedEntry* placed) { return placed->section->profiles == own->profile; })) {
        flat.ownProfile.clear();
    }
}

}  // namespace brokerscope::detail
