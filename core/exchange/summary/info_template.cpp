#include "core/exchange/summary/info_template.h"

#include "core/base/saturated.h"
#include "core/base/strings/text_template.h"
#include "core/base/strings/utc_time.h"
#include "core/base/strings/utf8.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/message_entities.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <fmt/format.h>
#include <limits>

namespace brokerscope {
namespace {

constexpr std::string_view kInfoRelations = "=!<>";

// Empty for a secret, and for what is neither a number nor a string.
std::string infoText(const NodeRef& node) {
    if (node.kind() == NodeKind::String) {
        return isHidden(node) ? std::string() : node.text();
    }
    if (node.kind() != NodeKind::Scalar) {
        return {};
    }
    if (node.field() != nullptr && node.field()->type == FieldType::Float64) {
        return fmt::format("{}", std::bit_cast<double>(node.node().integer));
    }
    return std::to_string(node.node().integer);
}

// The values at a path through arrays. Structures with an error code have none.
struct InfoValues {
    // `filter` applies to the structures that `node` is or holds.
    void collect(const NodeRef& node, std::string_view path, std::string_view filter = {}) {
        if (!node.isValid() || node.isNull() || node.isUnread()) {
            return;
        }
        if (node.kind() == NodeKind::Array) {
            isFound = isFound || path.empty();
            for (std::size_t at = 0; at < node.childCount(); ++at) {
                collect(node.child(at), path, filter);
            }
            return;
        }
        if (node.kind() == NodeKind::Struct && (integerField(node, "errorCode", 0) != 0 || !passes(node, filter))) {
            return;
        }
        if (path.empty()) {
            add(node);
            return;
        }
        const std::string_view step = path.substr(0, path.find('.'));
        const std::string_view name = step.substr(0, step.find('['));
        collect(node.findField(name).value_or(NodeRef()), path.substr(std::min(step.size() + 1, path.size())),
                step.substr(name.size()));
    }

    // `filter` is empty, or "[FIELD=x]" with any relation.
    static bool passes(const NodeRef& structure, std::string_view filter) {
        const std::size_t mark = filter.find_first_of(kInfoRelations);
        if (mark == std::string_view::npos) {
            return true;
        }
        InfoValues values;
        values.collect(structure, filter.substr(1, mark - 1));
        return values.isFound && values.holds(filter[mark], filter.substr(mark + 1, filter.size() - mark - 2));
    }

    void add(const NodeRef& node) {
        isFound = true;
        if (node.kind() == NodeKind::Bytes && node.content().empty()) {
            return;
        }
        count +=
            node.kind() == NodeKind::Records ? static_cast<std::size_t>(recordSetExtent(node.content()).records) : 1;
        if (first.size() < kMaxInfoItems) {
            first.push_back(node);
        }
        if (node.kind() == NodeKind::Scalar) {
            const std::int64_t number = node.node().integer;
            min = std::min(min, number);
            max = std::max(max, number);
            sum = saturatedSum(sum, number);
        }
    }

    std::vector<std::string> texts(std::string (*text)(const NodeRef&) = infoText) const {
        std::vector<std::string> all;
        std::ranges::transform(first, std::back_inserter(all), text);
        return all;
    }

    // An empty `literal` stands for no values.
    bool holds(char relation, std::string_view literal) const {
        if (relation == '>' || relation == '<') {
            std::int64_t limit = 0;
            std::from_chars(literal.data(), literal.data() + literal.size(), limit);
            return relation == '>' ? max > limit : min < limit;
        }
        const bool isEqual = literal.empty() ? count == 0 : first.size() == 1 && infoText(first.front()) == literal;
        return isEqual == (relation == '=');
    }

    bool holds(char relation, const InfoValues& other) const {
        if (relation == '>' || relation == '<') {
            return other.hasNumbers() && (relation == '>' ? max > other.max : min < other.min);
        }
        return (!first.empty() && texts() == other.texts()) == (relation == '=');
    }

    bool hasNumbers() const { return min <= max; }

