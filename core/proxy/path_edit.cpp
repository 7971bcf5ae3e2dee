#include "core/proxy/path_edit.h"
#include "core/value/filter/filter_literal.h"

#include "core/codec/encoder.h"
#include "core/records/writing/record_json.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/json_text.h"
#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using EditSteps = std::span<const PathStep>;

using EditSelectors = std::span<const ElementSelector>;

// That of the next element step.
const ElementSelector& takeSelector(EditSelectors& selectors) {
    static const ElementSelector kAnyElement;
    if (selectors.empty()) {
        return kAnyElement;
    }
    return std::exchange(selectors, selectors.subspan(1)).front();
}

// Null: the path names none. It may go on with _unknownTags, _overrides or _trailing, which `isSpecial` reports.
const FieldSpec* editedField(const MessageSpec& spec, const PathEdit& edit, bool& isSpecial) {
    const StructSpec* structure = &spec.root;
    const FieldSpec* field = nullptr;
    EditSelectors selectors = edit.selectors;
    bool isArray = false;
    for (const PathStep& step : edit.path.steps) {
        if (step.isElement != std::exchange(isArray, false)) {
            return nullptr;
        }
        if (step.isElement) {
            if (!takeSelector(selectors).fits(structure)) {
                return nullptr;
            }
            continue;
        }
        isSpecial = structure != nullptr && step.name.starts_with('_');
        field = structure != nullptr ? structure->find(step.name) : nullptr;
        if (field == nullptr) {
            return nullptr;
        }
        structure = field->structure;
        isArray = field->isArray;
    }
    return field;
}

// A body that has only the value, with one element in each array on its path.
Result<DraftWithRemarks> editTemplate(const std::shared_ptr<const MessageSpec>& spec, const PathEdit& edit) {
    const EditSteps steps = edit.path.steps;
    const bool isBareTag =
        steps.size() > 2 && steps.back().name == "tag" && steps[steps.size() - 3].name == "_unknownTags";
    std::optional<Error> first;
    for (std::string json : edit.values) {
        json += isBareTag ? R"(,"hex":"00")" : "";
        std::for_each(steps.rbegin(), steps.rend(), [&json](const PathStep& step) {
            json = step.isElement ? '[' + json + ']' : fmt::format(R"({{"{}":{}}})", step.name, json);
        });
        auto body = bodyFromJson(spec, json);
        if (body) {
            return body;
        }
        first = first.value_or(body.error());
    }
    return first ? Result<DraftWithRemarks>(std::unexpected(*first))
                 : DraftWithRemarks{ValueDraft::fromDefaults(spec), {}};
}

// Copies the end of a template's path into a message, or removes it if there is no template.
class PathEditor {
public:
    explicit PathEditor(const MessageLayout& layout) : m_layout(layout) {}

    bool editStruct(DraftStruct& target, const DraftStruct* source, EditSteps steps, EditSelectors selectors) {
        const FieldSpec* field = target.spec->find(steps.front().name);
        if (field != nullptr ? !field->versions.contains(m_layout.version)
                             : !source->unknownTags.empty() && !m_layout.flexible) {
            missing = steps.front().name;
            return false;
        }
        if (field != nullptr) {
            // A tagged field is written even if it gets its default.
            if (field->taggedVersions.contains(m_layout.version) && source != nullptr) {
                setOverride(target, {field->index, FieldOverride{{}, {}, {}, true}});
            }
            return editValue(target.fields[field->index], source != nullptr ? &source->fields[field->index] : nullptr,
                             *field, steps.subspan(1), selectors);
        }
        std::ranges::copy(source->unknownTags, std::back_inserter(target.unknownTags));
        std::ranges::for_each(source->overrides, [&target](const auto& one) { setOverride(target, one); });
        return true;
    }

    std::string missing;

private:
    static void setOverride(DraftStruct& target, const std::pair<std::uint32_t, FieldOverride>& added) {
        std::erase_if(target.overrides, [&added](const auto& one) { return one.first == added.first; });
        target.overrides.push_back(added);
    }

    bool editValue(DraftValue& target, const DraftValue* source, const FieldSpec& field, EditSteps steps,
                   EditSelectors selectors) {
        using Struct = std::unique_ptr<DraftStruct>;
        if (steps.empty()) {
            target = cloneValue(*source);
            return true;
        }
        if (steps.front().isElement) {
            return editArray(target, source, field, steps, selectors);
        }
        if (!std::holds_alternative<Struct>(target)) {
            if (source == nullptr || (std::holds_alternative<DraftNull>(target) && !field.tag)) {
                return false;
            }
            target = std::make_unique<DraftStruct>(makeStruct(*field.structure));
        }
        return editStruct(*std::get<Struct>(target), source != nullptr ? std::get<Struct>(*source).get() : nullptr,
                          steps, selectors);
    }

