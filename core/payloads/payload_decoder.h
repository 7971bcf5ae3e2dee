#pragma once

#include "core/payloads/payload.h"
#include "core/value/filter/filter_path.h"
#include "core/value/filter/filter_value.h"

#include <chrono>
#include <utility>

namespace brokerscope {

inline const NullableBytes& contentOf(const RecordView& record, RecordSide side) {
    return side == RecordSide::Key ? record.key : record.value;
}
// Of a path that begins with key or value.
inline RecordSide sideOf(const FilterPath& path) {
    return path.isOfKey() ? RecordSide::Key : RecordSide::Value;
}

// False if PayloadDecoder::decode() would be. Never blocks.
bool mayHoldPayload(const PayloadSettings& settings, std::string_view topic, const RecordView& record, RecordSide side);

// For the GUI thread: with this token a decoder uses only the schemas that are cached.
inline CancelToken withoutLookups() {
    CancelToken token;
    token.cancel();
    return token;
}

// Decodes the keys and values of one topic's records. A schema that is not cached blocks it until `cancel`. Not thread
// safe: one per thread.
class PayloadDecoder {
public:
    // Null `settings`: no schemas and no choices. An empty `topic`: it is not known.
    PayloadDecoder(std::shared_ptr<const PayloadSettings> settings, std::string topic, const Limits& limits,
                   CancelToken cancel = {});

    // False if decode() would be, without `detectsJson`; true says nothing. For the bulk path.
    bool mayDecode(const RecordView& record) const {
        return m_hasChoice || record.headersCount > 0 || startsLikeFraming(record.key.bytes) ||
               startsLikeFraming(record.value.bytes);
    }
    // The same for one side. It reads the headers, so the record must not be a large one.
    bool mayDecode(const RecordView& record, RecordSide side) const;

    // False: it is null, or plain bytes. `detectsJson`: an unframed JSON object or array counts too.
    bool decode(const RecordView& record, RecordSide side, Payload& payload, bool detectsJson = true);

    // Calls `visit` with the JSON of each value at a path in the decoded key or value, until it returns true. False:
    // it is not decoded.
    bool visitPath(const RecordView& record, RecordSide side, PathSteps steps,
                   const std::function<bool(std::string_view json)>& visit);

    // For filters: the whole of a side that is not null, and the values at a path that begins with key or value. Both
    // report what cannot be read, and return whether the visitor has enough.
    bool visitWhole(const RecordView& record, RecordSide side, const FieldVisitor& visit);
    bool visitValues(const RecordView& record, const FilterPath& path, const FieldVisitor& visit);

    // Whether a payload of these three had any since the last call.
    bool takeHadDiagnostics() { return std::exchange(m_hadDiagnostics, false); }

private:
    using Lookup = Result<std::shared_ptr<const PayloadSchema>>;

    const Lookup& schemaOf(const SchemaKey& key, RecordSide side, bool isPlausible);
    bool decodeChosen(const RecordView& record, RecordSide side, Payload& payload);
    bool decodeFramed(RecordSide side, Payload& payload);
    bool read(Payload& payload, PayloadFormat format, const std::string& message = {}) const;
    bool readUnmarkedAvroJson(Payload& payload) const;
    bool decodeForPath(const RecordView& record, RecordSide side, PathSteps steps);
    const PayloadWalk& walkOfJson();
    std::string unreadableReason(PathSteps steps) const;

    std::shared_ptr<const PayloadSettings> m_settings;
    std::string m_topic;
    PayloadChoices m_choices;
    bool m_hasChoice;
    Limits m_limits;
    CancelToken m_cancel;
    std::array<std::map<SchemaKey, Lookup>, 2> m_schemas;  // by RecordSide; spares the store's lock
    std::chrono::steady_clock::time_point m_retryAt;
    std::map<std::pair<RecordSide, bool>, int> m_misses;  // since then, also by plausibility
    Lookup m_skipped;
    Payload m_payload;  // of decodeForPath()
    PayloadWalk m_json;
    bool m_skipsJson = false;  // only the nodes of the payload that is being read are needed
    bool m_hadDiagnostics = false;
    bool m_isSourceDown = false;  // the last look-up failed for another reason than an unknown id
    std::map<std::pair<std::shared_ptr<const PayloadSchema>, std::string>, std::string> m_schemaErrors;  // by path
};

}  // namespace brokerscope
