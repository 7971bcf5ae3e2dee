#include "app/cli/proxy/findings_command.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/written_time.h"

#include "app/cli/captures/captured_output.h"
#include "app/cli/captures/file_problems.h"
#include "app/cli/live/cluster_options.h"
#include "app/cli/live/group_names.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/output/log_reports.h"
#include "app/cli/proxy/finding_expectations.h"
#include "app/cli/proxy/finding_output.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/not_found.h"
#include "app/cli/support/reading_progress.h"
#include "app/cli/support/waiting_line.h"
#include "app/cli/support/wildcards.h"
#include "core/base/files/output_file.h"
#include "core/investigation/findings/known_errors.h"
#include "core/investigation/investigation.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/html_report.h"
#include "core/workbench/groups/log_zone.h"
#include "core/workbench/groups/snapshot_report.h"
#include "core/workbench/groups/watched_cluster.h"

#include <QDateTime>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr const char* kFindingsFooter =
    R"(Reports problems of clients and groups, such as a poll timeout, skipped records or a new producer per record, with
the setting to change. It reads text logs, captures, recordings and segments of __consumer_offsets. Without FILE it reads that
topic from the cluster and explains each group's lag; it changes nothing there. A cluster shows members, commits and
unread records, but no fetches, producers or error codes.

The evidence is frames (show one with capture --filter frame:N), log lines or records of __consumer_offsets.

Formats: text; json (one object per finding). --html also writes a page with the findings and each group's rebalances.
The exit status is 1 for a warning or an error that neither --ignore nor --expect names, for a missing expected
finding, and if the input was not read completely.

Examples:
  bscope findings kafka.pcap
  bscope findings server.log app.log --html report.html
  bscope findings incident/ --since 2026-03-02T11:00 --until 2026-03-02T12:00
  bscope findings -b kafka-1:9092 --since 1h --group billing
  bscope findings run.bsrec --expect POLL_TIMEOUT --format json)";

struct FindingsOptions {
    std::vector<std::string> paths;
    std::set<std::string> groups;
    std::string since;
    std::string until;
    std::string duration;  // of --for
    std::string logZone;
    std::string html;
    FindingExpectations expectations;
};

// A time, or a duration before now. A time without a zone is in `zone`.
Result<WrittenTime> parsePeriodBound(std::string_view option, std::string_view text, const ZoneOffset& zone) {
    if (const auto time = readTime(text.substr(text.starts_with('@') ? 1 : 0), zone); time && !time->isOfAnyDay) {
        return *time;
    }
    const auto age = parseDuration(option, text);
    if (!age) {
        return failure(MessageId::InvalidValue,
                       {std::string(option), std::string(text),
                        "a date and time such as 2026-03-02T11:00, or a duration of up to 24h"});
    }
    const std::int64_t timeMs = QDateTime::currentMSecsSinceEpoch() - age->count();
    return WrittenTime{timeMs, timeMs + 1};
}

Result<FindingPeriod> parsePeriod(const FindingsOptions& options, const ZoneOffset& zone) {
    const Result<WrittenTime> always = WrittenTime{INT64_MIN, INT64_MAX};
    const auto since = options.since.empty() ? always : parsePeriodBound("--since", options.since, zone);
    const auto until = options.until.empty() ? always : parsePeriodBound("--until", options.until, zone);
    if (!since || !until) {
        return std::unexpected(since ? until.error() : since.error());
    }
    if (since->fromMs >= until->toMs) {
        return failure(MessageId::InvalidValue, {"--until", options.until, "after --since"});
    }
    return FindingPeriod{since->fromMs, until->toMs - 1};
}

