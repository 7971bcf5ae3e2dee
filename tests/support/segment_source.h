#pragma once

#include "core/records/batch_iterator.h"
#include "core/storage/history/record_source.h"

namespace brokerscope::testing {

// A segment in memory as a source of its records. Borrows the bytes.
class SegmentSource : public RecordSource {
public:
    explicit SegmentSource(ByteView bytes) : m_bytes(bytes) {}

    Result<void> read(std::uint64_t position, const Take& take) const override {
        BatchIterator entries(m_bytes);
        for (BatchEntry entry; entries.next(entry);) {
            if (entry.position >= position && !take(entry)) {
                break;
            }
        }
        return {};
    }

private:
    ByteView m_bytes;
};

}  // namespace brokerscope::testing
