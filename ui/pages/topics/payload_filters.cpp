#include "ui/pages/topics/payload_filters.h"

#include "core/payloads/formats/json_walker.h"
#include "core/records/record_formats.h"
#include "core/value/json_reader_document.h"
#include "core/value/json_writer.h"
#include "core/value/node_descriptions.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/topics/models/record_field_cells.h"
#include "ui/pages/topics/models/topic_rows_model.h"
#include "ui/pages/topics/record_filter_bar.h"
#include "ui/parts/filter_field.h"
#include "ui/style/icons.h"

#include <set>

namespace brokerscope {
namespace {

constexpr std::uint64_t kMaxCompletedPayloadBytes = 65'536;  // its paths are listed on each selection

bool isDecodedKeyOrValue(const DocumentPart* part) {
    return part != nullptr && part->tree != nullptr &&
           (part->kind == PartKind::Payload || part->kind == PartKind::RecordKey ||
            part->kind == PartKind::RecordValue);
}

PathStep stepToField(const NodeRef& node) {
    return {node.field()->spec->jsonName, PathStep::kAny, false};
}

PathStep stepToAnyElement() {
    return {{}, PathStep::kAny, true};
}

std::string payloadNodeJson(const NodeRef& node) {
    const auto& descriptions = node.tree().descriptions;
    return descriptions != nullptr ? descriptions->json(node.index()) : toJson(node);
}

// A repeated Protobuf field has no array node, so the paths of payloads leave out "[]", which is optional there.
bool needsElementSteps(const DocumentPart& part) {
    return part.kind != PartKind::Payload;
}

void addLeafPaths(const DocumentPart& part, const JsonValue& value, FilterPath path, std::set<std::string>& paths) {
    if (const auto* members = value.as<JsonValue::Object>()) {
        path.steps.emplace_back();
        for (const JsonMember& member : *members) {
            path.steps.back() = {member.name, PathStep::kAny, false};
            addLeafPaths(part, member.value, path, paths);
        }
    } else if (const auto* elements = value.as<JsonValue::Array>()) {
        if (needsElementSteps(part)) {
            path.steps.push_back(stepToAnyElement());
        }
        for (const JsonValue& element : *elements) {
            addLeafPaths(part, element, path, paths);
        }
    } else if (path.steps.size() > 1) {
        paths.insert(path.toString());
    }
}

// Filters see the JSON of a payload, which lacks some nodes of its tree, such as the framing.
std::set<std::string> filterablePaths(const DocumentPart& part, const Limits& limits) {
    std::set<std::string> paths;
    if (const auto json = parseJson(payloadNodeJson(NodeRef::root(part.tree)), limits)) {
        addLeafPaths(part, *json, {PathScope::Message, {stepToField(part.owner)}}, paths);
    }
    return paths;
}

std::string pathInRecord(const DocumentPart& part, NodeRef node) {
    FilterPath path;
    for (; node.parent().isValid(); node = node.parent()) {
        const bool isElement = node.parent().kind() == NodeKind::Array;
        if (isElement && needsElementSteps(part)) {
            path.steps.push_back(stepToAnyElement());
        } else if (!isElement && node.field() != nullptr) {
            path.steps.push_back(stepToField(node));
        }
    }
    // The tree wraps a payload that is an array in one field.
    if (!path.steps.empty() && payloadNodeJson(node).starts_with('[')) {
        path.steps.pop_back();
    }
    path.steps.push_back(stepToField(part.owner));
    std::ranges::reverse(path.steps);
    return path.toString();
}

// Such as value.order-id:"A1". Empty: no filter can compare that node.
QString testOfPayloadField(const OpenDocument& document, const NodeRef& node) {
    const DocumentPart* part = node.isValid() ? document.partOf(node) : nullptr;
    if (!isDecodedKeyOrValue(part) || document.hides(node) || node.kind() == NodeKind::Bytes) {
        return {};
    }
    const std::string path = pathInRecord(*part, node);
    const std::string json = payloadNodeJson(node);
    if (json.starts_with('{') || json.starts_with('[') || path.size() + json.size() >= Filter::kLongest ||
        !filterablePaths(*part, document.context().limits).contains(path)) {
        return {};
    }
    const QString value = QString::fromStdString(unquotedJson(json));
    return QString::fromStdString(path) + u':' + (json.starts_with('"') ? quotedForFilter(value) : value);
}

std::optional<RecordField> recordFieldOf(const OpenDocument& document, const NodeRef& node) {
    if (!testOfPayloadField(document, node).isEmpty()) {
        return RecordField{pathInRecord(*document.partOf(node), node), false};
    }
    const StructLayout* headerLayout = RecordFormats::embedded().recordsField().structure->fields.back().structure;
    for (NodeRef at = node; at.isValid(); at = at.parent()) {
        const bool isHeader = at.field() != nullptr && at.field()->structure == headerLayout && at.childCount() > 0;
        // The tree shows an array of one element in a single row.
        const NodeRef header = isHeader && at.kind() == NodeKind::Array && at.childCount() == 1 ? at.child(0) : at;
        if (const auto name = isHeader && header.kind() == NodeKind::Struct ? header.findField("key") : std::nullopt) {
            return RecordField{std::string(asText(name->content())), true};
        }
    }
    return std::nullopt;
}

void completePayloadPaths(const OpenDocument& document, const NodeRef& record, FilterField& field) {
    FilterVocabulary vocabulary = topicRowVocabulary();
    for (const char* side : {"key", "value"}) {
        const auto bytes = record.findField(side);
        const DocumentPart* part = bytes ? document.openedAt(*bytes) : nullptr;
        if (isDecodedKeyOrValue(part) && NodeRef::root(part->tree).span().length <= kMaxCompletedPayloadBytes) {
            for (const std::string& path : filterablePaths(*part, document.context().limits)) {
                vocabulary.columns.push_back({path, FilterKind::Integer, {}});  // a kind that has every operator
            }
        }
    }
    field.setVocabulary(std::move(vocabulary));
}

}  // namespace

void linkPayloadToFilter(Inspector& inspector, RecordFilterBar& filter, TopicRowsModel& rows) {
    const auto addAction = [&inspector, &filter, &rows](QMenu& menu, const NodeRef& node) {
        const QString test = testOfPayloadField(*inspector.document(), node);
        const auto apply = [&filter, test] {
            filter.setFilter(narrowedBy(filter.field().text(), test), filter.group());
        };
        QAction* action =
            menu.addAction(icon(QStringLiteral("filter")), RecordFilterBar::tr("Apply as filter"), &filter, apply);
        action->setEnabled(!test.isEmpty());
        const auto field = recordFieldOf(*inspector.document(), node);
        menu.addAction(icon(QStringLiteral("table")), RecordFilterBar::tr("Add as column"), &rows,
                       [&rows, field] { rows.addFieldColumn(*field); })
            ->setEnabled(field.has_value());
        menu.addSeparator();
    };
    QObject::connect(&inspector.fieldTree(), &FieldTree::menuOpening, &filter, addAction);
    const auto complete = [&inspector, &filter](const LinkedSelection& selection) {
        const auto& document = inspector.document();
        const NodeRef node = document != nullptr ? document->nodeOf(selection) : NodeRef();
        if (!node.isValid()) {
            return;
        }
        const DocumentPart* part =
            isDecodedKeyOrValue(document->partOf(node)) ? document->partOf(node) : document->openedAt(node);
        if (isDecodedKeyOrValue(part)) {
            completePayloadPaths(*document, part->owner.parent(), filter.field());
        }
    };
    QObject::connect(inspector.link(), &SelectionLink::selectionChanged, &filter, complete);
}

}  // namespace brokerscope
