#include "app/cli/groups/group_overview.h"

#include "app/cli/groups/groups_output.h"
#include "app/cli/live/group_names.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/support/not_found.h"
#include "app/cli/support/waiting_line.h"
#include "core/schema/definitions/error_codes.h"
#include "core/text/formats/assignment_text.h"
#include "core/workbench/groups/group_location.h"

#include <algorithm>
#include <fmt/format.h>
#include <ostream>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kRecordSearchTime{1000};
constexpr ExchangeStoreLimits kOverviewExchanges{1000, 16 * 1024 * 1024};

// Surveys; `status` is what the command ends with where that is no data.
std::optional<GroupSurveyResult> survey(const CommandContext& context, LiveCluster& cluster,
                                        const std::vector<std::string>& names, int& status) {
    status = cluster.connect(context);
    if (status != kDone) {
        return std::nullopt;
    }
    GroupSurveyOptions wanted;
    wanted.choice = context.choice();
    wanted.groups = {names.begin(), names.end()};
    wanted.patience = cluster.workbench().settings().timeout;
    GroupSurveyResult result = whileShowing(context, "describing the groups", [&] {
        return surveyGroups(cluster.workbench(), context.registry(), std::move(wanted), context.limits);
    });
    if (result.problem) {
        status = cluster.fail(context, *result.problem);
        return std::nullopt;
    }
    for (const std::string& sentence : result.unanswered) {
        status = context.fail(kNoAnswer, sentence);
    }
    return result;
}

int tellProblems(const CommandContext& context, LiveCluster& cluster, const GroupSurveyResult& survey, int status) {
    std::optional<std::vector<std::string>> names;
    for (const SurveyedGroup& group : survey.groups) {
        if (!group.isThere && group.outcome == SurveyOutcome::Refused &&
            group.errorCode == error_code::kGroupIdNotFound) {
            if (!names) {
                names = knownGroupNames(cluster);
            }
            status = std::max(status, context.fail(kDataError, notFoundSentence("Group", group.group, *names)));
        } else if (group.outcome != SurveyOutcome::Told) {
            const auto kind = group.outcome == SurveyOutcome::Unanswered ? kNoAnswer : kDataError;
            status = std::max(status,
                              context.fail(kind, fmt::format("group {}: {}", escapedName(group.group), group.problem)));
        }
    }
    return status;
}

// Reports what is missing, and raises `status` for it.
OffsetsByGroup readGroupOffsets(const CommandContext& context, LiveCluster& cluster, const GroupSurveyResult& survey,
                                const LagSurveyOptions& options, int& status) {
    auto result = whileShowing(context, "observing the lag",
                               [&] { return surveyLag(cluster.workbench(), context.registry(), survey, options); });
    if (!result) {
        status = context.fail(kNoAnswer, result.error().text());
        return {};
    }
    for (const std::string& notice : result->notices) {
        context.remark("bscope: " + escapedName(notice));
    }
    std::set<std::string> endProblems;
    for (const auto& [group, lag] : result->groups) {
        const GroupOffsets& offsets = lag.offsets;
        if (!offsets.problem.empty()) {
            const std::string subject = survey.groups.size() > 1 ? " of " + escapedName(offsets.group) : "";
            status = std::max(status, context.fail(kDataError, fmt::format("offsets{}: {}", subject, offsets.problem)));
        }
        const auto unanswered = std::ranges::find_if(offsets.partitions, &PartitionOffsets::isEndUnanswered);
        if (unanswered != offsets.partitions.end() && endProblems.insert(unanswered->endProblem).second) {
            status = context.fail(kNoAnswer, "log end offsets are missing: " + unanswered->endProblem);
        }
    }
    return std::move(result->groups);
}

