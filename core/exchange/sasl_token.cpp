#include "core/exchange/sasl_token.h"

#include "core/base/strings/utf8.h"
#include "core/codec/frame_size.h"
#include "core/exchange/frame_facts.h"
#include "core/schema/definitions/schema_loader.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/value_tree.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::string_view kDefinition = R"({
  "type": "data", "name": "SaslToken", "validVersions": "0", "flexibleVersions": "none",
  "fields": [{ "name": "Token", "type": "bytes", "versions": "0" }]
})";
constexpr std::size_t kClientIdLength = 2;

std::shared_ptr<const MessageLayout> makeLayout() {
    // Our own text, which a test reads: it is always a definition.
    const std::shared_ptr<MessageSpec> spec = loadDefinition(kDefinition, {"SaslToken", {}, {}, false}).value();
    auto meaning = std::make_shared<FieldMeaning>();
    meaning->secrets.emplace_back();
    spec->root.fields.front().meaning = meaning.get();
    spec->meanings = std::move(meaning);
    return MessageLayout::make(spec, 0);
}

// Separators are NUL in PLAIN, which has two, and ^A in OAUTHBEARER. Some clients end with a line break or another NUL.
bool isTokenText(ByteView bytes) {
    constexpr std::ptrdiff_t kMaxNuls = 3;
    const auto isPrintable = [](std::uint8_t byte) { return byte >= ' ' && byte != 0xff; };
    const auto isAllowed = [&](std::uint8_t byte) {
        return isPrintable(byte) || byte <= 1 || byte == '\t' || byte == '\r' || byte == '\n';
    };
    return std::ranges::all_of(bytes, isAllowed) && std::ranges::count(bytes, 0) <= kMaxNuls &&
           2 * std::ranges::count_if(bytes, isPrintable) > std::ssize(bytes);
}

}  // namespace

std::shared_ptr<const MessageLayout> saslTokenLayout() {
    static const std::shared_ptr<const MessageLayout> layout = makeLayout();
    return layout;
}

bool readsAsRequest(const SchemaRegistry& registry, ByteView frame) {
    const FrameFacts facts = frameFacts(frame);
    const ApiInfo* api = facts.apiKey ? registry.api(*facts.apiKey) : nullptr;
    if (api == nullptr || !api->request.contains(*facts.apiVersion)) {
        return false;
    }
    const auto headerVersion = registry.requestHeaderVersion(*facts.apiKey, *facts.apiVersion);
    if (!headerVersion || *headerVersion == 0) {
        return headerVersion.has_value();
    }
    if (frame.size() < kFrameHeadBytes + kClientIdLength) {
        return false;
    }
    const auto length = readInteger(FieldType::Int16, frame.data() + kFrameHeadBytes);
    const ByteView rest = frame.subspan(kFrameHeadBytes + kClientIdLength);
    if (length < 0) {
        return length == -1;
    }
    const auto size = static_cast<std::size_t>(length);
    return size <= rest.size() && !firstInvalidUtf8(rest.first(size));
}

bool mayBeSaslToken(const SchemaRegistry& registry, ByteView frame) {
    constexpr std::uint8_t kGssInitialToken = 0x60;  // RFC 2743, section 3.1
    const ByteView content = frame.subspan(std::min(frame.size(), kFrameSizeBytes));
    if (content.empty() || (content.front() != kGssInitialToken && !isTokenText(content))) {
        return false;
    }
    // Text in place of the size is another protocol, which users need to see, unless it has a token's separators.
    const bool isOtherProtocol = frame.front() >= ' ' && !asText(frame).starts_with("n,") &&
                                 std::ranges::none_of(frame, [](std::uint8_t byte) { return byte <= 1; });
    return !isOtherProtocol && !readsAsRequest(registry, frame);
}

}  // namespace brokerscope
