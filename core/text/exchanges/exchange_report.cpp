#include "core/text/exchanges/exchange_report.h"

#include "core/base/strings/control_characters.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utc_time.h"
#include "core/capture/identify/exchange_cause.h"
#include "core/capture/identify/hints.h"
#include "core/codec/frame_layouts.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/exchange_annotation.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/text/annotated_hex.h"
#include "core/text/formats/markdown_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::uint64_t kReportExcerptBytes = 192;  // of each message
constexpr std::size_t kMaxReportHexLines = 200;     // of each message; only decompressed records reach it
constexpr std::size_t kMaxReportTextBytes = 1000;   // of one item
constexpr std::size_t kMaxReportHints = 3;

using ReportTree = std::shared_ptr<const ValueTree>;

std::string reportText(std::string_view text) {
    const std::string_view start = leadingCharacters(text, kMaxReportTextBytes);
    return markdownText(start) + (start.size() < text.size() ? "…" : "");
}

std::string reportItem(std::string_view label, std::string_view text) {
    return text.empty() ? "" : fmt::format("- **{}:** {}\n", label, reportText(text));
}

// What is wrong with one message, and where.
struct ReportedFault {
    std::string items;
    std::optional<std::uint64_t> offset;
};

ReportedFault faultToReport(const ReportTree& message, const EncodingRepairs& hints, std::string_view label,
                            const Limits& limits) {
    ReportedFault reported;
    if (const auto fault = message != nullptr ? firstFault(message, limits) : std::nullopt) {
        reported.items =
            reportItem(label, fmt::format("{} (byte {})", faultText(*fault, *message), fault->span.offset));
        reported.offset = fault->span.offset;
    }
    for (const EncodingRepair& hint : std::span(hints).first(std::min(hints.size(), kMaxReportHints))) {
        reported.items += reportItem("Hint", hint.message);
    }
    // A decoder fails at or after the mistake.
    if (const auto likely = likelyHints(hints); !likely.empty()) {
        reported.offset = likely.front()->span.offset;
    }
    return reported;
}

std::optional<std::uint64_t> firstErrorCodeOffset(const Exchange& exchange, const ReportTree& response) {
    const NodeRef body = response != nullptr ? bodyOf(response) : NodeRef();
    if (!body.isValid() || exchange.errors.findings.empty()) {
        return std::nullopt;
    }
    const auto code = body.find(exchange.errors.findings.front().path);
    return code ? std::optional(code->span().offset) : std::nullopt;
}

// Every line begins with an offset or with blanks and "^^", so none can close the fence.
std::string annotatedExcerpt(const SchemaRegistry& registry, const ReportTree& message,
                             const AnnotatedHexOptions& options, const Limits& limits) {
    std::string text;
    std::size_t count = 0;
    const auto take = [&](std::string_view line) {
        const bool isDiagnostic = line.starts_with('!');
        if (!isDiagnostic && ++count <= kMaxReportHexLines) {
            text += escapedControls(leadingCharacters(line, kMaxReportTextBytes), LineBreaks::Escaped) + '\n';
        }
    };
    const NestedOpener opener(registry, {}, limits);
    writeAnnotatedHexWithRecords(NodeRef::root(message), options, {limits}, take, {&opener});
    if (count > kMaxReportHexLines) {
        text += fmt::format("        … {} more lines\n", count - kMaxReportHexLines);
    }
    return "```text\n" + text + "```\n";
}

struct ReportedMessage {
    std::string_view title;
    ReportTree tree;  // over the masked bytes; null: there is no message
    bool isMasked = false;
    std::optional<std::uint64_t> mark;
};

