#include "core/exchange/document/path_values.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/uuid.h"
#include "core/payloads/payload_paths.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/json_writer.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::string_view labelOf(const FieldSpec* spec, std::int64_t number, int version, const SchemaRegistry* registry) {
    const FieldMeaning* meaning = spec != nullptr ? spec->meaning : nullptr;
    if (meaning != nullptr && meaning->isErrorCode && registry != nullptr) {
        const ErrorCodeInfo* error = registry->errorCode(static_cast<int>(number));
        return error != nullptr ? std::string_view(error->name) : std::string_view();
    }
    const std::string* label = meaning != nullptr ? meaning->label(number, version) : nullptr;
    return label != nullptr ? std::string_view(*label) : std::string_view();
}

bool visitNumber(const LeafValue& leaf, const SchemaRegistry* registry, const FieldVisitor& visit) {
    const FieldType type = leaf.field != nullptr ? leaf.field->type : FieldType::Int32;
    if (type == FieldType::Float64) {
        return visit({leaf.real, {}, true});
    }
    if (type == FieldType::Bool) {
        return visit({leaf.integer != 0, {}});
    }
    const FieldSpec* spec = leaf.field != nullptr ? leaf.field->spec : nullptr;
    return visit({leaf.integer, labelOf(spec, leaf.integer, leaf.version, registry), true});
}

// A node of a message, for visitPathBelow() and visitNodeValues(). An opaque one stands for what was not decoded.
class MessagePathNode {
public:
    using Take = std::function<bool(std::string_view name, const MessagePathNode&)>;

    // The root of a message or of a nested structure. It borrows `nested`.
    MessagePathNode(const NodeRef& root, const NestedView& nested, bool mask)
        : m_ref(root), m_nested(&nested), m_masks(mask) {
        const auto& layouts = root.tree().layouts;
        if (root.kind() == NodeKind::Struct && !layouts.empty()) {
            m_layout = root.name() == "header" ? layouts.front()->root : layouts.back()->root;
        }
        for (const NodeDiagnostic& one : root.tree().diagnostics) {
            if (m_failure == nullptr && one.diagnostic.severity == Severity::Error) {
                m_failure = &one.diagnostic;
            }
        }
    }

    const NodeRef& ref() const { return m_ref; }  // invalid: it is opaque
    bool isArray() const { return !isOpaque() && m_ref.kind() == NodeKind::Array && !m_ref.isNull(); }
    bool isOpaque() const { return !m_ref.isValid(); }

    bool anyChild(const Take& take) const {
        if (isOpaque() || m_ref.isNull()) {
            return false;
        }
        if (m_ref.kind() == NodeKind::Bytes) {
            return anyNestedChild(take);
        }
        return anyReadChild(m_ref, take) || anyUnreadChild(take);
    }

    bool visitValue(const FieldVisitor& visit) const {
        if (isOpaque()) {
            return visit({FilterValue::Unreadable{m_failure->text()}, {}});
        }
        if (const auto leaf = leafOf(m_ref)) {
            return visitLeaf(*leaf, m_nested->opener != nullptr ? &m_nested->opener->registry() : nullptr, visit);
        }
        if (isArray()) {
            return visit({FilterValue::Array(), {}});
        }
        return visit({FilterValue::Structure(), {}});
    }

    // As far as the steps of isOfJsonOnly() need it.
    std::string json() const {
        const auto opened = m_nested->open(m_ref, m_masks);
        if (!opened || opened->tree == nullptr) {
            return toJson(m_ref);
        }
        return fmt::format(R"([{{"_type":"{}","_version":{}}},{}])", opened->tree->layouts.back()->spec->name,
                           structureVersion(*opened), toJson(NodeRef::root(opened->tree)));
    }

private:
    // An invalid `ref` gives an opaque node.
    MessagePathNode with(const NodeRef& ref) const {
        MessagePathNode child = *this;
        child.m_ref = ref.isValid() && !ref.isUnread() ? ref : NodeRef();
        const bool isStructure = !child.isOpaque() && ref.kind() == NodeKind::Struct && ref.field() != nullptr;
        child.m_layout = isStructure ? ref.field()->structure : nullptr;
        return child;
    }

