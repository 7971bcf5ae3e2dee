#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace brokerscope {

enum class IsolationLevel : std::uint8_t { ReadUncommitted, ReadCommitted };

enum class FetchFrom : std::uint8_t {
    Beginning,  // LogStartOffset
    End,        // the HighWatermark, or the LastStableOffset with ReadCommitted
    Offset,     // `value`
    Timestamp,  // the first record at or after `value`, in ms since 1970; the end where there is none
    BeforeEnd   // `value` offsets before the end, or the beginning; only for Workbench::fetch()
};

// Which records of a topic are wanted. A value.
struct FetchOptions {
    std::string topic;
    std::optional<std::int32_t> partition;  // nothing: all that the topic has, with `follow` also those that it gets
    FetchFrom from = FetchFrom::Beginning;
    std::int64_t value = 0;
    bool follow = false;  // go on after the end as it was at the start, until cancelled
    // Trouble that may pass (a broker that is away, a partition without a leader) is told when it has lasted as long as
    // a request may take, and is no end: reading goes on where it was, as soon as it can. Else it ends the partition.
    // A fetch that follows is always so.
    bool isPatient = false;
    bool isInternal = false;  // as Exchange::internal: a view reads for itself
    IsolationLevel isolation = IsolationLevel::ReadUncommitted;
    // Bytes of records that one answer brings, of a partition and in all; a larger batch comes whole and alone.
    std::int32_t partitionMaxBytes = 2 * 1024 * 1024;
    std::int32_t maxBytes = 8 * 1024 * 1024;

    // The rest is only for Workbench::fetch().
    std::set<std::int32_t> partitions = {};                  // only these; empty: as `partition` says
    std::map<std::int32_t, std::int64_t> startOffsets = {};  // by partition, in place of `from`
    bool listsRanges = false;         // no records: each partition gives one chunk with the offsets that would be read
    bool keepsLargeResponses = true;  // false, with `isInternal`: they leave the exchange store at once
    // With `follow`: each partition gives an empty chunk once it is read to its end, at the start and after a problem.
    bool reportsCatchUp = false;
    std::optional<std::int64_t> endOffset = {};  // each partition ends before it at the latest, also with `follow`
    std::int64_t maxBytesPerSecond = 0;          // of all brokers together; 0: there is no limit
};

}  // namespace brokerscope
