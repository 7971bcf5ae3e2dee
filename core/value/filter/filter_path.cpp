#include "core/value/filter/filter_path.h"

#include "core/base/strings/parse_integer.h"
#include "core/value/filter/filter_syntax.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr std::size_t kMostSteps = 64;

bool isNameCharacter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

// Of a name in a record's key or value: all that has no other meaning in a filter.
bool isPayloadNameCharacter(char c) {
    constexpr std::string_view kReserved = ".[]()\"':=<>~!";
    return static_cast<unsigned char>(c) > ' ' && kReserved.find(c) == std::string_view::npos;
}

bool leadsIntoPayload(const FilterPath& path) {
    return path.scope == PathScope::Message && !path.steps.empty() &&
           (path.steps.front().name == "key" || path.steps.front().name == "value");
}

std::string quotedUnlessBare(const std::string& name) {
    if (!name.empty() && std::ranges::all_of(name, isPayloadNameCharacter)) {
        return name;
    }
    std::string text = "\"";
    for (const char c : name) {
        if (c == '"' || c == '\\') {
            text += '\\';
        }
        text += c;
    }
    return text + '"';
}

// Reads steps at a position of the text; every function leaves the position at what it could not take.
class StepReader {
public:
    StepReader(std::string_view text, std::size_t at) : m_text(text), m_at(at) {}

    bool isAtEnd() const { return m_at == m_text.size(); }
    bool is(char c) const { return !isAtEnd() && m_text[m_at] == c; }
    void skip() { ++m_at; }
    std::unexpected<Error> wanted(std::string_view what) const { return expectedAt(m_text, m_at, what); }

    Result<PathStep> name(bool isInPayload) {
        if (isInPayload && (is('"') || is('\''))) {
            return quotedName();
        }
        const auto isOfName = isInPayload ? isPayloadNameCharacter : isNameCharacter;
        const std::size_t begin = m_at;
        while (!isAtEnd() && isOfName(m_text[m_at])) {
            ++m_at;
        }
        if (m_at == begin) {
            return wanted("a field name");
        }
        return PathStep{std::string(m_text.substr(begin, m_at - begin)), PathStep::kAny, false};
    }

    Result<PathStep> element() {
        skip();
        PathStep step{{}, PathStep::kAny, true};
        if (!is(']')) {
            std::string_view rest = m_text.substr(m_at);
            const auto index = takeInteger<decltype(step.element)>(rest);
            if (!index || is('-')) {
                return wanted("an array index or ]");
            }
            step.element = *index;
            m_at = m_text.size() - rest.size();
        }
        if (!is(']')) {
            return wanted("]");
        }
        skip();
        return step;
    }

private:
    Result<PathStep> quotedName() {
        const char quote = m_text[m_at++];
        PathStep step{{}, PathStep::kAny, false};
        while (!is(quote)) {
            if (is('\\')) {
                skip();
            }
            if (isAtEnd()) {
                return wanted("a closing quote");
            }
            step.name += m_text[m_at++];
        }
        skip();
        return step;
    }

    std::string_view m_text;
    std::size_t m_at;
};

}  // namespace

std::string_view scopePrefix(PathScope scope) {
    switch (scope) {
        case PathScope::Message:
            return "";
        case PathScope::Request:
            return "request.";
        case PathScope::Response:
            return "response.";
        case PathScope::Header:
            break;
    }
    return "header.";
}

Result<FilterPath> FilterPath::parse(std::string_view text) {
    FilterPath path;
    std::size_t begin = 0;
    for (const PathScope scope : kPathScopes) {
        if (text.starts_with(scopePrefix(scope))) {
            path.scope = scope;
            begin = scopePrefix(scope).size();
        }
    }
    StepReader reader(text, begin);
    bool wantsName = true;
    while (wantsName || !reader.isAtEnd()) {
        if (!wantsName && !reader.is('.') && !reader.is('[')) {
            return reader.wanted("a dot or [ after the field name");
        }
        if (path.steps.size() == kMostSteps) {
            return reader.wanted("at most 64 path segments");
        }
        if (reader.is('.') && !wantsName) {
            reader.skip();
            wantsName = true;
            continue;
        }
        auto step = wantsName ? reader.name(leadsIntoPayload(path)) : reader.element();
        if (!step) {
            return std::unexpected(std::move(step.error()));
        }
        path.steps.push_back(std::move(*step));
        wantsName = false;
    }
    return path;
}

std::string FilterPath::toString() const {
    std::string text(scopePrefix(scope));
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const PathStep& step = steps[i];
        if (step.isElement) {
            text += step.element == PathStep::kAny ? "[]" : '[' + std::to_string(step.element) + ']';
        } else {
            text += (i == 0 ? "" : ".") + quotedUnlessBare(step.name);
        }
    }
    return text;
}

std::string FilterPath::schemaPath() const {
    FilterPath any{PathScope::Message, steps};
    for (PathStep& step : any.steps) {
        step.element = PathStep::kAny;
    }
    return any.toString();
}

}  // namespace brokerscope
