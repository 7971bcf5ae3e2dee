#pragma once

#include "core/base/bytes.h"
#include "core/base/limits.h"
#include "core/schema/definitions/message_layout.h"
#include <cstdint>
#include <span>
#include <vector>

namespace brokerscope {

// Finds the fields in the keys, or in the values, of consecutive records with one layout. The commits of a batch mostly
// differ only in integers, which move no field, so the previous walk is reused for them. Borrows the layout. Not thread
// safe.
class FlatFields {
public:
    struct Field {
        const FieldLayout* layout = nullptr;
        std::uint32_t offset = 0;  // of its content, after any length
        std::uint32_t size = 0;    // likewise
        std::uint8_t prefixSize = 0;
        bool isInteger = false;
        std::int64_t integer = 0;

        // Of a string or uuid, within the bytes that were read.
        ByteView content(ByteView bytes) const { return isInteger ? ByteView() : bytes.subspan(offset, size); }
    };

    // Whether it has only strings, uuids, and integers of 32 or 64 bits.
    static bool supports(const MessageLayout& layout);

    // `start`: the number of bytes before the first field.
    FlatFields(const MessageLayout& layout, std::uint32_t start, const Limits& limits);

    // False: the layout is not supported, or the bytes have a null, an unknown tag, a diagnostic or a remainder.
    bool read(ByteView bytes);
    // Those on the wire, in order. Valid after a read() that succeeded, until the next one.
    std::span<const Field> fields() const { return m_fields; }

private:
    bool readIntegersOnly(ByteView bytes);

    const MessageLayout& m_layout;
    std::uint32_t m_start;
    Limits m_limits;
    bool m_isSupported;
    std::vector<Field> m_fields;
    ByteBuffer m_bytes;  // of the previous read(); empty if it failed
};

}  // namespace brokerscope
