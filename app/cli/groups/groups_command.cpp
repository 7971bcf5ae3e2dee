#include "app/cli/groups/groups_command.h"

#include "app/cli/groups/group_overview.h"
#include "app/cli/groups/group_reset.h"
#include "app/cli/groups/watched_groups.h"
#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/output/log_reports.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/interruption.h"
#include "app/cli/topics/file_problems.h"
#include "core/investigation/kept_groups.h"
#include "core/text/assignment_text.h"
#include "core/workbench/groups/detail/log_zone.h"
#include "core/workbench/groups/detail/watch_with_files.h"
#include "core/workbench/groups/group_watch.h"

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
          or a log end offset is missing
describe  each GROUP: members, current and target assignments, committed offsets and lag (log end offset minus
          committed offset). Share groups do not commit offsets: their start offset is shown, with the lag that the
          coordinator reports
watch     events in the named groups (default: all), one per line, until Ctrl+C or for the duration of --for: members
          joining and leaving and why, rebalances with their duration and partition moves, how long partitions were
          unassigned, commits, and observation gaps. Times are UTC
reset     the committed offsets of a GROUP without members. It prints old and new offsets, and applies them with --yes
          or after confirmation. If one partition's new offset is unknown or outside its log, nothing is applied.
          @TIME is epoch milliseconds or ISO 8601, in UTC unless it has a zone. The last message says whether the reset
          was applied, was not, or may have been, and how to undo it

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
--timeout.

Examples:
  bscope --bootstrap 127.0.0.1:9092 groups list --lag
  bscope --bootstrap 127.0.0.1:9092 groups describe orders --format json
  bscope --bootstrap 127.0.0.1:9092 groups watch orders payments --since 2h
  bscope --bootstrap 127.0.0.1:9092 --record night.bsrec groups watch orders --for 30m --report
  bscope --bootstrap 127.0.0.1:9092 groups reset billing --as-of @2026-11-30T12:00:00Z
  bscope groups watch orders --file night.bsrec --format json
  bscope groups watch --file server.log --file app.log --log-zone Europe/Berlin
  bscope groups watch --file /var/lib/kafka/__consumer_offsets-18)";

constexpr std::chrono::milliseconds kPatience{100};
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

Result<std::set<EventSource>> readSources(const GroupsOptions& options) {
    std::set<EventSource> sources;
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
        sources.insert(known->source);
    }
    if (sources.empty()) {
        sources = {EventSource::Describe, EventSource::Offsets, EventSource::Exchange};
    }
    return sources;
}

