#pragma once

#include "core/groups/offsets/unread_record.h"

#include <map>

namespace brokerscope {

// The batches that probes have fetched from one partition, so that none is fetched twice. A value.
class FetchedBatches {
public:
    // What a probe asks for at first. A broker returns a larger batch only for the first partition with records.
    static constexpr std::uint64_t kProbeBytes = 4'096;

    // Whole batches that follow each other.
    struct Run {
        std::int64_t nextOffset = 0;
        ByteBuffer bytes = {};
        std::vector<AbortedTransaction> aborted = {};
        std::int64_t usedMs = 0;
    };

    // The records of a response to a Fetch from `offset`. Times are ms since 1970.
    void add(std::int64_t offset, ByteView records, const std::vector<AbortedTransaction>& aborted, std::int64_t nowMs);
    // The one that has the offset, or null. It is valid until the next change.
    const Run* use(std::int64_t offset, std::int64_t nowMs);
    // Drops those that were last used before that time, and returns the size of the others.
    std::uint64_t dropUnused(std::int64_t sinceMs);

private:
    std::map<std::int64_t, Run> m_runs;  // by their first offset
};

}  // namespace brokerscope
