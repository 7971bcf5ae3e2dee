#include "core/payloads/formats/json_line_reader.h"

#include "core/base/strings/parse_integer.h"
#include "core/base/strings/utf8.h"
#include "core/payloads/formats/json_walker.h"

#include <algorithm>

namespace brokerscope {
namespace {

template <class Content>
Content& reusedContent(JsonValue& value) {
    auto* content = std::get_if<Content>(&value.data);
    return content != nullptr ? *content : value.data.emplace<Content>();
}

void assignUnlessEqual(std::string& text, std::string_view wanted) {
    if (text != wanted) {
        text = wanted;
    }
}

}  // namespace

Result<const JsonValue*> JsonLineReader::read(std::string_view text) {
    if (readByWalking(text)) {
        return &m_value;
    }
    return parseJson(text, m_limits).transform([this](JsonValue&& value) -> const JsonValue* {
        m_value = std::move(value);
        return &m_value;
    });
}

// False leaves the text to parseJson(), which words every error and reads escapes faster.
bool JsonLineReader::readByWalking(std::string_view text) {
    if (text.size() > std::min<std::uint64_t>(m_limits.jsonInput, UINT32_MAX) ||
        text.find('\\') != std::string_view::npos || firstInvalidUtf8(asBytes(text))) {
        return false;
    }
    m_walk.start(asBytes(text), 0, m_limits);
    return walkJson(m_walk) && m_walk.at == text.size() && m_walk.nodes.size() <= m_limits.nodes &&
           convert(0, 0, m_value);
}

bool JsonLineReader::convert(std::uint32_t index, std::uint64_t depth, JsonValue& value) const {
    const std::vector<PayloadNode>& nodes = m_walk.nodes;
    const PayloadNode& node = nodes[index];
    if (node.kind == PayloadKind::Value) {
        return convertScalar(node, value);
    }
    std::size_t count = 0;
    for (std::uint32_t child = index + 1; child < node.end; child = nodes[child].end) {
        ++count;
    }
    bool isConverted = depth <= m_limits.depth;
    std::uint32_t child = index + 1;
    const auto convertNext = [&](JsonValue& next) {
        isConverted = isConverted && convert(child, depth + 1, next);
        child = nodes[child].end;
    };
    if (node.kind == PayloadKind::Array) {
        auto& elements = reusedContent<JsonValue::Array>(value);
        elements.resize(count);
        std::ranges::for_each(elements, convertNext);
        return isConverted;
    }
    auto& members = reusedContent<JsonValue::Object>(value);
    members.resize(count);
    for (JsonMember& member : members) {
        assignUnlessEqual(member.name, nodes[child].name);
        convertNext(member.value);
    }
    return isConverted;
}

bool JsonLineReader::convertScalar(const PayloadNode& node, JsonValue& value) const {
    const std::string_view token = asText(m_walk.bytes).substr(node.offset + node.tagSize, node.size - node.tagSize);
    switch (token.front()) {
        case '"':
            reusedContent<std::string>(value) = token.substr(1, token.size() - 2);
            return true;
        case 'n':
            value.data = std::monostate();
            return true;
        case 't':
        case 'f':
            value.data = token.front() == 't';
            return true;
        default:
            break;
    }
    if (const auto integer = parseInteger<std::int64_t>(token)) {
        value.data = *integer;
        return true;
    }
    return parseJson(token, m_limits)
        .transform([&value](JsonValue&& number) { value = std::move(number); })
        .has_value();
}

}  // namespace brokerscope
