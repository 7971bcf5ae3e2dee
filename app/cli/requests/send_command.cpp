#include "app/cli/requests/send_command.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/live/write_consent.h"
#include "app/cli/output/exchange_output.h"
#include "app/cli/output/table_output.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/support/data_fault.h"
#include "app/cli/support/input_bytes.h"
#include "app/cli/support/input_text.h"
#include "app/cli/support/message_choice.h"
#include "core/exchange/brokers/own_versions.h"
#include "core/text/diagnostic_json.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/raw_request.h"

#include "app/cli/requests/scram_password.h"
#include "app/cli/support/option_words.h"
#include "app/cli/support/waiting_line.h"
#include "core/codec/encoder.h"
#include "core/text/exchanges/message_table.h"
#include "core/workbench/await_result.h"
#include "core/workbench/preview/preview_rules.h"
#include <CLI/CLI.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <numeric>
#include <ostream>
#include <set>

namespace brokerscope {
namespace {

constexpr const char* kSendFooter =
    R"(--version defaults to the highest stable version that both client and broker support, and --body to the minimal request
that check sends. Requests that change the cluster or would make a broker create a coordinator's internal topic, and raw
bytes that cannot be decoded, need confirmation on a terminal, and --yes elsewhere.
A write is refused if its version lacks a field of the body that is not ignorable, or if it names one topic and has
the ID of another. Of several versions, such a one is skipped.
With --no-negotiation, unknown versions can be sent too, using the layout of the nearest known version.

Formats: text; json (one object per exchange, and one per unsolicited frame); table and csv (the
innermost array of the response, or that of --rows, with the keys of its parents).
The exit status is 1 if the response contains an error code, the request or response is malformed, or Kafka would reject
the body; 3 if there is no response.
With --dry-run it is 1 if something could not be read.

Examples:
  bscope --bootstrap 127.0.0.1:9092 send Metadata
  bscope --bootstrap 127.0.0.1:9092 send Metadata --version all --show request,response,hex
  bscope --bootstrap 127.0.0.1:9092 --format table send Metadata --rows brokers
  bscope --bootstrap 127.0.0.1:9092 send CreateTopics --body topic.json --yes
  bscope --bootstrap 127.0.0.1:9092 send AlterConfigs --body configs.json --dry-run
  bscope --bootstrap 127.0.0.1:9092 --no-negotiation send ApiVersions --version 3 --timeout 2s
  bscope --bootstrap 127.0.0.1:9092 send ApiVersions --repeat 100 --pipeline 10
  bscope --bootstrap 127.0.0.1:9092 --yes send --raw 0000000f000300630000000100037530330000)";

// Everything that is to be sent, without the body, which each request gets for itself.
struct SendPlan {
    std::int16_t apiKey = 0;
    std::string apiName;
    std::optional<ByteBuffer> raw;
    std::vector<ByteBuffer> rawFrames;  // the same, cut as a broker does
    std::optional<std::string> body;
    RequestTarget target;
    WritePace pace;
    VersionWish versions;
    ShownParts shown;
    bool json = false;
    std::optional<TableOutput> table;
};

// Raw bytes say everything themselves.
Result<void> refuseBesideRaw(const SendOptions& options) {
    for (const auto& [given, what] :
         {std::pair{!options.name.empty(), "NAME"}, std::pair{!options.versions.empty(), "--version"},
          std::pair{options.body.has_value(), "--body"}}) {
        if (given) {
            return failure(MessageId::Other, {fmt::format("specify {} or --raw, not both", what)});
        }
    }
    return {};
}

Result<void> readWhat(const CommandContext& context, const SendOptions& options, SendPlan& plan) {
    if (options.raw) {
        if (auto refused = refuseBesideRaw(options); !refused) {
            return refused;
        }
        auto bytes = readBytesText(context, *options.raw);
        if (!bytes) {
            return std::unexpected<Error>(bytes.error());
        }
        if (bytes->empty()) {
            return failure(MessageId::Other, {"--raw has no bytes to send"});
        }
        plan.apiKey = frameFacts(*bytes).apiKey.value_or(std::int16_t{-1});
        plan.rawFrames = splitRequests(*bytes);
        plan.raw = std::move(*bytes);
        return {};
    }
    if (options.name.empty()) {
        return failure(MessageId::Other, {"no request specified (see bscope help send)"});
    }
    const auto apiKey = chooseRequest(context, "NAME", options.name);
    if (!apiKey) {
        return std::unexpected<Error>(apiKey.error());
    }
    plan.apiKey = *apiKey;
    return {};
}

Result<void> readPace(const SendOptions& options, SendPlan& plan) {
    if (options.pieces.empty()) {
        return {};
    }
    if (options.pipeline > 1 || plan.rawFrames.size() > 1) {
        return failure(
            MessageId::Other,
            {"--pieces uses a dedicated connection per request: specify a single frame and omit --pipeline"});
    }
    return WritePace::parse(options.pieces, "--pieces").transform([&plan](const WritePace& pace) { plan.pace = pace; });
}

Result<void> readSendBody(const CommandContext& context, const SendOptions& options, SendPlan& plan) {
    const bool hasPassword = !options.passwordFile.empty();
    if (hasPassword && (!options.body || plan.apiName != "AlterUserScramCredentials")) {
        return failure(MessageId::Other, {"--scram-password-file needs AlterUserScramCredentials and --body"});
    }
    if (!options.body) {
        const std::string_view hazard = exampleHazard(plan.apiName);
        if (!hazard.empty() && !plan.raw && !options.isDryRun) {
            return failure(MessageId::Other, {fmt::format("{} needs --body. {}", plan.apiName, hazard)});
        }
        return {};
    }
    auto body = readJsonOption(*options.body, context.streams.in, context.limits);
    if (body && hasPassword) {
        body = withScramPassword(context, *body, options.passwordFile);
    }
    return body.transform([&plan](const std::string& json) { plan.body = json; });
}

Result<SendPlan> readPlan(const CommandContext& context, const SendOptions& options) {
    SendPlan plan;
    if (const auto read = readWhat(context, options, plan).and_then([&] { return readPace(options, plan); }); !read) {
        return std::unexpected<Error>(read.error());
    }
    const ApiInfo* api = context.registry().api(plan.apiKey);
    plan.apiName = api != nullptr ? api->name : "API " + std::to_string(plan.apiKey);
    const auto format = options.isDryRun ? context.format({"text", "json"}) : context.format(kSendFormats);
    if (!format) {
        return std::unexpected<Error>(format.error());
    }
    plan.json = *format == "json";
    if (*format == "table" || *format == "csv") {
        plan.table.emplace(context, *format == "csv", options.rows);
    } else if (!options.rows.empty()) {
        return failure(MessageId::Other, {"--rows needs --format table or csv"});
    }
    const auto versions = VersionWish::parse(options.versions);
    if (!versions) {
        return failure(MessageId::InvalidValue,
                       {"--version", options.versions, "N, A..B or all, with versions from -32768 to 32767"});
    }
    plan.versions = *versions;
    const auto shown = ShownParts::parse(options.show);
    if (!shown) {
        return failure(MessageId::InvalidValue,
                       {"--show", options.show, "a list of request, response, hex and timing"});
    }
    plan.shown = *shown;
    auto target = RequestTarget::parse(options.target);
    if (!target) {
        return ofOption("--target", target.error());
    }
    plan.target = std::move(*target);
    return readSendBody(context, options, plan).transform([&plan] { return std::move(plan); });
}

// The versions of a plan, nothing standing for the highest stable common one. Empty: nothing is common.
std::vector<std::optional<std::int16_t>> versionsOf(const CommandContext& context, const SendPlan& plan,
                                                    const ClusterView& view) {
    if (plan.raw || (!plan.versions.all && !plan.versions.from)) {
        return {std::nullopt};
    }
    VersionRange range;
    if (plan.versions.from) {
        range = {static_cast<std::int16_t>(*plan.versions.from), static_cast<std::int16_t>(*plan.versions.to)};
    } else if (view.versions != nullptr) {
        range = apiUsability(context.registry(), *view.versions, plan.apiKey, context.choice()).usable;
    } else {
        range = ownVersions(context.registry(), plan.apiKey, context.choice()).range;
    }
    std::vector<std::optional<std::int16_t>> versions;
    for (int version = range.min; version <= range.max; ++version) {
        versions.emplace_back(static_cast<std::int16_t>(version));
    }
    return versions;
}

SendRequest makeRequest(const SendPlan& plan, std::optional<std::int16_t> version, const ByteBuffer* frame,
                        bool mayMakeTopics) {
    SendRequest request;
    request.mayMakeTopics = mayMakeTopics;
    request.apiKey = plan.apiKey;
    request.version = version;
    request.target = plan.target;
    request.delivery.pace = plan.pace;
    if (frame != nullptr) {
        request.rawFrame = *frame;
    } else if (plan.body) {
        request.body = JsonBody{*plan.body};
    }
    return request;
}

class Sender {
public:
    Sender(const CommandContext& context, const SendPlan& plan, LiveCluster& cluster)
        : m_context(context)
        , m_plan(plan)
        , m_cluster(cluster)
        , m_table(plan.table)
        , m_mayMakeTopics(context.connection.yes) {}

