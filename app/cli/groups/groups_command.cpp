#include "app/cli/groups/groups_command.h"

#include "app/cli/captures/file_problems.h"
#include "app/cli/groups/group_overview.h"
#include "app/cli/groups/group_reset.h"
#include "app/cli/groups/group_simulation.h"
#include "app/cli/groups/groups_actions.h"
#include "app/cli/groups/watched_groups.h"
#include "app/cli/live/cluster_options.h"
#include "app/cli/live/group_names.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/not_found.h"
#include "app/cli/support/option_words.h"
#include "app/cli/support/wildcards.h"
#include "core/exchange/local_clock.h"
#include "core/investigation/investigation.h"
#include "core/text/formats/assignment_text.h"
#include "core/workbench/groups/log_zone.h"
#include "core/workbench/groups/watched_cluster.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// A group that nothing was heard of for so long is said not to be there yet.
constexpr std::chrono::milliseconds kSilence{3000};
constexpr std::size_t kWidestGroup = 32;
// That a classic group lost a member is in no record before its rebalance ends, and is to be told within a second.
constexpr std::int64_t kNamedGroupsCalmMs = 750;
// What was read is not read again.
constexpr ExchangeStoreLimits kKeptExchanges{1000, 16 * 1024 * 1024};

struct GroupsOptions {
    std::string action;
    std::vector<std::string> groups;
    std::vector<std::string> files;
    std::string source;
    std::string duration;  // of --for
    std::string since;
    std::string pace;
    std::string logZone;
    ResetArguments reset;
    SimulationArguments simulation;
    bool report = false;
    bool all = false;
    bool lag = false;

    bool isLive() const { return files.empty() || !since.empty(); }
};

struct SourceName {
    std::string_view name;
    EventSource source;
};
constexpr std::array kSourceNames{SourceName{"describe", EventSource::Describe},
                                  SourceName{"offsets", EventSource::Offsets},
                                  SourceName{"exchange", EventSource::Exchange}};

// Those that --source leaves out.
Result<std::set<EventSource>> ignoredSources(const GroupsOptions& options) {
    std::set<EventSource> sources;
    if (!options.source.empty()) {
        sources = {EventSource::Describe, EventSource::Offsets, EventSource::Exchange};
    }
    std::string_view left = options.source;
    while (!left.empty()) {
        const std::string_view word = left.substr(0, left.find(','));
        left.remove_prefix(std::min(left.size(), word.size() + 1));
        const auto known = std::ranges::find(kSourceNames, word, &SourceName::name);
        const bool isUsable =
            known != kSourceNames.end() && (known->source != EventSource::Exchange || !options.files.empty());
        if (!isUsable) {
            return failure(MessageId::InvalidValue,
                           {"--source", options.source,
                            options.files.empty() ? "describe, offsets or both" : "describe, offsets or exchange"});
        }
        sources.erase(known->source);
    }
    return sources;
}

// The sentence about an option that the action does not take; empty: none.
std::string foreignOption(const CLI::App& command, const std::string& action) {
    for (const CLI::Option* option : ownOptions(command)) {
        std::vector<std::string_view> takers;
        for (const ActionEntry& each : groupsActions()) {
            if (each.takes(*option)) {
                takers.push_back(each.name);
            }
        }
        if (option->count() > 0 && !takers.empty() && std::ranges::count(takers, action) == 0) {
            return fmt::format("--{} applies only to groups {}", option->get_lnames().front(), fmt::join(takers, ", "));
        }
    }
    return {};
}

// The sentence about arguments that do not go together; empty: none.
std::string groupsMisuse(const GroupsOptions& options) {
    if (options.action == "reset" && (options.groups.size() != 1 || options.reset.sourceCount() != 1)) {
        return "groups reset takes one GROUP, and one of --to, --as-of, --from-group and --from-file";
    }
    if (options.action == "simulate" && options.groups.size() > 1) {
        return "groups simulate takes at most one GROUP";
    }
    if (!options.duration.empty() && options.action == "list" && !options.lag) {
        return "--for applies to groups list only with --lag";
    }
    if (!options.logZone.empty() && options.files.empty()) {
        return "--log-zone applies only to groups watch --file";
    }
    if (!options.isLive() && !options.pace.empty()) {
        return "--interval applies only to groups watch on a live cluster";
    }
    if (!options.since.empty() && options.source == "describe") {
        return "--since requires the offsets source: describe shows only the current state";
    }
    if (options.action == "list" && !options.groups.empty()) {
        return "groups list takes no GROUP; use groups describe";
    }
    if (options.action == "describe" && options.groups.empty() != options.all) {
        return "groups describe takes one or more GROUPs, or --all";
    }
    return !options.isLive() && !options.duration.empty()
               ? "--for cannot be used with --file: the watch stops at the end of the file"
               : std::string();
}

