#include "core/workbench/preview/written_records.h"

#include "core/exchange/summary/message_entities.h"
#include "core/records/record_reader.h"

namespace brokerscope {

std::int64_t writtenRecordCount(ByteView records, const Limits& limits) {
    std::int64_t count = 0;
    RecordReader reader(limits);
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry);) {
        const std::int64_t before = count;
        if (entry.kind == EntryKind::Batch) {
            count += recordSetExtent(entry.bytes).records;
        } else if (entry.kind == EntryKind::Message) {
            // A compressed legacy message declares no count.
            for (reader.open(entry); reader.next();) {
                ++count;
            }
        }
        if (count == before) {
            return 0;
        }
    }
    return count;
}

}  // namespace brokerscope
