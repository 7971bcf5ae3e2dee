#pragma once

#include <vector>

namespace brokerscope {

// What one column asks for, in pixels.
struct ColumnDemand {
    int minimum = 0;  // for its title and for the cells that must not be cut
    int whole = 0;    // for every cell; at least `minimum`

    bool operator==(const ColumnDemand&) const = default;
};

// The widths of columns that share `room` pixels. Each gets its minimum. The narrowest are then widened first, so that
// names are whole before sentences are, and the columns that remain cut are equally wide. The sum is below `room` only
// if no column is cut.
//
// Names are not squeezed to avoid scrolling: if less than about half of `nameWidth` would remain for them, the sum
// exceeds `room` and each column gets up to `nameWidth`.
std::vector<int> shareColumnWidths(const std::vector<ColumnDemand>& demands, int room, int nameWidth);

}  // namespace brokerscope
