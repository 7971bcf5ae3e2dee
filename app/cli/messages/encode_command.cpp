#include "app/cli/messages/encode_command.h"

#include "app/cli/messages/message_encoding.h"
#include "app/cli/support/count_option.h"
#include "app/cli/support/data_fault.h"
#include "app/cli/support/input_text.h"
#include "app/cli/support/message_choice.h"
#include "core/base/hex.h"
#include "core/text/annotated_hex.h"
#include "core/text/decode_answer.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_object.h"

#include <CLI/CLI.hpp>
#include <ostream>

namespace brokerscope {
namespace {

constexpr const char* kEncodeFooter =
    R"(The body is JSON in the format of Kafka's JSON converters; omitted fields take their defaults. "_unknownTags" and
"_overrides" write what a definition cannot express: {"_overrides":{"name":{"length":99}}}. Input that Kafka would
reject is still encoded, with a message on stderr and exit status 1. Secrets are never masked; --unmask has no effect.

Formats: hex; annotated (every byte with its meaning); raw (binary); json.

Examples:
  echo '{"topics":[{"name":"orders"}]}' | bscope encode MetadataRequest --version 1 --body -
  bscope encode Metadata --version 12 --body request.json --format annotated
  bscope encode Metadata --version 12 --frame --header '{"correlationId":7}' --format raw > frame.bin)";

struct EncodeOptions {
    std::string name;
    std::optional<int> version;
    std::optional<std::string> body;
    std::string header;
    bool frame = false;
    std::optional<std::int32_t> size;
};

std::string encodedJson(const EncodedMessage& encoded) {
    std::string out;
    {
        JsonObject object(out);
        object.add("hex", toHex(*encoded.tree->bytes));
        object.add("size", std::uint64_t{encoded.tree->bytes->size()});
        object.addKey("fields");
        appendFieldsJson(out, NodeRef::root(encoded.tree), {true, false});
        object.addKey("diagnostics");
        appendDiagnosticsJson(out, encoded.diagnostics);
    }
    return out;
}

void print(const CommandContext& context, const EncodedMessage& encoded, const std::string& format) {
    const ByteBuffer& bytes = *encoded.tree->bytes;
    if (format == "hex") {
        context.line(toHex(bytes));
    } else if (format == "raw") {
        context.streams.out << asText(bytes);
    } else if (format == "json") {
        context.line(encodedJson(encoded));
    } else {
        ReadableOptions readable = context.readable();
        readable.mask = false;  // the reader has just given these values
        writeAnnotatedHexWithRecords(NodeRef::root(encoded.tree), {readable, context.colours()}, {context.limits},
                                     [&context](std::string_view text) { context.line(text); });
    }
}

int runEncode(const CommandContext& context, const EncodeOptions& options) {
    const auto format = context.format(kEncodeFormats);
    if (!format) {
        return context.fail(format.error());
    }
    const auto layout = chooseLayout(context, options.name, options.version);
    if (!layout) {
        return context.fail(layout.error());
    }
    const bool framed = options.frame || !options.header.empty();
    if (options.size && !framed) {
        return context.fail(kUsageError, "--size sets a frame's size prefix and requires --frame");
    }
    const auto body = options.body ? readJsonOption(*options.body, context.streams.in, context.limits)
                                   : Result<std::string>(std::string());
    if (!body) {
        return context.fail(body.error());
    }
    EncodeOrder order;
    order.name = (*layout)->spec->name;
    order.version = (*layout)->version;
    order.body = *body;
    order.frame = framed;
    order.header = options.header;
    order.clientId = context.connection.clientId;
    order.size = options.size;
    const auto encoded = encodeOrder(context.registry(), context.choice(), context.limits, order);
    if (!encoded) {
        return context.fail(encoded.error());
    }
    print(context, *encoded, *format);
    context.streams.out.flush();
    for (const Diagnostic& problem : encoded->diagnostics) {
        if (problem.severity == Severity::Error || !context.global.quiet) {
            context.fail(kDone, problemLine(problem));
        }
    }
    return isRefused(encoded->diagnostics) ? kDataError : kDone;
}

}  // namespace

void addEncodeCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<EncodeOptions>();
    CLI::App* command = app.add_subcommand("encode", "Encode JSON into bytes");
    command->footer(kEncodeFooter);
    command
        ->add_option("NAME", options->name,
                     "MetadataRequest, Metadata (a request), an API key, or any other definition")
        ->required();
    command->add_option("--version", options->version, "Message version")
        ->type_name("N")
        ->check(checkVersion)
        ->required();
    command
        ->add_option_function<std::string>(
            "--body", [options](const std::string& text) { options->body = text; },
            "JSON body: a file, - for standard input, or inline JSON (default: all fields at their defaults)")
        ->type_name("FILE");
    command->add_option("--header", options->header, "Header fields as JSON; implies --frame")->type_name("JSON");
    command->add_flag("--frame", options->frame, "Prepend the size prefix and header");
    command->add_option("--size", options->size, "Override the size prefix")->type_name("N")->check(checkInt32);
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runEncode(context, *options); }; });
}

}  // namespace brokerscope
