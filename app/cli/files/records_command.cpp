#include "app/cli/files/records_command.h"

#include "app/cli/files/file_dump.h"
#include "app/cli/output/segment_printer.h"
#include "app/cli/support/input_text.h"
#include "core/base/hex.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

namespace brokerscope {
namespace {

constexpr const char* kRecordsFooter =
    R"(Reads the bytes of a records field, a segment or a single batch: in hex, from a file, or from standard input (-).
With --hex the arguments are treated as hex even if a file has that name, and a file is read as hex text.

--decode decodes keys and values as records of an internal topic. By default (auto) the topic comes from the name of the
file's folder, such as __consumer_offsets-7; hex arguments and standard input are not decoded. In JSON:
  "decoded":{"type":"OffsetCommit","typeId":1,"version":3,"key":{...},"value":{...},"tombstone":false}
"type" is null for an unknown type ID, and "status" is added for retired or reserved types. A key or value with an
unknown layout is {"_raw":"<hex>"}. A structure embedded in bytes replaces them, and starts with its type and version:
  "subscription":{"_type":"ConsumerProtocolSubscription","_version":3,"topics":[...]}

Text output shows keys and values as text if they are UTF-8 with no control characters other than tab, line feed and
carriage return, and otherwise as hex with 0x. Parts of a damaged batch that were not reached are "not read"; in JSON
they are null and listed in "notRead". Offsets without a record are reported as
"gap 300-302: removed by compaction; next offset 308".

Formats: text; json (one object per batch).
Files are read as in dump. The exit status is 1 if bytes are malformed or a checksum is wrong, and 2 if the file type is
not recognised.

Examples:
  bscope records 0000000000000000 0000003a 00000000 02 e99b8dd8 ...
  bscope records batch.bin --format json
  bscope records --hex digits.txt --batches-only
  bscope records __consumer_offsets-7/00000000000000000000.log
  bscope records --decode offsets batch.bin --format json)";

struct RecordsOptions {
    std::vector<std::string> words;  // HEX, or FILE
    bool hex = false;
    SegmentOptions segment;
};

bool areDigits(const std::string& text) {
    return std::all_of(text.begin(), text.end(), [](unsigned char c) {
        return std::isxdigit(c) != 0 || std::isspace(c) != 0 || c == ':' || c == ',';
    });
}

// Whether the words name a file; standard input is one.
bool isFile(const RecordsOptions& options) {
    const std::string& first = options.words.front();
    std::error_code code;
    const bool isNamed = options.words.size() == 1 && (first == "-" || std::filesystem::exists(first, code));
    return isNamed && !(options.hex && areDigits(first));
}

// The digits of the words, or those in the file.
Result<ByteBuffer> readDigits(const CommandContext& context, const RecordsOptions& options) {
    const std::string& first = options.words.front();
    if (isFile(options)) {
        const auto text = readInput(first, context.streams.in, messageInput(context.limits));
        return text ? fromHex(*text) : tl::unexpected<Error>(text.error());
    }
    // A word that is no number may be a file that is not there.
    if (options.words.size() == 1 && !first.starts_with("0x") && !areDigits(first)) {
        return failure(MessageId::FileUnreadable, {first, "neither a file nor hexadecimal digits"});
    }
    std::string digits;
    for (const std::string& word : options.words) {
        digits += word;
    }
    return fromHex(digits);
}

int printDigits(const CommandContext& context, const RecordsOptions& options, const SegmentOptions& segment) {
    const auto bytes = readDigits(context, options);
    if (!bytes) {
        return context.fail(bytes.error());
    }
    SegmentPrinter printer(context, segment);
    printer.begin(isFile(options) ? std::optional(options.words.front()) : std::nullopt);
    printer.printSet(*bytes);
    return printer.hasError() ? kDataError : kDone;
}

int runRecords(const CommandContext& context, const RecordsOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    if (const std::string problem = options.segment.problem(); !problem.empty()) {
        return context.fail(kUsageError, problem);
    }
    SegmentOptions segment = options.segment;
    segment.isJson = *format == "json";
    if (options.hex || !isFile(options)) {
        return printDigits(context, options, segment);
    }
    FileDump dump(context, segment);
    const bool isRead = dump.dump(options.words.front()) != FileOutcome::Unreadable;
    return !isRead ? kUsageError : dump.hasError() ? kDataError : kDone;
}

}  // namespace

void addRecordsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<RecordsOptions>();
    CLI::App* command = app.add_subcommand("records", "Print the batches and records of a record set");
    command->footer(kRecordsFooter);
    command->add_option("HEX", options->words, "The bytes in hex, or a file that contains them")->required();
    command->add_flag("--hex", options->hex,
                      "Treat the arguments as hex even if a file has that name; read a file as hex text");
    addSegmentOptions(*command, options->segment);
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runRecords(context, *options); }; });
}

}  // namespace brokerscope
