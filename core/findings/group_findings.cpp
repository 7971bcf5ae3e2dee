#include "core/findings/group_findings.h"
#include "core/findings/detail/episode_findings.h"
#include "core/findings/detail/episode_relations.h"

#include "core/findings/detail/client_libraries.h"
#include "core/findings/detail/timeline_rules.h"

namespace brokerscope {

std::vector<Finding> groupFindings(const TimelineSnapshot& timeline) {
    FindingTallies tallies;
    applyTimelineRules(timeline, tallies);
    std::vector<EpisodePart> parts = tallies.episodeParts();
    relateEpisodes(parts);
    const auto advice = [&timeline](const EpisodePart& part, const std::vector<std::string>& clauses) {
        return ClientLibraries().advice(part, clauses, &timeline);
    };
    return findingsOfEpisodes(std::move(parts), {.advice = advice});
}

}  // namespace brokerscope
