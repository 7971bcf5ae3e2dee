#pragma once

#include "ui/models/base/diagnostic_counts.h"
#include "ui/models/base/roles.h"
#include "ui/models/message/open_document.h"

#include <memory>
#include <unordered_map>

namespace brokerscope {

// A row that was asked for. A range row stands for `count` elements of its array from `first` on; the row of opened
// bytes has the rows of what lies in them, after those of the numbers before it.
struct ValueTreeRow {
    static constexpr std::size_t kRangeSize = 1000;  // also the greatest number of ranges on one level

    NodeRef node;
    const DocumentPart* within = nullptr;  // the part that the node is in
    ValueTreeRow* parent = nullptr;
    std::size_t position = 0;  // among the parent's rows
    bool isRange = false;
    bool isFolded = false;                    // `below` is the only element of `node`, or the body of the frame
    NodeRef leading;                          // a node from elsewhere, as the last of the rows before those of `below`
    const StructurePrefix* prefix = nullptr;  // the row is that number, `node` the bytes that it is in
    const Diagnostic* remark = nullptr;       // the row is that remark, `node` the whole message
    const DocumentPart* opened = nullptr;     // what lies in the node's bytes
    NodeRef below;                            // whose children the rows below are
    std::size_t prefixes = 0;                 // rows before those
    std::size_t first = 0;
    std::size_t count = 0;             // children of `below` that are below this row, directly or in ranges
    std::size_t step = 1;              // elements a child row stands for
    DiagnosticCounts::Summary nested;  // of parts that were opened below
    std::unordered_map<std::size_t, std::unique_ptr<ValueTreeRow>> children;

    void setExtent(std::size_t begin, std::size_t number) {
        first = begin;
        count = number;
        while (count / step > kRangeSize) {
            step *= kRangeSize;
        }
    }
    std::size_t rows() const { return prefixes + (count + step - 1) / step; }
    // Where rows may still come from.
    bool isPlain() const { return isNode() && parent != nullptr; }
    bool isNode() const { return !isRange && prefix == nullptr && remark == nullptr; }
    QString rangeName() const { return QStringLiteral("[%1 … %2]").arg(first).arg(first + count - 1); }

    RowKind kind() const {
        if (isRange) {
            return RowKind::Range;
        }
        if (remark != nullptr) {
            return RowKind::Remark;
        }
        switch (node.kind()) {
            case NodeKind::Tags:
                return RowKind::Tags;
            case NodeKind::UnknownTag:
                return RowKind::UnknownTag;
            case NodeKind::Gap:
                return RowKind::Gap;
            default:
                break;
        }
        if (node.elementIndex() >= 0) {
            return RowKind::Element;
        }
        return node.field() == nullptr && node.kind() == NodeKind::Struct ? RowKind::Section : RowKind::Field;
    }
};

}  // namespace brokerscope
