#include "core/payloads/payload_tree.h"

#include "core/base/hex.h"
#include "core/base/strings/control_characters.h"
#include "core/base/strings/counted.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/schema_store.h"
#include "core/records/record_trees.h"
#include "core/value/json_text.h"
#include "core/value/node_descriptions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

namespace {

// Builds the nodes, and stays with the tree to describe them and to own their fields.
class PayloadDescriptions : public NodeDescriptions {
public:
    PayloadDescriptions(std::shared_ptr<const Payload> payload, std::uint64_t base, ValueTree& tree)
        : m_payload(std::move(payload)), m_walk(m_payload->walk), m_base(static_cast<std::uint32_t>(base)) {
        const auto size = static_cast<std::uint32_t>(m_walk.bytes.size());
        Node& root = tree.nodes.emplace_back();
        root.kind = NodeKind::Struct;
        root.offset = m_base;
        root.size = size;
        addFraming(tree);
        // The fields of a record or message are the root's own.
        m_first = !m_walk.nodes.empty() && m_walk.nodes[0].kind == PayloadKind::Object && m_walk.nodes[0].tagSize == 0
                      ? 1
                      : 0;
        for (std::size_t i = m_first; i < m_walk.nodes.size(); ++i) {
            add(tree, m_walk.nodes[i], i == 0 ? "value" : m_walk.nodes[i].name);
        }
        tree.nodes[0].subtreeEnd = static_cast<std::uint32_t>(tree.nodes.size());
        for (std::uint32_t i = 0; i < tree.nodes.size(); ++i) {
            Node& node = tree.nodes[i];
            for (std::uint32_t child = i + 1; node.kind == NodeKind::Array && child < node.subtreeEnd;
                 child = tree.nodes[child].subtreeEnd) {
                ++node.integer;
            }
        }
    }

    std::string type(std::uint32_t node) const override {
        return isFraming(node) ? "framing"
                               : escapedControls(node == 0 ? m_payload->typeName : at(node).type, LineBreaks::Escaped);
    }

    std::string json(std::uint32_t node) const override {
        std::string out;
        if (node == 0) {
            out = m_payload->json.empty() ? "null" : m_payload->json;
        } else if (isFraming(node)) {
            appendJsonString(out, m_framing[node - 1].value);
        } else {
            m_payload->appendJson(out, indexOf(node));
        }
        return out;
    }

    std::string text(std::uint32_t node) const override {
        const bool isValue =
            isFraming(node) ||
            (node > 0 && (at(node).kind == PayloadKind::Value || at(node).type.starts_with("google.protobuf.")));
        return isValue ? unquotedJson(json(node)) : std::string();
    }

    std::string explanation(std::uint32_t node, const ByteSpan& span) const override {
        if (isFraming(node)) {
            return m_framing[node - 1].meaning;
        }
        const std::uint64_t offset = span.offset - m_base;
        if (node > 0 && offset < at(node).offset + at(node).tagSize) {
            return tagExplanation(at(node));
        }
        if (node > 0 && offset < at(node).offset + at(node).tagSize + at(node).lengthSize) {
            return varint(offset, m_payload->format == PayloadFormat::Avro) + ": the length in bytes";
        }
        if (node > 0 && at(node).kind == PayloadKind::Value) {
            return valueExplanation(at(node), offset, span.length);
        }
        return m_payload->format == PayloadFormat::Avro
                   ? varint(offset, true) +
                         ": the item count of a block; 0 ends the blocks, and a negative count is followed by a size"
               : m_payload->format == PayloadFormat::Protobuf ? "the end tag of the group"
                                                              : "JSON punctuation";
    }

private:
    struct FramingField {
        std::string value;
        std::string meaning;
    };

    bool isFraming(std::uint32_t node) const { return node > 0 && node <= m_framing.size(); }
    std::uint32_t indexOf(std::uint32_t node) const {
        return static_cast<std::uint32_t>(node - 1 - m_framing.size() + m_first);
    }
    const PayloadNode& at(std::uint32_t node) const { return m_walk.nodes[indexOf(node)]; }

    std::string varint(std::uint64_t offset, bool isZigzag) const {
        PayloadWalk reader;
        reader.start(m_walk.bytes, offset, {});
        std::uint64_t raw = 0;
        reader.readVarint(raw);
        return isZigzag ? fmt::format("varint {}, zigzag {}", raw, fromZigzag(raw)) : fmt::format("varint {}", raw);
    }

    std::string tagExplanation(const PayloadNode& node) const {
        if (m_payload->format == PayloadFormat::Protobuf) {
            return fmt::format("{} = field {} << 3 | wire type {}", varint(node.offset, false), node.number,
                               m_walk.bytes[node.offset] & 7);
        }
        if (m_payload->format == PayloadFormat::Json) {
            return "the member's name";
        }
        const bool hasKey = node.number < 0 || node.tagSize > (node.number < 64 ? 1U : 2U);
        const std::string start =
            varint(node.offset, true) + (hasKey ? ": the length of the map key, then the key" : "");
        return node.number < 0 ? start
                               : fmt::format("{}{} union branch {}", start, hasKey ? ", then" : ":", node.number);
    }

