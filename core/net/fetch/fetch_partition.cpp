#include "core/net/fetch/fetch_partition.h"

#include "core/base/saturated.h"
#include "core/records/batch_header.h"
#include "core/records/record_reader.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

FetchedExtent fetchedExtent(ByteView records, std::int64_t position) {
    FetchedExtent extent{.nextOffset = position, .records = records};
    std::optional<std::int64_t> previousEnd;
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry);) {
        if (entry.kind == EntryKind::Partial) {
            extent.isCut = true;
            break;
        }
        if (entry.kind != EntryKind::Batch && entry.kind != EntryKind::Message) {
            const Diagnostic remark = entryRemarks(entry).front();
            extent.fault = Error{remark.id, remark.arguments, remark.span, remark.path};
            break;
        }
        std::int64_t end = saturatedSum(entry.offset, 1);
        if (entry.kind == EntryKind::Batch) {
            end = BatchHeader::read(entry.bytes).nextOffset();
        }
        if (end <= previousEnd) {
            extent.records = records.first(static_cast<std::size_t>(entry.bytes.data() - records.data()));
            extent.fault = failure(MessageId::Other,
                                   {fmt::format("the broker repeats or reorders records: offset {} follows offset {}",
                                                entry.offset, saturatedDifference(*previousEnd, 1))})
                               .error();
            break;
        }
        previousEnd = end;
        extent.nextOffset = std::max(position, end);
    }
    return extent;
}

}  // namespace brokerscope
