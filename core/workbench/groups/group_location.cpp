#include "core/workbench/groups/group_location.h"

#include "core/internal_topics/group_type.h"
#include "core/records/record_reader.h"
#include "core/workbench/workbench.h"

#include <chrono>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kSearchPoll{50};

// Every key is its record type (int16), then the group id (int16 length and bytes).
bool isKeyOfGroup(ByteView key, std::string_view group) {
    constexpr std::size_t kIdAt = 4;
    return key.size() >= kIdAt && (std::size_t{key[2]} << 8U | key[3]) == group.size() &&
           asText(key.subspan(kIdAt)).starts_with(group);
}

bool hasRecordOfGroup(RecordReader& reader, ByteView records, std::string_view group) {
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry);) {
        for (reader.open(entry); !reader.header().isControl() && reader.next();) {
            if (isKeyOfGroup(reader.record().key.bytes, group)) {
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