std::string messageSection(const SchemaRegistry& registry, const ReportedMessage& message, const Limits& limits) {
    if (message.tree == nullptr) {
        return {};
    }
    const std::uint64_t size = message.tree->bytes->size();
    const std::uint64_t length = std::min(size, kReportExcerptBytes);
    const std::uint64_t from = std::min(std::max(message.mark.value_or(0), length / 2) - length / 2, size - length);
    std::string caption = counted(size, "byte");
    if (length < size) {
        caption += fmt::format(", of which {} to {} are shown", from, from + length - 1);
    }
    caption += '.';
    if (message.mark) {
        caption +=
            *message.mark < size ? fmt::format(" `^^` marks byte {}.", *message.mark) : " The fault is at the end.";
    }
    if (message.isMasked) {
        caption += " Secrets are masked.";
    }
    const AnnotatedHexOptions options{.readable = {.registry = &registry, .mask = true},
                                      .excerpt = ByteSpan{BufferId::Main, from, length},
                                      .mark = message.mark};
    return fmt::format("\n### {}\n\n{}\n\n{}", message.title, caption,
                       annotatedExcerpt(registry, message.tree, options, limits));
}

std::string reportHeadline(const SchemaRegistry& registry, const Exchange& exchange, const std::string& info) {
    std::string name;
    if (exchange.saslMechanism) {
        name = "SASL token";
    } else if (exchange.apiKey) {
        name = requestName(registry, *exchange.apiKey, exchange.apiVersion);
    }
    return fmt::format("## {}\n\n", reportText(name.empty() || info.empty() ? name + info : name + ": " + info));
}

std::string circumstanceItems(const Exchange& exchange) {
    std::string items = reportItem("Failure", exchange.failure ? exchange.failure->text() : "");
    items += reportItem("Client ID", std::string(clientIdOf(exchange)));
    items += reportItem("Software named on this connection",
                        exchange.clientSoftware != nullptr ? *exchange.clientSoftware : "");
    items += reportItem("Time", exchange.times.wallMs > 0 ? utcTime(exchange.times.wallMs) : "");
    if (const double totalMs = timingOf(exchange.times).totalMs; totalMs >= 0) {
        items += reportItem("Latency", fmt::format("{:.1f} ms", totalMs));
    }
    const Diagnostic* rebuilt = rebuiltNote(exchange);
    return items + reportItem("Source", rebuilt != nullptr ? rebuilt->text() : "");
}

}  // namespace

std::string exchangeReport(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits) {
    const RecordedExchange masked = withoutSecrets(registry, exchange, {}, limits);
    // Masks would change the diagnosis, so it reads the original, as Info does. A secret outside of its field is the
    // exception, because Info could quote it.
    const bool hasStraySecret = exchange.annotation != nullptr && !exchange.annotation->straySecrets.empty();
    const Exchange& read = hasStraySecret ? masked.exchange : exchange;
    const ExchangeTreesToRead trees{requestTree(registry, read, {}, limits), responseTree(registry, read, {}, limits)};
    const ExchangeCause cause = findCause(registry, read, trees, limits).value_or(ExchangeCause());
    const ReportedFault ofRequest =
        faultToReport(trees.request, cause.isOfRequest ? cause.hints : EncodingRepairs(), "Request", limits);
    const ReportedFault ofResponse =
        faultToReport(trees.response, cause.isOfRequest ? EncodingRepairs() : cause.hints, "Response", limits);

    std::string text = reportHeadline(registry, read, infoWithCause(registry, read, trees, limits).text);
    text += reportItem("Note", exchange.annotation != nullptr ? exchange.annotation->note : "");
    text += ofRequest.items + ofResponse.items + circumstanceItems(masked.exchange);
    const ReportTree request =
        masked.isRequestMasked ? requestTree(registry, masked.exchange, {}, limits) : trees.request;
    const ReportTree response =
        masked.isResponseMasked ? responseTree(registry, masked.exchange, {}, limits) : trees.response;
    const auto responseMark = ofResponse.offset ? ofResponse.offset : firstErrorCodeOffset(exchange, response);
    text += messageSection(registry, {"Request", request, masked.isRequestMasked, ofRequest.offset}, limits);
    return text + messageSection(registry, {"Response", response, masked.isResponseMasked, responseMark}, limits);
}

}  // namespace brokerscope
