#include "core/investigation/detectors/group_findings.h"
#include "core/investigation/findings/episode_findings.h"
#include "core/investigation/findings/episode_relations.h"

#include "core/investigation/detectors/lag_findings.h"
#include "core/investigation/detectors/timeline_rules.h"
#include "core/investigation/findings/client_libraries.h"

namespace brokerscope {

std::vector<Finding> groupFindings(const TimelineSnapshot& timeline, const GroupLag& lag) {
    FindingTallies tallies;
    LagFindings lags;
    lags.set(lag);
    lags.report(tallies);
    applyTimelineRules(timeline, tallies, {}, lag);
    std::vector<EpisodePart> parts = tallies.episodeParts();
    relateEpisodes(parts);
    const auto advice = [&timeline](const EpisodePart& part, const std::vector<std::string>& clauses) {
        return ClientLibraries().advice(part, clauses, &timeline);
    };
    return findingsOfEpisodes(std::move(parts), {.advice = advice});
}

}  // namespace brokerscope
