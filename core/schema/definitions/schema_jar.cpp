#include "core/schema/definitions/schema_sources.h"

#include "core/base/files/archive_reader.h"
#include "core/base/files/file_byte_source.h"
#include "core/base/saturated.h"
#include "core/schema/definitions/schema_fault.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// All definitions of a jar may have as many times the limit of one. Those of Kafka 4.4.0 have half a million bytes.
constexpr std::uint64_t kFilesOfLimit = 16;

bool isDefinition(std::string_view name) {
    const auto folders = definitionFolders();
    return name.ends_with(".json") && std::any_of(folders.begin(), folders.end(), [&](std::string_view folder) {
               return name.starts_with(folder) && name.find('/', folder.size()) == name.npos;
           });
}

// The size in the directory is foreign, so the limit applies to the bytes that come as well.
Result<std::string> readEntry(ArchiveReader& jar, const ArchiveEntry& entry, const std::string& file,
                              const Limits& limits) {
    std::string text;
    for (;;) {
        if (const std::uint64_t size = std::max<std::uint64_t>(entry.size.value_or(0), text.size());
            size > limits.schemaFile) {
            return schemaUnreadable(file, fmt::format("{} bytes, limit \"schemaFile\" is {}", size, limits.schemaFile));
        }
        const auto block = jar.nextBlock();
        if (!block || !*block) {
            return block ? Result<std::string>(std::move(text)) : schemaUnreadable(file, block.error().text());
        }
        text += asText((*block)->bytes);
    }
}

}  // namespace

Result<SchemaFiles> readSchemaJar(const std::string& path, const Limits& limits) {
    const auto source = FileByteSource::open(path);
    const bool isZip =
        source && wrappingOf((*source)->bytes(0, kSignatureBytes).value_or(ByteBuffer())) == Wrapping::Zip;
    const auto jar = isZip ? ArchiveReader::open(**source, Wrapping::Zip) : failure(MessageId::Other);
    if (!jar) {
        return schemaUnreadable(path, "not a jar; expected a folder of definitions, a jar or a source checkout");
    }
    SchemaFiles result;
    result.source = path;
    std::uint64_t total = 0;
    for (auto next = (*jar)->nextEntry(); !next || *next; next = (*jar)->nextEntry()) {
        if (!next) {
            return schemaUnreadable(path, next.error().text());
        }
        const ArchiveEntry& entry = **next;
        if (!isDefinition(entry.name)) {
            continue;
        }
        const std::string file = path + "!" + entry.name;
        auto text = readEntry(**jar, entry, file, limits);
        if (!text) {
            return std::unexpected(text.error());
        }
        total += text->size();
        if (total > saturatedProduct(limits.schemaFile, kFilesOfLimit)) {
            return schemaUnreadable(path,
                                    fmt::format("{} bytes of definitions, {} times the limit \"schemaFile\" of {}",
                                                total, kFilesOfLimit, limits.schemaFile));
        }
        result.definitions.push_back({file, {}, std::move(*text)});
    }
    std::sort(result.definitions.begin(), result.definitions.end(),
              [](const SchemaFile& a, const SchemaFile& b) { return a.file < b.file; });
    return result;
}

}  // namespace brokerscope
