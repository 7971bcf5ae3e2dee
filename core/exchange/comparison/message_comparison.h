#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/comparison/expected_values.h"
#include "core/exchange/comparison/node_pairing.h"
#include "core/exchange/document/document_part.h"
#include "core/exchange/document/records_topic.h"

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// One of two messages. Its parts must outlive the result of the comparison.
struct ComparedSide {
    const DocumentPart* message = nullptr;  // with a tree
    // As Document::open(). Empty: records and nested structures are compared as bytes.
    std::function<const DocumentPart*(const DocumentPart&, const NodeRef&)> open = {};
    NameTopicId topicName = {};  // matches a topic's ID with its name on the other side
};

// What one side has at a place.
struct ComparedValue {
    const DocumentPart* part = nullptr;       // that `node` belongs to
    NodeRef node = {};                        // invalid: this side has no such thing
    const StructurePrefix* prefix = nullptr;  // set: the value is this number at the start of `node`'s bytes
    ByteSpan bytes = {};                      // of long strings and bytes, only the stretch that differs
    NodeRef container = {};                   // if there is no node: the structure or array that lacks it
    bool isUnread = false;                    // there is no node because decoding had failed before it
};

struct ComparedField {
    enum class Verdict : std::uint8_t { Different, Expected, Equal };

    Verdict verdict = Verdict::Different;
    // On the left side if that has it, through opened parts: "topicData[0].partitionData[0].records.batches[0].crc".
    std::string path;
    std::array<ComparedValue, 2> sides;  // left, right
    ExpectedDifference expected = {};    // of Verdict::Expected

    const ComparedValue& present() const { return sides[0].node.isValid() ? sides[0] : sides[1]; }
};

struct MessageComparison {
    // In the order of the left message. Records without a real difference are one Equal field for each batch.
    std::vector<ComparedField> fields;
    bool isCut = false;             // there are more real differences, or it was cancelled
    bool isShallow = false;         // past maxParts or maxDecompressed, contents were compared as bytes
    std::size_t expectedCount = 0;  // including those past maxFields
    std::size_t equalCount = 0;     // the same
};

struct MessageComparisonOptions {
    static constexpr std::size_t kMaxFields = 10'000;
    static constexpr std::size_t kMaxParts = 40'000;

    bool withEqual = false;                                 // also list every equal field
    std::size_t maxFields = kMaxFields;                     // for each verdict
    std::size_t maxParts = kMaxParts;                       // record sets, batches and structures opened on both sides
    std::uint64_t maxDecompressed = Limits().decompressed;  // bytes on both sides; the last pair may exceed it
    CancelToken cancel = {};
    bool isEdit = false;  // the right message is an edited copy, whose ids and times are expected to be the same
    // For a replay, in which the cluster has assigned other IDs. Empty: keys and values stand for themselves.
    KeyText keyText = {};
    std::function<bool(const NodeRef& left, const NodeRef& right)> isCounterpart = {};
    // For the messages of two clusters (cluster_differences.h). Gets two valid nodes with unequal values.
    std::function<std::optional<ExpectedDifference>(const NodeRef& left, const NodeRef& right)> alsoExpected = {};
};

// The one comparison of two messages, which may be malformed and of different versions. It descends into record
// batches, compressed ones too, and into the structures within bytes, but not into secrets. Values are not masked:
// whoever shows them does that. Any thread.
MessageComparison compareMessages(const ComparedSide& left, const ComparedSide& right,
                                  const MessageComparisonOptions& options = {});

}  // namespace brokerscope
