#pragma once

#include "ui/models/draft/draft_content.h"

namespace brokerscope {

// Maps the rows of a draft to the nodes of its preview, and back. The content must outlive it.
class DraftNodes {
public:
    explicit DraftNodes(const DraftContent& draft) : m_draft(draft) {}

    NodeRef nodeOf(const DraftRow& row) const;   // invalid where the row has no bytes
    DraftRow* rowOf(const NodeRef& node) const;  // null: none
    void openBelow(const DraftRow& row) const;   // the batches and structures of the preview that have rows

private:
    NodeRef embeddedNodeOf(const DraftRow& row) const;
    NodeRef nodeInBatch(const DraftRow& row) const;
    NodeRef openedRoot(const NodeRef& node) const;
    DraftRow* rowInBatch(DraftRow& field, const NodeRef& node) const;

    const DraftContent& m_draft;
};

}  // namespace brokerscope
