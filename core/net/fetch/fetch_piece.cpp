#include "core/net/fetch/fetch_piece.h"

#include <fmt/format.h>

namespace brokerscope {

std::string deletedRecordsText(const FetchProgress& progress) {
    if (progress.offsetsDeleted == 0 || progress.partitionsEmpty < progress.partitions) {
        return {};
    }
    if (progress.partitions == 1) {
        return fmt::format("All records were deleted: the log starts and ends at offset {}", progress.offsetsDeleted);
    }
    return fmt::format("All records were deleted: the logs of all {} partitions start where they end, after {} offsets",
                       progress.partitions, progress.offsetsDeleted);
}

}  // namespace brokerscope
