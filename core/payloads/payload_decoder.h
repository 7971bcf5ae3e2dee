#pragma once

#include "core/payloads/payload.h"
#include "core/value/path_step.h"

#include <chrono>
#include <utility>

namespace brokerscope {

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
    bool visitPath(const RecordView& record, RecordSide side, std::span<const PathStep> steps,
                   const std::function<bool(std::string_view json)>& visit);

    // Whether a payload of visitPath() had any since the last call.
    bool takeHadDiagnostics() { return std::exchange(m_hadDiagnostics, false); }
    // Whether visitPath() has ever lacked the schema that it needed.
    bool lackedSchema() const { return m_lackedSchema; }

private:
    using Lookup = Result<std::shared_ptr<const PayloadSchema>>;

    const Lookup& schemaOf(const SchemaKey& key, RecordSide side, bool isPlausible);
    bool decodeChosen(const RecordView& record, RecordSide side, Payload& payload);
    bool decodeFramed(RecordSide side, Payload& payload);
    bool read(Payload& payload, PayloadFormat format, const std::string& message = {}) const;
    bool readUnmarkedAvroJson(Payload& payload) const;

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
    Payload m_payload;  // of visitPath()
    PayloadWalk m_json;
    bool m_skipsJson = false;  // only the nodes of the payload that is being read are needed
    bool m_hadDiagnostics = false;
    bool m_isSourceDown = false;  // the last look-up failed for another reason than an unknown id
    bool m_lackedSchema = false;
};

}  // namespace brokerscope
