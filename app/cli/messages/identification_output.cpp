#include "app/cli/messages/identification_output.h"
#include "core/text/hint_text.h"
#include "core/value/overlay_values.h"

#include "app/cli/output/tree_output.h"
#include "core/base/hex.h"
#include "core/capture/identify/hints.h"
#include "core/text/decode_answer.h"
#include "core/text/formats/hex_dump.h"
#include "core/text/payload_text.h"
#include "core/value/json_object.h"
#include "core/value/json_text.h"
#include "core/value/json_writer.h"

#include <algorithm>
#include <ranges>

namespace brokerscope {
namespace {

void appendCandidate(std::string& out, const CommandContext& context, const Identification& found,
                     const Candidate& candidate) {
    JsonObject object(out);
    object.add("name", candidate.name);
    object.add("version", candidate.version);
    object.add("minVersion", candidate.minVersion);
    object.add("framing", framingName(candidate.framing));
    object.add("notation", notationName(found.readings.at(candidate.reading).notation));
    object.add("offset", candidate.span.offset);
    object.add("size", candidate.span.length);
    object.add("guess", candidate.isGuess);
    object.add("ok", candidate.isComplete());
    object.add("unread", candidate.tree->unread);
    if (const EncodingRepairs repairs = candidateRepairs(context, candidate); !repairs.empty()) {
        object.addKey("diagnostics");
        appendHintedDiagnostics(out, {&repairs.front().diagnostic, 1}, repairs);
    }
    if (candidate.payload != nullptr) {
        object.addKey("payload");
        appendPayloadJson(out, *candidate.payload);
    }
    const NodeRef root = NodeRef::root(candidate.tree);
    for (const auto& [key, node] : {std::pair{"header", headerNode(root)}, std::pair{"json", bodyNode(root)}}) {
        object.addJson(key, node.isValid() ? toJson(node, context.json()) : "null");
    }
}

// With the secrets of the leading candidates masked.
ByteBuffer shownBytes(const CommandContext& context, const Identification& found) {
    ByteBuffer bytes = found.reading().bytes;
    if (context.global.unmask) {
        return bytes;
    }
    for (const Candidate& candidate : found.candidates | std::views::take(found.frames)) {
        const std::size_t end = std::min<std::size_t>(candidate.span.end(), bytes.size());
        // A tree may have more or fewer bytes than were given, so its secrets are found by their content.
        for (const ByteSpan& span : hiddenSpans(NodeRef::root(candidate.tree))) {
            const ByteView secret = ByteView(*candidate.tree->bytes).subspan(span.offset, span.length);
            std::ranges::fill(std::ranges::find_end(std::span(bytes).first(end), secret), '*');
        }
    }
    return bytes;
}

std::string identificationJson(const CommandContext& context, const Identification& found) {
    std::string out;
    {
        JsonObject object(out);
        object.add("notation", notationName(found.reading().notation));
        object.add("hex", toHex(shownBytes(context, found)));
        object.add("truncated", found.reading().truncated);
        object.addKey("candidates");
        {
            JsonArray array(out);
            for (const Candidate& candidate : found.candidates) {
                array.next();
                appendCandidate(out, context, found, candidate);
            }
        }
        object.addTextOrNull("notKafka", found.notKafka.value_or(""));
        object.addKey("notes");
        JsonArray array(out);
        for (const auto* notes : {&found.reading().notes, &found.notes}) {
            for (const std::string& note : *notes) {
                array.next();
                appendJsonString(out, note);
            }
        }
    }
    return out;
}

}  // namespace

int printDecoded(const CommandContext& context, const std::shared_ptr<const ValueTree>& tree, const std::string& format,
                 const EncodingRepairs& repairs) {
    const NodeRef root = NodeRef::root(tree);
    const auto assumed = format == "kafka-json"
                             ? std::nullopt
                             : assumedConsumerContext({context.registry(), context.choice(), context.limits}, root);
    if (assumed) {
        context.remark(kAssumedConsumerNote);
    }
    return printTree(context, root, format, assumed.value_or(NestedContext()), repairs) ? statusOf(root) : kDataError;
}

int printIdentification(const CommandContext& context, const Identification& found, const std::string& format) {
    const std::size_t leading = std::min(found.frames, found.candidates.size());
    int status = leading == 0 ? kDataError : kDone;
    if (format == "json") {
        context.line(identificationJson(context, found));
        for (std::size_t i = 0; i < leading; ++i) {
            status = std::max(status, statusOf(NodeRef::root(found.candidates[i].tree)));
        }
        return status;
    }
    const auto say = [&](const std::string& text) {
        format == "kafka-json" ? context.remark(text) : context.line(text);
    };
    say("Notation: " + found.reading().description());
    const EncodingRepairs firstHints = leading > 0 ? candidateRepairs(context, found.candidates[0]) : EncodingRepairs();
    for (const std::string& note : found.notes) {
        // The repair by which a candidate was ranked is among its hints.
        const auto hasNote = [&note](const EncodingRepair& hint) { return hint.message.starts_with(note); };
        if (std::ranges::none_of(firstHints, hasNote)) {
            say("Note: " + note);
        }
    }
    if (leading == 0) {
        say(found.notKafka ? "Not Kafka: " + *found.notKafka
                           : "No Kafka message fits these bytes. To see where one fails, specify NAME and --version.");
        constexpr std::size_t kMaxDumpBytes = 1024;
        const ByteView bytes = found.reading().bytes;
        std::string dump = hexDump(bytes.first(std::min(bytes.size(), kMaxDumpBytes)), found.reading().origin);
        say(bytes.size() > kMaxDumpBytes ? dump + "…" : dump.substr(0, dump.size() - 1));
    }
    for (std::size_t i = 0; i < leading; ++i) {
        say("Identified: " + found.describe(found.candidates[i]));
        status = std::max(status, printDecoded(context, found.candidates[i].tree, format));
        for (const EncodingRepair& repair : i == 0 ? firstHints : candidateRepairs(context, found.candidates[i])) {
            say("hint: " + repair.message);
            status = kDataError;
        }
    }
    for (std::size_t i = leading; i < found.candidates.size(); ++i) {
        say("Also possible: " + found.describe(found.candidates[i]));
    }
    return status;
}

EncodingRepairs candidateRepairs(const CommandContext& context, const Candidate& candidate) {
    return findHints({context.registry(), context.choice(), context.limits}, candidate.tree,
                     context.registry().layout(candidate.name, candidate.version, context.choice()).value_or(nullptr));
}

}  // namespace brokerscope
