#include "app/cli/messages/decode_command.h"
#include "core/base/hex.h"

#include "app/cli/messages/decode_input.h"
#include "app/cli/messages/identification_output.h"
#include "app/cli/messages/message_decoding.h"
#include "app/cli/support/count_option.h"
#include "app/cli/support/message_choice.h"
#include "app/cli/support/payload_session.h"
#include "core/capture/identify/hints.h"
#include "core/capture/identify/message_candidates.h"
#include "core/capture/identify/payload_candidates.h"
#include "core/text/hint_text.h"
#include "core/value/json_object.h"

#include <CLI/CLI.hpp>
#include <algorithm>

namespace brokerscope {
namespace {

constexpr const char* kDecodeFooter =
    R"(Without NAME and --frame, the bytes are identified: the best candidate is decoded and the others are listed. They come
from the arguments, --file or standard input.

BYTES is text as programs print it: hex, a hex dump, a list of numbers, an escaped string or base64. A file may also be
binary. The notation is reported unless it is plain hex.

NAME is MetadataRequest, Metadata (a request), an API key number, or any other definition, including Brokerscope's own
such as RecordBatch, OffsetIndex or ConnectAssignment. With --frame and without --version, NAME can be omitted: a
request header contains the API key and version. Bytes that start with their version (OffsetCommitValue,
ConsumerProtocolAssignment) need no --version. If a decode fails, hints name the mistake or what would fit.

Formats: text; annotated (every byte with its meaning); json (the result object of batch); kafka-json (only its "json").
The exit status is 1 if the bytes are malformed or not identified, or a response contains an error code.

Examples:
  bscope decode '[0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1]'
  bscope decode ApiVersionsRequest --version 3 04 6b7078 04 312e30 00
  bscope decode --frame 000000170012000300000065000361646d00046b707804312e3000
  bscope decode --frame ApiVersionsResponse --version 3 0000001300000001000002001200000004000000000000
  bscope decode FetchResponse --version 12 --file response.bin --format annotated)";

struct DecodeOptions {
    // The parser splits "[1,2]" when it fills a vector, so the first two words have options of their own.
    std::optional<std::string> first;
    std::optional<std::string> second;
    std::vector<std::string> rest;
    std::optional<int> version;
    bool frame = false;
    std::string file;
    bool hex = false;
    bool repair = false;

    // NAME and BYTES as they stand.
    std::vector<std::string> words() const {
        std::vector<std::string> all;
        for (const auto& word : {first, second}) {
            if (word) {
                all.push_back(*word);
            }
        }
        all.insert(all.end(), rest.begin(), rest.end());
        return all;
    }
};

// An API key in decimal. The bytes of a frame begin with its size, whose first digit is 0.
bool isApiKey(const std::string& word) {
    const bool isNumber = std::ranges::all_of(word, [](unsigned char c) { return std::isdigit(c) != 0; });
    return !word.empty() && isNumber && word.size() <= 5 && (word == "0" || word.front() != '0');
}

// Letters that are neither hex nor base64 of a message, which starts with zero bits ("AA").
bool looksLikeName(const std::string& word) {
    return std::ranges::all_of(word, [](unsigned char c) { return std::isalpha(c) != 0; }) &&
           !std::ranges::all_of(word, [](unsigned char c) { return std::isxdigit(c) != 0; }) && !word.starts_with("AA");
}

bool hasName(const DecodeOptions& options) {
    if (!options.first) {
        return false;
    }
    const bool isKey = options.frame && isApiKey(*options.first) && options.second;
    return options.version || !options.file.empty() || isKey || looksLikeName(*options.first);
}

// Whether the bytes are the frame of a request, or are to be.
bool saysVersion(const CommandContext& context, const DecodeOrder& order) {
    const auto spec = context.registry().spec(order.name, context.choice());
    return order.frame && (order.name.empty() || !spec || (*spec)->type != MessageType::Response);
}

// A reading of the input, decoded as asked.
struct Attempt {
    const NotationReading* reading = nullptr;
    std::shared_ptr<const ByteBuffer> bytes;
    Result<std::shared_ptr<const ValueTree>> tree;