    std::string valueExplanation(const PayloadNode& node, std::uint64_t offset, std::uint64_t size) const {
        static constexpr std::array kWires{"", "", "", ", little-endian", ", big-endian", " of UTF-8", ""};
        const bool isVarint = node.wire == PayloadWire::Zigzag || node.wire == PayloadWire::Varint;
        const std::string form =
            isVarint ? varint(offset, node.wire == PayloadWire::Zigzag)
                     : fmt::format("{}{}", counted(size, "byte"), kWires.at(static_cast<std::size_t>(node.wire)));
        return form.ends_with(m_walk.json(node)) ? form : fmt::format("{}: {:.80}", form, m_walk.json(node));
    }

    void add(ValueTree& tree, const PayloadNode& from, std::string_view name) {
        static constexpr std::array kKinds{NodeKind::String, NodeKind::Struct, NodeKind::Array, NodeKind::Gap};
        Node& node = tree.nodes.emplace_back();
        node.kind = kKinds.at(static_cast<std::size_t>(from.kind));
        // A longer key is left to its parent.
        const std::uint32_t skipped = from.tagSize > UINT8_MAX ? from.tagSize : 0;
        node.offset = m_base + from.offset + skipped;
        node.size = from.size - skipped;
        node.tagPrefixSize = static_cast<std::uint8_t>(from.tagSize - skipped);
        node.prefixSize = static_cast<std::uint8_t>(from.lengthSize);
        node.subtreeEnd = static_cast<std::uint32_t>(from.end + 1 + m_framing.size() - m_first);
        node.flags = from.kind == PayloadKind::Gap ? std::uint8_t{NodeFailed} : std::uint8_t{0};
        if (from.kind == PayloadKind::Gap && name.empty()) {
            return;
        }
        auto& [spec, layout] = m_fields[name];
        if (layout.spec == nullptr) {
            spec.name = spec.jsonName = escapedControls(name, LineBreaks::Escaped);
            spec.type = layout.type = FieldType::String;
            spec.index = static_cast<std::uint32_t>(m_fields.size());  // for its tint
            layout.spec = &spec;
        }
        node.field = &layout;
    }

    void addFraming(ValueTree& tree) {
        const PayloadFraming& framing = m_payload->framing;
        PayloadNode field;
        const auto addUpTo = [&](std::size_t end, std::string_view name, std::string value, std::string meaning) {
            field.offset += field.size;
            field.size = static_cast<std::uint32_t>(end - field.offset);
            if (field.size > 0) {
                m_framing.push_back({std::move(value), std::move(meaning)});
                add(tree, field, name);
            }
        };
        if (framing.size > 0 && m_payload->inflated == nullptr) {
            const std::size_t magic = 2 - framing.size % 2;
            addUpTo(magic, "(magic)", toHex(m_walk.bytes.first(magic)), fmt::format("{} framing", framing.name()));
            addUpTo(framing.size, "(schema)", framing.key.toString() + (m_payload->isGuess ? " (guess)" : ""),
                    m_payload->schema != nullptr ? "decoded with the schema from " + m_payload->schema->source.origin
                                                 : "not verified: the schema is not available");
        }
        addUpTo(m_payload->bodyAt, "(message)",
                m_payload->messageIndexes.empty() ? std::string(m_payload->typeName)
                                                  : fmt::format("index {}", fmt::join(m_payload->messageIndexes, ", ")),
                "selects a message of the schema");
        if (m_walk.nodes.empty()) {
            addUpTo(m_walk.bytes.size(), "(body)", "not decoded",
                    framing.kind != PayloadFraming::Kind::None ? "decoding needs the writer's schema"
                                                               : "the format is unknown");
        }
    }

    std::shared_ptr<const Payload> m_payload;
    const PayloadWalk& m_walk;
    std::uint32_t m_base;
    std::size_t m_first = 0;              // the first of the walk's nodes that the tree has
    std::vector<FramingField> m_framing;  // nodes 1 to n
    std::map<std::string_view, std::pair<FieldSpec, FieldLayout>> m_fields;
};

}  // namespace

std::shared_ptr<const ValueTree> payloadTree(const std::shared_ptr<const Payload>& payload,
                                             std::shared_ptr<const ByteBuffer> bytes, std::uint64_t offset) {
    if (payload->layout != nullptr) {
        return decodeWithin(payload->layout, std::move(bytes), {BufferId::Main, offset, payload->walk.bytes.size()});
    }
    const auto tree = std::make_shared<ValueTree>();
    offset = payload->inflated != nullptr ? 0 : offset;
    tree->bytes = std::move(bytes);
    if (payload->inflated != nullptr) {
        tree->bytes = payload->inflated;
    }
    const auto spec = std::make_shared<MessageSpec>();
    spec->name = payload->title();
    tree->layouts = {MessageLayout::make(spec, 0)};
    tree->descriptions = std::make_shared<PayloadDescriptions>(payload, offset, *tree);
    for (Diagnostic diagnostic : payload->diagnostics) {
        diagnostic.span.offset += offset;
        // An error is in the last node, the gap.
        auto node = static_cast<std::uint32_t>(tree->nodes.size() - 1);
        while (node > 0 && diagnostic.severity != Severity::Error &&
               tree->nodes[node].offset > diagnostic.span.offset) {
            --node;
        }
        tree->diagnostics.push_back({node, std::move(diagnostic)});
    }
    return tree;
}

}  // namespace brokerscope
