#pragma once

#include "core/base/limits.h"
#include "core/groups/offsets/odd_record.h"
#include "core/records/committed_view.h"

#include <string>

namespace brokerscope {

// The next record that a consumer gets.
struct UnreadRecord {
    std::int64_t offset = -1;
    std::int64_t timestamp = -1;  // ms since 1970, usually by the producer's clock; -1: none
    std::int64_t producerId = -1;
    std::string oddity = {};        // how it differs from its neighbours, without its content; empty: it does not
    std::int64_t batchOffset = -1;  // the first of its batch
    bool isTransactional = false;
    std::int64_t appendedByMs = -1;  // by the broker's clock: its LogAppendTime, or that of a later marker; -1: unknown
};

struct RecordScan {
    std::optional<UnreadRecord> record = {};
    std::int64_t nextOffset = -1;  // without a record: the offset after the last whole batch, at least `from`
    bool lacksNeighbours = false;  // too few to compare the record with
    std::string marker = {};       // "a commit marker" or "an abort marker", if that is at `from`
};

// Finds the first record at or after `from` in the records of a Fetch response. Control batches and aborted
// transactions are skipped. A batch that does not decode counts as a record.
RecordScan scanForUnread(ByteView records, std::int64_t from, std::vector<AbortedTransaction> aborted,
                         const Limits& limits);

// The first one among the records that a consumer which starts at `from` may handle before it commits.
OddRecord findOddRecord(ByteView records, std::int64_t from, std::vector<AbortedTransaction> aborted,
                        const Limits& limits);

}  // namespace brokerscope
