#pragma once

#include "core/schema/definitions/version_range.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// Which Kafka release has which versions of an API, for every release since 0.10.0.0: also those whose definitions are
// not loaded. By the ApiKeys class of each release (schemas/release_history.json); a broker may list fewer, for its
// listener or its features. Read from the program on first use. Thread safe.

const std::vector<std::string>& kafkaReleases();  // oldest first: "0.10.0.0" … "4.4.0"

struct VersionsInRelease {
    VersionRange versions;  // empty: the release has none, or is unknown
    bool isLatestUnstable = false;
    bool operator==(const VersionsInRelease&) const = default;
};
VersionsInRelease versionsInRelease(int apiKey, std::string_view release);

// Releases that follow each other in kafkaReleases(), both ends included.
struct ReleaseRun {
    std::string first;
    std::string last;
    bool operator==(const ReleaseRun&) const = default;
};
// Oldest first. Several: it was taken out and came back.
struct ReleasesOfVersion {
    std::vector<ReleaseRun> stable;
    std::vector<ReleaseRun> unstable;  // where brokers serve it only with unstable.api.versions.enable
};
ReleasesOfVersion releasesOfVersion(int apiKey, int version);

}  // namespace brokerscope