WatchPrinting watchPrinting(const GroupsOptions& options, const std::string& format) {
    std::size_t width = options.groups.empty() ? kWidestGroup / 2 : 0;
    for (const std::string& group : options.groups) {
        width = options.groups.size() > 1 ? std::max(width, std::min(group.size(), kWidestGroup)) : 0;
    }
    return {format == "json", width, !options.files.empty(), format == "markdown"};
}

int watchFiles(const CommandContext& context, const GroupsOptions& options, WatchedGroups& watched,
               const SourceFiles& files, InvestigationSetup setup) {
    setup.publish = [&watched](const SharedSnapshot& snapshot) { watched.print(*snapshot); };
    Investigation investigation(context.registry(), {.files = files}, std::move(setup));
    investigation.run({});
    const InvestigationSnapshot& last = *investigation.finish();
    int status = kDone;
    if (!last.files.logs.empty() && last.timelines.empty()) {
        status = context.fail(kDataError, "the logs have no group events. bscope findings explains the errors in them");
    }
    for (const std::string& group : options.groups) {
        if (!watched.hasSeen(group)) {
            status = context.fail(kDataError, noGroupDataSentence(group, groupNamesInFiles(context, files)));
        }
    }
    return status;
}

// After Ctrl+C the report makes do with the latest poll, unless the brokers respond quickly.
void readLagForReport(const CommandContext& context, WatchedCluster& source, Investigation& investigation,
                      const Interruption& interruption, bool isDetailed) {
    constexpr std::chrono::milliseconds kStep{20};
    constexpr std::chrono::seconds kMaxWait{5};
    source.readAllLag({std::chrono::seconds(0), isDetailed});
    const auto deadline = std::chrono::steady_clock::now() + kMaxWait;
    while (!investigation.snapshot()->cluster.hasAllLag) {
        if (source.problem() || (interruption.isAsked() && std::chrono::steady_clock::now() >= deadline)) {
            context.remark(
                "bscope: the last reading of the lag was cut short, so the report has an earlier one or none");
            return;
        }
        investigation.step(kStep);
    }
}

int watchCluster(const CommandContext& context, const GroupsOptions& options, WatchedGroups& watched,
                 const SourceFiles& files, InvestigationSetup setup) {
    std::optional<std::chrono::milliseconds> duration;
    std::optional<std::chrono::milliseconds> since;
    std::optional<std::chrono::milliseconds> pace;
    for (const auto& [option, text, time] : {std::tuple{"--for", options.duration, &duration},
                                             {"--since", options.since, &since},
                                             {"--interval", options.pace, &pace}}) {
        if (const auto parsed = parseDuration(option, text)) {
            *time = *parsed;
        } else if (!text.empty()) {
            return context.fail(parsed.error());
        }
    }
    LiveCluster cluster(kKeptExchanges);
    if (const int status = cluster.connect(context); status != kDone) {
        return status;
    }
    GroupWatchOptions wanted;
    wanted.choice = context.choice();
    wanted.poll.groups = {options.groups.begin(), options.groups.end()};
    wanted.poll.isDescribing = !setup.ignoredSources.contains(EventSource::Describe);
    wanted.isReadingRecords = !setup.ignoredSources.contains(EventSource::Offsets);
    wanted.recordsSinceMs = since ? std::optional(localTimeMs() - since->count()) : std::nullopt;
    wanted.poll.calmMs = pace ? pace->count() : options.groups.empty() ? wanted.poll.calmMs : kNamedGroupsCalmMs;
    wanted.poll.maxGroupsPerSecond = pace ? 0 : wanted.poll.maxGroupsPerSecond;
    const auto source =
        std::make_shared<WatchedCluster>(cluster.workbench(), context.registry(), wanted, context.limits);
    if (options.report) {
        source->setVisible(wanted.poll.groups);
    }
    const Interruption interruption;
    CancelToken done;
    setup.publish = [&, began = std::chrono::steady_clock::now()](const SharedSnapshot& snapshot) {
        const auto passed = std::chrono::steady_clock::now() - began;
        watched.print(*snapshot);
        if (snapshot->cluster.isWatching && !snapshot->files.isReading) {
            const bool isLate =
                passed > kSilence && snapshot->cluster.isObserved && snapshot->cluster.listProblem.empty();
            watched.printLiveStatus(wanted.poll, isLate, [&cluster] { return knownGroupNames(cluster); });
        }
        const bool isReadingPast = snapshot->files.isReading || snapshot->cluster.isCatchingUp;
        const bool isOver = duration && passed >= *duration && !isReadingPast;
        if (isOver || interruption.isAsked() || !snapshot->cluster.failure.empty() || !context.streams.out.good()) {
            done.cancel();
        }
    };
    Investigation investigation(context.registry(), {.files = files, .cluster = source}, std::move(setup));
    investigation.run(done);
    if (const auto problem = source->problem()) {
        return cluster.fail(context, *problem);
    }
    if (investigation.snapshot()->cluster.isUnobservable()) {
        return context.fail(kNoAnswer, "no group could be observed: " + investigation.snapshot()->cluster.listProblem);
    }
    if (investigation.snapshot()->cluster.isCatchingUp) {
        context.remark("bscope: the watch ended before all earlier records were read");
    } else if (options.report) {
        readLagForReport(context, *source, investigation, interruption, !options.groups.empty());
    }
    investigation.finish();
    return kDone;
}

