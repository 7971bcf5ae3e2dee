#pragma once

#include "core/records/writing/new_record.h"
#include "core/value/json_reader.h"
#include "core/value/json_reader_document.h"

namespace brokerscope {

// draftFromJson() for what users write: a `records` field is base64, or a list of records that becomes one batch:
//   {"key":"k", "value":{"base64":"AAE="}, "headers":[{"key":"h","value":null}], "timestamp":1700000000000}
// Every member is optional. Strings are UTF-8 text, and `headers` may also be an object of names and values.
// For an idempotent producer, either form is the "batch" of an object that sets its header fields:
//   {"producerId":7, "producerEpoch":0, "baseSequence":0, "transactional":true, "batch":[…]}
// That object also takes the "compression" of a list, and a "crc" to write instead of the right one.
// With "magic" 0 or 1, the list becomes a message set, as Produce v0 to v2 carry it.
Result<DraftWithRemarks> bodyFromJson(std::shared_ptr<const MessageSpec> spec, std::string_view json,
                                      const Limits& limits = {});

// Whether strings are text, as in bodyFromJson(), or base64, as `bscope fetch --format json` prints them.
enum class RecordJsonForm : std::uint8_t { Written, Fetched };

// What a fetched line stands for. All but Record are invisible to a read_committed consumer.
enum class RecordLineKind : std::uint8_t {
    Record,
    Aborted,  // "transaction":"aborted"
    Pending,  // "transaction":"pending"
    Control   // a transaction marker, as an export has it
};

struct RecordLine {
    NewRecord record;                            // empty unless the kind is Record
    std::optional<std::int32_t> partition = {};  // absent also where a fetched record's is invalid
    RecordLineKind kind = RecordLineKind::Record;
    // These two are false for a line that has an offset, as the output of fetch does.
    bool isBase64Assumed = false;    // a string was read as base64
    bool isTimeUnitAssumed = false;  // a number was read as epoch milliseconds
};

// One record of either form, which may name its "partition". Errors: as draftFromJson(); InvalidValue for a record that
// was masked or not read whole.
Result<RecordLine> recordLineFromJson(std::string_view json, RecordJsonForm form, const Limits& limits = {});
Result<RecordLine> recordLineFromJson(const JsonValue& json, RecordJsonForm form);

}  // namespace brokerscope
