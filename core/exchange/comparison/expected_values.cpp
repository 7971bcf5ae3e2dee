#include "core/exchange/comparison/expected_values.h"

#include "core/base/strings/epoch_time.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/comparison/replay_facts.h"
#include "core/records/batch_crc.h"
#include "core/records/masked_batch.h"
#include "core/schema/overlays/field_meaning.h"

#include <algorithm>

namespace brokerscope {
namespace {

using ExpectedKind = ExpectedDifference::Kind;

bool isSizeField(const NodeRef& node) {
    return node.kind() == NodeKind::Size || (node.field() != nullptr && node.field()->spec->sizesRest);
}

bool isBatchField(const NodeRef& node, std::string_view name) {
    return node.field() != nullptr && node.field()->spec->jsonName == name && isBatchOrMessage(node.parent());
}

bool isRightSize(const NodeRef& size) {
    const auto following = static_cast<std::int64_t>(size.parent().span().end() - size.span().end());
    return size.span().length == 0 || size.node().integer == following;
}

// Nothing: the batch is truncated.
std::optional<CrcCheck> checksumAround(const NodeRef& crc) {
    const NodeRef batch = crc.parent();
    BatchIterator iterator(batch.tree().view(batch.node()));
    BatchEntry entry;
    return iterator.next(entry) ? checkCrc(entry) : std::nullopt;
}

bool isAcceptedChecksum(const NodeRef& crc) {
    const auto check = checksumAround(crc);
    return check && (check->isGood() || check->isMasked);
}

bool followsFromCount(const NodeRef& lastOffsetDelta) {
    return lastOffsetDelta.node().integer == integerField(lastOffsetDelta.parent(), "recordsCount", 0) - 1;
}

// -1 for "no timestamp", -2 for "earliest", or a number of seconds, is no time.
bool isOrdinaryValue(const NodeRef& node, const std::vector<std::string>& none) {
    const auto text = leafText(node);
    if (!text || std::ranges::find(none, *text) != none.end()) {
        return false;
    }
    const FieldMeaning* meaning = node.field()->spec->meaning;
    return meaning == nullptr || meaning->time != FieldMeaning::TimeKind::Time ||
           isPlausibleEpochMs(node.node().integer);
}

std::optional<ExpectedDifference> expectedByTable(const NodeRef& left, const NodeRef& right) {
    const ReplayFacts& facts = ReplayFacts::embedded();
    const NodeRef& present = left.isValid() ? left : right;
    if (present.field() == nullptr) {
        return std::nullopt;
    }
    if (const AssignedEntity* row = facts.assigned(*present.field()->spec)) {
        if (isOrdinaryValue(left, row->none) && isOrdinaryValue(right, row->none)) {
            return ExpectedDifference{.kind = ExpectedKind::Id, .why = row->why};
        }
        return std::nullopt;
    }
    const VolatileField* row = facts.volatileField(present);
    // A tagged field is left out when it has its default value.
    const bool isOmittedTag = left.isValid() != right.isValid() && (present.node().flags & NodeTagged) != 0;
    if (row != nullptr && (isOmittedTag || (isOrdinaryValue(left, row->none) && isOrdinaryValue(right, row->none)))) {
        return ExpectedDifference{.kind = row->isTime ? ExpectedKind::Time : ExpectedKind::Id, .why = row->why};
    }
    return std::nullopt;
}

}  // namespace

std::optional<ExpectedDifference> expectedDifference(const NodeRef& left, const NodeRef& right) {
    if (!left.isValid() || !right.isValid() || left.isUnread() || right.isUnread()) {
        return expectedByTable(left, right);
    }
    if (isSizeField(left) && isSizeField(right) && isRightSize(left) && isRightSize(right)) {
        return ExpectedDifference{.kind = ExpectedKind::Size, .why = "correct size"};
    }
    if (isBatchField(left, "lastOffsetDelta") && followsFromCount(left) && followsFromCount(right)) {
        return ExpectedDifference{.kind = ExpectedKind::Size, .why = "follows from the number of records"};
    }
    if (isBatchField(left, "crc") && isAcceptedChecksum(left) && isAcceptedChecksum(right)) {
        const bool isMasked = isMaskedBatch(left.parent()) || isMaskedBatch(right.parent());
        return ExpectedDifference{.kind = ExpectedKind::Checksum, .why = isMasked ? "masked" : "correct checksum"};
    }
    return expectedByTable(left, right);
}

bool isMismatch(const NodeRef& node) {
    if (!node.isValid() || node.isUnread()) {
        return false;
    }
    if (isBatchField(node, "crc")) {
        const auto check = checksumAround(node);
        return check && !check->isGood() && !check->isMasked;
    }
    return isSizeField(node) && !isRightSize(node);
}

bool isBatchOrMessage(const NodeRef& node) {
    return node.isValid() && node.kind() == NodeKind::Struct && node.findField("magic") && node.findField("crc");
}

bool isMaskedBatch(const NodeRef& node) {
    return isBatchOrMessage(node) && maskedBatchNote(node.tree().view(node.node()), 0);
}

}  // namespace brokerscope
