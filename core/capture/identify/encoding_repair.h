#pragma once

#include "core/base/diagnostic.h"
#include "core/schema/schema_registry.h"
#include "core/value/value_tree.h"

namespace brokerscope {

// Replaces `length` bytes at `offset`.
struct ByteSplice {
    std::size_t offset = 0;
    std::size_t length = 0;
    ByteBuffer bytes = {};
};

// A hint: one mistake of an encoder, or another reading, which explains why a message does not decode.
struct EncodingRepair {
    std::string_view kind = {};  // "missingPlusOne"; docs/reference/inputs.md lists them
    ByteSpan span = {};          // of its first occurrence in the original bytes; empty where bytes are missing
    std::string path = {};
    std::string message = {};
    std::shared_ptr<const ValueTree> repaired = {};  // null: the hint was not verified by a decode
    double cost = 0;                                 // see treeCost()
    Diagnostic diagnostic = {};                      // that it explains
    bool changesBytes = true;
    std::string summary = {};     // the mistake in a few words, for Info; empty: the hint names none
    std::int64_t addedBytes = 0;  // by the repair; negative: removed
};

using EncodingRepairs = std::vector<EncodingRepair>;

// Whether a repair may explain it.
bool mayHaveRepair(const Diagnostic& diagnostic);

inline constexpr std::size_t kMaxRepairedBytes = 16'777'216;
inline constexpr double kMaxRepairBehindBest = 10;  // in bits: a repair that is less plausible is no rival
inline constexpr std::string_view kMissingSizeHint = "missingSize";

struct RepairResult {
    EncodingRepairs repairs = {};
    bool isExhaustive = true;  // no limit ended the search
    std::uint64_t steps = 0;   // fields and bytes that it went through
};

// The repairs that make a message or its batches decode, best first; none for a valid one. `body` is as for
// findHints(), which is what users get. docs/reference/limits.md bounds the search. Any thread.
RepairResult searchRepairs(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                           std::shared_ptr<const MessageLayout> body = nullptr);
// The same with two different mistakes, for a small frame that no single one explains.
RepairResult searchRepairPairs(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                               std::shared_ptr<const MessageLayout> body);

}  // namespace brokerscope