    // All of them before the first answer is waited for. False: one was refused that nobody allows, and nothing more is
    // to be sent.
    bool atOnce(std::optional<std::int16_t> version, std::uint32_t count) {
        std::vector<std::size_t> numbers(count * std::max<std::size_t>(m_plan.rawFrames.size(), 1));
        std::iota(numbers.begin(), numbers.end(), std::size_t{0});
        const auto results = sendAtOnce(version, numbers);
        std::vector<std::size_t> refused;
        std::string question;
        for (const std::size_t number : numbers) {
            const Result<SendResult>& result = results[static_cast<qsizetype>(number)];
            if (!result && result.error().id == MessageId::ChangeNotAllowed) {
                refused.push_back(number);
                question = result.error().arguments.front();
            } else {
                show(result, version);
            }
        }
        if (refused.empty()) {
            return true;
        }
        if (m_plan.target.kind == TargetKind::Address) {
            question += " in the cluster of " + m_plan.target.address.toString();
        }
        m_mayMakeTopics = mayChangeCluster(m_context, question);
        if (!m_mayMakeTopics) {
            m_status = std::max<int>(m_status, kUsageError);
            return false;
        }
        for (const Result<SendResult>& result : sendAtOnce(version, refused)) {
            show(result, version);
        }
        return true;
    }

