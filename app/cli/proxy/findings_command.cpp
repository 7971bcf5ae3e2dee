#include "app/cli/proxy/findings_command.h"

#include "app/cli/captures/captured_output.h"
#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/output/log_reports.h"
#include "app/cli/proxy/finding_expectations.h"
#include "app/cli/proxy/finding_output.h"
#include "app/cli/support/counted.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/interruption.h"
#include "app/cli/topics/file_problems.h"
#include "core/findings/finding_analysis.h"
#include "core/investigation/detail/log_inputs.h"
#include "core/investigation/kept_groups.h"
#include "core/text/assignment_text.h"
#include "core/workbench/groups/detail/log_zone.h"
#include "core/workbench/groups/group_watch.h"

#include <QDateTime>

#include <CLI/CLI.hpp>
#include <algorithm>

namespace brokerscope {
namespace {

constexpr const char* kFindingsFooter =
    R"(Reports problems of clients and groups, such as a poll timeout, skipped records or a new producer per record, with
the setting to change. It reads text logs, captures, recordings and segments of __consumer_offsets. Without FILE it reads that
topic from the cluster and describes the groups; it changes nothing there. The topic shows members and commits, but no
fetches, producers or error codes.

The evidence is frames (show one with capture --filter frame:N), log lines or records of __consumer_offsets.

Formats: text; json (one object per finding).
The exit status is 1 for a warning or an error that neither --ignore nor --expect names, for a missing expected
finding, and if the input was not read completely.

Examples:
  bscope findings kafka.pcap
  bscope findings server.log app.log
  bscope findings -b kafka-1:9092 --since 1h --group billing
  bscope findings run.bsrec --expect POLL_TIMEOUT --format json)";

struct FindingsOptions {
    std::vector<std::string> paths;
    std::set<std::string> groups;
    std::string since = "1h";
    std::string logZone;
    FindingExpectations expectations;
};

// One run of the command. The functions that read return an exit status.
class FindingsRun {
public:
    FindingsRun(const CommandContext& context, const FindingsOptions& options)
        : m_context(context), m_options(options) {}

    int run(bool isJson) {
        int status = m_options.paths.empty() ? readCluster() : readFiles();
        std::erase_if(m_findings, [this](const Finding& finding) {
            return !m_options.groups.empty() && !m_options.groups.contains(finding.subject.group.value_or(""));
        });
        for (const Finding& finding : m_findings) {
            printFinding(m_context, finding, isJson);
        }
        if (status != kDone) {
            return status;
        }
        for (const std::string& group : m_options.groups) {
            if (!m_groups.contains(group)) {
                status = m_context.fail(kDataError, "group " + escapedName(group) + ": no data found");
            }
        }
        if (m_findings.empty() && status == kDone) {
            m_context.remark("no findings in " + (m_exchanges ? counted(*m_exchanges, "exchange", "exchanges")
                                                              : counted(m_groups.size(), "group", "groups")));
        }
        return std::max(status, m_options.expectations.statusOf(m_context, m_findings));
    }

private:
    FindingAnalysis newAnalysis() const { return {m_context.registry(), m_context.choice(), m_context.limits}; }

    void addEvents(FindingAnalysis& analysis, const std::vector<GroupEvent>& events) {
        analysis.add(events);
        for (const GroupEvent& event : events) {
            if (std::holds_alternative<GroupStatus>(event.said) || event.evidence.line ||
                std::holds_alternative<OffsetsCommitted>(event.said)) {
                m_groups.insert(event.group);
            }
        }
    }

    int readFiles() {
        PipeCopies copies(m_context);
        const auto paths = copies.replacePipes(m_options.paths);
        if (!paths) {
            return m_context.fail(paths.error());
        }
        const auto logs = logOptionsForZone(m_options.logZone);
        if (!logs) {
            return m_context.fail(logs.error());
        }
        const LogInputs inputs = findTextLogs(*paths, m_context.limits);
        std::vector<std::string> captures = inputs.others;
        std::erase_if(captures,
                      [this](const std::string& path) { return KeptGroups::hasSegments(path, m_context.limits, {}); });
        const int status = captures.empty() ? kDone : readCaptures(captures);
        return inputs.logs.empty() && captures.size() == inputs.others.size()
                   ? status
                   : std::max(status, readTimelines(*paths, *logs));
    }