    bool fits() const { return tree && !(*tree)->hasErrors(); }
};

// The first reading that decodes, else the most usual one. A binary file that happens to be text goes first.
Attempt chooseAttempt(const CommandContext& context, const NotationReadings& readings, const DecodeOrder& order,
                      bool isVersioned) {
    std::vector<Attempt> attempts;
    for (const NotationReading& reading : readings) {
        const auto bytes = std::make_shared<const ByteBuffer>(reading.bytes);
        auto tree = isVersioned
                        ? decodeVersioned({context.registry(), context.choice(), context.limits}, order.name, bytes)
                              .transform([](const Candidate& one) { return one.tree; })
                        : decodeOrder(context.registry(), context.choice(), context.limits, order, bytes);
        attempts.push_back({&reading, bytes, std::move(tree)});
    }
    const bool isBinary = attempts.back().reading->notation == Notation::Binary && attempts.back().fits();
    const auto fitting = isBinary ? attempts.end() - 1 : std::ranges::find_if(attempts, &Attempt::fits);
    const Attempt& chosen = fitting == attempts.end() ? attempts.front() : *fitting;
    const NotationReading& reading = *chosen.reading;
    const bool isPlain = (reading.notation == Notation::Hex && reading.notes.empty() && !reading.truncated) ||
                         reading.notation == Notation::Binary;
    if (!isPlain) {
        context.remark("read as " + reading.description());
    }
    for (const Attempt& other : attempts) {
        if (&other != &chosen && other.fits()) {
            context.remark("the input also decodes as " + other.reading->description() +
                           (isPlain ? "; read as " + std::string(notationName(reading.notation)) : ""));
        }
    }
    return chosen;
}

// Nothing: the bytes are not several whole frames, of which the first decodes as asked. A later one that does not is
// identified, as the response to the first would be.
std::optional<int> printFrames(const CommandContext& context, const DecodeOrder& order, const ByteBuffer& bytes,
                               const std::string& format) {
    const std::vector<ByteView> frames = splitFrames(bytes, context.limits.frame);
    if (frames.size() < 2) {
        return std::nullopt;
    }
    const Identification found =
        identify({context.registry(), context.choice(), context.limits}, {{Notation::Binary, bytes}});
    std::optional<int> status;
    for (const ByteView frame : frames) {
        const auto at = static_cast<std::uint64_t>(frame.data() - bytes.data());
        auto tree = decodeOrder(context.registry(), context.choice(), context.limits, order,
                                std::make_shared<const ByteBuffer>(frame.begin(), frame.end()));
        const auto named = std::ranges::find_if(
            found.candidates, [at](const Candidate& each) { return each.span.offset == at && !each.isGuess; });
        if (!tree || (at == 0 && (*tree)->hasErrors())) {
            break;
        }
        context.streams.out.flush();
        context.remark(fmt::format("{} frames; at byte {}:", frames.size(), at));
        status = std::max(status.value_or(kDone),
                          printDecoded(context,
                                       (*tree)->hasErrors() && named != found.candidates.end() ? named->tree : *tree,
                                       format));
    }
    return status;
}

int printRepaired(const CommandContext& context, const ValueTree& tree, const EncodingRepairs& hints,
                  const std::string& format) {
    const auto best = std::ranges::find_if(hints, &EncodingRepair::changesBytes);
    for (auto hint = hints.begin(); hint != hints.end() && hint <= best; ++hint) {
        context.remark("hint: " + hint->message);
    }
    if (best == hints.end() && tree.hasErrors()) {
        if (!hints.empty() && hints.front().repaired != nullptr) {
            return context.fail(
                kDataError, "nothing was repaired: the bytes decode as they are, if they are read as the hint says");
        }
        const bool isLimited = std::ranges::count(hints, kSearchLimitHint, &EncodingRepair::kind) > 0;
        return context.fail(kDataError, isLimited ? "no repair was found within the limits"
                                                  : "no single repair makes this message decode");
    }
    if (best == hints.end()) {
        context.remark("nothing was repaired");
    }
    const std::string hex = toHex(best == hints.end() ? *tree.bytes : *best->repaired->bytes);
    std::string out;
    if (format == "json") {
        JsonObject object(out);
        object.add("hex", hex);
        if (best == hints.end()) {
            object.addNull("hint");
        } else {
            object.addKey("hint");
            appendHintJson(out, *best);
        }
    } else {
        out = hex;
    }
    context.line(out);
    return kDone;
}

int runNamedDecode(const CommandContext& context, const DecodeOptions& options, const std::string& format) {
    DecodeOrder order{{}, options.version, options.frame};
    const std::vector<std::string> words = options.words();
    const bool named = hasName(options);
    if (named) {
        const auto name = definitionNamed(context.registry(), context.choice(), words.front());
        if (!name) {
            return context.fail(name.error());
        }
        order.name = *name;
    }
    const auto spec = context.registry().spec(order.name, context.choice());
    const bool isVersioned = !options.version && !options.frame && spec && hasVersionPrefix(**spec);
    if (!options.version && !isVersioned && !saysVersion(context, order)) {
        return context.fail(kUsageError,
                            "no version specified; use --version N, or omit the name to identify the bytes");
    }
    const auto readings = readDecodeInput(context, std::span(words).subspan(named ? 1 : 0), options.file, options.hex);
    if (!readings) {
        return context.fail(readings.error());
    }
    const Attempt attempt = chooseAttempt(context, *readings, order, isVersioned);
    if (!attempt.tree) {
        return context.fail(attempt.tree.error());
    }
    NamedDecode asked{order.name, order.version.value_or(0), Framing::Frame};
    if (!options.frame) {
        asked.framing = isVersioned ? Framing::Versioned : Framing::Body;
    }
    const EncodingRepairs hints = attempt.reading->truncated
                                      ? EncodingRepairs()
                                      : findNamedHints({context.registry(), context.choice(), context.limits}, asked,
                                                       attempt.bytes, *attempt.tree);
    if (options.repair) {
        return printRepaired(context, **attempt.tree, hints, format);
    }
    if (const auto status =
            options.frame && !attempt.fits() ? printFrames(context, order, *attempt.bytes, format) : std::nullopt) {
        return *status;
    }
    const int status = printDecoded(context, *attempt.tree, format, hints);
    context.streams.out.flush();
    for (const EncodingRepair& hint : hints) {
        context.remark("hint: " + hint.message);
    }
    if (hints.empty() && !attempt.fits() && !attempt.reading->truncated) {
        context.remark("no other version and no single repair makes these bytes decode");
    }
    return status;
}

int runDecode(const CommandContext& context, const DecodeOptions& options) {
    const auto format = context.format(kDecodeFormats);
    if (!format) {
        return context.fail(format.error());
    }
    if (hasName(options) || options.frame || options.version) {
        return runNamedDecode(context, options, *format);
    }
    const bool readsStandardInput = !options.first && options.file.empty();
    auto readings = readDecodeInput(context, options.words(), readsStandardInput ? "-" : options.file, options.hex);
    if (!readings) {
        return context.fail(readings.error());
    }
    if (readings->front().bytes.empty()) {
        return context.fail(kUsageError, "nothing to decode; specify BYTES or --file (see bscope help decode)");
    }
    const auto& payloads = context.payloads->settings();
    Identification found =
        identify({context.registry(), context.choice(), context.limits}, std::move(*readings), payloads);
    // The format is for the records inside bytes that name themselves, and else for the bytes.
    if (payloads->defaults != PayloadChoices() &&
        (found.candidates.empty() || found.candidates[0].isGuess || found.candidates[0].payload != nullptr)) {
        found = {found.readings, {*payloadCandidate(context.limits, payloads, found.reading().bytes)}, 1, {}, {}};
    }
    if (options.repair) {
        return found.candidates.empty()
                   ? context.fail(kDataError, "no Kafka message fits these bytes; specify NAME and --version")
                   : printRepaired(context, *found.candidates[0].tree, candidateRepairs(context, found.candidates[0]),
                                   *format);
    }
    return printIdentification(context, found, *format);
}

}  // namespace

void addDecodeCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<DecodeOptions>();
    CLI::App* command = app.add_subcommand("decode", "Identify bytes, or decode them as a named message");
    command->footer(kDecodeFooter);
    command->add_option("NAME", options->first, "Message name; omit it to identify the bytes");
    command->add_option("BYTES", options->second, "The bytes in any notation");
    command->add_option("MORE", options->rest, "More of the bytes");
    command->add_option("--version", options->version, "Message version")->type_name("N")->check(checkVersion);
    command->add_flag("--frame", options->frame, "The bytes start with the size prefix and header");
    command->add_option("--file", options->file, "Read the bytes from a file, or - for standard input")->type_name("F");
    command->add_flag("--hex", options->hex, "Read the file as text, never as binary");
    command->add_flag("--repair", options->repair,
                      "Print the hex of the message after the best repair; in JSON as {hex, hint}");
    context.payloads->addOptions(*command);
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runDecode(context, *options); }; });
}

}  // namespace brokerscope