    int status() const { return m_status; }

private:
    // `numbers` count raw frames round and round.
    QList<Result<SendResult>> sendAtOnce(std::optional<std::int16_t> version, const std::vector<std::size_t>& numbers) {
        std::vector<SendRequest> requests;
        for (const std::size_t number : numbers) {
            const ByteBuffer* frame = m_plan.raw ? &m_plan.rawFrames[number % m_plan.rawFrames.size()] : nullptr;
            requests.push_back(makeRequest(m_plan, version, frame, m_mayMakeTopics));
            // A repeated request measures the broker, so nothing else is sent between its copies.
            requests.back().usesCachedTopicIds =
                m_plan.target.kind != TargetKind::Address && (number > 0 || m_sentVersions.contains(version));
        }
        m_sentVersions.insert(version);
        auto sending = m_cluster.workbench().sendPipelined(std::move(requests));
        const WaitingLine waiting(m_context, "waiting for the response");
        std::ignore = awaitResult(sending);
        return sending.results();
    }

    void showUnsent(const Error& error, std::optional<std::int16_t> version) {
        const bool isUnchosen = error.id == MessageId::NoCommonVersion && !version;
        m_status =
            std::max(m_status, m_context.fail(statusOfError(error),
                                              m_cluster.sentenceOf(error) + (isUnchosen ? "; specify --version" : "")));
        const FailedExchanges failed = m_cluster.failedWith(error);
        const bool isWrite = Workbench::isMutating(m_plan.apiKey);
        if (m_plan.json) {
            const MeantRequest meant{m_plan.raw ? std::nullopt : std::optional(m_plan.apiKey), version, isWrite};
            m_context.line(unsentJson(m_context, meant, error, failed));
        } else {
            m_cluster.tellAnswers(m_context, failed);
            if (isWrite) {
                m_context.remark(std::string(writeOutcomeText(WriteOutcome::NotApplied)));
            }
        }
    }

    void show(const Result<SendResult>& result, std::optional<std::int16_t> version) {
        if (!result) {
            showUnsent(result.error(), version);
            return;
        }
        for (const Diagnostic& remark : result->remarks) {
            m_context.remark("bscope: " + problemLine(remark));
        }
        if (m_table) {
            m_status = std::max(m_status, m_table->print(*result));
        } else if (m_plan.json ? !printExchangeJson(m_context, *result)
                               : !printExchange(m_context, *result, m_plan.shown)) {
            m_status = std::max<int>(m_status, kDataError);
        }
        m_context.streams.out.flush();
        m_status = std::max(m_status, statusOf(*result));
    }

