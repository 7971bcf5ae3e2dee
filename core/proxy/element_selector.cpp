#include "core/proxy/element_selector.h"

#include "core/records/batch_iterator.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/json_reader_document.h"

#include <algorithm>

namespace brokerscope {
namespace {

// Removes the text before the first of `ends` that is outside double quotes, and returns it.
std::string_view takeBefore(std::string_view& text, std::string_view ends) {
    std::size_t size = 0;
    for (bool isQuoted = false; size < text.size() && (isQuoted || !ends.contains(text[size])); ++size) {
        if (text[size] == '"') {
            isQuoted = !isQuoted;
        } else if (isQuoted && text[size] == '\\') {
            ++size;
        }
    }
    const std::string_view taken = text.substr(0, size);
    text.remove_prefix(taken.size());
    return taken;
}

bool takeSeparator(std::string_view& text, char separator) {
    if (!text.starts_with(separator)) {
        return false;
    }
    text.remove_prefix(1);
    return true;
}

std::optional<ElementSelector::Test> readElementTest(std::string_view text) {
    std::string_view field = takeBefore(text, ":");
    if (field.empty() || !takeSeparator(text, ':') || text.empty()) {
        return std::nullopt;
    }
    const bool isOfBaseOffset = field.ends_with(ElementSelector::kBaseOffset);
    if (isOfBaseOffset) {
        field.remove_suffix(ElementSelector::kBaseOffset.size());
    }
    ElementSelector::Test test{std::string(field), std::string(text), isOfBaseOffset};
    if (text.starts_with('"')) {
        const auto json = parseJson(text, {});
        if (!json) {
            return std::nullopt;
        }
        test.value = *json->as<std::string>();
    }
    return test;
}

// Appends its position, if it has one, to `plain`.
std::optional<ElementSelector> readSelector(std::string_view text, std::string& plain) {
    ElementSelector selector{std::string(text), {}};
    if (selector.appends()) {
        return selector;
    }
    if (std::string_view rest = text; !takeBefore(rest, ",").contains(':')) {
        plain += takeBefore(text, ",");
        if (!takeSeparator(text, ',')) {
            return selector;
        }
    }
    do {
        std::vector<ElementSelector::Test>& term = selector.terms.emplace_back();
        do {
            auto test = readElementTest(takeBefore(text, ",|"));
            if (!test) {
                return std::nullopt;
            }
            term.push_back(std::move(*test));
        } while (takeSeparator(text, '|'));
    } while (takeSeparator(text, ','));
    return selector;
}

const FieldSpec* testedField(const StructSpec& structure, const ElementSelector::Test& test) {
    const FieldSpec* field = structure.find(test.field);
    if (field == nullptr || field->isArray || test.isOfBaseOffset != (field->type == FieldType::Records)) {
        return nullptr;
    }
    return field;
}

bool hasTestedValue(const DraftValue& value, const ElementSelector::Test& test) {
    if (test.isOfBaseOffset) {
        if (const auto* records = std::get_if<ByteBuffer>(&value)) {
            if (const auto offset = baseOffsetOf(*records)) {
                return test.value == std::to_string(*offset);
            }
        }
        return test.value == "null";
    }
    if (const auto* number = std::get_if<std::int64_t>(&value)) {
        return test.value == std::to_string(*number);
    }
    if (const auto* id = std::get_if<Uuid>(&value)) {
        return test.value == id->toString();
    }
    const auto* text = std::get_if<DraftText>(&value);
    return text != nullptr && test.value == text->bytes;
}

bool passesTest(const DraftStruct& element, const ElementSelector::Test& test, int version) {
    const FieldSpec* field = testedField(*element.spec, test);
    if (field == nullptr || !field->versions.contains(version)) {
        return false;
    }
    const DraftValue& value = element.fields[field->index];
    if (std::holds_alternative<std::monostate>(value)) {
        return hasTestedValue(defaultValue(*field), test);
    }
    return hasTestedValue(value, test);
}

}  // namespace

bool ElementSelector::fits(const StructSpec* structure) const {
    const auto hasField = [structure](const Test& test) {
        return structure != nullptr && testedField(*structure, test) != nullptr;
    };
    return std::ranges::all_of(terms, [&](const auto& term) { return std::ranges::any_of(term, hasField); });
}

bool ElementSelector::matches(const DraftValue& element, int version) const {
    const auto holds = [structure = structIn(element), version](const Test& test) {
        return structure != nullptr && passesTest(*structure, test, version);
    };
    return std::ranges::all_of(terms, [&](const auto& term) { return std::ranges::any_of(term, holds); });
}

Result<SelectorPath> splitSelectors(std::string_view path) {
    SelectorPath split;
    split.plain = takeBefore(path, "[");
    while (takeSeparator(path, '[')) {
        split.plain += '[';
        auto selector = readSelector(takeBefore(path, "]"), split.plain);
        if (!selector || path.empty() || (selector->appends() && path != "]")) {
            return failure(MessageId::Other, {"expected [N], [FIELD:VALUE] or [], or [+] at the end of the path"});
        }
        split.selectors.push_back(std::move(*selector));
        split.plain += takeBefore(path, "[");
    }
    return split;
}

std::optional<std::int64_t> baseOffsetOf(ByteView records) {
    BatchEntry first;
    if (!BatchIterator(records).next(first) || (first.kind != EntryKind::Batch && first.kind != EntryKind::Message)) {
        return std::nullopt;
    }
    return first.offset;
}

}  // namespace brokerscope
