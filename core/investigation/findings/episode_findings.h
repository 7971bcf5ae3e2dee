#pragma once

#include "core/investigation/findings/episode.h"
#include <functional>

namespace brokerscope {

// What the sources show about the subject of a part. Each function may be empty.
struct SubjectInfo {
    // When it was last seen working, and last seen at all, in ms since 1970; -1: never.
    std::function<std::pair<std::int64_t, std::int64_t>(const EpisodePart&)> lastSeenMs = {};
    std::function<std::string(const EpisodePart&, const std::vector<std::string>& clauses)> advice = {};
};

// The last step of the analysis: settles the severity of each episode, sums those with the same key, and writes the
// texts. The result is in the order of sortFindings(), and then by the first occurrence.
std::vector<Finding> findingsOfEpisodes(std::vector<EpisodePart> parts, const SubjectInfo& subjects = {});

}  // namespace brokerscope
