#pragma once

#include "core/payloads/formats/payload_walk.h"
#include "core/value/filter/filter_value.h"
#include "core/value/filter/path_schema.h"

namespace brokerscope {

struct PayloadSchema;

// A node of a payload, for visitPathBelow() and visitNodeValues(). It borrows the walk, whose order must be that of its
// JSON. What was not read is left out.
class PayloadPathNode {
public:
    explicit PayloadPathNode(const PayloadWalk& walk, std::uint32_t index = 0) : m_walk(walk), m_index(index) {}

    bool isArray() const { return node().kind == PayloadKind::Array; }
    static bool isOpaque() { return false; }
    template <class Take>
    bool anyChild(const Take& take) const {
        for (std::uint32_t i = m_index + 1; i < node().end; i = m_walk.nodes[i].end) {
            if (m_walk.nodes[i].kind != PayloadKind::Gap && take(m_walk.nodes[i].name, PayloadPathNode(m_walk, i))) {
                return true;
            }
        }
        return false;
    }
    bool visitValue(const FieldVisitor& visit) const;
    std::string json() const;

private:
    const PayloadNode& node() const { return m_walk.nodes[m_index]; }

    const PayloadWalk& m_walk;
    std::uint32_t m_index;
};

// One JSON value that is no object or array, as a field's value.
bool visitJsonScalar(std::string_view json, const FieldVisitor& visit);

// Calls `visit` with the nodes at the steps in a valid JSON text, until it returns true, and returns whether it did.
bool visitJsonNodes(std::string_view json, PathSteps steps, const std::function<bool(const PayloadPathNode&)>& visit);

// Whether a payload of any of these schemas can have the path, which begins with key or value. Any path fits a JSON
// Schema. Errors: as checkPath().
Result<void> checkPayloadPath(const std::vector<const PayloadSchema*>& schemas, const FilterPath& path);

}  // namespace brokerscope