    int readCaptures(const std::vector<std::string>& paths) {
        const auto files = CaptureFiles::open(m_context.registry(), paths, captureFilesOptions(m_context));
        if (!files) {
            return m_context.fail(files.error());
        }
        FindingAnalysis analysis = newAnalysis();
        m_exchanges = 0;
        (*files)->readAll([&](const CaptureOutput& output) {
            for (const CapturedExchange& captured : output.exchanges) {
                analysis.add(captured.exchange, captured.packet());
            }
            for (const CaptureDiagnostic& diagnostic : output.diagnostics) {
                m_context.remark(captureRemarkLine(diagnostic));
            }
            *m_exchanges += output.exchanges.size();
            return true;
        });
        m_findings = analysis.findings();
        std::ranges::copy_if(m_options.groups, std::inserter(m_groups, m_groups.end()),
                             [&](const std::string& group) { return analysis.hasGroup(group); });
        if (const auto failed = (*files)->failure()) {
            return m_context.fail(*failed);
        }
        for (const std::string& note : (*files)->notes()) {
            m_context.remark(note);
        }
        return kDone;
    }

    // Of all files together. Their findings replace those that the captures alone gave for the same problem.
    int readTimelines(const std::vector<std::string>& paths, const TextLogOptions& logs) {
        int status = kDone;
        FindingAnalysis analysis = newAnalysis();
        KeptGroups files(
            m_context.registry(), m_context.limits,
            {captureFilesOptions(m_context), m_options.groups, false, printFileProblems(m_context, status), logs});
        std::vector<TextLogReport> reports;
        files.read(paths, [&](const KeptGroupsPiece& chunk) {
            addEvents(analysis, chunk.events);
            reports = chunk.logs;
        });
        printLogReports(m_context, reports);
        const std::vector<Finding> findings = analysis.findings();
        std::erase_if(m_findings, [&](const Finding& old) {
            return old.code == "SESSION_TIMEOUT" || old.code == "POLL_TIMEOUT" ||
                   std::ranges::any_of(findings, [&](const Finding& one) {
                       return one.code == old.code && one.subject.group == old.subject.group;
                   });
        });
        m_findings.insert(m_findings.begin(), findings.begin(), findings.end());
        return !reports.empty() && m_groups.empty() && !m_exchanges ? std::max<int>(status, kDataError) : status;
    }

    int readCluster() {
        const auto since = parseDuration("--since", m_options.since);
        if (!since) {
            return m_context.fail(since.error());
        }
        LiveCluster cluster(ExchangeStoreLimits{1000, 16'777'216});
        if (const int status = cluster.connect(m_context); status != kDone) {
            return status;
        }
        GroupWatchOptions wanted;
        wanted.choice = m_context.choice();
        wanted.poll.groups = {m_options.groups.begin(), m_options.groups.end()};
        wanted.recordsSinceMs = QDateTime::currentMSecsSinceEpoch() - since->count();
        GroupWatch watch(cluster.workbench(), m_context.registry(), wanted, m_context.limits);
        const std::string problem = follow(watch);
        if (const auto failed = watch.problem()) {
            return cluster.fail(m_context, *failed);
        }
        return problem.empty()
                   ? kDone
                   : m_context.fail(kDataError,
                                    "not all of __consumer_offsets was read, so findings may be missing: " + problem);
    }

    // Until the past is read and the present is described. Returns why the past is incomplete; empty if it is not.
    std::string follow(GroupWatch& watch) {
        using Clock = std::chrono::steady_clock;
        constexpr std::chrono::milliseconds kDescribeTime{1500};
        const Interruption interruption;
        FindingAnalysis analysis = newAnalysis();
        for (auto end = Clock::now() + kDescribeTime;
             Clock::now() < end && !watch.problem() && !interruption.isAsked();) {
            addEvents(analysis, watch.next(std::chrono::milliseconds(100)));
            end = watch.status().isCatchingUp ? Clock::now() + kDescribeTime : end;
        }
        m_findings = analysis.findings();
        for (Finding& finding : m_findings) {
            finding.evidence.clear();  // these frames are in no file
        }
        const GroupWatchStatus status = watch.status();
        return status.isCatchingUp ? "interrupted" : status.isTopicRefused ? status.recordsProblem : status.pastProblem;
    }

    const CommandContext& m_context;
    const FindingsOptions& m_options;
    std::vector<Finding> m_findings;
    std::optional<std::uint64_t> m_exchanges;  // of captures
    std::set<std::string> m_groups;            // that were found
};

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
    command->add_option("--since", options->since, "How far back to read a cluster (default 1h, max 24h)")
        ->type_name("TIME")
        ->excludes(files);
    command
        ->add_option("--log-zone", options->logZone,
                     "Zone of log times that have none: +01:00, Europe/Berlin, local (default UTC)")
        ->type_name("ZONE")
        ->needs(files);
    options->expectations.addOptions(*command, nullptr);
    command->callback([&context, &action, options] {
        action = [&context, options] {
            const auto format = context.format({"text", "json"});
            return format ? FindingsRun(context, *options).run(*format == "json") : context.fail(format.error());
        };
    });
}

}  // namespace brokerscope
