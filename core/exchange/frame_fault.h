#pragma once

#include "core/schema/schema_registry.h"
#include "core/value/value_tree.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace brokerscope {

// What clients and brokers get wrong, to be done to a message on purpose.
enum class FrameFault : std::uint8_t {
    CutBody,         // the second half of the body is gone, and the size prefix says so
    CutFrame,        // the same bytes are gone, but the prefix promises them
    TrailingBytes,   // four bytes behind the body, within the frame
    NegativeSize,    // the prefix is -1
    HugeSize,        // the prefix is the largest int32
    BadUtf8,         // 0xff begins the body's first text that has a byte, else the client id
    UnknownVersion,  // of a request: one above the newest that is known
    Twice            // the frame and itself again, with the same correlation id
};

// The bytes of a frame with that fault. Nothing where the frame has no place for it (no body, no text, a
// header that nobody can read) or is so already. Any thread.
std::optional<ByteBuffer> withFault(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& frame,
                                    FrameFault fault);

// The frame with the right checksum in each record batch and message. Nothing: none is wrong. Any thread.
std::optional<ByteBuffer> withRightCrcs(const std::shared_ptr<const ValueTree>& frame);

}  // namespace brokerscope
