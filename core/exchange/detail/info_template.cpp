#include "core/exchange/detail/info_template.h"

#include "core/base/utf8.h"
#include "core/exchange/detail/message_entities.h"
#include "core/topology/node_values.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// The values at a path through arrays. Structures with an error code have none.
struct InfoValues {
    void collect(const NodeRef& node, std::string_view path) {
        if (!node.isValid() || node.isNull() || node.isUnread()) {
            return;
        }
        if (node.kind() == NodeKind::Array) {
            isFound = isFound || path.empty();
            for (std::size_t at = 0; at < node.childCount(); ++at) {
                collect(node.child(at), path);
            }
        } else if (node.kind() != NodeKind::Struct || integerField(node, "errorCode", 0) == 0) {
            const std::size_t dot = std::min(path.find('.'), path.size());
            path.empty() ? add(node)
                         : collect(node.findField(path.substr(0, dot)).value_or(NodeRef()),
                                   path.substr(std::min(dot + 1, path.size())));
        }
    }

    void add(const NodeRef& node) {
        isFound = true;
        count +=
            node.kind() == NodeKind::Records ? static_cast<std::size_t>(recordSetExtent(node.content()).records) : 1;
        if (texts.size() < kMaxInfoItems &&
            (node.kind() == NodeKind::Scalar || (node.kind() == NodeKind::String && !isHidden(node)))) {
            texts.push_back(node.kind() == NodeKind::Scalar ? std::to_string(node.node().integer) : node.text());
            isSentinel = isSentinel || (node.kind() == NodeKind::Scalar && node.node().integer < 0);
        }
    }

    std::vector<std::string> texts;
    std::size_t count = 0;
    bool isFound = false;
    bool isSentinel = false;
};

InfoValues infoValuesAt(std::string_view path, const InfoScope& scope) {
    const std::size_t dot = path.find('.');
    InfoValues values;
    values.collect(scope.root(path.substr(0, dot)), path.substr(dot + 1));
    return values;
}

// `expected` is a literal or another path; empty stands for no values.
bool infoValuesEqual(const InfoValues& values, std::string_view expected, const InfoScope& scope) {
    if (expected.empty()) {
        return values.count == 0;
    }
    const bool isPath = expected.find('.') != std::string_view::npos;
    return !values.texts.empty() &&
           values.texts == (isPath ? infoValuesAt(expected, scope).texts : std::vector{std::string(expected)});
}

std::optional<std::string> infoPlaceholder(std::string_view name, const InfoScope& scope) {
    const auto unlessEmpty = [](const std::string& text) { return text.empty() ? std::nullopt : std::optional(text); };
    if (name.find('.') == std::string_view::npos) {
        return unlessEmpty(scope.derived(name));
    }
    const std::size_t mark = std::min(name.find_first_of(":=!"), name.size());
    const std::string_view argument = name.substr(std::min(mark + 1, name.size()));
    const InfoValues values = infoValuesAt(name.substr(0, mark), scope);
    if (mark < name.size() && name[mark] != ':') {
        const bool holds = infoValuesEqual(values, argument, scope) == (name[mark] == '=');
        return holds ? std::optional<std::string>("") : std::nullopt;
    }
    if (!values.isFound || values.isSentinel) {
        return std::nullopt;
    }
    return unlessEmpty(argument.empty() ? infoList(values.texts, values.count)
                                        : fmt::format("{} {}{}", values.count, argument, values.count == 1 ? "" : "s"));
}

}  // namespace

void appendInfoTemplate(std::string& text, std::string_view part, const InfoScope& scope) {
    const std::string_view separator = part.starts_with(' ') ? "" : ", ";
    std::string filled;
    for (std::size_t open = 0; (open = part.find('{')) != std::string_view::npos;) {
        const std::string_view name = part.substr(open + 1, part.find('}') - open - 1);
        const auto value = infoPlaceholder(name, scope);
        if (!value) {
            return;
        }
        filled.append(part.substr(0, open)).append(*value);
        part.remove_prefix(open + name.size() + 2);
    }
    addInfoPart(text, separator, filled.append(part));
}

void addInfoPart(std::string& text, std::string_view separator, const std::string& part) {
    if (!part.empty()) {
        text.append(text.empty() ? "" : separator).append(part);
    }
}

std::string infoList(const std::vector<std::string>& items, std::size_t total, bool isComplete,
                     std::string_view separator) {
    std::string text;
    for (std::size_t at = 0; at < std::min(items.size(), kMaxInfoItems); ++at) {
        addInfoPart(text, separator, items[at]);
    }
    return text.empty()            ? text
           : !isComplete           ? text + " and more"
           : total > kMaxInfoItems ? fmt::format("{} and {} more", text, total - kMaxInfoItems)
                                   : text;
}

std::string boundedInfo(std::string_view line) {
    constexpr std::size_t kMaxBytes = 1000;
    return displayUtf8(asBytes(line.substr(0, kMaxBytes))) + (line.size() > kMaxBytes ? "…" : "");
}

}  // namespace brokerscope
