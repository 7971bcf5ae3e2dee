#pragma once

#include "core/payloads/formats/avro_schema.h"
#include "core/payloads/formats/protobuf_schema.h"
#include "core/payloads/schema_catalog.h"
#include "core/payloads/schema_file.h"

#include <chrono>
#include <mutex>

namespace brokerscope {

// A schema with its references, ready to decode with. Immutable.
struct PayloadSchema {
    SchemaText source;
    AvroSchema avro;
    ProtobufSchema protobuf;
    std::map<SchemaKey, SchemaText> needed;  // itself and all that it refers to
};

using SchemaLookup = Result<std::shared_ptr<const PayloadSchema>>;

// Finds schemas in its sources, in their order, and caches them. Thread safe; sources are called by one thread at a
// time.
class SchemaStore {
public:
    // How long a failure, or the latest version of a subject, is cached.
    static constexpr std::chrono::seconds kRetryAfter{60};
    static constexpr std::size_t kMaxReferences = 500;
    static constexpr int kMaxReferenceDepth = 64;

    // `saved` comes before the sources, and before the disk for a key that is a file.
    SchemaStore(std::vector<SchemaSource> sources, const Limits& limits, SchemaCatalog saved = SchemaCatalog({}));

    bool hasSources() const { return !m_sources.empty() || !m_saved.isEmpty(); }
    // Blocks unless it is cached, so never in the GUI thread. Errors: SchemaNotFound, SchemaUnavailable,
    // and those of readSchemaFile().
    SchemaLookup find(const SchemaKey& key, const CancelToken& cancel = {});
    std::optional<SchemaLookup> cached(const SchemaKey& key);

private:
    struct Entry {
        SchemaLookup schema;
        std::chrono::steady_clock::time_point expiry;
    };

    Result<SchemaText> fetch(const SchemaKey& key, const CancelToken& cancel);
    Result<SchemaText> withNeighbours(const SchemaKey& key, SchemaText schema);
    Result<void> compile(PayloadSchema& schema, const SchemaText::Reference& part, int depth,
                         const CancelToken& cancel);

    const std::vector<SchemaSource> m_sources;
    const Limits m_limits;
    const SchemaCatalog m_saved;
    std::timed_mutex m_fetching;
    AvroNeighbours m_neighbours;  // these two under m_fetching
    std::chrono::steady_clock::time_point m_neighboursExpiry;
    std::mutex m_mutex;  // of m_cache
    std::map<SchemaKey, Entry> m_cache;
};

// A source that calls `load` on first use, and again when a schema is missing.
SchemaSource catalogSource(std::function<Result<SchemaCatalog>(const CancelToken&)> load);

}  // namespace brokerscope
