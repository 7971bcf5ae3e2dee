#include "core/exchange/comparison/node_pairing.h"

#include "core/value/element_key.h"

#include <algorithm>
#include <map>
#include <optional>

namespace brokerscope {
namespace {

// For each child of the left node, the position of its partner.
using Partners = std::vector<std::optional<std::size_t>>;
using ChildAt = std::function<NodeRef(std::size_t)>;

bool hasChildKind(NodeKind kind) {
    return kind == NodeKind::Frame || kind == NodeKind::Struct || kind == NodeKind::Array;
}

std::vector<NodeRef> fieldsWithTags(const NodeRef& node) {
    std::vector<NodeRef> fields;
    for (std::size_t i = 0; i < node.childCount(); ++i) {
        const NodeRef child = node.child(i);
        if (child.kind() != NodeKind::Tags) {
            fields.push_back(child);
            continue;
        }
        for (std::size_t tag = 0; tag < child.childCount(); ++tag) {
            fields.push_back(child.child(tag));
        }
    }
    return fields;
}

std::vector<std::string> fieldNames(const std::vector<NodeRef>& fields) {
    std::vector<std::string> names;
    names.reserve(fields.size());
    for (const NodeRef& field : fields) {
        names.push_back(field.field() != nullptr ? field.field()->spec->jsonName : field.name());
    }
    return names;
}

// Empty: its elements have no keys.
std::vector<std::string> elementKeys(const NodeRef& array, const KeyText& keyText, bool isRight) {
    std::vector<std::string> keys;
    for (std::size_t i = 0; i < array.childCount(); ++i) {
        const std::vector<NodeRef> parts = elementKey(array.child(i));
        if (parts.empty() && i == 0) {
            break;
        }
        std::string& key = keys.emplace_back();
        for (const NodeRef& part : parts) {
            const std::string text = keyText(part, isRight);
            key += std::to_string(text.size()) + ':' + text;
        }
    }
    return keys;
}

Partners partnersByKey(const std::vector<std::string>& left, const std::vector<std::string>& right) {
    Partners partners(left.size());
    if (left == right) {
        for (std::size_t i = 0; i < left.size(); ++i) {
            partners[i] = i;
        }
        return partners;
    }
    std::multimap<std::string_view, std::size_t> unpaired;
    for (std::size_t i = 0; i < right.size(); ++i) {
        unpaired.emplace(right[i], i);
    }
    for (std::size_t i = 0; i < left.size(); ++i) {
        const auto first = unpaired.lower_bound(left[i]);
        if (first != unpaired.end() && first->first == left[i]) {
            partners[i] = first->second;
            unpaired.erase(first);
        }
    }
    return partners;
}

// What only the right side has is reported where it stands there.
void takePartners(const Partners& partners, const ChildAt& left, std::size_t rightCount, const ChildAt& right,
                  const TakePair& take) {
    std::vector<bool> isPaired(rightCount);
    for (const auto& partner : partners) {
        if (partner) {
            isPaired[*partner] = true;
        }
    }
    std::size_t next = 0;
    const auto takeAdded = [&](std::size_t end) {
        for (; next < end; ++next) {
            if (!isPaired[next] && !take({}, right(next))) {
                return false;
            }
        }
        return true;
    };
    for (std::size_t i = 0; i < partners.size(); ++i) {
        const std::optional<std::size_t> partner = partners[i];
        if (!takeAdded(partner.value_or(0)) || !take(left(i), partner ? right(*partner) : NodeRef())) {
            return;
        }
    }
    takeAdded(rightCount);
}

bool isEqualElement(const NodeRef& left, const NodeRef& right) {
    return hasChildKind(left.kind()) ? isIdentical(left, right) : isSameValue(left, right);
}

void takeInOrder(const NodeRef& left, const NodeRef& right, const TakePair& take) {
    const std::size_t leftCount = left.childCount();
    const std::size_t rightCount = right.childCount();
    const std::size_t shorter = std::min(leftCount, rightCount);
    std::size_t head = leftCount == rightCount ? shorter : 0;
    while (head < shorter && isEqualElement(left.child(head), right.child(head))) {
        ++head;
    }
    std::size_t tail = 0;
    while (head + tail < shorter &&
           isEqualElement(left.child(leftCount - 1 - tail), right.child(rightCount - 1 - tail))) {
        ++tail;
    }
    for (std::size_t i = 0; i < std::max(leftCount, rightCount) - tail; ++i) {
        if (!take(i < leftCount - tail ? left.child(i) : NodeRef(),
                  i < rightCount - tail ? right.child(i) : NodeRef())) {
            return;
        }
    }
    for (; tail > 0; --tail) {
        if (!take(left.child(leftCount - tail), right.child(rightCount - tail))) {
            return;
        }
    }
}

// JoinGroup lists its protocols in the order of the member's preference, so the same ones in another order differ.
bool isRanking(const NodeRef& left, const NodeRef& right) {
    return left.field() != nullptr && left.field()->spec->jsonName == "protocols" &&
           left.childCount() == right.childCount();
}

void pairElements(const NodeRef& left, const NodeRef& right, const KeyText& keyText, const TakePair& take) {
    const Partners partners = partnersByKey(elementKeys(left, keyText, false), elementKeys(right, keyText, true));
    const auto isPaired = [](const std::optional<std::size_t>& partner) { return partner.has_value(); };
    if (std::ranges::none_of(partners, isPaired) || isRanking(left, right)) {
        takeInOrder(left, right, take);
        return;
    }
    takePartners(
        partners, [&left](std::size_t i) { return left.child(i); }, right.childCount(),
        [&right](std::size_t i) { return right.child(i); }, take);
}

}  // namespace

bool canPairChildren(const NodeRef& left, const NodeRef& right) {
    const auto isOpen = [](const NodeRef& node) {
        return node.isValid() && hasChildKind(node.kind()) && !node.isNull() && !node.isUnread();
    };
    return isOpen(left) && isOpen(right) && left.kind() == right.kind();
}

void pairChildren(const NodeRef& left, const NodeRef& right, const KeyText& keyText, const TakePair& take) {
    if (left.kind() == NodeKind::Array) {
        pairElements(left, right, keyText, take);
        return;
    }
    const std::vector<NodeRef> leftFields = fieldsWithTags(left);
    const std::vector<NodeRef> rightFields = fieldsWithTags(right);
    takePartners(
        partnersByKey(fieldNames(leftFields), fieldNames(rightFields)),
        [&leftFields](std::size_t i) { return leftFields[i]; }, rightFields.size(),
        [&rightFields](std::size_t i) { return rightFields[i]; }, take);
}

bool isSameValue(const NodeRef& left, const NodeRef& right) {
    if (left.kind() != right.kind() || left.isNull() != right.isNull() || left.isUnread() != right.isUnread()) {
        return false;
    }
    if (left.isUnread()) {
        return std::ranges::equal(left.tree().view(left.node()), right.tree().view(right.node()));
    }
    const bool isReal = left.field() != nullptr && left.field()->type == FieldType::Float64;
    if (left.kind() == NodeKind::Size || (left.kind() == NodeKind::Scalar && !isReal)) {
        return left.node().integer == right.node().integer;
    }
    return std::ranges::equal(left.content(), right.content());
}

bool isIdentical(const NodeRef& left, const NodeRef& right) {
    return left.kind() == right.kind() && left.field() == right.field() &&
           left.tree().layouts == right.tree().layouts &&
           std::ranges::equal(left.tree().view(left.node()), right.tree().view(right.node()));
}

}  // namespace brokerscope
