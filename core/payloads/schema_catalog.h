#pragma once

#include "core/base/limits.h"
#include "core/payloads/schema_text.h"
#include "core/records/record_view.h"

#include <map>
#include <optional>
#include <set>

namespace brokerscope {

// Schemas that are held in memory: those of a folder, of the topic _schemas, or of a saved workspace. A value. Not
// thread safe, find() included.
class SchemaCatalog {
public:
    explicit SchemaCatalog(std::string origin, const Limits& limits = {})
        : m_origin(std::move(origin)), m_limits(limits) {}

    void add(const SchemaKey& key, SchemaText schema);
    // A record of _schemas, in log order. Deleted schemas stay, for the records that were written with them.
    void addRecord(const RecordView& record);
    // Files named ID or UUID with .avsc, .avro, .proto or .json, other Avro files, and registry.jsonl. Errors:
    // those of readSchemaFile(); SchemaUnavailable with the line.
    Result<void> addFolder(const std::string& path);

    bool isEmpty() const { return m_schemas.empty(); }
    Result<SchemaText> find(const SchemaKey& key) const;  // Errors: SchemaNotFound, SchemaUnavailable

    // An array, for saved workspaces.
    std::string toJson() const;
    void addJson(const JsonValue& array);

private:
    struct Entry {
        std::shared_ptr<const SchemaText> schema;
        std::size_t sequence = 0;  // the order of additions and removals
    };

    void addRegistered(const JsonValue& object, SchemaText schema);
    void removeVersion(const SchemaKey& version);
    void deleteSubject(const std::string& subject, std::int64_t lastVersion);
    Result<const Entry*> findId(const SchemaKey& key) const;
    const Entry* findLatest(const std::string& subject) const;
    const Entry* findFingerprint(std::int64_t fingerprint) const;
    const Entry* findExactly(const SchemaKey& key) const;
    Result<void> addIndex(const std::string& path, const std::map<std::string, SchemaText>& files);

    std::string m_origin;
    Limits m_limits;
    std::map<SchemaKey, Entry> m_schemas;
    std::map<SchemaKey, std::map<std::string, Entry>> m_contexts;  // by id with subject, then by context
    std::map<std::string, std::set<std::int64_t>> m_versions;      // by subject; without the deleted ones
    // A version that was deleted for good and when, to its new key. Its number may be used again.
    std::map<std::pair<SchemaKey, std::size_t>, SchemaKey> m_removed;
    mutable std::optional<std::map<std::int64_t, SchemaKey>> m_fingerprints;  // computed on first use
    std::size_t m_sequence = 0;
    bool m_isFolder = false;
};

}  // namespace brokerscope
