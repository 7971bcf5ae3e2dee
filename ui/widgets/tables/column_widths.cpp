#include "ui/widgets/tables/column_widths.h"

#include <algorithm>
#include <numeric>

namespace brokerscope {

std::vector<int> shareColumnWidths(const std::vector<ColumnDemand>& demands, int room, int nameWidth) {
    const auto widthsCutAt = [&demands](int limit) {
        std::vector<int> widths;
        for (const ColumnDemand& demand : demands) {
            widths.push_back(std::max(demand.minimum, std::min(demand.whole, limit)));
        }
        return widths;
    };
    const auto fits = [&](int limit) {
        const std::vector<int> widths = widthsCutAt(limit);
        return std::accumulate(widths.begin(), widths.end(), 0) <= room;
    };
    // A narrow list has less than half a name for each of its columns, and should not scroll for that.
    const int equalShare = room / std::max(1, static_cast<int>(demands.size()));
    int fitting = std::min(nameWidth / 2, equalShare);
    if (!fits(fitting)) {
        return widthsCutAt(nameWidth);
    }
    for (int tooWide = room + 1; tooWide - fitting > 1;) {
        const int middle = std::midpoint(fitting, tooWide);
        if (fits(middle)) {
            fitting = middle;
        } else {
            tooWide = middle;
        }
    }
    return widthsCutAt(fitting);
}

}  // namespace brokerscope