// `status` is that of reading the sources.
int reportFindings(const CommandContext& context, const FindingsOptions& options, const InvestigationSnapshot& snapshot,
                   bool isJson, int status, const std::function<std::vector<std::string>()>& allGroups) {
    for (const Finding& finding : *snapshot.findings) {
        printFinding(context, finding, isJson);
    }
    for (const std::string& limit : snapshot.exceededLimits()) {
        status = std::max(status, context.fail(kDataError, limit));
    }
    if (status != kDone) {
        return status;
    }
    std::set<std::string> found;
    for (const SharedTimeline& timeline : snapshot.timelines) {
        if (hasGroupData(*timeline)) {
            found.insert(timeline->group);
        }
    }
    for (const std::string& group : options.groups) {
        if (!found.contains(group)) {
            status = context.fail(kDataError, noGroupDataSentence(group, allGroups()));
        }
    }
    const bool hasCaptures = snapshot.files.captures.progress.size > 0;
    const bool hasNoGroup = found.empty() && !hasCaptures && !snapshot.files.logs.empty();
    const bool hasOnlyNotes = std::ranges::all_of(*snapshot.findings, [](const Finding& one) {
        return one.severity == Severity::Note &&
               ((knownErrorOf(one) != nullptr && one.isOngoing != false) || one.code == "NOT_OBSERVED");
    });
    if (hasNoGroup && hasOnlyNotes &&
        std::ranges::none_of(snapshot.files.logs, &TextLogReport::hasStandaloneConsumer)) {
        return context.fail(kDataError, "no lasting error was found, but the logs do not show that a client works");
    }
    if (snapshot.findings->empty() && hasNoGroup) {
        context.remark("no findings in " + counted(snapshot.files.logs.size(), "log"));
    } else if (snapshot.findings->empty() && status == kDone) {
        context.remark("no findings in " +
                       (hasCaptures ? counted(snapshot.files.exchanges, "exchange") : counted(found.size(), "group")));
    }
    return std::max(status, options.expectations.statusOf(context, *snapshot.findings));
}

int writeHtmlReport(const CommandContext& context, const FindingsOptions& options, const std::string& source,
                    const InvestigationSnapshot& snapshot) {
    if (options.html.empty()) {
        return kDone;
    }
    const std::string page = htmlReport(htmlReportOf(snapshot, source));
    const auto saved = saveFile(options.html, asBytes(page));
    return saved ? kDone : context.fail(saved.error());
}

int findInFiles(const CommandContext& context, const FindingsOptions& options, bool isJson) {
    PipeCopies copies(context);
    const auto logs = logOptionsForZone(options.logZone);
    const auto period = logs.and_then([&](const TextLogOptions& read) { return parsePeriod(options, read.zone); });
    const auto paths = period.and_then([&](FindingPeriod) { return copies.replacePipes(options.paths); });
    if (!paths) {
        return context.fail(paths.error());
    }
    int status = kDone;
    const SourceFiles files = classifyFiles(*paths, context.limits);
    if (const auto checked = context.checkOutput(options.html, kHtmlOutput); !checked) {
        return context.fail(checked.error());
    }
    FileProblemSinks problems = printFileProblems(context, status);
    // Captures of running clients have gaps as a rule.
    if (files.logs.empty() && files.offsets.empty()) {
        problems.capture = [&context, &status](const std::string&, const CaptureDiagnostic& diagnostic) {
            if (diagnostic.diagnostic.id == MessageId::FileShrank) {
                status = context.fail(kDataError, captureRemarkLine(diagnostic));
            } else {
                context.remark(captureRemarkLine(diagnostic));
            }
        };
    }
    InvestigationOptions wanted = investigationOptions(context, options.groups, *logs);
    wanted.period = *period;
    Investigation investigation(context.registry(), {.files = files}, {.options = wanted, .problems = problems});
    investigation.run({});
    const InvestigationSnapshot& snapshot = *investigation.finish();
    printLogReports(context, snapshot.files.logs);
    if (const auto& unread = snapshot.files.captures.progress.failure) {
        status = std::max<int>(status, unread->id == MessageId::FileShrank ? kDataError : kUsageError);
    }
    status =
        reportFindings(context, options, snapshot, isJson, status, [&] { return groupNamesInFiles(context, files); });
    return std::max(status,
                    writeHtmlReport(context, options, fmt::format("{}", fmt::join(options.paths, " + ")), snapshot));
}

// Returns the exit status.
int reportUnread(const CommandContext& context, const InvestigationSnapshot& snapshot) {
    if (snapshot.cluster.isUnobservable()) {
        return context.fail(kNoAnswer, "no group could be observed: " + snapshot.cluster.listProblem);
    }
    const std::string missing = snapshot.cluster.isCatchingUp ? "interrupted" : snapshot.cluster.missingPast;
    if (!missing.empty()) {
        return context.fail(kDataError,
                            "not all of __consumer_offsets was read, so findings may be missing: " + missing);
    }
    if (!snapshot.cluster.hasAllLag) {
        return context.fail(kDataError, "interrupted before the lag was read, so findings may be missing");
    }
    return kDone;
}

