#pragma once

#include <array>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

namespace brokerscope::testing {

struct ListedRelease {
    std::string name;
    std::size_t messageVersions = 0;
};

// The rows of schemas/releases.txt, newest first.
inline std::vector<ListedRelease> listedReleases() {
    std::vector<ListedRelease> releases;
    std::ifstream file(BROKERSCOPE_SOURCE_DIR "/schemas/releases.txt");
    for (std::string line; std::getline(file, line);) {
        if (!line.empty() && !line.starts_with('#')) {
            ListedRelease& release = releases.emplace_back();
            std::size_t skipped = 0;
            std::istringstream(line) >> release.name >> skipped >> skipped >> release.messageVersions;
        }
    }
    return releases;
}

inline const std::vector<std::string>& kafkaReleases() {
    static const std::vector<std::string> s_names = [] {
        std::vector<std::string> names;
        for (const ListedRelease& release : listedReleases()) {
            names.push_back(release.name);
        }
        return names;
    }();
    return s_names;
}

inline const char* newestRelease() {
    return kafkaReleases().front().c_str();
}

inline const char* oldestRelease() {
    return kafkaReleases().back().c_str();
}

// Those that tests start brokers of.
inline std::array<const char*, 2> brokerReleases() {
    return {newestRelease(), oldestRelease()};
}

// Such as "4.4.0, 3.9.2".
inline std::string joinedReleases(const std::string& separator) {
    std::string text;
    for (const std::string& release : kafkaReleases()) {
        text += (text.empty() ? "" : separator) + release;
    }
    return text;
}

inline std::vector<std::string> releasesOldestFirst() {
    return {kafkaReleases().rbegin(), kafkaReleases().rend()};
}

}  // namespace brokerscope::testing
