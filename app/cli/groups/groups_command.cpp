#include "app/cli/groups/groups_command.h"

#include "app/cli/captures/file_problems.h"
#include "app/cli/groups/group_overview.h"
#include "app/cli/groups/group_reset.h"
#include "app/cli/groups/group_simulation.h"
#include "app/cli/groups/watched_groups.h"
#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/interruption.h"
#include "core/investigation/detail/investigation.h"
#include "core/text/assignment_text.h"
#include "core/workbench/groups/detail/log_zone.h"
#include "core/workbench/groups/detail/watched_cluster.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr const char* kGroupsFooter =
    R"(Supports all group types: classic, consumer (KIP-848), share (KIP-932) and streams (KIP-1071).

list      every group in the cluster, as described by its coordinator. --lag adds the sum over the partitions that it
          has committed offsets for, with 0 for an offset beyond the log end; it is unknown (null) if there are none,
          or a log end offset is missing. It also adds the worst verdict and the highest age of its partitions
describe  each GROUP: members, current and target assignments, committed offsets and lag (log end offset minus
          committed offset). Share groups do not commit offsets: their start offset is shown, with the lag that the
          coordinator reports. Each partition has the age of its oldest unread record, the rates of writing and
          reading, and a verdict: ok, growing, stuck, unassigned, blocked, expired, restoring, dropping or unknown. While
          a verdict is open, it and list --lag read the offsets again for up to 15 s; --for sets that time for all
          verdicts. For a classic group it says whether the broker would migrate it online to the consumer protocol
watch     events in the named groups (default: all), one per line, until Ctrl+C or for the duration of --for: members
          joining and leaving and why, rebalances with their duration and partition moves, how long partitions were
          unassigned, commits, and observation gaps. Times are UTC
reset     the committed offsets of a GROUP without members. It prints old and new offsets, and applies them with --yes
          or after confirmation. If one partition's new offset is unknown or outside its log, nothing is applied.
          @TIME is epoch milliseconds or ISO 8601, in UTC unless it has a zone. The last message says whether the reset
          was applied, was not, or may have been, and how to undo it. --from-file reads the plan that --format json
          prints, or rows of [group,]topic,partition,offset, which kafka-consumer-groups --export writes
simulate  explains the assignment of a GROUP, live or from --file, and shows who would get what with another --assignor,
          number of --members or --partitions, how many partitions would move, and how many would pause. It changes
          nothing. Without GROUP it needs no cluster

watch polls the coordinators (describe) and reads __consumer_offsets (offsets); --source selects one of the two. Without
permission to read the topic, it prints a warning and continues with describe; once access is granted, it catches up on
the records written meanwhile. --report prints a report at the end. --file reads a recording (--record), a capture or
segments instead of a broker: members' requests in the file are then a third source (exchange), and the watch stops at
the end of the file. A missing segment is an observation gap. --since starts with the records that the topic still has
for that period; compaction removes old rebalances. Polling sends at most 50 requests per second. Without GROUP and
--pace it describes at most 250 stable groups per second.

--file also reads text logs of brokers and clients, and folders of them (sources brokerLog and clientLog). A broker
logs most poll timeouts as a plain leave: add the member's log. With --since, files are added to a live watch.

Only logs and a member's own requests show why it left. The other sources cannot distinguish leaving from a session
timeout, so a reason derived from them (from the member's last commit compared with its session timeout and poll
interval) is marked as inferred, with its evidence. Records of classic groups do not show when partitions were revoked:
the unassigned time is then unknown (null), apart from a lower bound (unownedAtLeastMs).

JSON: list prints an array, describe and watch one object per line:
  {"time":"...","group":"orders","type":"consumer","event":"memberLeft","source":"offsets","epoch":17,...}
Events: state, memberJoined, memberLeft, memberChanged, memberRefused, rebalanceStarted, rebalanceEnded,
targetAssignment, assignment, coordinatorChanged, committed, offsetReset, groupDeleted, blind, violation. Classic
groups have generationId instead of epoch.

The exit status is 1 if a group does not exist or access to it is denied, and 3 if a broker does not respond within
--timeout. A watch instead reports such a gap, and keeps trying.

