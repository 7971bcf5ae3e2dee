#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace brokerscope {

class Workbench;

// A search of __consumer_offsets for the records of a group. They are not always in the partition that Java's hash of
// its id gives: brokers keep the partition count that they started with, and Redpanda uses another hash.
struct GroupSearch {
    std::string group;
    std::optional<std::int32_t> partition;  // nothing: all of them
    std::function<bool()> isCancelled;      // may be empty
};

struct GroupLocation {
    std::optional<std::int32_t> partition;  // of the first record that was found
    bool isAbsent = false;                  // everything was read, and there is none
};

// Reads up to the first record of the group. Neither is set where reading failed or was cancelled. Blocks the calling
// thread, which must not be the network thread.
GroupLocation locateGroup(Workbench& workbench, const GroupSearch& search);

}  // namespace brokerscope