    bool editArray(DraftValue& target, const DraftValue* source, const FieldSpec& field, EditSteps steps,
                   EditSelectors selectors) {
        const PathStep& step = steps.front();
        const ElementSelector& selector = takeSelector(selectors);
        const DraftValue* value = source != nullptr ? arrayIn(*source)->elements.data() : nullptr;
        const bool mayAppend = value != nullptr && steps.size() == 1 && selector.terms.empty();
        if (arrayIn(target) == nullptr) {
            if (!mayAppend || (step.element != 0 && !selector.appends())) {
                return false;
            }
            target = std::make_unique<DraftArray>();
        }
        std::vector<DraftValue>& elements = arrayIn(target)->elements;
        if (mayAppend && (step.element == std::ssize(elements) || selector.appends())) {
            elements.push_back(cloneValue(*value));
            return true;
        }
        std::int64_t index = 0;
        const auto isSelected = [&](const DraftValue& element) {
            return step.accepts(index++) && selector.matches(element, m_layout.version);
        };
        bool isChanged = false;
        if (value == nullptr && steps.size() == 1) {
            isChanged = std::erase_if(elements, isSelected) > 0;
        } else {
            for (DraftValue& element : elements) {
                isChanged |= isSelected(element) && editValue(element, value, field, steps.subspan(1), selectors);
            }
        }
        if (!isChanged && missing.empty() && !selector.terms.empty()) {
            missing = fmt::format("{}[{}]", field.jsonName, selector.text);
        }
        return isChanged;
    }

    const MessageLayout& m_layout;
};

// A rule may give an error code by its name.
PathEdit withErrorCode(PathEdit edit, const FieldSpec* field) {
    if (field != nullptr && !edit.values.empty() &&
        (field->jsonName == "errorCode" || field->jsonName.ends_with("ErrorCode"))) {
        std::string name = edit.values.front();
        std::erase(name, '"');
        const auto named = literalFor(FilterLiteral::make(name, false), FilterKind::ErrorCode, field->jsonName,
                                      &SchemaRegistry::embedded());
        if (const auto code = named ? named->integer : std::nullopt) {
            edit.values.push_back(std::to_string(*code));
        }
    }
    return edit;
}

// Errors: UnknownField if the message lacks the path; Other if its field does not take the edit.
Result<DraftWithRemarks> checkedTemplate(const std::shared_ptr<const MessageSpec>& spec, const PathEdit& edit) {
    bool isSpecial = false;
    const FieldSpec* field = editedField(*spec, edit, isSpecial);
    if (field == nullptr && (!isSpecial || edit.values.empty())) {
        return failure(MessageId::UnknownField);
    }
    const bool isElement = edit.path.steps.back().isElement;
    if (edit.values.empty() && !isElement) {
        return failure(MessageId::Other, {"remove needs array elements, such as topics[] or topics[1]"});
    }
    if (edit.values.empty() && !edit.selectors.empty() && edit.selectors.back().appends()) {
        return failure(MessageId::Other, {"[+] appends an element, so it needs set with a value"});
    }
    auto body = editTemplate(spec, withErrorCode(edit, field));
    const std::string value = edit.values.empty() ? "" : edit.values.front();
    if (body && (value != "null" || field == nullptr || (!isElement && !field->nullableVersions.isEmpty()))) {
        return body;
    }
    if (field == nullptr || value.starts_with('[') || value.starts_with('{')) {
        return failure(MessageId::Other, {body.error().text()});
    }
    return failure(MessageId::Other,
                   {fmt::format("{} cannot be set to {}: its type is {}{}", field->jsonName, value,
                                field->isArray && !isElement ? "[]" : "", fieldTypeName(field->type))});
}

}  // namespace

std::vector<std::string> jsonOfLiteral(const FilterLiteral& literal) {
    std::vector<std::string> values;
    appendJsonString(values.emplace_back(), literal.text);
    const bool isWord = literal.text.find_first_of("\",{}[]") == std::string::npos;
    if (isWord && (!literal.isQuoted || literal.text != "null")) {
        values.insert(literal.isQuoted ? values.end() : values.begin(), literal.text);
    }
    if (literal.integer) {
        values.push_back(std::to_string(*literal.integer));
    }
    return values;
}

Result<FrameBytes> applyPathEdit(const ValueTree& frame, const PathEdit& edit) {
    auto draft = frame.hasErrors() ? std::nullopt : frameDraftFromTree(frame);
    if (!draft) {
        return failure(MessageId::Other, {"the message does not decode"});
    }
    const MessageLayout& layout = *frame.layouts.back();
    const auto source = checkedTemplate(layout.spec, edit);
    if (!source && source.error().id != MessageId::UnknownField) {
        return std::unexpected(source.error());
    }
    PathEditor editor(layout);
    if (!source || !editor.editStruct(draft->body.root, edit.values.empty() ? nullptr : &source->draft.root,
                                      edit.path.steps, edit.selectors)) {
        return failure(MessageId::Other,
                       {fmt::format("this {} v{} has no {}", layout.spec->name, layout.version,
                                    source && !editor.missing.empty()
                                        ? editor.missing
                                        : (source ? "such element in " : "") + edit.path.schemaPath())});
    }
    draft->body.trailing = source->draft.trailing;
    return encodeFrame(frame.layouts.front(), draft->header, frame.layouts.back(), draft->body)->bytes;
}

std::optional<std::string> whyInvalidEdit(const SchemaRegistry& registry, const PathEdit& edit) {
    std::string why = "no message has a field at this path";
    for (const ApiInfo& api : registry.apis()) {
        const auto body = registry.spec(api.name + (edit.path.scope == PathScope::Request ? "Request" : "Response"))
                              .and_then([&edit](const auto& spec) { return checkedTemplate(spec, edit); });
        if (body) {
            return std::nullopt;
        }
        if (body.error().id == MessageId::Other) {
            why = body.error().text();
        }
    }
    return why;
}

PathEdit pathEditOf(const FaultRule& action) {
    if (action.action == FaultAction::Remove) {
        return {action.path, {}, action.selectors};
    }
    return {action.path, action.json.empty() ? jsonOfLiteral(action.value) : std::vector{action.json},
            action.selectors};
}

}  // namespace brokerscope
