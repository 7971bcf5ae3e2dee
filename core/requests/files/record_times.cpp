#include "core/requests/files/record_times.h"

#include "core/records/writing/editable_body.h"
#include "core/value/json_reader_document.h"

#include <nlohmann/json.hpp>

namespace brokerscope {

ByteBuffer withoutSendTimes(ByteView records, std::int64_t sentMs) {
    auto json = nlohmann::ordered_json::parse(recordListJson(records).value_or(""), nullptr, false);
    if (json.is_discarded()) {
        return {records.begin(), records.end()};
    }
    for (auto& record : json.is_object() ? json["batch"] : json) {
        const auto timeMs = record.value("timestamp", kUnsetRecordTime);
        if (timeMs >= sentMs - kMaxSendDelayMs && timeMs <= sentMs + kMaxSendDelayMs) {
            record.erase("timestamp");
        }
    }
    auto unset =
        parseJson(json.dump(), {}).and_then([](const JsonValue& list) { return editableRecordsFromJson(list, {}); });
    // Only a list leaves the unset time out.
    return unset && recordListJson(*unset) ? std::move(*unset) : ByteBuffer(records.begin(), records.end());
}

}  // namespace brokerscope
