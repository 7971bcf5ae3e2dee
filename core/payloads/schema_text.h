#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"

#include <functional>

namespace brokerscope {

struct JsonValue;

enum class PayloadFormat : std::uint8_t {
    Auto,
    Text,
    Json,
    Hex,
    Int32,
    Int64,
    Double,
    Uuid,
    Protobuf,
    Avro,
    MirrorMaker,
    Unknown
};
std::string_view payloadFormatName(PayloadFormat format);   // "protobuf", for options and JSON
std::string_view payloadFormatTitle(PayloadFormat format);  // "Protobuf"

// How a record, a reference or a user names a schema.
struct SchemaKey {
    // The numbers are stored in saved workspaces.
    enum class Kind : std::uint8_t { None, Id, GlobalId, Guid, GlueVersion, Fingerprint, Subject, File };
    static constexpr std::int64_t kLatest = -1;

    Kind kind = Kind::None;
    std::int64_t number = 0;  // an id, a fingerprint, a subject's version
    std::string text = {};    // a hyphenated UUID, a subject, a path; with an Id, the subject that selects its context

    std::string toString() const;  // "schema ID 7"
    auto operator<=>(const SchemaKey&) const = default;
};

// A schema as its source has it.
struct SchemaText {
    struct Reference {
        std::string name;  // an Avro full name or an import path
        SchemaKey key;
    };

    PayloadFormat format = PayloadFormat::Avro;  // or Protobuf, Json
    std::string text = {};
    std::int64_t id = 0;  // 0: not known
    std::vector<Reference> references = {};
    std::string origin = {};  // the source, for users; without credentials
    std::string path = {};    // of its local file, if it has one
    // The rules of its data contract that a serializer must apply, such as "hide (ENCRYPT)".
    std::vector<std::string> writeRules = {};
};

// May block until cancelled. Errors: SchemaNotFound, and whatever keeps it from looking.
using SchemaSource = std::function<Result<SchemaText>(const SchemaKey& key, const CancelToken& cancel)>;

// The ":.NAME:" in front of a subject that is in a context; empty for the default context.
std::string_view contextOf(std::string_view subject);
// Without ":.:", which spells out the default context.
std::string plainSubject(std::string_view subject);

// From a registry's response, a record of _schemas or a line of registry.jsonl. A reference without a context is in
// that of the object's subject, or in `context` if it has no subject.
SchemaText schemaTextOf(const JsonValue& object, std::string origin, std::string_view context = {});

}  // namespace brokerscope
