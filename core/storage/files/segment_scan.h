#pragma once

#include "core/base/files/byte_source.h"
#include "core/records/segment_reader.h"

#include <optional>

namespace brokerscope {

// SegmentReader over a file: reads it piece by piece up to its present end, which may move meanwhile, and knows what
// holds of a file beyond of bytes: the last batch may be incomplete (BatchIncomplete, a note), and offsets ascend
// from batch to batch (EntryOrder). Not thread safe; borrows the source.
class SegmentScan {
public:
    explicit SegmentScan(const ByteSource& source, const Limits& limits = {});

    // False at the end. The part's bytes are borrowed until the next call.
    bool next(SegmentPart& part);
    // The last byte was handed out: another call of next() gives nothing.
    bool isAtEnd() const { return m_reader.isAtEnd(); }
    // Why reading stopped before the end, such as FileShrank; nothing where it did not.
    const std::optional<Error>& failure() const { return m_failure; }
    // Greatest offset so far; -1 where there was none.
    std::int64_t lastOffset() const { return m_lastOffset; }

private:
    void feed();
    void amend(SegmentPart& part);

    const ByteSource& m_source;
    SegmentReader m_reader;
    std::uint64_t m_read = 0;  // position behind the last byte read
    std::int64_t m_lastOffset = -1;
    std::optional<Error> m_failure;
};

}  // namespace brokerscope
