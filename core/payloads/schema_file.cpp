#include "core/payloads/schema_file.h"

#include "core/base/files/input_path.h"
#include "core/base/files/text_decoder.h"
#include "core/base/strings/ascii.h"
#include "core/payloads/formats/avro_schema.h"
#include "core/payloads/formats/payload_walk.h"
#include "core/payloads/formats/protobuf_schema.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>

namespace brokerscope {

namespace {

constexpr std::string_view kAvroContainerMagic = "Obj\1";

std::string findImport(const std::string& importer, const std::string& name, const Limits& limits) {
    std::error_code ignored;
    const bool staysBelow = name.find("..") == std::string::npos && !std::filesystem::path(name).has_root_path();
    for (auto folder = std::filesystem::absolute(importer, ignored); staysBelow && folder.has_relative_path();) {
        folder = folder.parent_path();
        if (openInput((folder / name).string(), limits)) {
            return (folder / name).string();
        }
    }
    return {};
}

// header = magic, then a map of bytes. Empty: it has no schema.
std::string_view schemaOfContainer(ByteView bytes) {
    PayloadWalk reader;
    reader.start(bytes, kAvroContainerMagic.size(), {});
    std::int64_t size = 0;
    const auto read = [&](ByteView& blob) {
        return reader.readZigzag(size) && reader.readBytes(static_cast<std::uint64_t>(size), blob);
    };
    for (std::int64_t count = 0; reader.readZigzag(count) && count != 0 && (count > 0 || reader.readZigzag(size));) {
        for (; count != 0; count += count < 0 ? 1 : -1) {
            ByteView key;
            ByteView value;
            if (!read(key) || !read(value)) {
                return {};
            }
            if (asText(key) == "avro.schema") {
                return asText(value);
            }
        }
    }
    return {};
}

int rankOfDefinition(const std::string& type, const std::string& fileName, bool isTopLevel) {
    const std::string stem = fileName.substr(0, fileName.rfind('.'));
    if (equalIgnoringCase(stem, type) || equalIgnoringCase(stem, type.substr(type.rfind('.') + 1))) {
        return 2;
    }
    return isTopLevel ? 1 : 0;
}

}  // namespace

bool isAvroFileName(std::string_view name) {
    const std::string lower = asciiLowered(name);
    return lower.ends_with(".avsc") || lower.ends_with(".avro");
}

Result<SchemaText> readSchemaFile(const std::string& path, const Limits& limits) {
    const auto bytes =
        openInput(path, limits).and_then([&](const auto& source) { return source->bytes(0, limits.schemaFile + 1); });
    if (!bytes) {
        return std::unexpected(bytes.error());
    }
    std::string_view text = asText(*bytes);
    if (isAvroFileName(path) && text.starts_with(kAvroContainerMagic)) {
        text = schemaOfContainer(asBytes(text));
        if (text.empty()) {
            return failure(MessageId::FileUnreadable, {path, "the header of this Avro data file has no schema"});
        }
    }
    if (text.size() > limits.schemaFile) {
        return failure(MessageId::LimitExceeded, {"schemaFile", path, std::to_string(limits.schemaFile)});
    }
    auto decoded = decodeText(text, NonUtf8::Keep);
    if (!decoded) {
        return failure(MessageId::FileUnreadable, {path, decoded.error().text()});
    }
    SchemaText schema{.format = isAvroFileName(path) ? PayloadFormat::Avro : PayloadFormat::Json,
                      .text = std::move(*decoded),
                      .origin = path,
                      .path = path};
    if (asciiLowered(path).ends_with(".proto")) {
        schema.format = PayloadFormat::Protobuf;
        for (const std::string& imported : ProtobufSchema::importsOf(schema.text)) {
            if (std::string found = findImport(path, imported, limits); !found.empty()) {
                schema.references.push_back({imported, {SchemaKey::Kind::File, 0, std::move(found)}});
            }
        }
    }
    return schema;
}

const AvroNeighbours::Definitions& AvroNeighbours::definitionsIn(const std::string& folder) {
    const auto [entry, isNew] = m_folders.try_emplace(folder);
    if (!isNew) {
        return entry->second;
    }
    const InputFolder listing = listInput(folder, m_limits).value_or(InputFolder());
    for (const InputFile& file : listing.files) {
        const auto schema = isAvroFileName(file.name) ? readSchemaFile(file.path, m_limits) : SchemaText();
        if (!schema || schema->text.empty()) {
            continue;
        }
        const AvroNames names = AvroSchema::namesOf(schema->text, m_limits);
        for (const std::string& type : names.defined) {
            entry->second[type].push_back({.path = file.path,
                                           .rank = rankOfDefinition(type, file.name, type == names.root),
                                           .textHash = std::hash<std::string>()(schema->text)});
        }
    }
    return entry->second;
}

Result<std::vector<SchemaText::Reference>> AvroNeighbours::referencesOf(const SchemaText& schema) {
    std::vector<SchemaText::Reference> references;
    const std::string folder = std::filesystem::path(schema.path).parent_path().string();
    for (const auto& [fullName, writtenName] : AvroSchema::namesOf(schema.text, m_limits).missing) {
        const Definitions& types = definitionsIn(folder.empty() ? "." : folder);
        const auto found = types.find(types.contains(fullName) ? fullName : writtenName);
        if (found == types.end()) {
            continue;
        }
        const Definition& best = *std::ranges::max_element(found->second, {}, &Definition::rank);
        const auto rival = std::ranges::find_if(found->second, [&best](const Definition& each) {
            return each.rank == best.rank && each.textHash != best.textHash;
        });
        if (rival != found->second.end()) {
            return failure(MessageId::Other, {fmt::format("both {} and {} define {}. Put the right one into {}.avsc",
                                                          best.path, rival->path, found->first, found->first)});
        }
        references.push_back({found->first, {SchemaKey::Kind::File, 0, best.path}});
    }
    return references;
}

}  // namespace brokerscope
