#pragma once

#include "core/payloads/payload_decoder.h"

namespace brokerscope {

// {"format":"avro","schemaId":7,"framing":"confluent","decoded":…}; docs/reference/inputs.md has all members.
void appendPayloadJson(std::string& out, const Payload& payload);
// For a table cell: an error or a guess, then about `maxBytes` of the value.
std::string payloadPreview(const Payload& payload, std::size_t maxBytes);
// The title, the diagnostics and the indented value, on lines of their own.
std::string payloadInFull(const Payload& payload);
// Why its schema is missing; null: it is not.
const Diagnostic* schemaProblemOf(const Payload& payload);

// The payloads of one record after another, for listings. Not thread safe.
class RecordPayloads {
public:
    explicit RecordPayloads(PayloadDecoder decoder) : m_decoder(std::move(decoder)) {}

    // False: both are plain bytes, as unframed JSON is too.
    bool decode(const RecordView& record) { return m_decoder.mayDecode(record) && decodeBoth(record); }
    // These describe the record for which decode() was last true. Null: plain bytes.
    const Payload* payload(RecordSide side) const {
        return m_isDecoded[static_cast<std::size_t>(side)] ? &m_payloads[static_cast<std::size_t>(side)] : nullptr;
    }
    // Adds "keyPayload" and "valuePayload" to the object that `out` ends with.
    void extendObject(std::string& out) const;
    void appendLines(std::string& out, std::size_t indent) const;

    PayloadDecoder& decoder() { return m_decoder; }

private:
    bool decodeBoth(const RecordView& record);

    PayloadDecoder m_decoder;
    std::array<Payload, 2> m_payloads;
    std::array<bool, 2> m_isDecoded{};
};

}  // namespace brokerscope
