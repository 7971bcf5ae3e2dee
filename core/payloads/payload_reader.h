#pragma once

#include "core/base/cancel_token.h"
#include "core/base/diagnostic.h"
#include "core/base/error.h"
#include "core/base/limits.h"
#include "core/records/record_view.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

class PayloadDecoder;
// Finds and caches schemas. Opaque; readers in any thread may share one.
class SchemaStore;

// The schemas in a folder of ID.avsc, ID.proto and ID.json files (docs/reference/inputs.md), read now. For a schema
// registry, see core/net/schema_registry_client.h. Errors: FileUnreadable, also without any schema; SchemaUnavailable.
Result<std::shared_ptr<SchemaStore>> readSchemaFolder(const std::string& path, const Limits& limits = {});

struct PayloadOptions {
    std::shared_ptr<SchemaStore> schemas = {};  // null: none
    std::string topic = {};                     // selects the subjects in a registry; empty: not known
    // As --key-as and --value-as: "auto", "int64", "order.avsc", "order.proto:Order", "id:7", …
    std::string keyAs = "auto";
    std::string valueAs = "auto";
    Limits limits = {};
    CancelToken cancel = {};  // ends the wait for a registry
};

struct DecodedPayload {
    std::string format;                   // "avro", "protobuf", "json", …; "unknown" without its schema
    std::int64_t schemaId = 0;            // 0: not known
    std::string json;                     // as far as it could be read; empty with "unknown"
    bool isGuess = false;                 // neither a header nor a fitting schema confirms the format
    std::vector<Diagnostic> diagnostics;  // a missing schema, bytes that do not fit
};

// Decodes the keys and values of one topic's records to JSON. Blocks while it fetches a schema. Not thread safe.
class PayloadReader {
public:
    // Errors: InvalidValue for `keyAs` or `valueAs`.
    static Result<PayloadReader> create(const PayloadOptions& options = {});
    PayloadReader(PayloadReader&&) noexcept;
    PayloadReader& operator=(PayloadReader&&) noexcept;
    ~PayloadReader();

    // Nothing: it is null, or plain bytes in no known format. The record's headers may name the schema.
    std::optional<DecodedPayload> key(const RecordView& record);
    std::optional<DecodedPayload> value(const RecordView& record);

private:
    explicit PayloadReader(std::unique_ptr<PayloadDecoder> decoder);

    std::unique_ptr<PayloadDecoder> m_decoder;
};

}  // namespace brokerscope
