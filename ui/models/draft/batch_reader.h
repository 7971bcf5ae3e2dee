#pragma once

#include "core/base/limits.h"
#include "core/value/draft/value_draft.h"

#include <set>

namespace brokerscope {

// Reads `records` fields into batches of batchFormSpec(), which store the bytes that they were read from. A field that
// has the value it would be computed to stays untouched. An entry stays raw if its fields would not give the same
// records again, or once the reader has read about 100,000 records or 32 MiB.
class FormBatchReader {
public:
    // A timestamp among `automaticTimes` stays untouched too. It borrows them.
    FormBatchReader(const Limits& limits, const std::set<std::int64_t>& automaticTimes);

    std::vector<DraftValue> read(ByteView set);

private:
    bool spend(std::size_t bytes, std::size_t records);
    std::optional<ByteBuffer> decompressed(ByteView bytes, int attributes, int magic, DraftStruct& batch);
    void addRecord(DraftStruct& batch, DraftStruct& wire, std::int64_t time);
    bool readBatch(ByteView bytes, DraftStruct& batch);
    bool readMessages(ByteView set, DraftStruct& batch);
    bool readWrapper(ByteView bytes, DraftStruct& batch);

    Limits m_limits;
    const std::set<std::int64_t>& m_automaticTimes;
    std::size_t m_budget;
    std::int64_t m_automaticMs = -1;  // the one that a record had last
};

}  // namespace brokerscope
