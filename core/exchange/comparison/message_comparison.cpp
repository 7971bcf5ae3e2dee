#include "core/exchange/comparison/message_comparison.h"

#include "core/exchange/comparison/replay_facts.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/overlay_values.h"

#include <algorithm>

namespace brokerscope {
namespace {

using FieldVerdict = ComparedField::Verdict;
using ValuePair = std::array<ComparedValue, 2>;

constexpr std::size_t kMaxWholeValue = 32;  // bytes; of longer values only the stretch that differs is reported
constexpr ExpectedDifference kOtherEncoding{.kind = ExpectedDifference::Kind::Encoding, .why = "encoded differently"};

// The parts that are being compared.
struct ComparedParts {
    const DocumentPart* left = nullptr;
    const DocumentPart* right = nullptr;
};

std::string joinedPath(const std::string& outer, const std::string& inner) {
    return outer.empty() || inner.empty() ? outer + inner : outer + '.' + inner;
}

std::string pathThroughParts(const DocumentPart& part, const NodeRef& node) {
    return part.parent == nullptr ? node.path() : joinedPath(pathThroughParts(*part.parent, part.owner), node.path());
}

ComparedValue valueAt(const DocumentPart* part, const NodeRef& node, ByteSpan (NodeRef::*span)() const) {
    ComparedValue value{.part = part, .node = node};
    if (node.isValid()) {
        value.bytes = (node.*span)();
        value.bytes.buffer = part->buffer;
    }
    return value;
}

ValuePair valuesAt(const ComparedParts& parts, const NodeRef& left, const NodeRef& right,
                   ByteSpan (NodeRef::*span)() const = &NodeRef::span) {
    return {valueAt(parts.left, left, span), valueAt(parts.right, right, span)};
}

ByteView bytesOfValue(const ComparedValue& value) {
    return value.node.isValid() ? ByteView(*value.node.tree().bytes).subspan(value.bytes.offset, value.bytes.length)
                                : ByteView();
}

bool hasContent(const NodeRef& node) {
    const NodeKind kind = node.kind();
    return (kind == NodeKind::String || kind == NodeKind::Bytes || kind == NodeKind::Records) && !node.isNull() &&
           !node.isUnread();
}

void narrowToDifference(ValuePair& values) {
    const ByteView left = values[0].node.content();
    const ByteView right = values[1].node.content();
    const std::size_t shorter = std::min(left.size(), right.size());
    if (shorter <= kMaxWholeValue) {
        return;
    }
    const auto head = static_cast<std::size_t>(std::ranges::mismatch(left, right).in1 - left.begin());
    std::size_t tail = 0;
    while (head + tail < shorter && left[left.size() - 1 - tail] == right[right.size() - 1 - tail]) {
        ++tail;
    }
    for (ComparedValue& value : values) {
        const ByteSpan content = contentSpan(value.node);
        // Where the other side only has more, a neighbouring byte shows the place.
        const std::uint64_t skipped = std::min<std::uint64_t>(head, content.length - 1);
        value.bytes.offset = content.offset + skipped;
        value.bytes.length = std::max<std::uint64_t>(content.length - head - tail, 1);
    }
}

// Invalid: there is none.
NodeRef lastDecodedChild(const NodeRef& node) {
    for (std::size_t i = node.childCount(); i-- > 0;) {
        if (NodeRef child = node.child(i); child.isValid() && child.kind() != NodeKind::Gap) {
            return child;
        }
    }
    return {};
}

NodeRef tagSectionIn(const NodeRef& node) {
    const NodeRef last = lastDecodedChild(node);
    return last.isValid() && last.kind() == NodeKind::Tags ? last : NodeRef();
}

// Whether decoding stopped within the node.
bool hasFailed(const NodeRef& node) {
    if (node.tree().diagnostics.empty()) {
        return false;
    }
    for (NodeRef at = node; at.isValid(); at = lastDecodedChild(at)) {
        if ((at.node().flags & NodeFailed) != 0) {
            return true;
        }
    }
    return false;
}

bool isBatchContent(const NodeRef& node) {
    const bool isValue = node.field() != nullptr && node.field()->spec->jsonName == "value";
    return (node.kind() == NodeKind::Records || isValue) && isBatchOrMessage(node.parent());
}

bool isDamagedPart(const DocumentPart& part) {
    return part.tree->hasErrors() || part.tree->unread > 0 ||
           std::ranges::count(part.remarks, Severity::Error, &Diagnostic::severity) > 0;
}

bool mayShowInside(const NodeRef& node, const DocumentPart* opened) {
    if (opened == nullptr || opened->tree == nullptr) {
        return false;
    }
    return !isSecret(node) || (node.field()->spec->meaning->secretUnlessDecoded && !isDamagedPart(*opened));
}

class MessageWalk {
public:
    MessageWalk(const ComparedSide& left, const ComparedSide& right, const MessageComparisonOptions& options)
        : m_left(left), m_right(right), m_options(options) {}