    std::vector<NodeRef> first;  // up to kMaxInfoItems
    std::size_t count = 0;
    std::int64_t min = std::numeric_limits<std::int64_t>::max();
    std::int64_t max = std::numeric_limits<std::int64_t>::min();
    std::int64_t sum = 0;
    bool isFound = false;
};

InfoValues infoValuesAt(std::string_view path, const InfoScope& scope) {
    const std::string_view root = path.substr(0, path.find('.'));
    InfoValues values;
    values.collect(scope.root(root), path.substr(std::min(root.size() + 1, path.size())));
    return values;
}

std::string infoEnumName(const NodeRef& node) {
    const FieldMeaning* meaning = node.field() != nullptr ? node.field()->spec->meaning : nullptr;
    if (meaning != nullptr && node.kind() == NodeKind::Scalar && !node.tree().layouts.empty()) {
        if (const std::string* label = meaning->label(node.node().integer, node.tree().layouts.back()->version)) {
            return *label;
        }
    }
    return infoText(node);
}

std::string infoTime(const NodeRef& node) {
    return node.kind() == NodeKind::Scalar ? utcTime(node.node().integer) : std::string();
}

// "retention.ms=1000"; the key alone if the value is null or secret.
std::string infoPair(const NodeRef& element) {
    const FieldLayout* array = element.elementIndex() >= 0 ? element.parent().field() : nullptr;
    if (array == nullptr || array->structure == nullptr) {
        return {};
    }
    const StructRule& rule = ruleOfStruct(*array->structure->spec);
    const auto textOf = [&element](const std::string& name) {
        const auto field = element.findField(name);
        return field && !field->isNull() ? infoText(*field) : std::string();
    };
    std::string text;
    for (const std::string& key : rule.key) {
        addInfoPart(text, " ", textOf(key));
    }
    addInfoPart(text, "=", textOf(rule.value));
    return text;
}

std::string infoSize(std::int64_t bytes) {
    constexpr double kUnitStep = 1000;
    constexpr std::array kUnits{"B", "kB", "MB", "GB", "TB", "PB"};
    auto size = static_cast<double>(bytes);
    std::size_t unit = 0;
    for (; size >= kUnitStep && unit + 1 < kUnits.size(); ++unit) {
        size /= kUnitStep;
    }
    return fmt::format("{:.{}f} {}", size, unit == 0 ? 0 : 1, kUnits.at(unit));
}

std::string infoNumber(std::int64_t number, std::string_view noun) {
    if (noun.empty()) {
        return std::to_string(number);
    }
    return fmt::format("{} {}{}", number, noun, number == 1 ? "" : "s");
}

// Empty: there is no value. Negative numbers are Kafka's sentinels, which only have a name.
std::string infoValue(const InfoValues& values, std::string_view function, std::string_view noun) {
    if (function == "name") {
        return infoList(values.texts(infoEnumName), values.count);
    }
    if (!values.isFound || values.min < 0) {
        return {};
    }
    const auto count = static_cast<std::int64_t>(values.count);
    if (function.empty()) {
        return noun.empty() ? infoList(values.texts(), values.count) : infoNumber(count, noun);
    }
    if (function == "count") {
        return count > 0 ? infoNumber(count, noun) : std::string();
    }
    if (function == "time" || function == "pair") {
        return infoList(values.texts(function == "time" ? infoTime : infoPair), values.count);
    }
    if (!values.hasNumbers()) {
        return {};
    }
    if (function == "size") {
        return infoSize(values.sum);
    }
    if (function == "sum") {
        return infoNumber(values.sum, noun);
    }
    return infoNumber(function == "min" ? values.min : values.max - values.min, noun);
}

std::optional<std::string> infoPlaceholder(std::string_view name, const InfoScope& scope) {
    const auto unlessEmpty = [](const std::string& text) { return text.empty() ? std::nullopt : std::optional(text); };
    if (name == "ok" || name == "notOk") {
        return scope.isOk == (name == "ok") ? std::optional<std::string>("") : std::nullopt;
    }
    if (name.find_first_of(".=!") == std::string_view::npos) {
        return unlessEmpty(scope.derived(name));
    }
    const std::size_t lastFilter = name.rfind(']');
    const std::size_t pathEnd = name.find_first_of("|:=!<>", lastFilter == std::string_view::npos ? 0 : lastFilter);
    const InfoValues values = infoValuesAt(name.substr(0, pathEnd), scope);
    const std::string_view rest = name.substr(std::min(pathEnd, name.size()));
    if (rest.find_first_of(kInfoRelations) == 0) {
        const std::string_view operand = rest.substr(1);
        const bool isPath = operand.find('.') != std::string_view::npos;
        const bool holds =
            isPath ? values.holds(rest.front(), infoValuesAt(operand, scope)) : values.holds(rest.front(), operand);
        return holds ? std::optional<std::string>("") : std::nullopt;
    }
    const std::size_t colon = std::min(rest.find(':'), rest.size());
    const std::string_view function = rest.starts_with('|') ? rest.substr(1, colon - 1) : std::string_view();
    return unlessEmpty(infoValue(values, function, rest.substr(std::min(colon + 1, rest.size()))));
}

}  // namespace

void appendInfoTemplate(std::string& text, std::string_view part, const InfoScope& scope) {
    const std::string_view separator = part.starts_with(' ') || part.starts_with(':') ? "" : ", ";
    const auto lookUp = [&scope](std::string_view name) { return infoPlaceholder(name, scope); };
    addInfoPart(text, separator, fillTemplate(part, lookUp).value_or(""));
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
