#pragma once

#include "core/document/nested_opener.h"
#include "core/internal_topics/group_fact_reader.h"
#include "core/internal_topics/group_record_reader.h"
#include "core/text/detail/commit_info.h"
#include "core/text/detail/commit_owners.h"
#include "core/text/detail/templated_info.h"

namespace brokerscope {

// Says in one line what happened in each record of an internal topic. It must get every record of a partition in order,
// including those that a filter hides. A previous value is shown only if no offset is missing since its record;
// previous values are also forgotten when they exceed 48 MiB. Not thread safe.
class RecordInfoWriter {
public:
    explicit RecordInfoWriter(RecordInfoContext context);

    // The result is valid until the next call, and its text is never empty.
    const RecordInfo& describe(std::int32_t partition, const BatchHeader& batch, const RecordView& record);

private:
    struct Partition {
        CommitInfo commits;
        SeenMembers members;
        CommitOwners owners;
        std::int64_t lastOffset = -1;

        std::size_t footprint() const { return commits.footprint() + members.footprint + owners.footprint(); }
    };

    void describeControl(Partition& state, const BatchHeader& batch, const RecordView& record);
    void describeData(Partition& state, const BatchHeader& batch, const RecordView& record);

    RecordInfoContext m_context;
    GroupRecordReader m_groupRecords;
    GroupFactReader m_facts;
    NestedOpener m_opener;
    bool m_hasCommits;
    std::map<std::int32_t, Partition> m_partitions;
    std::size_t m_footprint = 0;
    RecordInfo m_info;
};

}  // namespace brokerscope
