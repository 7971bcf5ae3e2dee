#pragma once

#include "core/base/limits.h"
#include "core/payloads/schema_text.h"

#include <map>

namespace brokerscope {

// Whether a name ends with .avsc or .avro, in any case.
bool isAvroFileName(std::string_view name);

// A local schema, by its extension; of an Avro data file, the schema in its header. The imports of a .proto are looked
// for beside it and in the folders above. Errors: FileUnreadable, LimitExceeded.
Result<SchemaText> readSchemaFile(const std::string& path, const Limits& limits);

// Avro has no imports: a schema uses the named types of the files beside it. A folder is read once. Not thread safe.
class AvroNeighbours {
public:
    explicit AvroNeighbours(const Limits& limits) : m_limits(limits) {}

    // The files with the types that a local schema lacks; types that none has are left out. Of several files, the one
    // that is named after the type wins, then one that has it at the top level. Errors: Other if that leaves two.
    Result<std::vector<SchemaText::Reference>> referencesOf(const SchemaText& schema);

private:
    struct Definition {
        std::string path;
        int rank = 0;  // the highest wins
        std::size_t textHash = 0;
    };
    using Definitions = std::map<std::string, std::vector<Definition>>;  // by full name

    const Definitions& definitionsIn(const std::string& folder);

    Limits m_limits;
    std::map<std::string, Definitions> m_folders;
};

}  // namespace brokerscope
