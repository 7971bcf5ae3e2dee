#pragma once

#include "core/base/diagnostic.h"
#include "core/base/limits.h"

#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

enum class PayloadKind : std::uint8_t { Value, Object, Array, Gap };
enum class PayloadWire : std::uint8_t { None, Zigzag, Varint, LittleEndian, BigEndian, Text, Bytes };

// One value of a payload. Offsets count from the first byte of the key or value.
//
//   node = [ tag ] [ length ] content        tag: a Protobuf tag, an Avro union branch, the key of a map or object
struct PayloadNode {
    std::string_view name;  // empty for an element
    std::string_view type;
    const void* field = nullptr;    // Protobuf: its FieldDescriptor; null: unknown
    const void* message = nullptr;  // Protobuf: the Descriptor of its content
    std::uint32_t offset = 0;
    std::uint32_t size = 0;
    std::uint32_t end = 0;  // the index after its last descendant
    std::uint32_t tagSize = 0;
    std::uint32_t lengthSize = 0;
    std::uint32_t jsonAt = 0;  // of a Value, in PayloadWalk::text
    std::uint32_t jsonSize = 0;
    std::int32_t number = -1;  // field number or union branch
    PayloadKind kind = PayloadKind::Value;
    PayloadWire wire = PayloadWire::None;
};

// A position in a payload and the nodes read so far, in pre-order: what the walkers of all formats share. Functions
// that return false have set `error`. Borrows the bytes and the schema's names; memory is reused. Not thread safe.
class PayloadWalk {
public:
    // Payloads may nest this many times deeper than the limit "depth": recursive types are lists.
    static constexpr std::uint64_t kDepthFactor = 8;

    struct Mark {
        std::size_t at;
        std::size_t limit;
        std::size_t nodes;
        std::size_t open;
    };

    void start(ByteView payload, std::size_t from, const Limits& limits);
    // Bytes that are left become an error and a gap. False: there is an error.
    bool finish();

    // Opens a node at `from`; the bytes from there to `at` are its tag.
    bool open(std::string_view name, std::size_t from);
    PayloadNode& top() { return nodes[m_open.back()]; }
    bool close();  // a Value's JSON is what was appended to `text` meanwhile
    bool fail(std::string reason, std::size_t where);
    void warn(std::string reason, std::size_t where);
    std::string_view store(std::string name) { return m_names.emplace_back(std::move(name)); }

    // For trying a reading. rewind() clears the error, and refunds nothing of the limits.
    Mark mark() const { return {at, limit, nodes.size(), m_open.size()}; }
    void rewind(const Mark& mark);

    bool readVarint(std::uint64_t& value);
    bool readZigzag(std::int64_t& value);
    bool readBytes(std::uint64_t size, ByteView& value);
    bool readLittleEndian(std::size_t size, std::uint64_t& value);
    void appendText(ByteView value);  // as a JSON string; warns of invalid UTF-8

    std::string_view json(const PayloadNode& node) const {
        return std::string_view(text).substr(node.jsonAt, node.jsonSize);
    }
    // The node and what was read below it, in wire order.
    void appendJson(std::string& out, std::uint32_t node) const;

    ByteView bytes;
    std::size_t at = 0;
    std::size_t limit = 0;  // reading stops here
    std::vector<PayloadNode> nodes;
    std::string text;
    std::optional<Diagnostic> error;
    std::optional<Diagnostic> warning;  // the first
    std::size_t unknownFields = 0;

private:
    std::string path() const;
    Diagnostic diagnostic(Severity severity, std::string reason, std::size_t where) const;

    std::vector<std::uint32_t> m_open;
    std::deque<std::string> m_names;
    std::uint64_t m_maxDepth = 0;
    std::int64_t m_budget = 0;  // nodes; long names count as several
};

inline std::int64_t fromZigzag(std::uint64_t raw) {
    return static_cast<std::int64_t>(raw >> 1 ^ (0 - (raw & 1)));
}

}  // namespace brokerscope
