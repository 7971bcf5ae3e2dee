#pragma once

#include "core/payloads/formats/payload_walk.h"
#include "core/value/json_reader_document.h"

namespace brokerscope {

// parseJson() for many short texts, with the same values and errors. It reads the usual ones with walkJson(), which is
// several times as fast, and reuses the memory of the previous value. Not thread safe.
class JsonLineReader {
public:
    explicit JsonLineReader(const Limits& limits) : m_limits(limits) {}

    // The value is valid until the next call.
    Result<const JsonValue*> read(std::string_view text);

private:
    bool readByWalking(std::string_view text);
    bool convert(std::uint32_t index, std::uint64_t depth, JsonValue& value) const;
    bool convertScalar(const PayloadNode& node, JsonValue& value) const;

    Limits m_limits;
    PayloadWalk m_walk;
    JsonValue m_value;
};

}  // namespace brokerscope
