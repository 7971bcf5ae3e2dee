#pragma once

#include "core/payloads/formats/payload_walk.h"
#include "core/payloads/payload_framing.h"

#include <memory>

namespace brokerscope {

struct MessageLayout;
struct PayloadSchema;

// A decoded key or value. It borrows the record's bytes; reuse one to save allocations.
struct Payload {
    PayloadFormat format = PayloadFormat::Unknown;  // Unknown: only its framing was read
    PayloadFraming framing;
    std::shared_ptr<const PayloadSchema> schema;  // null: it needs none, or that is missing
    std::string_view typeName;                    // of the record or message; may be empty
    bool isGuess = false;                         // neither a header nor a fitting schema confirms it
    bool isOverridden = false;                    // the user chose another schema than the framing names
    std::vector<std::int64_t> messageIndexes;
    std::size_t bodyAt = 0;               // in walk.bytes
    std::string json;                     // what was read; empty with Unknown
    std::vector<Diagnostic> diagnostics;  // spans count in walk.bytes
    PayloadWalk walk;
    std::shared_ptr<const ByteBuffer> inflated;   // walk.bytes of a compressed body
    std::shared_ptr<const MessageLayout> layout;  // of MirrorMaker, in place of the walk's nodes

    const Diagnostic* error() const;  // null: it fits
    std::int64_t schemaId() const;    // 0: not known
    std::string title() const;        // "Avro shop.Order, schema ID 3"
    void appendJson(std::string& out, std::uint32_t node) const;
};

}  // namespace brokerscope
