#pragma once

#include "core/exchange/document/nested_opener.h"
#include "core/storage/consumer_offsets/group_fact_reader.h"
#include "core/storage/consumer_offsets/group_record_reader.h"
#include "core/text/records/commit_info.h"
#include "core/text/records/commit_owners.h"
#include "core/text/records/templated_info.h"

#include <utility>

namespace brokerscope {

// Says in one line what happened in each record of an internal topic. It must get every record of a partition in order,
// including those that a filter hides. A previous value is shown only if no offset is missing since its record, or in a
// reset; previous values are also forgotten when they exceed 48 MiB. Not thread safe.
class RecordInfoWriter {
public:
    explicit RecordInfoWriter(RecordInfoContext context);

    // Before a batch; only the first call for a partition counts. Without it, a reading is from the start if its first
    // record has offset 0.
    void beginBatch(std::int32_t partition, bool isAtLogStart);
    // The result is valid until the next call, and its text is never empty.
    const RecordInfo& describe(std::int32_t partition, const BatchHeader& batch, const RecordView& record);
    // The resets that were found, extended or withdrawn since the last call, in that order.
    std::vector<RecordedReset> takeResets() { return std::exchange(m_resets, {}); }

private:
    struct Partition {
        CommitInfo commits;
        SeenMembers members;
        CommitOwners owners;
        std::int64_t lastOffset = -1;

        std::size_t footprint() const { return commits.footprint() + members.footprint + owners.footprint(); }
    };

    void describeControl(Partition& state, const BatchHeader& batch, const RecordView& record);
    void takeGroupRecord(Partition& state, const GroupRecord& record, bool isDecoded);
    void describeData(Partition& state, std::int32_t partition, const BatchHeader& batch, const RecordView& record);

    RecordInfoContext m_context;
    GroupRecordReader m_groupRecords;
    GroupFactReader m_facts;
    NestedOpener m_opener;
    bool m_hasCommits;
    std::map<std::int32_t, Partition> m_partitions;
    std::set<std::int32_t> m_begunPartitions;
    std::vector<RecordedReset> m_resets;
    std::size_t m_footprint = 0;
    RecordInfo m_info;
};

}  // namespace brokerscope
