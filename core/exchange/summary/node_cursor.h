#pragma once

#include "core/value/node_ref.h"

#include <string_view>

namespace brokerscope {

// A node during a search through a large message. Unlike a NodeRef it costs no allocation, since it borrows the cursor
// of its parent: it lives only within the callback that gets it. Not thread safe.
class NodeCursor {
public:
    // `start` is valid.
    explicit NodeCursor(const NodeRef& start)
        : m_tree(&start.tree())
        , m_start(start.node())
        , m_node(&*m_start)
        , m_index(start.index())
        , m_isElement(start.elementIndex() >= 0)
        , m_ref(start) {}
    NodeCursor(const NodeCursor&) = delete;
    NodeCursor& operator=(const NodeCursor&) = delete;

    const Node& node() const { return *m_node; }
    NodeKind kind() const { return m_node->kind; }
    bool isElement() const { return m_isElement; }
    // Neither null nor unread.
    bool hasValue() const {
        return (m_node->flags & NodeNull) == 0 && ((m_node->flags & NodeFailed) == 0 || !ref().isUnread());
    }
    ByteView content() const { return m_tree->content(*m_node); }
    // For keeping the node, or for what depends on its place.
    const NodeRef& ref() const {
        if (!m_ref) {
            m_ref = m_parent->ref().child(m_position);
        }
        return *m_ref;
    }

    // Calls `visit` with each child in turn, until it returns true. Returns whether it did.
    template <class Visit>
    bool anyChild(const Visit& visit) const {
        if (kind() == NodeKind::Array && (m_node->flags & NodeSparse) != 0) {
            return anySparseElement(visit);
        }
        if (kind() == NodeKind::Array && m_node->field != nullptr && m_node->subtreeEnd == m_index + 1) {
            return anyNumber(visit);
        }
        return anyStoredChild(*m_tree, m_index, 0, visit);
    }

    // Calls `visit` with a field of a structure, tagged or not. False: there is none.
    template <class Visit>
    bool visitField(std::string_view jsonName, const Visit& visit) const {
        const Node* nodes = m_tree->nodes.data();
        std::size_t position = 0;
        for (std::uint32_t i = m_index + 1; i < m_node->subtreeEnd; i = nodes[i].subtreeEnd, ++position) {
            const Node& child = nodes[i];
            if (child.field != nullptr && child.field->spec->jsonName == jsonName) {
                visit(NodeCursor(*this, *m_tree, child, i, position));
                return true;
            }
            if (child.kind == NodeKind::Tags && child.subtreeEnd > i + 1 &&
                NodeCursor(*this, *m_tree, child, i, position).visitField(jsonName, visit)) {
                return true;
            }
        }
        return false;
    }

private:
    NodeCursor(const NodeCursor& parent, const ValueTree& tree, const Node& node, std::uint32_t index,
               std::size_t position)
        : m_tree(&tree)
        , m_node(&node)
        , m_index(index)
        , m_isElement(parent.kind() == NodeKind::Array)
        , m_parent(&parent)
        , m_position(position) {}

    template <class Visit>
    bool anyStoredChild(const ValueTree& tree, std::uint32_t parent, std::size_t position, const Visit& visit) const {
        const Node* nodes = tree.nodes.data();
        for (std::uint32_t i = parent + 1; i < nodes[parent].subtreeEnd; i = nodes[i].subtreeEnd, ++position) {
            if (visit(NodeCursor(*this, tree, nodes[i], i, position))) {
                return true;
            }
        }
        return false;
    }

    template <class Visit>
    bool anySparseElement(const Visit& visit) const {
        const SparseArray& array = *m_tree->sparseArray(m_index);
        for (std::uint32_t first = 0; first < array.count; first += SparseArray::kStride) {
            if (anyStoredChild(*m_tree->chunk(array, first / SparseArray::kStride), 0, first, visit)) {
                return true;
            }
        }
        return false;
    }

    // An array without stored children has numbers, or nothing.
    template <class Visit>
    bool anyNumber(const Visit& visit) const {
        const std::uint64_t count = content().empty() ? 0 : m_tree->elementCount(m_index);
        for (std::size_t position = 0; position < count; ++position) {
            const Node number = m_tree->numberElement(*m_node, position);
            if (visit(NodeCursor(*this, *m_tree, number, m_index, position))) {
                return true;
            }
        }
        return false;
    }

    const ValueTree* m_tree;
    std::optional<Node> m_start;  // of the first cursor, which may be at a number that has no stored node
    const Node* m_node;
    std::uint32_t m_index;  // in m_tree; that of the array for a number
    bool m_isElement;
    const NodeCursor* m_parent = nullptr;
    std::size_t m_position = 0;  // among its children
    mutable std::optional<NodeRef> m_ref;
};

}  // namespace brokerscope