    bool anyReadChild(const NodeRef& parent, const Take& take) const {
        const std::size_t count = parent.childCount();
        for (std::size_t i = 0; i < count; ++i) {
            const NodeRef child = parent.child(i);
            bool hasEnough = false;
            if (!child.isValid() || child.kind() == NodeKind::Gap || (child.isUnread() && m_failure == nullptr)) {
                continue;
            }
            if (child.kind() == NodeKind::Tags) {
                hasEnough = anyReadChild(child, take);
            } else if (child.field() != nullptr) {
                hasEnough = take(child.field()->spec->jsonName, with(child));
            } else if (child.kind() == NodeKind::Struct) {
                hasEnough = take(child.name(), with(child));
            }
            if (hasEnough) {
                return true;
            }
        }
        return false;
    }

    // Of an array or structure that reaches the place where decoding failed.
    bool anyUnreadChild(const Take& take) const {
        if (m_failure == nullptr || m_ref.span().end() < m_failure->span.offset) {
            return false;
        }
        if (isArray()) {
            return take({}, with({}));
        }
        const auto takeUnread = [&](const FieldLayout& field) {
            return !m_ref.findField(field.spec->jsonName) && take(field.spec->jsonName, with({}));
        };
        return m_layout != nullptr &&
               (std::ranges::any_of(m_layout->fields, takeUnread) || std::ranges::any_of(m_layout->tagged, takeUnread));
    }

    bool anyNestedChild(const Take& take) const {
        const auto opened = m_nested->open(m_ref, m_masks);
        if (opened && opened->tree != nullptr) {
            const NestedView inner = m_nested->within(*opened);
            return MessagePathNode(NodeRef::root(opened->tree), inner, m_masks).anyChild(take);
        }
        if (!opened || opened->remarks.empty()) {
            return false;
        }
        MessagePathNode unread = with({});
        unread.m_failure = &opened->remarks.front();
        return take({}, unread);
    }

    NodeRef m_ref;
    const NestedView* m_nested;
    bool m_masks;
    const StructLayout* m_layout = nullptr;  // of a structure
    const Diagnostic* m_failure = nullptr;   // the first error of its tree
};

}  // namespace

bool visitLeaf(const LeafValue& leaf, const SchemaRegistry* registry, const FieldVisitor& visit) {
    if (leaf.isNull) {
        return visit({nullptr, {}});
    }
    switch (leaf.kind) {
        case NodeKind::Scalar:
            return visitNumber(leaf, registry, visit);
        case NodeKind::String:
            return visit({asText(leaf.content), {}, true});
        case NodeKind::Uuid:
            return visit({std::string_view(Uuid::fromBytes(leaf.content).toString()), {}});
        default:
            return visit({std::string_view(toBase64(leaf.content)), {}});
    }
}

void visitPathNodes(const NodeRef& body, const FilterPath& path, const NodeVisitor& visit, const NestedView& nested,
                    bool mask) {
    if (body.isValid()) {
        visitPathBelow(MessagePathNode(body, nested, mask), path.steps,
                       [&visit](const MessagePathNode& node) { return !node.isOpaque() && visit(node.ref()); });
    }
}

void visitPathValues(const NodeRef& body, PathSteps steps, const NestedView& nested, const FieldVisitor& visit) {
    const auto firstOfJson = std::ranges::find_if(steps, isOfJsonOnly);
    const PathSteps inJson(firstOfJson, steps.end());
    const auto visitNode = [&](const MessagePathNode& node) {
        if (inJson.empty() || node.isOpaque()) {
            return visitNodeValues(node, visit);
        }
        return visitJsonNodes(node.json(), inJson,
                              [&visit](const PayloadPathNode& found) { return visitNodeValues(found, visit); });
    };
    visitPathBelow(MessagePathNode(body, nested, false), PathSteps(steps.begin(), firstOfJson), visitNode);
}

}  // namespace brokerscope
