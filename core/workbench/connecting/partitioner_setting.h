#pragma once

#include "core/records/writing/partitioner.h"
#include "core/security/client_config.h"

namespace brokerscope {

// What the configuration's `partitioner` and `partitioner.class` name. Without them, it is the default of the last
// file whose keys show its client, or Java's if no file does. It is not known if it is the application's own, if it
// ignores keys, or if the two keys disagree.
PartitionerChoice partitionerSetting(const ClientConfig& config);

}  // namespace brokerscope