    const CommandContext& m_context;
    const SendPlan& m_plan;
    LiveCluster& m_cluster;
    std::optional<TableOutput> m_table;
    bool m_mayMakeTopics;  // a look-up of a coordinator makes the internal topic behind it
    std::set<std::optional<std::int16_t>> m_sentVersions;
    int m_status = kDone;
};

// The request at each version that will be sent, as far as that is known.
PlannedRequests plannedSend(const SendPlan& plan, const std::vector<std::optional<std::int16_t>>& versions) {
    std::vector<PlannedRequest> planned;
    planned.reserve(versions.size());
    for (const auto& version : versions) {
        planned.push_back({makeRequest(plan, version, plan.raw ? &*plan.raw : nullptr, false)});
    }
    return plannedList(std::move(planned));
}

// Removes those of several versions at which the write is refused, and returns the reasons. If all are, they all stay,
// for the gate to refuse.
std::vector<std::string> skipRefusedVersions(const SendPlan& plan, const PreviewSource& source,
                                             std::vector<std::optional<std::int16_t>>& versions) {
    if (versions.size() < 2) {
        return {};
    }
    std::vector<std::string> reasons;
    std::vector<std::optional<std::int16_t>> remaining;
    for (const auto& version : versions) {
        if (const auto reason = reasonToSkipVersion(source, makeRequest(plan, version, nullptr, false))) {
            reasons.push_back(fmt::format("skipped v{}: {}", version.value_or(-1), reason->text()));
        } else {
            remaining.push_back(version);
        }
    }
    if (remaining.empty()) {
        return {};
    }
    versions = std::move(remaining);
    return reasons;
}

// A response is printed only after its request has had its effect, so --rows is tried on an empty one first.
Result<void> checkRows(const CommandContext& context, const SendPlan& plan, const std::string& rows,
                       const PreviewSource& source, const std::vector<std::optional<std::int16_t>>& versions) {
    const auto check = [&](int apiKey, int version) -> Result<void> {
        const auto layout = context.registry().response(apiKey, version, context.choice());
        if (rows.empty() || !layout) {
            return {};
        }
        const auto table =
            MessageTable::of(NodeRef::root(encodeMessage(*layout, ValueDraft::fromDefaults((*layout)->spec))), rows);
        return table ? Result<void>() : ofOption("--rows", table.error());
    };
    Result<void> checked;
    for (const ByteBuffer& frame : plan.rawFrames) {
        const FrameFacts header = frameFacts(frame);
        checked = checked.and_then([&] { return check(header.apiKey.value_or(-1), header.apiVersion.value_or(-1)); });
    }
    if (plan.raw) {
        return checked;
    }
    for (const auto& version : versions) {
        checked =
            checked.and_then([&] { return check(plan.apiKey, version.value_or(source.defaultVersion(plan.apiKey))); });
    }
    return checked;
}

int sendAll(const SendPlan& plan, const SendOptions& options, const std::vector<std::optional<std::int16_t>>& versions,
            const CommandContext& context, LiveCluster& cluster) {
    Sender sender(context, plan, cluster);
    const std::uint32_t total = options.repeat == 0 ? options.pipeline : options.repeat;
    for (std::uint32_t sent = 0; sent < total; sent += options.pipeline) {
        for (const auto& version : versions) {
            if (!sender.atOnce(version, std::min(options.pipeline, total - sent))) {
                return sender.status();
            }
        }
    }
    if (plan.json) {
        for (const std::shared_ptr<const Exchange>& exchange : cluster.unasked()) {
            context.line(unaskedJson(context, *exchange));
        }
    }
    return cluster.tellUnasked(context, sender.status());
}

// Nothing is sent where a version that was asked for cannot be: before any other of them is. Without negotiation those
// that nobody knows are sent too.
Result<void> checkVersions(const CommandContext& context, const SendPlan& plan) {
    const bool isAsked = plan.versions.from && !plan.raw && !context.connection.noNegotiation;
    for (int version = plan.versions.from.value_or(0); isAsked && version <= *plan.versions.to; ++version) {
        if (const auto layout = context.registry().request(plan.apiKey, version, context.choice()); !layout) {
            return std::unexpected<Error>(layout.error());
        }
    }
    return {};
}

int runSend(const CommandContext& context, const SendOptions& options) {
    const auto plan = readPlan(context, options);
    if (!plan) {
        return context.fail(plan.error());
    }
    const auto settings = clusterSettings(context);
    if (!settings) {
        return context.fail(settings.error());
    }
    if (const auto checked = checkVersions(context, *plan); !checked) {
        return context.fail(checked.error());
    }
    // Which of all versions are sent is known only after connecting.
    auto versions = plan->versions.all ? std::vector<std::optional<std::int16_t>>(1) : versionsOf(context, *plan, {});
    skipRefusedVersions(*plan, {nullptr, *settings, {}}, versions);
    const PlannedRequests first = plannedSend(*plan, versions);
    const WriteConsent early = options.isDryRun ? WriteConsent{printDryRun(context, nullptr, first, plan->json), {}}
                                                : consentToWrites(context, nullptr, first);
    if (early.status != kDone) {
        return early.status;
    }
    LiveCluster cluster;
    std::optional<WriteInterruption> interruption;
    if (!early.writes.empty()) {
        interruption.emplace(plan->apiName + " was not sent");
    }
    if (const int status = cluster.connect(context); status != kDone) {
        if (Workbench::isMutating(plan->apiKey) && !options.isDryRun) {
            context.remark(std::string(writeOutcomeText(WriteOutcome::NotApplied)));
        }
        return status;
    }
    versions = versionsOf(context, *plan, cluster.view());
    if (versions.empty()) {
        return context.fail(kUsageError, "no version of " + plan->apiName + " is supported by both client and broker");
    }
    for (const std::string& reason : skipRefusedVersions(*plan, previewSourceOf(cluster), versions)) {
        context.fail(kDone, reason);
    }
    if (const auto checked = checkRows(context, *plan, options.rows, previewSourceOf(cluster), versions); !checked) {
        return context.fail(checked.error());
    }
    if (options.isDryRun) {
        return printDryRun(context, &cluster, plannedSend(*plan, versions), plan->json);
    }
    const WriteConsent consent = consentToWrites(context, &cluster, plannedSend(*plan, versions));
    if (consent.status != kDone) {
        return consent.status;
    }
    // The broker's versions may have revealed a change only now.
    if (const std::string outcome = plan->apiName + " may have been sent and applied"; interruption) {
        interruption->endAtOnce(outcome);
    } else if (!consent.writes.empty()) {
        interruption.emplace(outcome);
    }
    return sendAll(*plan, options, versions, context, cluster);
}

}  // namespace

void addSendCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<SendOptions>();
    CLI::App* command = app.add_subcommand("send", "Send a request and print the response");
    command->footer(kSendFooter);
    command->add_option("NAME", options->name, "Request name or API key: Metadata, MetadataRequest or 3");
    command->add_option("--version", options->versions, "Version or versions to send")->type_name("N|A..B|all");
    command
        ->add_option_function<std::string>(
            "--body", [options](const std::string& text) { options->body = text; },
            "JSON body: a file, - for standard input, or inline JSON")
        ->type_name("FILE");
    command->add_option("--target", options->target, "auto, any, controller, a broker ID or HOST:PORT (default auto)")
        ->type_name("TARGET");
    command
        ->add_option_function<std::string>(
            "--raw", [options](const std::string& text) { options->raw = text; },
            "Send these bytes unchanged, including the size prefix; may be several frames")
        ->type_name("HEX");
    command
        ->add_option("--chunks,--pieces", options->pieces,
                     "Write in chunks of this many bytes, on a dedicated connection: 8, or '8 every 10ms'")
        ->type_name("SIZE");
    command
        ->add_option("--repeat", options->repeat,
                     "Number of times to send each request (default: the --pipeline value, or 1)")
        ->type_name("N")
        ->check(CLI::Range(1U, 1000000U));
    command->add_option("--pipeline", options->pipeline, "Max number of requests in flight")
        ->type_name("N")
        ->check(CLI::Range(1U, 100000U));
    command
        ->add_option("--show", options->show, "Parts to print as text: request,response,hex,timing (default response)")
        ->type_name("PARTS");
    command->add_option("--rows", options->rows, "Array to print with --format table or csv: topics[].partitions")
        ->type_name("PATH");
    command->add_flag("--dry-run", options->isDryRun, "Print what the request would change, and send only reads");
    command
        ->add_option(
            "--scram-password-file", options->passwordFile,
            "For AlterUserScramCredentials: derive salt and saltedPassword from this file, or - for standard input")
        ->type_name("FILE");
    suggestWords(command->get_option("--target"), {"auto", "any", "controller"});
    suggestWords(command->get_option("--show"), {"request", "response", "hex", "timing"});
    suggestWords(command->get_option("--version"), {"all"});
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runSend(context, *options); }; });
}

}  // namespace brokerscope
