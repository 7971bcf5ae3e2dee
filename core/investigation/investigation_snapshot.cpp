#include "core/investigation/investigation_snapshot.h"

#include "core/base/strings/counted.h"
#include "core/investigation/findings/finding_tallies.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

std::vector<SharedTimeline> InvestigationSnapshot::timelinesByName() const {
    std::vector<SharedTimeline> sorted(timelines.begin(), timelines.end());
    std::ranges::sort(sorted, {}, &TimelineSnapshot::group);
    return sorted;
}

std::vector<GroupListing> InvestigationSnapshot::groupsWithLag() const {
    std::vector<GroupListing> listings = groups != nullptr ? *groups : std::vector<GroupListing>();
    for (GroupListing& listing : listings) {
        if (lags != nullptr && lags->contains(listing.group)) {
            listing.lag = lags->at(listing.group).back().lag;
            listing.isLagPartial = lags->at(listing.group).back().isPartial();
        }
    }
    return listings;
}

std::vector<Finding> InvestigationSnapshot::findingsOf(const std::string& group) const {
    std::vector<Finding> ofGroup;
    if (findings != nullptr && !group.empty()) {
        std::ranges::copy_if(*findings, std::back_inserter(ofGroup),
                             [&group](const Finding& finding) { return concernsGroup(finding, group); });
    }
    // A broker's event is context, and comes after the group's own problems.
    std::ranges::stable_partition(ofGroup, [](const Finding& finding) {
        return finding.subject.group.has_value() && finding.severity >= Severity::Warning;
    });
    return ofGroup;
}

LagHistory InvestigationSnapshot::lagOf(const std::string& group) const {
    return lags != nullptr && lags->contains(group) ? lags->at(group) : LagHistory();
}

GroupLag InvestigationSnapshot::latestLag(const std::string& group) const {
    return lags != nullptr && lags->contains(group) ? lags->at(group).back() : GroupLag();
}

std::string InvestigationSnapshot::failure() const {
    return isFinished && files.progress.failure ? files.progress.failure->text() : cluster.failure;
}

std::vector<std::string> InvestigationSnapshot::exceededLimits() const {
    std::vector<std::string> all;
    if (omittedEvents > 0) {
        all.push_back(fmt::format("omitted {} of groups beyond the first {}", counted(omittedEvents, "event"),
                                  TimelineSet::kMost));
    }
    if (hasOmittedFindings) {
        all.push_back(fmt::format("omitted any findings beyond the first {}", FindingTallies::kMaxTallies));
    }
    return all;
}

std::vector<std::string> InvestigationSnapshot::problems() const {
    std::vector<std::string> all = exceededLimits();
    all.insert(all.end(), cluster.notices.begin(), cluster.notices.end());
    all.insert(all.end(), files.notices.begin(), files.notices.end());
    all.push_back(files.progress.failure ? files.progress.failure->text() : "");
    all.push_back(cluster.failure);
    std::erase(all, "");
    return all;
}

bool isDeletedGroup(const TimelineSnapshot& timeline) {
    const GroupLanes& lanes = timeline.lanes;
    return !lanes.marks.empty() && lanes.marks.back().kind == LaneMark::Kind::Deleted &&
           (lanes.states.empty() || lanes.states.back().span.fromMs <= lanes.marks.back().timeMs);
}

bool hasGroupData(const TimelineSnapshot& timeline) {
    const GroupLanes& lanes = timeline.lanes;
    return !lanes.states.empty() || !lanes.members.empty() || !lanes.marks.empty() || !timeline.incidents.empty();
}

std::string InvestigationSnapshot::undescribedGroups() const {
    const auto isOpenGap = [](const BlindInterval& gap) {
        return gap.source == EventSource::Describe && gap.span.toMs == kStillGoing;
    };
    std::string first;
    std::size_t count = 0;
    for (const SharedTimeline& timeline : timelines) {
        const auto& gaps = timeline->lanes.blind;
        const auto gap = std::ranges::find_if(gaps, isOpenGap);
        if (gap != gaps.end() && count++ == 0) {
            first = timeline->group + " could not be described: " + gap->why;
        }
    }
    if (count == 0) {
        return {};
    }
    return "Group " + first + (count > 1 ? ". Groups affected: " + std::to_string(count) : "");
}

}  // namespace brokerscope
