#pragma once

#include "core/base/cancel_token.h"
#include "core/storage/cluster_metadata/metadata_image_replay.h"

#include <memory>
#include <string>
#include <vector>

namespace brokerscope {

// The cluster's metadata as the copies of __cluster_metadata in log directories say it: the first that has one. Null:
// none has. Faults are passed over: it serves to name what other topics speak of. Cancelled: as far as it was read.
// Borrows the reader.
std::unique_ptr<MetadataImageReplay> metadataOfFiles(const TopicRecordReader& reader,
                                                     const std::vector<std::string>& paths, const Limits& limits = {},
                                                     const CancelToken& cancel = {});

}  // namespace brokerscope
