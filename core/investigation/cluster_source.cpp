#include "core/investigation/cluster_source.h"

#include "core/storage/consumer_offsets/group_type.h"

namespace brokerscope {

bool PastRecordsStatus::lacksPastOf(const std::string& group) const {
    if (!isDeferred) {
        return isLoading;
    }
    return partitions == 0 || !wholePartitions.contains(groupPartition(group, partitions));
}

}  // namespace brokerscope
