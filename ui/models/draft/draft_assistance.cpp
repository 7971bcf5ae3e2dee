#include "ui/models/draft/draft_assistance.h"

#include "core/schema/definitions/api_keys.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/text/readable_value.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/element_key.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/batch_form.h"
#include "ui/models/draft/draft_rows.h"

#include <algorithm>
#include <map>

namespace brokerscope {

namespace {

// The name of an entity or of a list of knownNames(); empty: none.
std::string completionList(const DraftModel& model, const QModelIndex& index) {
    const DraftRow& row = *model.rowOf(index);
    const DraftRow& owner = row.kind == RowKind::Element ? *row.parent->parent : *row.parent;
    const auto& rules = ruleOfStruct(*owner.structure).completions;
    const auto rule = rules.find(row.field->jsonName);
    if (rule == rules.end()) {
        const std::string entity(fieldEntity(*row.field));
        return entity == "topicId" ? "topicName" : entity;
    }
    const auto& [selector, lists] = rule->second;
    std::string selected;
    for (NodeRef at = model.node(index); at.isValid() && !selector.empty() && selected.empty(); at = at.parent()) {
        if (const auto field = at.kind() == NodeKind::Struct ? at.findField(selector) : std::nullopt) {
            selected = readableMeaning(*field, {.registry = &model.registry()});
        }
    }
    const auto list = lists.find(selected);
    return list != lists.end() ? list->second : std::string();
}

// Whether a field names what a message is about: a topic, group, transaction, resource or user.
bool isSubjectField(const StructSpec& structure, const FieldSpec& field, int version) {
    const std::string_view entity = fieldEntity(field);
    if (entity == "topicId") {
        const FieldSpec* name = fieldOfEntity(structure, "topicName");
        return name == nullptr || !name->versions.contains(version);
    }
    if (entity == "transactionalId") {
        return field.nullableVersions.isEmpty();  // Produce is about its topic
    }
    const StructRule& rule = ruleOfStruct(structure);
    const bool isLastKey = !rule.key.empty() && rule.key.back() == field.jsonName;
    return field.type == FieldType::String &&
           (entity == "topicName" || entity == "groupId" || isLastKey || rule.completions.contains(field.jsonName));
}

bool hasSubjectName(const DraftModel& model, const DraftRow& row) {
    const DraftRow& owner = row.kind == RowKind::Element ? *row.parent->parent : *row.parent;
    return !isArray(row) && isSubjectField(*owner.structure, *row.field, model.version());
}

// A list that would have the name, an optional transactional id, or the node that a controller's API is about. An
// optional node has the default -1.
bool replacesSubjectName(const DraftModel& model, const DraftRow& row) {
    if (row.kind != RowKind::Field) {
        return false;
    }
    if (!isArray(row)) {
        const std::string_view entity = fieldEntity(*row.field);
        return entity == "transactionalId" || (entity == "brokerId" && defaultInteger(*row.field) >= 0);
    }
    if (row.structure == nullptr) {
        return isSubjectField(*row.parent->structure, *row.field, model.version());
    }
    return std::ranges::any_of(row.structure->fields, [&](const FieldSpec& field) {
        return isSubjectField(*row.structure, field, model.version());
    });
}

// Of an array, only the first element is searched.
QModelIndex firstFieldBelow(const DraftModel& model, const QModelIndex& parent,
                            bool (*matches)(const DraftModel&, const DraftRow&)) {
    for (int position = 0; position < model.rowCount(parent); ++position) {
        const QModelIndex child = model.index(position, 0, parent);
        const DraftRow& row = *model.rowOf(child);
        if (row.isHeader || row.kind == RowKind::Tags || row.embedding != nullptr || hasEmbedded(row) ||
            !child.data(InVersionRole).toBool()) {
            continue;
        }
        if (row.field != nullptr && matches(model, row)) {
            return child;
        }
        if (const QModelIndex found = firstFieldBelow(model, child, matches);
            found.isValid() || row.kind == RowKind::Element) {
            return found;
        }
    }
    return {};
}

}  // namespace

QModelIndex subjectNameBelow(const DraftModel& model, const QModelIndex& row) {
    return firstFieldBelow(model, row, hasSubjectName);
}

QModelIndex subjectOfForm(const DraftModel& model) {
    const QModelIndex name = subjectNameBelow(model, {});
    return name.isValid() ? name : firstFieldBelow(model, {}, replacesSubjectName);
}

QStringList fieldCompletions(const DraftModel& model, const QModelIndex& field) {
    const FieldSpec* spec = model.rowOf(field)->field;
    if (spec == nullptr) {
        return {};
    }
    const std::string list = completionList(model, field);
    QStringList names = model.offers().of(QString::fromStdString(list));
    for (const std::string& name : knownNames(list)) {
        names.append(QString::fromStdString(name));
    }
    if (spec->meaning != nullptr && spec->meaning->enumeration != nullptr) {
        for (const EnumTable::Value& entry : spec->meaning->enumeration->values) {
            if (const auto* text = std::get_if<std::string>(&entry.value)) {
                names.append(QString::fromStdString(*text));
            }
        }
    }
    return names;
}

QString unknownValueRemark(const DraftModel& model, const QModelIndex& cell) {
    const QModelIndex field = model.valueIndex(cell);
    const DraftRow& row = *model.rowOf(field);
    const DraftValue* value =
        cell.column() == TreeColumn::Value && row.field != nullptr ? model.storedValue(row) : nullptr;
    if (value == nullptr || row.invalid != nullptr || row.embedding != nullptr) {
        return {};
    }
    const EnumTable* values = row.field->meaning != nullptr ? row.field->meaning->enumeration : nullptr;
    if (const auto* number = std::get_if<std::int64_t>(value)) {
        const bool isUnknown = values != nullptr && !values->open && values->find(*number) == nullptr;
        return isUnknown ? DraftModel::tr("unknown value") : QString();
    }
    const auto* name = std::get_if<DraftText>(value);
    const QString list =
        name != nullptr && !name->bytes.empty() ? QString::fromStdString(completionList(model, field)) : QString();
    const bool isTopic = list == u"topicName";
    if ((!isTopic && list != u"groupId") || model.body().spec->apiKey == api_key::kCreateTopics) {
        return {};
    }
    // Without any names, the cluster has not been asked yet, or does not say.
    const QStringList known = model.offers().of(list);
    if (known.isEmpty() || known.contains(QString::fromStdString(name->bytes))) {
        return {};
    }
    return isTopic ? DraftModel::tr("unknown topic") : DraftModel::tr("unknown group");
}

QString withUnknownValueRemark(const DraftModel& model, const QModelIndex& cell, const QString& text) {
    return text.contains(QChar(kMeaningSeparator)) ? text : withMeaning(text, unknownValueRemark(model, cell));
}

NodeRef topicOfPartitions(const DraftModel& model, const QModelIndex& array) {
    if (!model.takesElements(array) || !listsPartitions(*model.rowOf(array)->field)) {
        return {};
    }
    for (const NodeRef& key : elementKey(model.node(array).parent())) {
        if (fieldEntity(*key.field()->spec).starts_with("topic")) {
            return key;
        }
    }
    return {};
}

bool setPartitions(DraftModel& model, const QModelIndex& array, const std::vector<std::int32_t>& partitions) {
    const DraftRow& row = *model.rowOf(array);
    const DraftValue* stored = model.storedValue(row);
    const DraftArray* existing = stored != nullptr ? arrayIn(*stored) : nullptr;
    std::map<std::int64_t, const DraftValue*> byPartition;
    for (std::size_t i = 0; existing != nullptr && i < existing->elements.size(); ++i) {
        byPartition.emplace(partitionOfElement(existing->elements[i]), &existing->elements[i]);
    }
    std::vector<DraftValue> elements = nextElements(*row.field, existing, partitions.size());
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        if (const auto found = byPartition.find(partitions[i]); found != byPartition.end()) {
            elements[i] = cloneValue(*found->second);
        }
        setPartitionOfElement(elements[i], partitions[i]);
    }
    return model.editor().setElements(array, std::move(elements));
}

bool canApplyToNeighbours(const DraftModel& model, const QModelIndex& field) {
    const DraftRow& row = *model.rowOf(field);
    if (row.kind != RowKind::Field || row.parent->kind != RowKind::Element) {
        return false;
    }
    const bool mayBeSecret = row.field->meaning != nullptr && !row.field->meaning->secrets.empty();
    return row.parent->parent->children.size() > 1 && !mayBeSecret && !isKeyField(*row.parent->structure, *row.field);
}

bool applyToNeighbours(DraftModel& model, const QModelIndex& field) {
    if (!canApplyToNeighbours(model, field)) {
        return false;
    }
    const DraftRow& row = *model.rowOf(field);
    std::vector<DraftValue> elements;
    for (const auto& element : row.parent->parent->children) {
        elements.push_back(cloneValue(*model.storedValue(*element)));
        if (DraftStruct* structure = structIn(elements.back())) {
            structure->fields[row.field->index] = cloneValue(*model.storedValue(row));
            forgetEncoding(*structure);
        }
    }
    return model.editor().setElements(field.parent().parent(), std::move(elements));
}

}  // namespace brokerscope
