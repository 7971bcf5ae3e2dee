#include "core/value/json_edits/commented_json.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/value/indented_json.h"
#include "core/value/json_edits/text_place.h"
#include "core/value/json_reader_document.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

std::string decodedString(std::string_view token) {
    if (token.size() >= 2 && token.find('\\') == std::string_view::npos) {
        return std::string(token.substr(1, token.size() - 2));
    }
    const auto value = parseJson(token, {});
    const auto* text = value ? value->as<std::string>() : nullptr;
    return text != nullptr ? *text : std::string();
}

// Finds the parts of a text that is known to be JSON without comments.
class PartReader {
public:
    explicit PartReader(std::string_view text) : m_text(text), m_at(nextJsonToken(text, 0)) {}

    // Parts more than `levels` deep are passed over without recursion.
    JsonPart read(std::size_t levels) {
        JsonPart part;
        part.begin = m_at;
        part.kind = kindOf(take());
        const bool isNested = part.kind == JsonPart::Kind::Object || part.kind == JsonPart::Kind::Array;
        if (isNested && levels > 0) {
            readChildren(part, levels - 1);
        } else if (isNested) {
            skipChildren();
        }
        part.end = m_end;
        return part;
    }

private:
    static JsonPart::Kind kindOf(char first) {
        using enum JsonPart::Kind;
        constexpr std::array kKinds{Object, Array, String, Null, Bool, Bool};
        const std::size_t index = std::string_view("{[\"ntf").find(first);
        return index < kKinds.size() ? kKinds.at(index) : Number;
    }

    char here() const { return m_at < m_text.size() ? m_text[m_at] : '}'; }

    // Moves past one token, and gives its first character.
    char take() {
        const char first = here();
        m_end = endOfJsonToken(m_text, m_at);
        m_at = nextJsonToken(m_text, m_end);
        return first;
    }

    void readChildren(JsonPart& part, std::size_t levels) {
        while (here() != '}' && here() != ']') {
            part.children.push_back(part.kind == JsonPart::Kind::Object ? readMember(levels) : read(levels));
            if (here() == ',') {
                take();
            }
        }
        take();
    }

    void skipChildren() {
        for (std::size_t depth = 1; depth > 0;) {
            const char first = take();
            depth += first == '{' || first == '[' ? 1 : 0;
            depth -= first == '}' || first == ']' ? 1 : 0;
        }
    }

    JsonPart readMember(std::size_t levels) {
        const std::size_t nameBegin = m_at;
        take();
        const std::size_t nameEnd = m_end;
        take();  // the colon
        JsonPart part = read(levels);
        part.nameBegin = nameBegin;
        part.nameEnd = nameEnd;
        part.name = decodedString(m_text.substr(nameBegin, nameEnd - nameBegin));
        return part;
    }

    std::string_view m_text;
    std::size_t m_at;       // of the next token
    std::size_t m_end = 0;  // of the last one
};

// The step that a path begins with, "topics" or "[0]", taken off it.
std::string_view takeStep(std::string_view& path) {
    path.remove_prefix(path.starts_with('.') ? 1 : 0);
    const std::size_t end = path.starts_with('[') ? path.find(']') + 1 : path.find_first_of(".[");
    const std::string_view step = path.substr(0, end == 0 ? path.size() : end);
    path.remove_prefix(step.size());
    return step;
}

const JsonPart* childAt(const JsonPart& part, std::string_view step) {
    if (step.starts_with('[')) {
        const auto index = leadingInteger<std::size_t>(step.substr(1)).value_or(part.children.size());
        const bool isElement = part.kind == JsonPart::Kind::Array && index < part.children.size();
        return isElement ? &part.children[index] : nullptr;
    }
    const auto found = std::find_if(part.children.begin(), part.children.end(),
                                    [&](const JsonPart& child) { return equalIgnoringCase(child.name, step); });
    return part.kind == JsonPart::Kind::Object && found != part.children.end() ? &*found : nullptr;
}

}  // namespace

JsonPart readJsonParts(std::string_view json, std::size_t levels) {
    return PartReader(json).read(levels);
}

Result<std::string> withoutComments(std::string_view text) {
    std::string plain(text);
    for (std::size_t at = 0; at < text.size();) {
        const std::string_view two = text.substr(at, 2);
        if (text[at] == '"') {
            at = endOfJsonToken(text, at);
            continue;
        }
        if (two != "//" && two != "/*") {
            ++at;
            continue;
        }
        const std::size_t begin = at;
        const std::size_t found = two == "//" ? text.find('\n', at) : text.find("*/", at + 2);
        if (two == "/*" && found == std::string_view::npos) {
            const TextPlace place = placeOf(text, begin);
            return errorAt(begin, begin + 2, MessageId::JsonSyntax,
                           {"unterminated comment", std::to_string(place.line), std::to_string(place.column)});
        }
        at = two == "//" ? std::min(found, text.size()) : found + 2;
        // Line ends stay, for whoever counts lines.
        std::replace_if(
            plain.begin() + static_cast<std::ptrdiff_t>(begin), plain.begin() + static_cast<std::ptrdiff_t>(at),
            [](char c) { return c != '\n' && c != '\r'; }, ' ');
    }
    return plain;
}

// A comma that follows no value stays, and is a syntax error.
Result<std::string> strictJson(std::string_view text) {
    return withoutComments(text).transform([](std::string json) {
        char previous = ',';
        for (std::size_t at = nextJsonToken(json, 0); at < json.size();) {
            const char current = json[at];
            const std::size_t next = nextJsonToken(json, endOfJsonToken(json, at));
            const bool followsValue = std::string_view("[{,").find(previous) == std::string_view::npos;
            if (current == ',' && followsValue && next < json.size() && (json[next] == ']' || json[next] == '}')) {
                json[at] = ' ';
            }
            previous = current;
            at = next;
        }
        return json;
    });
}

bool isBlankJson(std::string_view text) {
    const auto plain = withoutComments(text);
    return plain && nextJsonToken(*plain, 0) == plain->size();
}

Result<CommentedJson> CommentedJson::parse(std::string text, const Limits& limits) {
    auto plain = strictJson(text);
    if (!plain) {
        return std::unexpected(std::move(plain.error()));
    }
    if (auto value = parseJson(*plain, limits); !value) {
        return std::unexpected(std::move(value.error()));
    }
    CommentedJson json;
    json.m_text = std::move(text);
    json.m_plain = std::move(*plain);
    json.m_root = readJsonParts(json.m_plain, SIZE_MAX);  // parseJson() has bounded the depth
    return json;
}

std::string_view CommentedJson::textOf(const JsonPart& part) const {
    return std::string_view(m_text).substr(part.begin, part.end - part.begin);
}

std::string CommentedJson::stringOf(const JsonPart& part) const {
    return decodedString(textOf(part));
}

const JsonPart& CommentedJson::nearestPart(std::string_view path) const {
    const JsonPart* at = &m_root;
    while (!path.empty()) {
        const JsonPart* next = childAt(*at, takeStep(path));
        if (next == nullptr) {
            break;
        }
        at = next;
    }
    return *at;
}

}  // namespace brokerscope
