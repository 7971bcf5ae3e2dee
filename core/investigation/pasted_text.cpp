#include "core/investigation/pasted_text.h"

#include "core/base/notation/read_notation.h"
#include "core/base/strings/ascii.h"
#include "core/capture/identify/payload_candidates.h"
#include "core/capture/packets/tcpdump_text.h"
#include "core/investigation/text_logs/text_logs.h"
#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// "rebalanceinprogress" for REBALANCE_IN_PROGRESS, errors.RebalanceInProgressException or ErrRebalanceInProgress.
std::string comparableErrorName(std::string_view text) {
    std::string name = asciiLowered(text.substr(text.rfind('.') + 1));
    std::erase_if(name, [](char c) { return c == '_' || c == ' ' || c == '\r' || c == '\n'; });
    for (const std::string_view affix : {"exception", "errorcode", "error", "err"}) {
        name.erase(name.size() - (name.ends_with(affix) ? affix.size() : 0));
        name.erase(0, name.starts_with(affix) ? affix.size() : 0);
    }
    return name;
}

// Null: the text is more than the code or name of an error.
const ErrorCodeInfo* errorNamedBy(const SchemaRegistry& registry, std::string_view text) {
    const std::string name = comparableErrorName(text);
    const bool isQualified = text.find('.') != std::string_view::npos;
    const auto named = std::ranges::find_if(registry.errorCodes(), [&](const ErrorCodeInfo& error) {
        return (!isQualified && name == std::to_string(error.code)) || name == comparableErrorName(error.name);
    });
    return named != registry.errorCodes().end() ? &*named : nullptr;
}

MemoryByteSource sourceOfPasted(const std::string& text) {
    return MemoryByteSource(ByteBuffer(text.begin(), text.end()));
}

}  // namespace

std::string asErrorLine(const SchemaRegistry& registry, const std::string& text) {
    constexpr std::size_t kMaxErrorNameBytes = 200;
    if (const ErrorCodeInfo* named = text.size() < kMaxErrorNameBytes ? errorNamedBy(registry, text) : nullptr) {
        return named->name;
    }
    const auto size = sizeInErrorText(text);
    if (size && otherProtocol(size->bytes) && !hasKnownErrors(sourceOfPasted(text))) {
        return fmt::format("Invalid receive (size = {})", readInteger(FieldType::Int32, size->bytes.data()));
    }
    return text;
}

bool isKnownErrorText(const SchemaRegistry& registry, const std::string& text) {
    return hasKnownErrors(sourceOfPasted(asErrorLine(registry, text)));
}

PastedText classifyPastedText(const IdentifyContext& context, const std::string& text,
                              const std::shared_ptr<const PayloadSettings>& payloads) {
    if (countTcpdumpPackets(text) > 1) {
        return {PastedText::Kind::Capture, text};
    }
    if (hasGroupStatements(sourceOfPasted(text))) {
        return {PastedText::Kind::Log, text};
    }
    const auto size = sizeInErrorText(text);
    Result<Identification> found =
        (size ? NotationReadings{*size} : readNotation(text, context.limits)).transform([&](NotationReadings readings) {
            return identify(context, std::move(readings), payloads);
        });
    // An error may quote the bytes of a message, and those say more. But any long word is base64 of something.
    const Candidate* best = found && !found->candidates.empty() ? found->candidates.data() : nullptr;
    const bool hasMessage =
        best != nullptr && best->isComplete() && !size &&
        (found->reading().notation != Notation::Base64 || (!best->isGuess && best->payload == nullptr));
    const bool isNumber = text.find_first_not_of("0123456789 \r\n") == std::string::npos;
    const bool isLog = best == nullptr && (!found || found->reading().notation == Notation::Base64) &&
                       std::ranges::count(text, '\n') > 1 && isTextLog(sourceOfPasted(text));
    if (isLog || (!hasMessage && !isNumber && isKnownErrorText(context.registry, text))) {
        return {PastedText::Kind::Log, asErrorLine(context.registry, text)};
    }
    if (!hasMessage && (!found || found->reading().notation == Notation::Base64) &&
        text.find("Exception") != std::string::npos) {
        return {
            .bytes = failure(
                MessageId::Other,
                {R"(this error is not known from its text alone; include the whole line and any "Caused by" lines)"})};
    }
    return {.bytes = std::move(found)};
}

}  // namespace brokerscope