    MessageComparison run() {
        compare({.left = m_left.message, .right = m_right.message}, NodeRef::root(m_left.message->tree),
                NodeRef::root(m_right.message->tree));
        m_result.isCut = isOver();
        return std::move(m_result);
    }

private:
    bool isOver() const { return m_options.cancel.isCancelled() || m_differentCount > m_options.maxFields; }
    bool wantsEqual() const { return m_options.withEqual && m_result.equalCount <= m_options.maxFields; }

    void add(std::size_t& count, FieldVerdict verdict, const ValuePair& values, const ExpectedDifference& expected) {
        if (++count > m_options.maxFields) {
            return;
        }
        ComparedField field{.verdict = verdict, .path = {}, .sides = values, .expected = expected};
        const ComparedValue& present = field.present();
        field.path = pathThroughParts(*present.part, present.node);
        if (present.prefix != nullptr) {
            field.path = joinedPath(field.path, present.prefix->name);
        }
        m_result.fields.push_back(std::move(field));
    }
    void addDifferent(const ValuePair& values) { add(m_differentCount, FieldVerdict::Different, values, {}); }
    void addEqual(const ValuePair& values) { add(m_result.equalCount, FieldVerdict::Equal, values, {}); }
    void addExpected(const ValuePair& values, const ExpectedDifference& expected) {
        add(m_result.expectedCount, FieldVerdict::Expected, values, expected);
    }
    void addIfEncodedDifferently(const ValuePair& values) {
        if (!std::ranges::equal(bytesOfValue(values[0]), bytesOfValue(values[1]))) {
            addExpected(values, kOtherEncoding);
        }
    }

    std::string keyText(const NodeRef& key, bool isRight) const {
        if (m_options.keyText) {
            return m_options.keyText(key, isRight);
        }
        const NameTopicId& nameOf = (isRight ? m_right : m_left).topicName;
        // One side may name by ID what the other names by name. IDs that both use are matched as they are, unless both
        // sides know names.
        const bool needsName =
            (m_left.topicName && m_right.topicName) || m_left.message->tree->layouts != m_right.message->tree->layouts;
        if (key.kind() == NodeKind::Uuid && nameOf && needsName) {
            if (auto name = nameOf(Uuid::fromBytes(key.content()))) {
                return *name;
            }
        }
        return leafText(key).value_or(std::string());
    }

    void compare(const ComparedParts& parts, const NodeRef& left, const NodeRef& right) {
        if (canPairChildren(left, right)) {
            if (wantsEqual() || !isIdentical(left, right)) {
                compareChildren(parts, left, right);
            }
            return;
        }
        const ValuePair values = valuesAt(parts, left, right);
        const bool areRecords = isBatchContent(left) && isBatchContent(right);
        if (areRecords && (isMaskedBatch(left.parent()) || isMaskedBatch(right.parent()))) {
            addExpected(values, {.kind = ExpectedDifference::Kind::Masked, .why = "masked, not compared"});
            return;
        }
        // The same checksum may be right on one side only.
        const bool isSame = isSameValue(left, right) && isMismatch(left) == isMismatch(right);
        const std::size_t differentBefore = m_differentCount;
        const bool wasOpened = (!isSame || wantsEqual()) && compareInside(parts, left, right);
        if (!wasOpened && !isSame) {
            addUnequal(values);
            return;
        }
        const bool standsForRecords = areRecords && differentBefore == m_differentCount && !m_options.withEqual;
        if (standsForRecords || (!wasOpened && wantsEqual())) {
            addEqual(values);
        }
        if (isSame) {
            addIfEncodedDifferently(hasContent(left) ? valuesAt(parts, left, right, &NodeRef::prefixSpan) : values);
        }
    }

    void compareChildren(const ComparedParts& parts, const NodeRef& left, const NodeRef& right) {
        if (left.kind() == NodeKind::Array && left.childCount() == right.childCount()) {
            addIfEncodedDifferently(valuesAt(parts, left, right, &NodeRef::prefixSpan));
        }
        const auto take = [&](const NodeRef& leftChild, const NodeRef& rightChild) {
            if (leftChild.isValid() && rightChild.isValid()) {
                compare(parts, leftChild, rightChild);
            } else {
                ValuePair values = valuesAt(parts, leftChild, rightChild);
                const bool isField = (leftChild.isValid() ? leftChild : rightChild).kind() != NodeKind::Gap;
                values[0].container = left;
                values[1].container = right;
                values[0].isUnread = isField && !leftChild.isValid() && hasFailed(left);
                values[1].isUnread = isField && !rightChild.isValid() && hasFailed(right);
                addUnequal(values);
            }
            return !isOver();
        };
        const std::size_t differentBefore = m_differentCount;
        pairChildren(
            left, right, [this](const NodeRef& key, bool isRight) { return keyText(key, isRight); }, take);
        if (left.kind() == NodeKind::Struct) {
            compareTagSections(parts, left, right, differentBefore != m_differentCount);
        }
    }

