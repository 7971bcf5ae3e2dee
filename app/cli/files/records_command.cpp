#include "app/cli/files/records_command.h"

#include "app/cli/files/file_dump.h"
#include "app/cli/output/segment_printer.h"
#include "app/cli/support/input_bytes.h"
#include "app/cli/support/input_text.h"
#include "app/cli/support/payload_session.h"
#include "core/base/files/input_path.h"
#include "core/base/hex.h"
#include "core/base/notation/read_notation.h"
#include "core/storage/files/log_file.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr const char* kRecordsFooter =
    R"(Reads the bytes of a records field, a segment or a single batch: from a file, from standard input (-), or in any
notation that decode reads. With --hex the arguments are bytes even if a file has that name, and a file is read as text.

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
bool isFile(const CommandContext& context, const RecordsOptions& options) {
    const std::string& first = options.words.front();
    std::error_code code;
    const bool isNamed = options.words.size() == 1 &&
                         (first == "-" || std::filesystem::exists(first, code) || inspectInput(first, context.limits));
    return isNamed && !(options.hex && areDigits(first));
}

// Whether the file is one that dump would not know, and a text of bytes. Says so on stderr.
bool detectBytesText(const CommandContext& context, const std::string& path) {
    const auto file = openInput(path, context.limits).and_then([&](const auto& source) {
        return recognizeFile(std::filesystem::path(path).filename().string(), *source, context.limits);
    });
    if (!file || file->kind != LogFileKind::Unknown || file->first.empty()) {
        return false;
    }
    const auto text = readMessageFile(path, context.streams.in, context.limits);
    const bool isText = text && readNotation(*text, context.limits);
    if (isText) {
        context.remark("bscope: " + path + ": not a segment; reading it as a text of bytes");
    }
    return isText;
}

// The bytes that the words stand for, or the text in the file.
Result<ByteBuffer> readDigits(const CommandContext& context, const RecordsOptions& options) {
    const std::string& first = options.words.front();
    if (isFile(context, options)) {
        const auto text = readMessageFile(first, context.streams.in, context.limits);
        return text.and_then([&context](const std::string& content) { return readBytesText(context, content); });
    }
    // A single word may be a file that is not there. Base64 of a batch starts with the zeros of its offset.
    const bool mayBePath = first.find_first_of(" ,[{<\"'\n") == std::string::npos && !first.starts_with("0x") &&
                           !first.starts_with("AAA") && !first.starts_with("\\x");
    if (options.words.size() == 1 && mayBePath && !areDigits(first)) {
        return failure(MessageId::FileUnreadable, {first, "neither a file nor hexadecimal digits"});
    }
    const std::string joined = fmt::format("{}", fmt::join(options.words, ""));
    return readBytesText(context, fromHex(joined) ? joined : fmt::format("{}", fmt::join(options.words, " ")));
}

int printDigits(const CommandContext& context, const RecordsOptions& options, const SegmentOptions& segment) {
    const auto bytes = readDigits(context, options);
    if (!bytes) {
        return context.fail(bytes.error());
    }
    SegmentPrinter printer(context, segment);
    printer.begin(isFile(context, options) ? std::optional(options.words.front()) : std::nullopt);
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
    if (options.hex || !isFile(context, options) || detectBytesText(context, options.words.front())) {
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
    context.payloads->addOptions(*command);
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runRecords(context, *options); }; });
}

}  // namespace brokerscope
