#include "app/cli/requests/run_command.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/live/write_consent.h"
#include "app/cli/requests/junit_file.h"
#include "app/cli/requests/run_report.h"
#include "app/cli/streams/interruption.h"
#include "core/requests/collections/collection.h"
#include "core/requests/collections/environment_file.h"
#include "core/workbench/collections/collection_preparation.h"
#include "core/workbench/collections/collection_run.h"
#include "core/workbench/collections/planned_collection.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <ostream>

namespace brokerscope {
namespace {

constexpr const char* kRunFooter =
    R"(A collection is a folder of text files with one request each (NAME.request), sent in name order; each subfolder is a
separate chain. docs/reference/languages.md describes the format: header lines such as "api: Metadata",
"expect: response.errorCode == NONE" and "set: member = response.memberId", a blank line, and the body as JSON with
comments. A deliberately malformed request passes with "expect: failure == CONNECTION_CLOSED".

All files are validated before anything is sent: errors are reported with line and column, and the exit status is 2.
Requests that change the cluster need confirmation on a terminal, and --yes elsewhere.

Formats: text; json (one object per request).
The exit status is 1 if an assertion fails, and 3 if an expected response does not arrive or after Ctrl+C.
With --dry-run it is 1 if something could not be read.

Examples:
  bscope --bootstrap 127.0.0.1:9092 run checks/
  bscope --bootstrap 127.0.0.1:9092 run checks/ --env staging --junit checks.xml
  bscope --bootstrap 127.0.0.1:9092 run checks/groups/ --set group=billing --dry-run
  bscope --bootstrap 127.0.0.1:9092 run checks/groups/ --set group=billing --yes
  bscope --bootstrap 127.0.0.1:9092 run checks/1-brokers.request --format json)";

struct RunOptions {
    std::string path;
    std::string environment;
    std::vector<std::string> assignments;  // NAME=VALUE
    std::string junit;
    bool isDryRun = false;
};

// Everything that is known before a broker is asked.
struct PreparedRun {
    std::shared_ptr<const Collection> collection;
    CollectionTerms terms;
    PreparedCollection known;

    PlannedRequests requests() const { return plannedCollection(collection, known.variables, terms.context); }
};

int tellBroken(const CommandContext& context, const std::vector<FileRemark>& problems) {
    for (const FileRemark& problem : problems) {
        context.fail(kUsageError, problem.line());
    }
    return problems.empty() ? kDone : kUsageError;
}

int readTerms(const CommandContext& context, const RunOptions& options, CollectionTerms& terms) {
    terms.environment = options.environment;
    for (const std::string& text : options.assignments) {
        auto assignment = readAssignment(text);
        if (!assignment) {
            return context.fail(assignment.error());
        }
        terms.assignments.push_back(std::move(*assignment));
    }
    return kDone;
}

int prepareRun(const CommandContext& context, const RunOptions& options, PreparedRun& run) {
    auto collection = Collection::open(options.path);
    if (!collection) {
        return context.fail(collection.error());
    }
    if (collection->isEmpty()) {
        return context.fail(
            failure(MessageId::Other, {options.path + " contains no request files (NAME.request)"}).error());
    }
    run.collection = std::make_shared<const Collection>(std::move(*collection));
    const auto settings = clusterSettings(context);
    if (!settings) {
        return context.fail(settings.error());
    }
    run.terms.context = collectionContext(context.registry(), *settings);
    if (const int status = readTerms(context, options, run.terms); status != kDone) {
        return status;
    }
    // Nothing is sent from a collection that is broken anywhere.
    run.known = prepareCollection(*run.collection, run.terms);
    return tellBroken(context, run.known.problems);
}

int previewCollection(const CommandContext& context, const PreparedRun& prepared, bool isJson) {
    LiveCluster cluster;
    const int status = cluster.connect(context);
    return status != kDone ? status : printDryRun(context, &cluster, prepared.requests(), isJson);
}

CollectionRunOptions consentedOptions(const CommandContext& context, LiveCluster& cluster,
                                      const WriteConsent& consent) {
    CollectionRunOptions running;
    running.mayChange = context.connection.yes;
    for (const WritePreview& write : consent.writes) {
        running.mayChangeBy.insert(write.origin.label);
    }
    running.checkAddress = unlistedAddressCheck(previewSourceOf(cluster), consent.writes);
    return running;
}

int runCollection(const CommandContext& context, const RunOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    PreparedRun prepared;
    if (const int status = prepareRun(context, options, prepared); status != kDone) {
        return status;
    }
    if (options.isDryRun) {
        return previewCollection(context, prepared, *format == "json");
    }
    if (const int status = consentToWrites(context, nullptr, prepared.requests()).status; status != kDone) {
        return status;
    }
    JunitFile junit;
    if (const int status = junit.open(context, options.junit); status != kDone) {
        return status;
    }
    LiveCluster cluster;
    if (const int status = cluster.connect(context); status != kDone) {
        junit.write(context, junitOfUnreached(*prepared.collection, cluster.failure()));
        return status;
    }
    const WriteConsent consent = consentToWrites(context, &cluster, prepared.requests());
    if (consent.status != kDone) {
        return consent.status;
    }
    const Interruption interruption;
    CollectionRunOptions running = consentedOptions(context, cluster, consent);
    running.variables = prepared.known.variables;
    running.isCancelled = [&interruption] { return interruption.isAsked(); };
    running.mayCleanUp = [] { return true; };
    CollectionRun run(cluster.workbench(), *prepared.collection, prepared.terms.context, std::move(running));
    RunReport report(context, *format == "json");
    while (const auto outcome = run.next()) {
        report.add(*outcome);
    }
    report.finish();
    const int written = junit.write(context, report.junit());
    if (interruption.isAsked()) {
        return context.fail(kNoAnswer, "interrupted; the remaining requests were skipped");
    }
    return written != kDone ? written : report.status();
}

}  // namespace

void addRunCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<RunOptions>();
    CLI::App* command = app.add_subcommand("run", "Send the requests of a collection and check their assertions");
    command->footer(kRunFooter);
    command->add_option("FOLDER", options->path, "Collection folder, or one of its request files")
        ->required()
        ->type_name("FOLDER|FILE");
    command->add_option("--env", options->environment, "Load variables from the collection's environments/NAME.json")
        ->type_name("NAME");
    command
        ->add_option("--set", options->assignments,
                     "Set a variable, parsed as JSON if possible and as text otherwise (repeatable)")
        ->type_name("NAME=VALUE")
        ->allow_extra_args(false);
    auto* junit =
        command->add_option("--junit", options->junit, "Also write the results as JUnit XML")->type_name("FILE");
    command
        ->add_flag("--dry-run", options->isDryRun, "Print what each write would change, and send none of the requests")
        ->excludes(junit);
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runCollection(context, *options); }; });
}

}  // namespace brokerscope
