#pragma once

#include "core/base/limits.h"
#include "core/payloads/detail/schema_text.h"
#include "core/records/record_view.h"

#include <map>
#include <set>

namespace brokerscope {

// Schemas that are held in memory: those of a folder, of the topic _schemas, or of a saved workspace. A value.
class SchemaCatalog {
public:
    explicit SchemaCatalog(std::string origin, const Limits& limits = {})
        : m_origin(std::move(origin)), m_limits(limits) {}

    void add(const SchemaKey& key, SchemaText schema) {
        m_schemas[key] = std::make_shared<const SchemaText>(std::move(schema));
    }
    // A record of _schemas, in log order. Deleted schemas stay, for the records that were written with them.
    void addRecord(const RecordView& record);
    // Files named ID or UUID with .avsc, .proto or .json, other .avsc files, and registry.jsonl. Errors: those of
    // readSchemaFile(); SchemaUnavailable with the line.
    Result<void> addFolder(const std::string& path);

    bool isEmpty() const { return m_schemas.empty(); }
    Result<SchemaText> find(const SchemaKey& key) const;  // Errors: SchemaNotFound

    // An array, for saved workspaces.
    std::string toJson() const;
    void addJson(const JsonValue& array);

private:
    void addRegistered(const JsonValue& object, SchemaText schema);
    Result<void> addIndex(const std::string& path, const std::map<std::string, SchemaText>& files);

    std::string m_origin;
    Limits m_limits;
    std::map<SchemaKey, std::shared_ptr<const SchemaText>> m_schemas;
    std::set<SchemaKey> m_deleted;  // versions of subjects
    bool m_isFolder = false;
};

// A local schema, by its extension. The imports of a .proto are looked for beside it and in the folders above.
// Errors: FileUnreadable, LimitExceeded.
Result<SchemaText> readSchemaFile(const std::string& path, const Limits& limits);

}  // namespace brokerscope