int findInCluster(const CommandContext& context, const FindingsOptions& options, bool isJson) {
    const auto since = context.checkOutput(options.html, kHtmlOutput).and_then([&] {
        return parseDuration("--since", options.since.empty() ? "1h" : options.since);
    });
    if (!since) {
        return context.fail(since.error());
    }
    LagSurveyOptions survey{.isDetailed = !options.groups.empty()};
    if (const auto duration = parseDuration("--for", options.duration)) {
        survey.observation = *duration;
    } else if (!options.duration.empty()) {
        return context.fail(duration.error());
    }
    LiveCluster cluster(ExchangeStoreLimits{1000, 16'777'216});
    if (const int status = cluster.connect(context); status != kDone) {
        return status;
    }
    GroupWatchOptions wanted;
    wanted.choice = context.choice();
    wanted.poll.groups = options.groups;
    wanted.recordsSinceMs = QDateTime::currentMSecsSinceEpoch() - since->count();
    const auto watched =
        std::make_shared<WatchedCluster>(cluster.workbench(), context.registry(), wanted, context.limits);
    const Interruption interruption;
    CancelToken done;
    std::optional<ReadingProgress> progress(std::in_place, context, "__consumer_offsets");
    std::optional<WaitingLine> waiting;
    const auto stopWhenCurrent = [&](const SharedSnapshot& snapshot) {
        if (const PastRecordsStatus& history = snapshot->cluster.history; history.isLoading && progress) {
            progress->setTotals(snapshot->cluster.records, history.readBytes, history.readBytes + history.missingBytes);
        }
        if (snapshot->cluster.isCurrent && progress) {
            progress.reset();
            waiting.emplace(context, "observing the lag");
        }
        if (snapshot->cluster.isCurrent) {
            watched->readAllLag(survey);
        }
        if (snapshot->cluster.hasAllLag || !snapshot->cluster.failure.empty() || interruption.isAsked()) {
            done.cancel();
        }
    };
    Investigation investigation(context.registry(), {.cluster = watched},
                                {.options = investigationOptions(context, options.groups), .publish = stopWhenCurrent});
    investigation.run(done);
    progress.reset();
    waiting.reset();
    const InvestigationSnapshot& snapshot = *investigation.finish();
    const auto failed = watched->problem();
    int status = failed ? cluster.fail(context, *failed) : reportUnread(context, snapshot);
    status =
        reportFindings(context, options, snapshot, isJson, status, [&cluster] { return knownGroupNames(cluster); });
    const std::string source = cluster.workbench().settings().bootstrap.front().toString();
    return std::max(status, writeHtmlReport(context, options, source, snapshot));
}

}  // namespace

void addFindingsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<FindingsOptions>();
    CLI::App* command =
        app.add_subcommand("findings", "Report problems of clients and groups, from files or a cluster");
    command->footer(kFindingsFooter);
    CLI::Option* files = command->add_option(
        "FILE", options->paths, "Text logs, captures, a recording, segments or archives; - for standard input");
    command->add_option("--group", options->groups, "Only this group (repeatable)")
        ->type_name("GROUP")
        ->allow_extra_args(false);
    command
        ->add_option("--since", options->since,
                     "How far back to read (a cluster: default 1h, max 24h); for files also a time")
        ->type_name("TIME");
    command->add_option("--until", options->until, "Report nothing in the files after this time")
        ->type_name("TIME")
        ->needs(files);
    command->add_option("--for", options->duration, "Observe a cluster for this long (default: up to 15s if needed)")
        ->type_name("TIME")
        ->excludes(files);
    command
        ->add_option("--log-zone", options->logZone,
                     "Zone of log times that have none: +01:00, Europe/Berlin, local (default UTC)")
        ->type_name("ZONE")
        ->needs(files);
    command->add_option("--html", options->html, "Also write the report as one HTML page")->type_name("FILE");
    options->expectations.addOptions(*command, nullptr);
    command->callback([&context, &action, options] {
        expandWildcards(options->paths);
        action = [&context, options] {
            const auto format = context.format({"text", "json"});
            const auto find = options->paths.empty() ? findInCluster : findInFiles;
            return format ? find(context, *options, *format == "json") : context.fail(format.error());
        };
    });
}

}  // namespace brokerscope
