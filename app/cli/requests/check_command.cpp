#include "app/cli/requests/check_command.h"
#include "app/cli/requests/producer_check.h"
#include "app/cli/requests/producer_verdict.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/requests/check_report.h"
#include "app/cli/requests/junit_file.h"
#include "app/cli/requests/scenario_check.h"
#include "app/cli/support/message_choice.h"
#include "app/cli/support/option_words.h"
#include "core/text/diagnostic_json.h"
#include "core/workbench/minimal_requests.h"
#include "core/workbench/mutation.h"

#include <CLI/CLI.hpp>
#include <chrono>
#include <thread>

#include <fmt/format.h>
#include <functional>
#include <ostream>

namespace brokerscope {
namespace {

constexpr const char* kCheckFooter =
    R"(Sends minimal requests and compares the results with a table of expected refusals. Requests that change the cluster, or
that would make a broker create a coordinator's internal topic, are sent only with --yes. Requests that act on the
broker itself also need --throwaway. A full check skips such requests and lists them on stderr. If such an API is named
explicitly, bscope asks for confirmation on a terminal; without a terminal, or without a required --throwaway, nothing
is sent and the exit status is 2.

A broker that advertises the metadata.version levels of an Apache Kafka release is expected to behave like that release.
Other brokers may behave like any release.

With --scenarios it tests behaviour instead: each scenario is a rule that clients rely on, such as "a batch with a wrong
CRC is refused". Scenarios work in topics and groups of their own, which they remove, and need --yes or a confirmation.
docs/reference/pages.md explains the verdicts.

With --producer it runs the command after -- through a proxy, without a fault and then under each. The command produces
each line of its input as a value to $BROKERSCOPE_TOPIC at $BROKERSCOPE_BOOTSTRAP. It may print "ok VALUE" or
"failed VALUE"; otherwise its exit status speaks for all lines. That is compared with the log. The verdicts lost,
duplicated, reordered and notRun give status 1; ok and failed do not. docs/reference/findings.md has examples.

Formats: text; json (one object per version or scenario).
The exit status is 1 if a result is unexpected, a response cannot be decoded, or a scenario differs or was not run.

Examples:
  bscope --bootstrap 127.0.0.1:9092 check
  bscope --bootstrap 127.0.0.1:9092 check Metadata Fetch --format json
  bscope --bootstrap 127.0.0.1:9092 check CreateTopics --yes
  bscope --bootstrap 127.0.0.1:9092 check --yes --junit check.xml
  bscope --bootstrap 127.0.0.1:9092 check --scenarios --yes
  bscope --bootstrap 127.0.0.1:9092 check --scenarios groups bad-crc --yes --save reports
  bscope check --scenarios --list
  bscope --bootstrap 127.0.0.1:9092 check --producer --yes -- python3 producer.py)";

struct CheckCommandOptions {
    std::vector<std::string> apis;
    std::string junit;
    bool throwaway = false;
    bool unadvertised = false;
    bool hasScenarios = false;
    ScenarioCheckOptions scenarios;
    bool hasProducer = false;
    ProducerCheckOptions producer;
};

Result<CheckOptions> readOptions(const CommandContext& context, const CheckCommandOptions& options) {
    CheckOptions check;
    for (const std::string& name : options.apis) {
        const auto apiKey = chooseRequest(context, "API", name);
        if (!apiKey) {
            return std::unexpected<Error>(apiKey.error());
        }
        check.apis.push_back(*apiKey);
    }
    check.mutating = context.connection.yes;
    check.throwaway = options.throwaway;
    check.unadvertised = options.unadvertised;
    return check;
}

// Names of the checked APIs for which that holds, "CreateTopics, Vote".
std::string checkedApisThat(const CommandContext& context, const CheckOptions& check,
                            const std::function<bool(int)>& holds) {
    std::string names;
    for (const std::int16_t apiKey : check.apis) {
        if (holds(apiKey)) {
            const ApiInfo* api = context.registry().api(apiKey);
            names += names.empty() ? "" : ", ";
            names += api != nullptr ? api->name : std::to_string(apiKey);
        }
    }
    return names;
}

// Sees to it that APIs that were named are not left out in silence: 0 where all of them may be sent.
int consentToNamed(const CommandContext& context, CheckOptions& check) {
    const std::string changing =
        checkedApisThat(context, check, [&](int key) { return isMutatingApi(context.registry(), key); });
    const std::string acting =
        checkedApisThat(context, check, [](int key) { return MinimalRequests::embedded().actsOnBroker(key); });
    const std::string sentence = fmt::format("checking {} may change the cluster", changing);
    if (!changing.empty() && context.connection.readOnly) {
        return context.fail(kUsageError, sentence + ": refused in read-only mode");
    }
    if (!acting.empty() && !check.throwaway) {
        return context.fail(
            kUsageError,
            fmt::format("checking {} acts on the broker itself; pass --throwaway if the broker is disposable", acting));
    }
    if (!changing.empty()) {
        check.mutating = mayChangeCluster(context, sentence);
        return check.mutating ? kDone : kUsageError;
    }
    return kDone;
}

int runCheck(const CommandContext& context, const CheckCommandOptions& options) {
    if (context.connection.noNegotiation) {
        return context.fail(kUsageError, "check requires ApiVersions and cannot be used with --no-negotiation");
    }
    if (options.hasScenarios || options.hasProducer) {
        ScenarioCheckOptions scenarios = options.scenarios;
        scenarios.names = options.apis;
        scenarios.junit = options.junit;
        return options.hasProducer ? checkProducer(context, scenarios, options.producer)
                                   : checkScenarios(context, scenarios);
    }
    if (options.scenarios.isListing) {
        return context.fail(kUsageError, "--list requires --scenarios or --producer");
    }
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    auto check = readOptions(context, options);
    if (!check) {
        return context.fail(check.error());
    }
    if (const int status = consentToNamed(context, *check); status != kDone) {
        return status;
    }
    JunitFile junit;
    if (const int status = junit.open(context, options.junit); status != kDone) {
        return status;
    }
    LiveCluster cluster;
    if (const int status = cluster.connect(context); status != kDone) {
        return status;
    }
    CheckReport report(context, *format == "json");
    auto checking = cluster.workbench().check(std::move(*check));
    int taken = 0;
    while (!checking.isFinished() || taken < checking.resultCount()) {
        if (taken < checking.resultCount()) {
            const Result<CheckOutcome> outcome = checking.resultAt(taken++);
            if (!outcome) {
                report.abort(outcome.error().text());
                junit.write(context, report.junit());
                return cluster.fail(context, outcome.error());
            }
            report.add(*outcome);
        } else {
            std::this_thread::sleep_for(std::chrono::milliseconds(2));
        }
    }
    if (taken == 0) {
        return context.fail(kNoAnswer, "the check was aborted before its first result");
    }
    report.finish();
    const int written = junit.isOpen() ? junit.write(context, report.junit()) : kDone;
    return cluster.tellUnasked(context, written != kDone ? written : report.status());
}

}  // namespace

void addCheckCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<CheckCommandOptions>();
    CLI::App* command =
        app.add_subcommand("check", "Test a broker's API versions or behaviour, or a producer under faults");
    command->footer(kCheckFooter);
    command->add_option("API", options->apis, "APIs to check, or scenarios, areas or faults (default: all)");
    command->add_option("--junit", options->junit, "Also write the results as JUnit XML")->type_name("FILE");
    command->add_flag("--throwaway", options->throwaway,
                      "Also send requests that act on the broker itself; only for disposable brokers");
    command->add_flag("--unadvertised", options->unadvertised, "Also try versions that the broker does not advertise");
    CLI::Option* scenarios =
        command->add_flag("--scenarios", options->hasScenarios, "Test whether the broker behaves like Apache Kafka")
            ->excludes("--throwaway", "--unadvertised");
    command->add_flag("--list", options->scenarios.isListing, "List the scenarios or the producer's faults");
    CLI::Option* producer = command
                                ->add_flag("--producer", options->hasProducer,
                                           "Test whether the program after -- loses records under faults")
                                ->excludes("--throwaway", "--unadvertised", "--scenarios");
    command->add_option("--allow", options->producer.allowed, "Verdicts of --producer that do not fail the check")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->check(CLI::IsMember(std::vector<std::string>(kProducerVerdictNames.begin(), kProducerVerdictNames.end()))
                    .description(""))
        ->type_name("VERDICT,...")
        ->needs(producer);
    command
        ->add_option("--wait", options->producer.wait, "End the program this long after its last line (default: 60s)")
        ->type_name("DURATION")
        ->needs(producer);
    command->add_option("--save", options->scenarios.saveFolder, "Save each difference as a collection with a report")
        ->type_name("FOLDER")
        ->needs(scenarios);
    command
        ->add_option("--show", options->scenarios.show,
                     "Print parts of the deciding exchange: request,response,hex,timing")
        ->type_name("PARTS")
        ->needs(scenarios);
    suggestWords(command->get_option("--show"), {"request", "response", "hex", "timing"});
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runCheck(context, *options); }; });
}

}  // namespace brokerscope