int watchGroups(const CommandContext& context, const GroupsOptions& options, const std::string& format) {
    PipeCopies copies(context);
    const auto ignored = ignoredSources(options);
    const auto logs = ignored.and_then([&](const auto&) { return logOptionsForZone(options.logZone); });
    const auto paths = logs.and_then([&](const auto&) { return copies.replacePipes(options.files); });
    if (!paths) {
        return context.fail(paths.error());
    }
    int filesStatus = kDone;
    WatchedGroups watched(context, watchPrinting(options, format));
    const auto watch = options.isLive() ? watchCluster : watchFiles;
    GroupsOptions reading = options;
    reading.report = options.report || format == "markdown";  // its events need the lag too
    const int status = watch(context, reading, watched, classifyFiles(*paths, context.limits),
                             {investigationOptions(context, {options.groups.begin(), options.groups.end()}, *logs),
                              reading.report ? InvestigationGoal::Report : InvestigationGoal::Events, *ignored,
                              printFileProblems(context, filesStatus)});
    if (reading.report && (status == kDone || !options.isLive())) {
        watched.printReports();
    }
    return std::max(status, filesStatus);
}

int runGroups(const CommandContext& context, const CLI::App& command, const GroupsOptions& options) {
    const auto format =
        options.action == "watch" ? context.format({"text", "json", "markdown"}) : context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    for (const std::string& sentence : {foreignOption(command, options.action), groupsMisuse(options)}) {
        if (!sentence.empty()) {
            return context.fail(kUsageError, sentence);
        }
    }
    const bool isJson = *format == "json";
    std::optional<std::chrono::milliseconds> observation;
    if (const auto parsed = parseDuration("--for", options.duration)) {
        observation = *parsed;
    } else if (!options.duration.empty()) {
        return context.fail(parsed.error());
    }
    if (options.action == "list") {
        return listGroups(context, options.lag, isJson, observation);
    }
    if (options.action == "describe") {
        return describeGroups(context, options.groups, isJson, observation);
    }
    if (options.action == "reset") {
        return resetGroup(context, options.groups.front(), options.reset, isJson);
    }
    if (options.action == "simulate") {
        return simulateGroup(context, options.groups.empty() ? "" : options.groups.front(), options.files,
                             options.simulation, isJson);
    }
    return watchGroups(context, options, *format);
}

}  // namespace

void addGroupsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<GroupsOptions>();
    CLI::App* command =
        app.add_subcommand("groups", "List, describe, watch or simulate groups, or reset their offsets");
    command->footer(std::string(groupsFooter()));
    std::vector<std::string> actions;
    for (const ActionEntry& each : groupsActions()) {
        actions.emplace_back(each.name);
    }
    command->add_option("ACTION", options->action, "What to do")->required()->check(CLI::IsMember(actions));
    command->add_option("GROUP", options->groups, "Groups to describe, or to watch (default: all)");
    command->add_flag("--all", options->all, "Describe every group");
    command->add_flag("--lag", options->lag, "List each group's total lag too");
    command
        ->add_option("--source", options->source,
                     "Event sources, separated by commas: describe, offsets, and in files exchange (default: all)")
        ->type_name("SOURCE");
    command->add_option("--for", options->duration, "Watch, or observe the lag, for this long: 500ms, 30s, 2m")
        ->type_name("TIME");
    command->add_option("--since", options->since, "Start with the records from this long ago (max 24h)")
        ->type_name("TIME");
    command
        ->add_option("--interval,--pace", options->pace,
                     "Poll interval for stable groups (default 750ms; 2s when watching all groups)")
        ->type_name("TIME");
    command->add_flag("--report", options->report, "Print a report for each group when the watch ends");
    command
        ->add_option("--file", options->files,
                     "Read text logs, a recording, a capture or segments; with --since, the cluster too (repeatable)")
        ->type_name("FILE")
        ->allow_extra_args(false);
    command
        ->add_option("--log-zone", options->logZone,
                     "Zone of log times that have none: +01:00, Europe/Berlin, local (default UTC)")
        ->type_name("ZONE");
    options->reset.addOptions(*command);
    options->simulation.addOptions(*command);
    suggestWords(command->get_option("--source"), {"describe", "offsets", "exchange"});
    command->callback([&context, &action, options, command] {
        expandWildcards(options->files);
        action = [&context, options, command] { return runGroups(context, *command, *options); };
    });
}

}  // namespace brokerscope
