#include "app/cli/support/command_context.h"

#include "app/cli/support/payload_session.h"
#include "core/base/files/output_file.h"
#include "core/base/strings/control_characters.h"
#include "core/base/strings/parse_integer.h"
#include "core/schema/message_name.h"
#include "core/text/diagnostic_json.h"

#include <algorithm>
#include <ostream>

namespace brokerscope {

std::unexpected<Error> ofOption(const std::string& option, Error error) {
    if (!error.arguments.empty()) {
        error.arguments.front() = option;
    }
    return std::unexpected<Error>(std::move(error));
}

namespace {

Result<void> applyLimit(Limits& limits, const std::string& text) {
    const std::size_t equals = text.find('=');
    if (equals != std::string::npos) {
        if (const auto value = parseInteger<std::uint64_t>(text.substr(equals + 1))) {
            const auto set = limits.set(text.substr(0, equals), *value);
            return set ? set : ofOption("--limit", set.error());
        }
    }
    return failure(MessageId::InvalidValue, {"--limit", text, "NAME=VALUE with an integer value"});
}

}  // namespace

CommandContext::CommandContext(const CliStreams& runStreams)
    : streams(runStreams), payloads(std::make_shared<PayloadSession>()) {}

CommandContext::CommandContext(const CommandContext& other, const CliStreams& otherStreams)
    : streams(otherStreams)
    , global(other.global)
    , connection(other.connection)
    , limits(other.limits)
    , payloads(other.payloads)
    , m_passwords(other.m_passwords)
    , m_registry(other.m_registry)
    , m_loaded(other.m_loaded)
    , m_recordSecrets(other.m_recordSecrets) {}

Result<void> CommandContext::prepare() {
    for (const std::string& limit : global.limits) {
        if (auto applied = applyLimit(limits, limit); !applied) {
            return applied;
        }
    }
    if (global.schemas.empty()) {
        m_registry = &SchemaRegistry::embedded();
    } else {
        auto loaded = SchemaRegistry::load(global.schemas, limits);
        if (!loaded) {
            return std::unexpected<Error>(loaded.error());
        }
        m_loaded = *loaded;
        m_registry = m_loaded.get();
    }
    const auto& releases = m_registry->releases();
    if (!global.release.empty() && std::find(releases.begin(), releases.end(), global.release) == releases.end()) {
        return unknownRelease(global.release, releases);
    }
    if (!global.unmask) {
        m_recordSecrets = std::make_shared<const RecordSecrets>(*m_registry, choice(), limits);
    }
    return {};
}

JsonOptions CommandContext::json() const {
    JsonOptions options;
    options.mask = !global.unmask;
    if (m_recordSecrets != nullptr) {
        options.inPlace = [secrets = m_recordSecrets](const NodeRef& bytes) { return secrets->inPlace(bytes); };
    }
    return options;
}

bool CommandContext::colours() const {
    return global.color == "always" || (global.color == "auto" && streams.outIsTerminal && !streams.noColor);
}

Result<std::string> CommandContext::format(std::initializer_list<std::string_view> known) const {
    if (global.format.empty()) {
        return std::string(*known.begin());
    }
    if (std::find(known.begin(), known.end(), global.format) != known.end()) {
        return global.format;
    }
    std::string list;
    for (const std::string_view format : known) {
        list += list.empty() ? "" : ", ";
        list += format;
    }
    return failure(MessageId::InvalidValue, {"--format", global.format, "one of " + list});
}

Result<void> CommandContext::checkOutput(const std::string& output, const OutputKind& kind,
                                         const std::string& input) const {
    for (const std::string& other : {input, connection.config, connection.keyLog, connection.record.value_or("")}) {
        if (auto apart = checkNotInput(output, other); !apart) {
            return apart;
        }
    }
    return checkReplaceable(output, kind);
}

// Whatever a line was made of, only our own colours reach a terminal as commands.
void CommandContext::line(std::string_view text) const {
    for (std::size_t at = colours() ? text.find("\x1b[") : std::string_view::npos; at != std::string_view::npos;
         at = text.find("\x1b[")) {
        const std::size_t end = std::min(text.find_first_not_of("0123456789;", at + 2), text.size() - 1);
        const std::size_t colour = text[end] == 'm' ? at : end;
        const std::size_t next = text[end] == 'm' ? end + 1 : end;
        streams.out << escapedControls(text.substr(0, colour), LineBreaks::Kept) << text.substr(colour, next - colour);
        text.remove_prefix(next);
    }
    streams.out << escapedControls(text, LineBreaks::Kept) << '\n';
}

void CommandContext::hidePasswordOf(std::string_view address) {
    // In a list, each address ends at the first comma behind an @. A password may contain both.
    while (!address.empty()) {
        const std::string_view one = address.substr(0, address.find(',', address.find('@')));
        address.remove_prefix(std::min(address.size(), one.size() + 1));
        const std::size_t at = one.rfind('@');
        const std::size_t scheme = one.substr(0, at).rfind("://");
        const std::size_t colon = one.find(':', scheme == std::string_view::npos ? 0 : scheme + 1);
        if (at != std::string_view::npos && colon < at && colon + 1 < at) {
            m_passwords.push_back(escapedControls(one.substr(colon, at + 1 - colon), LineBreaks::Escaped));
        }
    }
}

void CommandContext::printMessage(std::string_view text) const {
    constexpr std::string_view kMaskedPassword = ":***@";
    std::string shown = escapedControls(text, LineBreaks::Kept);
    for (const std::string& password : m_passwords) {
        for (std::size_t at = shown.find(password); at != std::string::npos;
             at = shown.find(password, at + kMaskedPassword.size())) {
            shown.replace(at, password.size(), kMaskedPassword);
        }
    }
    streams.err << shown + '\n';
}

void CommandContext::remark(std::string_view text) const {
    if (!global.quiet) {
        printMessage(text);
    }
}

int CommandContext::fail(int status, std::string_view sentence) const {
    streams.out.flush();
    printMessage("bscope: " + std::string(sentence));
    return status;
}

void CommandContext::failAfterCommand(int status, std::string_view sentence) const {
    fail(status, sentence);
    if (m_laterStatus == kDone) {
        m_laterStatus = status;
    }
}

int CommandContext::fail(const Error& error) const {
    const bool isNothingNear =
        error.id == MessageId::UnknownMessage && error.arguments.size() > 1 && error.arguments[1].empty();
    const int status = error.id == MessageId::FileShrank ? kDataError : kUsageError;
    return fail(status, errorLine(error) + (isNothingNear ? "; run bscope apis to list the APIs" : ""));
}

}  // namespace brokerscope
