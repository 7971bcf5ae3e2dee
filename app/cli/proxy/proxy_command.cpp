#include "app/cli/proxy/proxy_command.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/live/qt_application.h"
#include "app/cli/proxy/finding_expectations.h"
#include "app/cli/proxy/proxy_output.h"
#include "app/cli/proxy/proxy_supervisor.h"
#include "app/cli/streams/interruption.h"
#include "core/capture/exchange_fields.h"
#include "core/proxy/proxy.h"

#include <CLI/CLI.hpp>
#include <chrono>
#include <cstdlib>
#include <thread>

namespace brokerscope {
namespace {

constexpr const char* kProxyFooter =
    R"(Point a client's bootstrap.servers at --listen. A broker gets that port plus its ID, and addresses in responses are rewritten,
so that all the client's traffic passes through. Prints one line per exchange, as capture does. The connection options
apply to the brokers' side: clients connect without credentials, and the proxy logs in for them.

A rule is FILTER => ACTION [OPTION...]. Options: count=N, skip=N, probability=P, after=DURATION, for=DURATION,
jitter=DURATION. Actions: delay [response] DURATION, bandwidth [request|response] 100kB/s, drop [response], close [response],
error [response] CODE
[only=matching] [leader=BROKER:EPOCH], set request.PATH=JSON, set response.PATH=JSON, remove response.PATH[N],
pieces response SIZE [every DURATION], cap API=VERSION, cap kafka=RELEASE, or preset NAME:
leader-moved, coordinator-lost, heartbeats-dropped, response-lost, throttled, old-broker. Join actions with "and".

Formats: text; json (one object per exchange or finding).
Ctrl+C or --for ends it with status 0. With --ignore or --expect, the status is that of bscope findings.

With -- COMMAND [ARG...] it runs the command with BROKERSCOPE_BOOTSTRAP set, and ends with it. The status is the command's;
if that is 0, it is 1 for findings as above or for a rule without a hit. SIGTERM and --for send it SIGTERM, and kill it 5s later.

Examples:
  bscope proxy -b kafka-1:9092 --listen 127.0.0.1:19092
  bscope proxy --profile staging --filter 'error!=NONE' --record run.bsrec
  bscope proxy -b kafka-1:9092 --findings --rule 'clientId:billing-2 => preset heartbeats-dropped'
  bscope proxy -b kafka-1:9092 --listen 0 --findings --rule '=> preset leader-moved' -- pytest)";

constexpr ExchangeStoreLimits kProxyStoreLimits{20'000, 67'108'864};
constexpr std::chrono::milliseconds kProxyIdlePause{20};
constexpr std::chrono::milliseconds kProxyStatusInterval{200};

struct ProxyCommandOptions {
    std::string listen = ProxySettings().listen.toString();
    std::string advertise;
    bool allowsRemote = false;
    bool passesSasl = false;
    std::string certificate;
    std::string key;
    std::string generatedCertificate;
    std::string filter;
    std::string rulesFile;
    std::vector<std::string> rules;
    bool findings = false;
    FindingExpectations expectations;
    std::string duration;
    std::string readyFile;
    std::optional<std::uint64_t> seed;
};

Result<ProxySettings> readProxySettings(const CommandContext& context, const ProxyCommandOptions& options) {
    auto upstream = clusterSettings(context);
    const auto listen = parseListenAddress(options.listen);
    if (!upstream || !listen) {
        return upstream ? ofOption("--listen", listen.error()) : std::unexpected(upstream.error());
    }
    ProxySettings settings{std::move(*upstream), *listen, options.advertise, options.allowsRemote,
                           options.passesSasl,   {}};
    settings.opensPortsAtStart = true;
    settings.seed = options.seed;
    Result<std::shared_ptr<const TlsContext>> tls;
    if (!options.certificate.empty()) {
        const char* password = std::getenv("BROKERSCOPE_TLS_PASSWORD");
        tls = givenClientTls(options.certificate, options.key, password != nullptr ? password : "");
    } else if (!options.generatedCertificate.empty()) {
        tls = context.checkOutput(options.generatedCertificate, kCertificateOutput, options.rulesFile).and_then([&] {
            return generatedClientTls(options.advertise.empty() ? listen->host : options.advertise,
                                      options.generatedCertificate);
        });
    }
    return tls.transform([&settings](std::shared_ptr<const TlsContext> made) {
        settings.clientTls = std::move(made);
        return std::move(settings);
    });
}

Result<CapturePrinting> readProxyPrinting(const CommandContext& context, const ProxyCommandOptions& options) {
    return context.format({"text", "json"}).and_then([&](const std::string& format) {
        return Filter::parse(options.filter, exchangeVocabulary(context.registry()))
            .transform([&format](Filter filter) {
                return CapturePrinting{std::move(filter), std::nullopt, false, false, format == "json"};
            });
    });
}

// Until Ctrl+C, the end of `duration` or that of the command.
void followProxy(const CommandContext& context, const Proxy& proxy, ProxySupervisor& supervisor, ProxyOutput& output,
                 std::chrono::milliseconds duration, const Interruption& interruption) {
    using Clock = std::chrono::steady_clock;
    const Clock::time_point began = Clock::now();
    Clock::time_point reported;
    while (!interruption.isAsked() && !supervisor.isFinished() &&
           (duration.count() == 0 || Clock::now() - began < duration)) {
        if (Clock::now() - reported >= kProxyStatusInterval) {
            output.printStatus(proxy.status());
            reported = Clock::now();
        }
        supervisor.printMessages(context);
        if (!output.printExchanges()) {
            std::this_thread::sleep_for(kProxyIdlePause);
        }
    }
}

int proxyExitStatus(const CommandContext& context, const ProxyCommandOptions& options,
                    const ProxySupervisor::Outcome& outcome, const ProxyOutput& output) {
    if (outcome.status != kDone) {
        return outcome.status;
    }
    int status = options.expectations.isEmpty() ? kDone : options.expectations.statusOf(context, output.findings());
    for (std::size_t i = 0; i < outcome.rules.size() && !context.childCommand.empty(); ++i) {
        if (outcome.hits[i] == 0) {
            status = context.fail(kDataError, "this rule had no hit: " + outcome.rules[i].text);
        }
    }
    return status;
}

int runProxy(const CommandContext& context, const ProxyCommandOptions& options) {
    const auto application = qtApplicationUnlessPresent();
    auto printing = readProxyPrinting(context, options);
    const auto duration = printing.and_then([&](const auto&) {
        return options.duration.empty() ? std::chrono::milliseconds(0) : parseDuration("--for", options.duration);
    });
    RuleSource source(context, options.rulesFile, options.rules);
    const auto rules = duration.and_then([&](const auto&) { return source.read(); });
    const auto settings = rules.and_then([&](const auto&) { return readProxySettings(context, options); });
    const auto store = std::make_shared<ExchangeStore>(kProxyStoreLimits);
    auto recording = settings.and_then([&](const auto&) -> Result<std::unique_ptr<RunRecording>> {
        const auto& path = context.connection.record;
        return path ? RunRecording::begin(*path, store, settings->upstream, context.global.unmask) : nullptr;
    });
    auto proxy = recording.and_then([&](const auto&) { return Proxy::start(*settings, store, *rules); });
    // Only with the port: a second proxy must leave the first one's file.
    const auto started = proxy.and_then([&](const auto&) { return removeReadyFile(options.readyFile); });
    if (!started) {
        return context.fail(started.error());
    }
    const Interruption interruption;
    warnOfUnverifiedTls(context, settings->upstream);
    context.remark("listening; set bootstrap.servers=" + (*proxy)->status().bootstrap.toString());
    ProxyOutput output(context, store, std::move(*printing), options.findings);
    ProxySupervisor supervisor(**proxy, source, *rules,
                               {options.readyFile, context.childCommand, settings->upstream.timeout});
    followProxy(context, **proxy, supervisor, output, *duration, interruption);
    if (interruption.isCtrlC()) {
        supervisor.awaitCommand();
    }
    const ProxySupervisor::Outcome& outcome = supervisor.stop();
    ProxyStatus status = (*proxy)->status();
    status.ruleHits = outcome.hits;
    proxy->reset();
    while (output.printExchanges()) {
    }
    supervisor.printMessages(context);
    output.finish(status, outcome.rules);
    if (*recording != nullptr) {
        finishRecording(context, **recording);
    }
    return proxyExitStatus(context, options, outcome, output);
}

}  // namespace

void addProxyCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<ProxyCommandOptions>();
    CLI::App* command = app.add_subcommand("proxy", "Show a client's traffic live, and inject faults");
    command->footer(kProxyFooter);
    command->add_option("--listen", options->listen, "Address for clients; port 0 takes free ports")
        ->type_name("HOST:PORT")
        ->capture_default_str();
    command
        ->add_option("--advertise", options->advertise, "Host name that clients are given, such as one for containers")
        ->type_name("HOST");
    command->add_flag("--allow-remote", options->allowsRemote, "Allow an address other than loopback");
    command->add_flag("--sasl-passthrough", options->passesSasl, "Let clients log in themselves");
    auto* certificate = command->add_option("--tls-cert", options->certificate,
                                            "Offer TLS with this key store (password: $BROKERSCOPE_TLS_PASSWORD)");
    command->add_option("--tls-key", options->key, "The key, if it is not in --tls-cert")
        ->type_name("FILE")
        ->needs(certificate);
    command
        ->add_option("--tls-generate", options->generatedCertificate,
                     "Offer TLS with a new certificate, written to FILE")
        ->type_name("FILE")
        ->excludes(certificate->type_name("FILE"));
    auto* filter = command->add_option("--filter", options->filter, "Show only exchanges that match the filter");
    command
        ->add_option("--rules", options->rulesFile, "Inject the faults in this file; it is read again when it changes")
        ->type_name("FILE");
    command->add_option("--rule", options->rules, "Inject this fault (repeatable)")
        ->type_name("RULE")
        ->allow_extra_args(false);
    CLI::Option* findings = command->add_flag("--findings", options->findings, "Print findings instead of exchanges")
                                ->excludes(filter->type_name("FILTER"));
    options->expectations.addOptions(*command, findings);
    command->add_option("--for", options->duration, "Stop after this time")->type_name("DURATION");
    command->add_option("--ready-file", options->readyFile, "Write the ports to FILE as JSON once clients can connect")
        ->type_name("FILE");
    command->add_option("--seed", options->seed, "Make probability and jitter repeatable")->type_name("N");
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runProxy(context, *options); }; });
}

}  // namespace brokerscope
