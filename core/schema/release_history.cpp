#include "core/schema/release_history.h"

#include "core/schema/definitions/embedded_text.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

struct ReleaseHistory {
    std::vector<std::string> releases;
    std::map<int, std::vector<VersionsInRelease>> apis;  // by key, then as `releases`
};

ReleaseHistory readReleaseHistory() {
    const auto stored = nlohmann::json::parse(embeddedText("schemas/release_history.json").value());
    ReleaseHistory history{stored.at("releases").get<std::vector<std::string>>(), {}};
    for (const nlohmann::json& api : stored.at("apis")) {
        std::vector<VersionsInRelease>& own = history.apis[api.at("key").get<int>()];
        own.resize(history.releases.size());
        for (const nlohmann::json& change : api.at("changes")) {
            const auto from = std::ranges::find(history.releases, change.at("release").get<std::string>());
            std::fill(own.begin() + (from - history.releases.begin()), own.end(),
                      VersionsInRelease{VersionRange::parse(change.at("versions").get<std::string>()).value(),
                                        change.value("latestVersionUnstable", false)});
        }
    }
    return history;
}

const ReleaseHistory& releaseHistory() {
    static const ReleaseHistory history = readReleaseHistory();
    return history;
}

}  // namespace

const std::vector<std::string>& kafkaReleases() {
    return releaseHistory().releases;
}

VersionsInRelease versionsInRelease(int apiKey, std::string_view release) {
    const ReleaseHistory& history = releaseHistory();
    const auto api = history.apis.find(apiKey);
    const auto found = std::ranges::find(history.releases, release);
    return api != history.apis.end() && found != history.releases.end()
               ? api->second[static_cast<std::size_t>(found - history.releases.begin())]
               : VersionsInRelease();
}

ReleasesOfVersion releasesOfVersion(int apiKey, int version) {
    ReleasesOfVersion found;
    const std::vector<ReleaseRun>* before = nullptr;  // where the release before is
    for (const std::string& release : kafkaReleases()) {
        const VersionsInRelease has = versionsInRelease(apiKey, release);
        if (!has.versions.contains(version)) {
            before = nullptr;
            continue;
        }
        std::vector<ReleaseRun>& runs =
            has.isLatestUnstable && version == has.versions.max ? found.unstable : found.stable;
        if (&runs == before) {
            runs.back().last = release;
        } else {
            runs.push_back({release, release});
        }
        before = &runs;
    }
    return found;
}

}  // namespace brokerscope