Examples:
  bscope --bootstrap 127.0.0.1:9092 groups list --lag
  bscope --bootstrap 127.0.0.1:9092 groups describe orders --format json
  bscope --bootstrap 127.0.0.1:9092 groups watch orders payments --since 2h
  bscope --bootstrap 127.0.0.1:9092 --record night.bsrec groups watch orders --for 30m --report
  bscope --bootstrap 127.0.0.1:9092 groups reset billing --as-of @2026-11-30T12:00:00Z
  bscope --bootstrap 127.0.0.1:9092 groups simulate billing --members 4 --assignor cooperative-sticky
  bscope groups watch orders --file night.bsrec --format json
  bscope groups watch --file server.log --file app.log --log-zone Europe/Berlin
  bscope groups watch --file /var/lib/kafka/__consumer_offsets-18)";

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

// The sentence about options that the action does not take; empty: none.
std::string groupsMisuse(const GroupsOptions& options) {
    const ResetArguments& reset = options.reset;
    if (options.action == "reset" && (options.groups.size() != 1 || reset.sourceCount() != 1)) {
        return "groups reset takes one GROUP, and one of --to, --as-of, --from-group and --from-file";
    }
    if (options.action != "reset" && !(reset.topics.empty() && reset.sourceCount() == 0)) {
        return "--topic, --to, --as-of, --from-group and --from-file apply only to groups reset";
    }
    const bool isSimulation = options.action == "simulate";
    if (isSimulation ? options.groups.size() > 1 : !options.simulation.isEmpty()) {
        return isSimulation ? "groups simulate takes at most one GROUP"
                            : "--assignor, --members, --partitions and --new-member apply only to groups simulate";
    }
    if (options.action != "watch" &&
        ((!options.files.empty() && !isSimulation) || !options.source.empty() || options.report)) {
        return "--source, --report and --file apply only to groups watch";
    }
    if (!options.duration.empty() && options.action != "watch" && options.action != "describe" && !options.lag) {
        return "--for applies only to groups watch, describe and list --lag";
    }
    if (!options.logZone.empty() && (options.files.empty() || isSimulation)) {
        return "--log-zone applies only to groups watch --file";
    }
    if ((options.action != "watch" || !options.isLive()) && (!options.since.empty() || !options.pace.empty())) {
        return "--since and --pace apply only to groups watch on a live cluster";
    }
    if (!options.since.empty() && options.source == "describe") {
        return "--since requires the offsets source: describe shows only the current state";
    }
    if (options.action == "list" && !options.groups.empty()) {
        return "groups list takes no GROUP; use groups describe";
    }
    if ((options.all && options.action != "describe") || (options.lag && options.action != "list")) {
        return options.all ? "--all applies only to groups describe" : "--lag applies only to groups list";
    }
    if (options.action == "describe" && options.groups.empty() != options.all) {
        return "groups describe takes one or more GROUPs, or --all";
    }
    return !options.isLive() && !options.duration.empty()
               ? "--for cannot be used with --file: the watch stops at the end of the file"
               : std::string();
}

WatchPrinting watchPrinting(const GroupsOptions& options, bool isJson) {
    std::size_t width = options.groups.empty() ? kWidestGroup / 2 : 0;
    for (const std::string& group : options.groups) {
        width = options.groups.size() > 1 ? std::max(width, std::min(group.size(), kWidestGroup)) : 0;
    }
    return {isJson, width, !options.files.empty()};
}

int watchFiles(const CommandContext& context, const GroupsOptions& options, WatchedGroups& watched, SourceFiles files,
               InvestigationSetup setup) {
    setup.publish = [&watched](const SharedSnapshot& snapshot) { watched.print(*snapshot); };
    Investigation investigation(context.registry(), {.files = std::move(files)}, std::move(setup));
    investigation.run({});
    const InvestigationSnapshot& last = *investigation.finish();
    int status = kDone;
    if (!last.files.logs.empty() && last.timelines.empty()) {
        status = context.fail(kDataError, "the logs have no group events. bscope findings explains the errors in them");
    }
    for (const std::string& group : options.groups) {
        if (!watched.hasSeen(group)) {
            status = context.fail(kDataError, fmt::format("group {}: no data found", escapedName(group)));
        }
    }
    return status;
}

