#pragma once

#include "ui/models/draft/draft_rows.h"

namespace brokerscope {

// Where a view shows the rows of a draft. A folded row has no place of its own: its children stand in for it. Those are
// the body, and an array's only structure.
struct RowFolding {
    bool isCompact = false;
    bool foldsBody = false;
    const DraftRow* unfolded = nullptr;  // an array whose elements are being changed

    bool isFolded(const DraftRow& row) const {
        return isCompact && row.parent != nullptr &&
               (row.kind == RowKind::Section
                    ? foldsBody && !row.isHeader
                    : row.kind == RowKind::Element && row.parent != unfolded && row.parent->children.size() == 1 &&
                          isStructure(row) && !isRecordHeader(row));
    }
    // Null: it has none.
    DraftRow* foldedChild(DraftRows& rows, DraftRow& row) const {
        const bool mayHave = isCompact && (row.parent == nullptr || isArray(row)) && rows.childCount(row) > 0;
        return mayHave && isFolded(*row.children.back()) ? row.children.back().get() : nullptr;
    }
};

}  // namespace brokerscope
