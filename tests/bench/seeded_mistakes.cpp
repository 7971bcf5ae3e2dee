#include "tests/bench/seeded_mistakes.h"

#include "core/codec/byte_writer.h"

namespace brokerscope {
namespace {

constexpr std::uint32_t kSeededSizeBytes = 4;

// A width of 0 gives a varint.
ByteBuffer seededNumber(std::int64_t value, std::uint32_t width) {
    ByteWriter out;
    width == 0 ? out.putVarint(static_cast<std::uint32_t>(value))
               : out.putFixed(static_cast<std::uint64_t>(value), width);
    return out.finish();
}

void addFieldMistakes(SeededMistakes& all, const NodeRef& ref) {
    const Node node = ref.node();
    const FieldLayout& field = *node.field;
    if (ref.elementIndex() < 0) {
        all["fieldOmitted"].push_back({node.offset, node.size, {}});
    }
    if (node.kind == NodeKind::Scalar && node.size > 1 && field.type != FieldType::Float64) {
        all["wrongWidth"].push_back({node.offset, node.size, seededNumber(node.integer, node.size / 2)});
        if (node.size < sizeof node.integer) {
            all["wrongWidth"].push_back({node.offset, node.size, seededNumber(node.integer, node.size * 2)});
        }
    }
    if (node.prefixSize == 0) {
        return;
    }
    const std::int64_t length = ref.isNull()                   ? -1
                                : node.kind == NodeKind::Array ? node.integer
                                                               : std::ssize(ref.content());
    if (!field.compact) {
        all["compactLength"].push_back({node.offset, node.prefixSize, seededNumber(length + 1, 0)});
        return;
    }
    all["classicLength"].push_back(
        {node.offset, node.prefixSize, seededNumber(length, node.kind == NodeKind::String ? 2 : 4)});
    if (length >= 0) {
        all["missingPlusOne"].push_back({node.offset, node.prefixSize, seededNumber(length, 0)});
    }
}

void addOtherVersionFields(SeededMistakes& all, const NodeRef& ref, const StructLayout& layout) {
    std::size_t at = ref.span().offset + ref.node().prefixSize;
    for (const FieldSpec& spec : layout.spec->fields) {
        if (spec.tag) {
            continue;
        }
        if (const auto present = ref.findField(spec.jsonName)) {
            at = present->span().end();
        } else if (!spec.isArray && fixedSize(spec.type) > 0) {
            all["otherVersionField"].push_back({at, 0, ByteBuffer(fixedSize(spec.type))});
        }
    }
}

void addMistakes(SeededMistakes& all, const NodeRef& ref) {
    if (ref.kind() == NodeKind::Tags) {
        all["missingTags"].push_back({ref.span().offset, ref.span().length, {}});
        return;
    }
    if (ref.kind() != NodeKind::Struct) {
        addFieldMistakes(all, ref);
    } else if (!ref.isNull()) {
        addOtherVersionFields(all, ref,
                              ref.field() != nullptr ? *ref.field()->structure : *ref.tree().layouts.back()->root);
    }
    for (std::size_t index = 0; index < ref.childCount(); ++index) {
        addMistakes(all, ref.child(index));
    }
}

}  // namespace

SeededMistakes possibleMistakes(const std::shared_ptr<const ValueTree>& frame) {
    const NodeRef body = NodeRef::root(frame).child(2);
    const std::size_t start = body.span().offset;
    SeededMistakes all;
    addMistakes(all, body);
    all["headerVersion"].push_back(frame->layouts.front()->flexible ? ByteSplice{start - 1, 1, {}}
                                                                    : ByteSplice{start, 0, {0}});
    all["sizeCountsItself"].push_back({0, kSeededSizeBytes, seededNumber(std::ssize(*frame->bytes), kSeededSizeBytes)});
    return all;
}

ByteBuffer withMistake(ByteBuffer frame, const ByteSplice& mistake) {
    const auto from = frame.begin() + static_cast<std::ptrdiff_t>(mistake.offset);
    frame.insert(frame.erase(from, from + static_cast<std::ptrdiff_t>(mistake.length)), mistake.bytes.begin(),
                 mistake.bytes.end());
    if (mistake.offset > 0) {
        ByteWriter::storeFixed(frame.data(), frame.size() - kSeededSizeBytes, kSeededSizeBytes);
    }
    return frame;
}

}  // namespace brokerscope
