#include "core/workbench/groups/group_location.h"

#include "core/records/record_reader.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/storage/layouts/group_key.h"
#include "core/workbench/workbench.h"

#include <chrono>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kSearchPoll{50};

bool hasRecordOfGroup(RecordReader& reader, ByteView records, std::string_view group) {
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry);) {
        for (reader.open(entry); !reader.header().isControl() && reader.next();) {
            if (groupOfKey(reader.record().key.bytes) == group) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace

GroupLocation locateGroup(Workbench& workbench, const GroupSearch& search) {
    FetchOptions options;
    options.topic = kOffsetsTopic;
    options.partition = search.partition;
    options.isInternal = true;
    const std::shared_ptr<FetchStream> stream = workbench.fetch(std::move(options));
    RecordReader reader;
    GroupLocation location;
    bool hasFailed = false;
    while (!location.partition && !stream->end() && !(search.isCancelled && search.isCancelled())) {
        if (const auto chunk = stream->next(kSearchPoll)) {
            hasFailed = hasFailed || (chunk->problem && chunk->problem->isFinal);
            if (hasRecordOfGroup(reader, chunk->records, search.group)) {
                location.partition = chunk->partition;
            }
        }
    }
    const auto end = stream->end();
    location.isAbsent = !location.partition && end && !end->problem && !hasFailed;
    stream->cancel();
    return location;
}

}  // namespace brokerscope
