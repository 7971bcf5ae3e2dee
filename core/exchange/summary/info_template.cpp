#include "core/exchange/summary/info_template.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/text_template.h"
#include "core/base/strings/utc_time.h"
#include "core/base/strings/utf8.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/schema/overlays/struct_rules.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

InfoValues infoValuesAt(std::string_view path, const InfoScope& scope) {
    if (scope.collected != nullptr) {
        return scope.collected->at(path);
    }
    InfoPaths paths;
    paths.add(path);
    paths.collect(scope.root);
    return paths.at(path);
}

// The parts of a placeholder that names values.
struct InfoPlaceholder {
    explicit InfoPlaceholder(std::string_view name) {
        const std::size_t lastFilter = name.rfind(']');
        path = name.substr(0, name.find_first_of("|:=!<>", lastFilter == std::string_view::npos ? 0 : lastFilter));
        rest = name.substr(path.size());
    }

    static bool hasPath(std::string_view name) { return name.find_first_of(".=!") != std::string_view::npos; }
    bool isCondition() const { return rest.find_first_of(kInfoRelations) == 0; }
    std::string_view operand() const { return rest.substr(1); }  // of a condition
    bool comparesPaths() const { return isCondition() && rest.find('.') != std::string_view::npos; }

    std::string_view path;
    std::string_view rest;
};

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
    return counted(number, noun);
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
    if (!InfoPlaceholder::hasPath(name)) {
        return unlessEmpty(scope.derived(name));
    }
    const InfoPlaceholder placeholder(name);
    const InfoValues values = infoValuesAt(placeholder.path, scope);
    const std::string_view rest = placeholder.rest;
    if (placeholder.isCondition()) {
        const bool holds = placeholder.comparesPaths()
                               ? values.holds(rest.front(), infoValuesAt(placeholder.operand(), scope))
                               : values.holds(rest.front(), placeholder.operand());
        return holds ? std::optional<std::string>("") : std::nullopt;
    }
    const std::size_t colon = std::min(rest.find(':'), rest.size());
    const std::string_view function = rest.starts_with('|') ? rest.substr(1, colon - 1) : std::string_view();
    return unlessEmpty(infoValue(values, function, rest.substr(std::min(colon + 1, rest.size()))));
}

}  // namespace

void addInfoPaths(InfoPaths& paths, std::string_view part) {
    fillTemplate(part, [&paths](std::string_view name) {
        if (InfoPlaceholder::hasPath(name)) {
            const InfoPlaceholder placeholder(name);
            paths.add(placeholder.path);
            if (placeholder.comparesPaths()) {
                paths.add(placeholder.operand());
            }
        }
        return std::optional<std::string>("");
    });
}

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
    return displayUtf8(asBytes(leadingCharacters(line, kMaxBytes))) + (line.size() > kMaxBytes ? "…" : "");
}

}  // namespace brokerscope