std::int64_t wallMs() {
    const auto since = std::chrono::system_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::milliseconds>(since).count();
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

int watchCluster(const CommandContext& context, const GroupsOptions& options, WatchedGroups& watched, SourceFiles files,
                 InvestigationSetup setup) {
    std::optional<std::chrono::milliseconds> duration;
    std::optional<std::chrono::milliseconds> since;
    std::optional<std::chrono::milliseconds> pace;
    for (const auto& [option, text, time] : {std::tuple{"--for", options.duration, &duration},
                                             {"--since", options.since, &since},
                                             {"--pace", options.pace, &pace}}) {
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
    wanted.recordsSinceMs = since ? std::optional(wallMs() - since->count()) : std::nullopt;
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
            watched.printLiveStatus(wanted.poll, passed > kSilence);
        }
        const bool isOver = duration && passed >= *duration && !snapshot->files.isReading;
        if (isOver || interruption.isAsked() || !snapshot->cluster.failure.empty() || !context.streams.out.good()) {
            done.cancel();
        }
    };
    Investigation investigation(context.registry(), {.files = std::move(files), .cluster = source}, std::move(setup));
    investigation.run(done);
    if (const auto problem = source->problem()) {
        return cluster.fail(context, *problem);
    }
    if (investigation.snapshot()->cluster.isCatchingUp) {
        context.remark("bscope: the watch ended before all earlier records were read");
    } else if (options.report) {
        readLagForReport(context, *source, investigation, interruption, !options.groups.empty());
    }
    investigation.finish();
    return kDone;
}

int watchGroups(const CommandContext& context, const GroupsOptions& options, bool isJson) {
    PipeCopies copies(context);
    const auto ignored = ignoredSources(options);
    const auto logs = ignored.and_then([&](const auto&) { return logOptionsForZone(options.logZone); });
    const auto paths = logs.and_then([&](const auto&) { return copies.replacePipes(options.files); });
    if (!paths) {
        return context.fail(paths.error());
    }
    int filesStatus = kDone;
    WatchedGroups watched(context, watchPrinting(options, isJson));
    const auto watch = options.isLive() ? watchCluster : watchFiles;
    const int status = watch(context, options, watched, classifyFiles(*paths, context.limits),
                             {investigationOptions(context, {options.groups.begin(), options.groups.end()}, *logs),
                              InvestigationGoal::Events, *ignored, printFileProblems(context, filesStatus)});
    if (options.report && (status == kDone || !options.isLive())) {
        watched.printReports();
    }
    return std::max(status, filesStatus);
}

int runGroups(const CommandContext& context, const GroupsOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    if (const std::string sentence = groupsMisuse(options); !sentence.empty()) {
        return context.fail(kUsageError, sentence);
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
    return watchGroups(context, options, isJson);
}

}  // namespace

void addGroupsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<GroupsOptions>();
    CLI::App* command =
        app.add_subcommand("groups", "List, describe, watch or simulate groups, or reset their offsets");
    command->footer(kGroupsFooter);
    command->add_option("ACTION", options->action, "list, describe, watch, reset or simulate")
        ->required()
        ->check(CLI::IsMember({"list", "describe", "watch", "reset", "simulate"}));
    command->add_option("GROUP", options->groups, "Groups to describe, or to watch (default: all)");
    command->add_flag("--all", options->all, "Describe every group");
    command->add_flag("--lag", options->lag, "List each group's total lag too");
    command
        ->add_option("--source", options->source,
                     "Event sources: describe, offsets or describe,offsets (default: both)")
        ->type_name("SOURCE");
    command->add_option("--for", options->duration, "Watch, or observe the lag, for this long: 500ms, 30s, 2m")
        ->type_name("TIME");
    command->add_option("--since", options->since, "Start with the records from this long ago (max 24h)")
        ->type_name("TIME");
    command
        ->add_option("--pace", options->pace,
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
    command->add_option("--topic", options->reset.topics, "Reset this topic or partition only (repeatable)")
        ->type_name("TOPIC[:PARTITION]")
        ->allow_extra_args(false);
    command->add_option("--to", options->reset.to, "Reset to earliest, latest, OFFSET, @TIME, +N or -N")
        ->type_name("POSITION");
    command->add_option("--as-of", options->reset.asOf, "Reset to the offsets that were committed then")
        ->type_name("@TIME");
    command->add_option("--from-group", options->reset.fromGroup, "Reset to the offsets of this group")
        ->type_name("GROUP");
    command
        ->add_option("--from-file", options->reset.fromFile,
                     "Reset to the offsets in a JSON plan or a CSV file; - is stdin")
        ->type_name("FILE");
    options->simulation.addOptions(*command);
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runGroups(context, *options); }; });
}

}  // namespace brokerscope
