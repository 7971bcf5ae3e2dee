#include "core/value/json_writer.h"

#include "core/base/hex.h"
#include "core/value/exact_bytes.h"
#include "core/value/indented_json.h"
#include "core/value/json_object.h"
#include "core/value/json_reader_overrides.h"
#include "core/value/json_text.h"
#include "core/value/json_values.h"
#include "core/value/node_descriptions.h"
#include "core/value/overlay_values.h"

namespace brokerscope {
namespace {

class Writer {
public:
    Writer(const JsonOptions& options, bool hasRemarks) : m_options(options), m_hasRemarks(hasRemarks) {}

    void value(const NodeRef& ref) {
        const Node node = ref.node();
        if ((node.flags & NodeNull) != 0) {
            m_out += "null";
            return;
        }
        if (m_options.mask && isHidden(ref)) {
            secret(ref, node);
            return;
        }
        switch (node.kind) {
            case NodeKind::Frame:
                frame(ref);
                break;
            case NodeKind::Struct:
                structure(ref);
                break;
            case NodeKind::Array:
                array(ref);
                break;
            case NodeKind::Scalar:
                scalar(node);
                break;
            case NodeKind::Size:
                appendJsonInteger(m_out, FieldType::Int32, node.integer);
                break;
            case NodeKind::Uuid:
                appendJsonUuid(m_out, ref.content());
                break;
            case NodeKind::String:
                appendJsonBlob(m_out, node.kind, ref.content());
                break;
            case NodeKind::Bytes:
            case NodeKind::Records:
                bytes(ref);
                break;
            case NodeKind::Tags:
            case NodeKind::UnknownTag:
            case NodeKind::Gap:
                appendJsonString(m_out, toHex(ref.tree().view(node)));
                break;
        }
    }

    std::string take() { return std::move(m_out); }

private:
    void scalar(const Node& node) {
        if (node.field->type == FieldType::Float64) {
            appendJsonNumber(m_out, node.real);
        } else {
            appendJsonInteger(m_out, node.field->type, node.integer);
        }
    }

    // What stands in the place of secret bytes masks what is secret in it.
    void secret(const NodeRef& ref, const Node& node) {
        const auto inPlace = node.kind == NodeKind::Bytes && m_options.inPlace ? m_options.inPlace(ref) : std::nullopt;
        if (inPlace) {
            m_out += *inPlace;
        } else {
            m_out += kMaskedJson;
        }
    }

    void bytes(const NodeRef& ref) {
        const auto inPlace = m_options.inPlace ? m_options.inPlace(ref) : std::nullopt;
        if (inPlace) {
            m_out += *inPlace;
        } else {
            appendJsonBlob(m_out, NodeKind::Bytes, ref.content());
        }
    }

    void frame(const NodeRef& ref) {
        JsonObject object(m_out);
        for (std::size_t i = 0; i < ref.childCount(); ++i) {
            const NodeRef child = ref.child(i);
            const bool isImplied = child.kind() == NodeKind::Size && (child.node().flags & NodeDerived) != 0;
            if (child.kind() != NodeKind::Gap && !isImplied) {
                object.addKey(child.name());
                value(child);
            }
        }
    }

    // What a value does not give again.
    struct Override {
        std::string_view name;
        std::optional<ByteView> bytes;  // absent: written although it is the default
    };

    void structure(const NodeRef& ref) {
        std::vector<Override> overrides;
        JsonObject object(m_out);
        fields(object, ref, overrides);
        if (overrides.empty()) {
            return;
        }
        object.addKey("_overrides");
        JsonObject byName(m_out);
        for (const Override& field : overrides) {
            byName.addKey(field.name);
            if (JsonObject entry(m_out); field.bytes) {
                entry.add("hex", toHex(*field.bytes));
            } else {
                entry.add("write", true);
            }
        }
    }