    // Their tags have been compared as fields. Decoding may have failed in a section without showing in any tag.
    void compareTagSections(const ComparedParts& parts, const NodeRef& left, const NodeRef& right, bool isDifferent) {
        ValuePair sections = valuesAt(parts, tagSectionIn(left), tagSectionIn(right));
        sections[0].container = left;
        sections[1].container = right;
        const bool hasSection = sections[0].node.isValid() || sections[1].node.isValid();
        if (hasFailed(left) != hasFailed(right) && !isDifferent) {
            addDifferent(hasSection ? sections : valuesAt(parts, left, right));
        } else if (!hasFailed(left) && !hasFailed(right) && sections[0].node.isValid() != sections[1].node.isValid()) {
            addExpected(sections, kOtherEncoding);
        }
    }

    void addUnequal(ValuePair values) {
        const NodeRef left = values[0].node;
        const NodeRef right = values[1].node;
        const bool isBoth = left.isValid() && right.isValid();
        if (isBoth && m_options.isCounterpart && m_options.isCounterpart(left, right)) {
            return;
        }
        auto expected = expectedDifference(left, right);
        if (!expected && isBoth && m_options.alsoExpected) {
            expected = m_options.alsoExpected(left, right);
        }
        if (expected && m_options.isEdit && expected->kind != ExpectedDifference::Kind::Size &&
            expected->kind != ExpectedDifference::Kind::Checksum) {
            expected.reset();
        }
        if (expected) {
            addExpected(values, *expected);
        } else {
            if (isBoth && hasContent(left) && hasContent(right) && !isSecret(left) && !isSecret(right)) {
                narrowToDifference(values);
            }
            addDifferent(values);
        }
    }

    const DocumentPart* open(const ComparedSide& side, const DocumentPart& part, const NodeRef& node) {
        const DocumentPart* opened = side.open(part, node);
        if (opened != nullptr) {
            ++m_partCount;
            if (opened->tree != nullptr && opened->buffer != part.buffer) {
                m_decompressed += opened->tree->bytes->size();
            }
        }
        return mayShowInside(node, opened) ? opened : nullptr;
    }

    // False: the nodes have to be compared as bytes.
    bool compareInside(const ComparedParts& parts, const NodeRef& left, const NodeRef& right) {
        if (!m_left.open || !m_right.open || !hasContent(left) || !hasContent(right) ||
            left.kind() == NodeKind::String) {
            return false;
        }
        if (m_partCount >= m_options.maxParts || m_decompressed >= m_options.maxDecompressed) {
            m_result.isShallow |= left.kind() == NodeKind::Records && !isSameValue(left, right);
            return false;
        }
        const ComparedParts inner{.left = open(m_left, *parts.left, left), .right = open(m_right, *parts.right, right)};
        if (inner.left == nullptr || inner.right == nullptr) {
            return false;
        }
        const std::size_t differentBefore = m_differentCount;
        comparePrefixes(valuesAt(parts, left, right), inner);
        compare(inner, NodeRef::root(inner.left->tree), NodeRef::root(inner.right->tree));
        // What could not be decoded may be all that differs.
        const auto hasLostBytes = [](const DocumentPart* part) {
            return part->kind != PartKind::RecordSet && isDamagedPart(*part);
        };
        return differentBefore != m_differentCount || !(hasLostBytes(inner.left) || hasLostBytes(inner.right));
    }

    void comparePrefixes(ValuePair values, const ComparedParts& inner) {
        for (std::size_t i = 0; i < std::min(inner.left->prefixes.size(), inner.right->prefixes.size()); ++i) {
            values[0].prefix = &inner.left->prefixes[i];
            values[1].prefix = &inner.right->prefixes[i];
            for (ComparedValue& value : values) {
                value.bytes.offset = value.prefix->span.offset;
                value.bytes.length = value.prefix->span.length;
            }
            if (values[0].prefix->value != values[1].prefix->value) {
                addDifferent(values);
            } else if (wantsEqual()) {
                addEqual(values);
            }
        }
    }

    const ComparedSide& m_left;
    const ComparedSide& m_right;
    const MessageComparisonOptions& m_options;
    MessageComparison m_result;
    std::size_t m_differentCount = 0;
    std::size_t m_partCount = 0;
    std::uint64_t m_decompressed = 0;
};

}  // namespace

MessageComparison compareMessages(const ComparedSide& left, const ComparedSide& right,
                                  const MessageComparisonOptions& options) {
    return MessageWalk(left, right, options).run();
}

}  // namespace brokerscope