// Where its records are not found in time, the partition that it hashes to, unless another broker leads that.
void findRecords(LiveCluster& cluster, const GroupSurveyResult& survey, DescribedForPrint& printed) {
    const SurveyedGroup& group = printed.group;
    if (survey.offsetsPartitions <= 0) {
        return;
    }
    const std::int32_t hashed = groupPartition(group.group, survey.offsetsPartitions);
    const auto until = std::chrono::steady_clock::now() + kRecordSearchTime;
    GroupSearch search{group.group, hashed, [until] { return std::chrono::steady_clock::now() >= until; }};
    // A search for each of many groups would take too long.
    GroupLocation location =
        group.isThere && survey.groups.size() == 1 ? locateGroup(cluster.workbench(), search) : GroupLocation();
    if (location.isAbsent) {
        search.partition.reset();
        location = locateGroup(cluster.workbench(), search);
    }
    const bool mayBeHashed =
        group.coordinator < 0 || survey.offsetsLeaders.at(static_cast<std::size_t>(hashed)) == group.coordinator;
    printed.offsetsPartition = location.partition.value_or(mayBeHashed ? hashed : -1);
    printed.isPartitionInferred = !location.partition;
}

}  // namespace

int listGroups(const CommandContext& context, bool withLag, bool isJson,
               std::optional<std::chrono::milliseconds> observation) {
    LiveCluster cluster(kOverviewExchanges);
    int status = kDone;
    const auto found = survey(context, cluster, {}, status);
    if (!found) {
        return status;
    }
    const OffsetsByGroup offsets =
        withLag ? readGroupOffsets(context, cluster, *found, {observation}, status) : OffsetsByGroup();
    const OffsetsByGroup* lag = withLag ? &offsets : nullptr;
    context.streams.out << (isJson ? groupListJson(*found, lag) + '\n' : groupListText(*found, lag, context.colours()))
                        << std::flush;
    return tellProblems(context, cluster, *found, status);
}

std::optional<SurveyedLag> surveyOneGroup(const CommandContext& context, const std::string& group, int& status) {
    LiveCluster cluster(kOverviewExchanges);
    const auto found = survey(context, cluster, {group}, status);
    if (!found) {
        return std::nullopt;
    }
    status = tellProblems(context, cluster, *found, status);
    const SurveyedLag lag = readGroupOffsets(context, cluster, *found, {std::chrono::seconds(0), true}, status)[group];
    if (lag.timeline == nullptr && status == kDone) {
        status = context.fail(kDataError, fmt::format("group {}: no data found", escapedName(group)));
    }
    return lag.timeline != nullptr ? std::optional(lag) : std::nullopt;
}

int describeGroups(const CommandContext& context, const std::vector<std::string>& names, bool isJson,
                   std::optional<std::chrono::milliseconds> observation) {
    LiveCluster cluster(kOverviewExchanges);
    int status = kDone;
    const auto found = survey(context, cluster, names, status);
    if (!found) {
        return status;
    }
    status = tellProblems(context, cluster, *found, status);
    const OffsetsByGroup offsets =
        readGroupOffsets(context, cluster, *found,
                         {.observation = observation, .isDetailed = !names.empty(), .checksMigration = true}, status);
    std::string_view separator;
    for (const SurveyedGroup& group : found->groups) {
        if (!group.isThere && !isJson) {
            continue;
        }
        DescribedForPrint printed{group};
        if (const auto own = offsets.find(group.group); own != offsets.end()) {
            printed.offsets = &own->second.offsets;
            printed.status = own->second.lag.status.get();
            printed.timeline = own->second.timeline.get();
            printed.settings = own->second.settings.get();
        }
        printed.hasColours = context.colours();
        findRecords(cluster, *found, printed);
        context.streams.out << separator << (isJson ? groupJson(printed) + '\n' : groupText(printed));
        separator = isJson ? "" : "\n";
    }
    if (found->groups.empty() && status == kDone) {
        context.remark("no groups");
    }
    context.streams.out.flush();
    return status;
}

}  // namespace brokerscope
