#pragma once

#include "core/storage/consumer_offsets/group_fact_reader.h"
#include "core/storage/consumer_offsets/group_record_reader.h"
#include "core/storage/history/record_phrase.h"

#include <string>

namespace brokerscope {

// What a member's current assignment in __consumer_offsets means (KIP-848, KIP-932, KIP-1071):
//
//   UNREVOKED_PARTITIONS at epoch 8 (previous 7), keeps [0], must revoke [1], may not advance until it has
//
// Topics are named where there are several. Borrows the reader. Not thread safe.
class CurrentSentence {
public:
    explicit CurrentSentence(const TopicRecordReader& reader, const Limits& limits = {})
        : m_records(reader, limits), m_facts(reader, limits) {}

    // Empty: the record is of another type, or broken.
    std::string of(const RecordView& view, const TopicNameOf& nameOf);

private:
    GroupRecordReader m_records;
    GroupFactReader m_facts;
};

}  // namespace brokerscope