// The sentence about options that the action does not take; empty: none.
std::string groupsMisuse(const GroupsOptions& options) {
    const ResetArguments& reset = options.reset;
    if (options.action == "reset" && (options.groups.size() != 1 || reset.to.empty() == reset.asOf.empty())) {
        return "groups reset takes one GROUP, and either --to or --as-of";
    }
    if (options.action != "reset" && !(reset.topics.empty() && reset.to.empty() && reset.asOf.empty())) {
        return "--topic, --to and --as-of apply only to groups reset";
    }
    if (options.action != "watch" &&
        (!options.files.empty() || !options.source.empty() || !options.duration.empty() || options.report)) {
        return "--source, --for, --report and --file apply only to groups watch";
    }
    if (!options.logZone.empty() && options.files.empty()) {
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

WatchPrinting watchPrinting(const GroupsOptions& options, bool isJson, std::set<EventSource> sources) {
    std::size_t width = options.groups.empty() ? kWidestGroup / 2 : 0;
    for (const std::string& group : options.groups) {
        width = options.groups.size() > 1 ? std::max(width, std::min(group.size(), kWidestGroup)) : 0;
    }
    return {isJson, std::move(sources), width, !options.files.empty()};
}

// The files of --file. `status` is that of reading them.
struct WatchedFiles {
    WatchedFiles(const CommandContext& context, const GroupsOptions& options, std::vector<std::string> copied,
                 TextLogOptions logs)
        : paths(std::move(copied))
        , reader(context.registry(), context.limits,
                 {captureFilesOptions(context),
                  {options.groups.begin(), options.groups.end()},
                  false,
                  printFileProblems(context, status),
                  std::move(logs)}) {}

    KeptGroups::Take sink(const CommandContext& context, WatchedGroups& watched) {
        return [this, &context, &watched](const KeptGroupsPiece& chunk) {
            if (!chunk.logs.empty() && !std::exchange(hasLogs, true)) {
                printLogReports(context, chunk.logs);
            }
            watched.take(chunk.events);
            // Logs state their causes, so no later event corrects them.
            if (hasLogs && chunk.exchanges + chunk.records == 0) {
                watched.print();
            }
        };
    }

    int status = kDone;
    bool hasLogs = false;
    std::vector<std::string> paths;
    KeptGroups reader;
};

int watchFiles(const CommandContext& context, const GroupsOptions& options, WatchPrinting printing,
               WatchedFiles& files) {
    WatchedGroups watched(context, std::move(printing));
    files.reader.read(files.paths, files.sink(context, watched));
    int status = std::max<int>(files.status, files.hasLogs && watched.groupCount() == 0 ? kDataError : kDone);
    watched.finish();
    watched.print();
    for (const std::string& group : options.groups) {
        if (!watched.hasSeen(group)) {
            status =
                std::max(status, context.fail(kDataError, fmt::format("group {}: no data found", escapedName(group))));
        }
    }
    if (options.report) {
        watched.printReports();
    }
    return status;
}

std::int64_t wallMs() {
    const auto since = std::chrono::system_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::milliseconds>(since).count();
}

// Follows until it is asked to stop, the time is over or nothing can be asked.
class LiveWatch {
public:
    LiveWatch(const CommandContext& context, const GroupsOptions& options, GroupPollOptions poll, GroupWatch& watch,
              WatchedGroups& watched)
        : m_context(context), m_options(options), m_poll(std::move(poll)), m_watch(watch), m_watched(watched) {}

    void run(std::optional<std::chrono::milliseconds> duration, WatchedFiles& files) {
        WatchWithFiles combined(files.reader, files.paths);
        const Interruption interruption;
        const auto begun = std::chrono::steady_clock::now();
        while (!interruption.isAsked() && !m_watch.problem() && m_context.streams.out.good()) {
            const auto passed = std::chrono::steady_clock::now() - begun;
            if (duration && passed >= *duration) {
                return;
            }
            std::vector<GroupEvent> events = m_watch.next(kPatience);
            combined.add(std::move(events), m_watch.status().isCatchingUp, files.sink(m_context, m_watched));
            if (m_watch.status().isCatchingUp) {
                m_watched.print();
                continue;
            }
            m_watched.advance(wallMs() + m_watch.status().wallBehindMs);
            m_watched.print();
            tellFirstSight(passed > kSilence);
            tellBusy();
            reportInterval();
            tellSilence(passed > kSilence);
        }
    }

private:
    void tellBusy() {
        for (const auto& [group, isBusy] : m_watched.busy()) {
            bool& told = m_busy[group];
            if (told != isBusy) {
                told = isBusy;
                m_watch.setBusy(group, isBusy);
            }
        }
    }
    // Again whenever it has doubled.
    void reportInterval() {
        const std::int64_t intervalMs = m_poll.backgroundMs(m_watched.groupCount());
        if (m_poll.isDescribing && intervalMs > std::max(m_poll.calmMs, 2 * m_reportedMs)) {
            m_reportedMs = intervalMs;
            m_context.remark(fmt::format("bscope: {} groups: stable ones are described every {} s. Name groups or set "
                                         "--pace to poll faster",
                                         m_watched.groupCount(), intervalMs / 1000));
        }
    }
    // A calm group says nothing for long: that it is there is said, once its members were told.
    void tellFirstSight(bool isLong) {
        for (const std::string& group : m_options.groups) {
            const std::string sight = m_told.contains(group) ? std::string() : m_watched.sightOf(group, isLong);
            if (!sight.empty()) {
                m_told.insert(group);
                m_context.remark("bscope: " + sight);
            }
        }
    }
    void tellSilence(bool isLong) {
        if (const std::string past = m_watch.status().pastProblem;
            !past.empty() && !std::exchange(m_isPastTold, true)) {
            m_context.remark("bscope: not all earlier records were read: " + past);
        }
        const std::string why = m_watch.status().recordsProblem;
        const bool isSure = isLong || m_watch.status().isTopicRefused;
        if (!why.empty() && isSure && why != m_recordsProblem) {
            m_context.remark("bscope: cannot read __consumer_offsets (" + why +
                             "): changes between two polls of the coordinator will be missed");
            m_recordsProblem = why;
        }
        if (!isLong || std::exchange(m_isSilenceTold, true)) {
            return;
        }
        for (const std::string& group : m_options.groups) {
            if (m_watched.isAbsent(group)) {
                m_context.remark(fmt::format("bscope: group {} does not exist yet", escapedName(group)));
            }
        }
    }

    const CommandContext& m_context;
    const GroupsOptions& m_options;
    GroupPollOptions m_poll;
    GroupWatch& m_watch;
    WatchedGroups& m_watched;
    std::map<std::string, bool> m_busy;
    std::set<std::string> m_told;  // groups whose first sight was
    std::string m_recordsProblem;
    std::int64_t m_reportedMs = 0;
    bool m_isSilenceTold = false;
    bool m_isPastTold = false;
};

int watchCluster(const CommandContext& context, const GroupsOptions& options, WatchPrinting printing,
                 WatchedFiles& files) {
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
    wanted.poll.isDescribing = printing.sources.contains(EventSource::Describe);
    wanted.isReadingRecords = printing.sources.contains(EventSource::Offsets);
    wanted.recordsSinceMs = since ? std::optional(wallMs() - since->count()) : std::nullopt;
    wanted.poll.calmMs = pace ? pace->count() : options.groups.empty() ? wanted.poll.calmMs : kNamedGroupsCalmMs;
    wanted.poll.maxGroupsPerSecond = pace ? 0 : wanted.poll.maxGroupsPerSecond;
    WatchedGroups watched(context, std::move(printing));
    GroupWatch watch(cluster.workbench(), context.registry(), wanted, context.limits);
    LiveWatch(context, options, wanted.poll, watch, watched).run(duration, files);
    if (const auto problem = watch.problem()) {
        return cluster.fail(context, *problem);
    }
    if (watch.status().isCatchingUp) {
        context.remark("bscope: the watch ended before all earlier records were read");
    }
    watched.finish();
    watched.print();
    if (options.report) {
        watched.printReports();
    }
    return files.status;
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
    if (options.action == "list") {
        return listGroups(context, options.lag, isJson);
    }
    if (options.action == "describe") {
        return describeGroups(context, options.groups, isJson);
    }
    if (options.action == "reset") {
        return resetGroup(context, options.groups.front(), options.reset, isJson);
    }
    auto sources = readSources(options);
    if (!sources) {
        return context.fail(sources.error());
    }
    WatchPrinting printing = watchPrinting(options, isJson, std::move(*sources));
    const auto logs = logOptionsForZone(options.logZone);
    PipeCopies copies(context);
    const auto paths = logs.and_then([&](const TextLogOptions&) { return copies.replacePipes(options.files); });
    if (!paths) {
        return context.fail(paths.error());
    }
    WatchedFiles files(context, options, *paths, *logs);
    return (options.isLive() ? watchCluster : watchFiles)(context, options, std::move(printing), files);
}

}  // namespace

void addGroupsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<GroupsOptions>();
    CLI::App* command = app.add_subcommand("groups", "List, describe or watch groups, or reset their offsets");
    command->footer(kGroupsFooter);
    command->add_option("ACTION", options->action, "list, describe, watch or reset")
        ->required()
        ->check(CLI::IsMember({"list", "describe", "watch", "reset"}));
    command->add_option("GROUP", options->groups, "Groups to describe, or to watch (default: all)");
    command->add_flag("--all", options->all, "Describe every group");
    command->add_flag("--lag", options->lag, "List each group's total lag too");
    command
        ->add_option("--source", options->source,
                     "Event sources: describe, offsets or describe,offsets (default: both)")
        ->type_name("SOURCE");
    command->add_option("--for", options->duration, "Stop watching after this time: 500ms, 30s, 2m")->type_name("TIME");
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
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runGroups(context, *options); }; });
}

}  // namespace brokerscope