    // Whatever a value does not give again was remarked on, so that most trees need no second look; a tag that need not
    // be there is no oddity of its bytes.
    void addOverride(const NodeRef& field, std::vector<Override>& overrides) const {
        if (m_options.kafkaOnly) {
            return;
        }
        const Node node = field.node();
        const auto bytes = m_hasRemarks ? bytesBeyondJson(field) : std::nullopt;
        if (bytes && mayShow(field)) {
            overrides.push_back({node.field->spec->jsonName, *bytes});
        } else if ((node.flags & NodeTagged) != 0 && isDefaultOnWire(field)) {
            overrides.push_back({node.field->spec->jsonName, std::nullopt});
        }
    }

    // A section that its tags alone do not give again: then all its bytes are told, and no field of it needs to.
    bool addSectionOverride(const NodeRef& tags, std::vector<Override>& overrides) const {
        if (!m_hasRemarks || m_options.kafkaOnly || !isReadWhole(tags) ||
            isTagSectionExact(tags.tree(), tags.index()) || !mayShow(tags)) {
            return false;
        }
        overrides.push_back({kTagSectionName, tags.tree().view(tags.node())});
        return true;
    }

    static bool isReadWhole(const NodeRef& tags) {
        bool isWhole = (tags.node().flags & NodeFailed) == 0;
        for (std::size_t i = 0; isWhole && i < tags.childCount(); ++i) {
            isWhole = tags.child(i).kind() != NodeKind::Gap;
        }
        return isWhole;
    }

    // The bytes of an array or a tag section are those of what it holds, too.
    bool mayShow(const NodeRef& node) const { return !m_options.mask || hiddenSpans(node).empty(); }

    void fields(JsonObject& object, const NodeRef& ref, std::vector<Override>& overrides, bool isTold = false) {
        const std::size_t count = ref.childCount();
        for (std::size_t i = 0; i < count; ++i) {
            const NodeRef child = ref.child(i);
            const Node node = child.node();
            if (node.kind == NodeKind::Tags) {
                fields(object, child, overrides, addSectionOverride(child, overrides));
                unknownTags(object, child);
            } else if (node.field != nullptr && node.kind != NodeKind::Gap && !child.isUnread() &&
                       !isRepeated(ref, i, node)) {
                object.addKey(node.field->spec->jsonName);
                value(child);
                if (!isTold) {
                    addOverride(child, overrides);
                }
            }
        }
    }

    // Of a tag that is repeated the last value is used.
    static bool isRepeated(const NodeRef& ref, std::size_t index, const Node& node) {
        if ((node.flags & NodeTagged) == 0) {
            return false;
        }
        for (std::size_t k = index + 1; k < ref.childCount(); ++k) {
            if (ref.child(k).node().field == node.field) {
                return true;
            }
        }
        return false;
    }

    void unknownTags(JsonObject& object, const NodeRef& tags) {
        std::optional<JsonArray> list;
        for (std::size_t i = 0; i < tags.childCount() && !m_options.kafkaOnly; ++i) {
            const NodeRef child = tags.child(i);
            if (child.kind() != NodeKind::UnknownTag) {
                continue;
            }
            if (!list) {
                object.addKey("_unknownTags");
                list.emplace(m_out);
            }
            list->next();
            const bool isMasked = m_options.mask && isHidden(child);
            appendJsonUnknownTag(m_out, child.node().integer, isMasked ? std::nullopt : std::optional(child.content()));
        }
    }

    void array(const NodeRef& ref) {
        JsonArray list(m_out);
        const std::size_t count = ref.childCount();
        for (std::size_t i = 0; i < count; ++i) {
            list.next();
            value(ref.child(i));
        }
    }

    const JsonOptions& m_options;
    bool m_hasRemarks;  // on the tree
    std::string m_out;
};

}  // namespace

std::string toJson(const NodeRef& node, const JsonOptions& options) {
    if (!node.isValid()) {
        return "null";
    }
    if (node.tree().descriptions != nullptr) {
        return node.tree().descriptions->json(node.index());
    }
    Writer writer(options, !node.tree().diagnostics.empty());
    writer.value(node);
    return options.indent < 0 ? writer.take() : indentedJson(writer.take(), options.indent);
}

}  // namespace brokerscope
