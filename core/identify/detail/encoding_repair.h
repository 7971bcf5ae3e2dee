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

// One mistake of an encoder, which explains why a message does not decode.
struct EncodingRepair {
    std::string_view kind = {};  // "missingPlusOne"; docs/implementers.md lists them
    ByteSpan span = {};          // of its first occurrence in the original bytes; empty where bytes are missing
    std::string path = {};
    std::string message = {};
    std::shared_ptr<const ValueTree> repaired = {};
    double cost = 0;             // see treeCost()
    Diagnostic diagnostic = {};  // that it explains
};

using EncodingRepairs = std::vector<EncodingRepair>;

// Whether a repair may explain it.
bool mayHaveRepair(const Diagnostic& diagnostic);
// The repairs that make a message or its batches decode, best first; none for a valid one. `body` is its layout, which
// is needed only for a response whose header does not decode. docs/limits.md bounds the search. Any thread.
EncodingRepairs findRepairs(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree,
                            std::shared_ptr<const MessageLayout> body = nullptr);
// The same for the response to that request, which may be null.
EncodingRepairs findResponseRepairs(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& response,
                                    const ValueTree* request);

}  // namespace brokerscope
