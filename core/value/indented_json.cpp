#include "core/value/indented_json.h"

#include <algorithm>
#include <cstddef>

namespace brokerscope {
namespace {

bool isJsonSpace(char c) {
    return c == ' ' || c == '\n' || c == '\r' || c == '\t';
}

bool isOfJsonLiteral(char c) {
    return !isJsonSpace(c) && c != ',' && c != ':' && c != '"' && c != '[' && c != ']' && c != '{' && c != '}';
}

}  // namespace

std::size_t nextJsonToken(std::string_view json, std::size_t at) {
    while (at < json.size() && isJsonSpace(json[at])) {
        ++at;
    }
    return at;
}

std::size_t endOfJsonToken(std::string_view json, std::size_t at) {
    if (at < json.size() && json[at] == '"') {
        for (++at; at < json.size() && json[at] != '"'; ++at) {
            at += json[at] == '\\' ? 1 : 0;
        }
    } else {
        while (at + 1 < json.size() && isOfJsonLiteral(json[at]) && isOfJsonLiteral(json[at + 1])) {
            ++at;
        }
    }
    return std::min(at + 1, json.size());
}

std::string indentedJson(std::string_view json, int indent) {
    std::string out;
    std::size_t depth = 0;
    const auto breakLine = [&] {
        out += '\n';
        out.append(depth * static_cast<std::size_t>(indent), ' ');
    };
    for (std::size_t at = nextJsonToken(json, 0); at < json.size(); at = nextJsonToken(json, at)) {
        const char c = json[at];
        const std::string_view token = json.substr(at, endOfJsonToken(json, at) - at);
        at += token.size();
        const std::size_t next = nextJsonToken(json, at);
        const bool isEmpty = next < json.size() && (json[next] == '}' || json[next] == ']');
        if (c == '}' || c == ']') {
            depth -= depth > 0 ? 1 : 0;
            breakLine();
        }
        out += token;
        if ((c == '{' || c == '[') && isEmpty) {
            out += json[next];
            at = next + 1;
        } else if (c == '{' || c == '[') {
            ++depth;
            breakLine();
        } else if (c == ',') {
            breakLine();
        } else if (c == ':') {
            out += ' ';
        }
    }
    return out;
}

std::string compactJson(std::string_view json) {
    std::string out;
    for (std::size_t at = nextJsonToken(json, 0); at < json.size(); at = nextJsonToken(json, at)) {
        const std::size_t end = endOfJsonToken(json, at);
        out += json.substr(at, end - at);
        at = end;
    }
    return out;
}

}  // namespace brokerscope
