#pragma once

#include "core/investigation/topic_files/segment_gaps.h"
#include "core/storage/state/state_object.h"

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace brokerscope {

// What a log lacks or has damaged, and which facts of its state are doubtful for that. A value.
class StateDoubts {
public:
    void noteMissing(const MissingRecords& missing) { m_missing.push_back(missing); }
    // An entry whose checksum is another, or whose records cannot be read to their end. `isUnread`: none of them can,
    // so that it may have said anything. Of more than 10 000 no note is kept.
    void noteDamage(std::int32_t partition, const BatchEntry& entry, bool isUnread);

    const std::vector<MissingRecords>& missing() const { return m_missing; }
    // Adds the doubtful facts of an object of the partition, as it was after the record at `moment`; each fact once.
    void addTo(StateObject& object, std::int32_t partition, std::int64_t moment = INT64_MAX) const;

private:
    std::optional<DoubtfulFact> doubtOf(std::int32_t partition, std::int64_t offset, std::int64_t moment) const;

    std::vector<MissingRecords> m_missing;
    std::vector<MissingRecords> m_unread;
    std::map<std::pair<std::int32_t, std::int64_t>, std::int64_t> m_damaged;  // last offsets by partition and first
};

}  // namespace brokerscope
