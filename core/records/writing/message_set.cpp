#include "core/records/writing/message_set.h"

#include "core/records/record_formats.h"
#include "core/records/writing/batch_composer.h"

#include <chrono>

namespace brokerscope {

ByteBuffer messageSetOfRecords(std::span<const NewRecord> records, int magic, CompressionType compression) {
    using namespace std::chrono;
    const std::int64_t nowMs = duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
    const auto& spec = RecordFormats::embedded().message(magic)->spec;
    std::vector<ValueDraft> messages;
    for (const NewRecord& record : records) {
        auto& fields = messages.emplace_back(ValueDraft::fromDefaults(spec)).root.fields;
        fields[spec->root.find("timestamp")->index] = record.timestampMs.value_or(nowMs);
        if (record.key) {
            fields[spec->root.find("key")->index] = *record.key;
        }
        if (record.value) {
            fields[spec->root.find("value")->index] = *record.value;
        }
    }
    ByteBuffer set = composeMessages(messages, magic);
    if (compression == CompressionType::None) {
        return set;
    }
    // Brokers that predate magic 1 expect the LZ4 header checksum of KAFKA-3160.
    return composeWrapper(ValueDraft::fromDefaults(spec), magic, compression, set,
                          {.lz4OldHeaderChecksum = magic == 0});
}

}  // namespace brokerscope
