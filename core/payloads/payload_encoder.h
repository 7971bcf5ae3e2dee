#pragma once

#include "core/payloads/payload_settings.h"
#include "core/payloads/schema_store.h"

namespace brokerscope {

// Turns text into the bytes of a key or value. A registered schema gives Confluent's framing, a file none. A value.
class PayloadEncoder {
public:
    // Blocks for the schema. Errors: those of SchemaStore::find(); Other for an unknown message, and for a
    // schema with rules, such as encryption, that a serializer must apply.
    static Result<PayloadEncoder> create(SchemaStore& schemas, const PayloadChoice& choice, std::string_view topic,
                                         RecordSide side, const Limits& limits, const CancelToken& cancel = {});

    // With a schema `text` is JSON, as it is decoded. Errors name the field that does not fit.
    Result<ByteBuffer> encode(std::string_view text) const;

private:
    Result<ByteBuffer> body(std::string_view text) const;

    PayloadFormat m_format = PayloadFormat::Auto;
    std::shared_ptr<const PayloadSchema> m_schema;
    const ProtobufMessage* m_message = nullptr;
    JsonValue m_jsonSchema;
    ByteBuffer m_prefix;
    Limits m_limits;
};

}  // namespace brokerscope
