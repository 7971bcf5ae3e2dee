#include "core/payloads/detail/schema_catalog.h"

#include "core/base/ascii.h"
#include "core/base/uuid.h"
#include "core/input/input_path.h"
#include "core/payloads/detail/avro_schema.h"
#include "core/payloads/detail/json_access.h"
#include "core/payloads/detail/protobuf_schema.h"
#include "core/security/config_text.h"
#include "core/value/json_text.h"

#include <charconv>
#include <filesystem>
#include <fmt/format.h>
#include <ranges>

namespace brokerscope {

namespace {

using SchemaKind = SchemaKey::Kind;

std::string jsonQuoted(std::string_view text) {
    std::string out;
    appendJsonString(out, text);
    return out;
}

std::string schemaKeyMembers(const SchemaKey& key) {
    return fmt::format(R"("kind":{},"number":{},"text":{})", static_cast<int>(key.kind), key.number,
                       jsonQuoted(key.text));
}

SchemaKey schemaKeyOf(const JsonValue& object) {
    const std::int64_t kind = memberAs<std::int64_t>(object, "kind");
    return {kind > 0 && kind <= static_cast<int>(SchemaKind::File) ? static_cast<SchemaKind>(kind) : SchemaKind::None,
            memberAs<std::int64_t>(object, "number"), memberAs<std::string>(object, "text")};
}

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

}  // namespace

Result<SchemaText> readSchemaFile(const std::string& path, const Limits& limits) {
    const auto bytes =
        openInput(path, limits).and_then([&](const auto& source) { return source->bytes(0, limits.schemaFile + 1); });
    if (!bytes || bytes->size() > limits.schemaFile) {
        return bytes ? failure(MessageId::LimitExceeded, {"schemaFile", path, std::to_string(limits.schemaFile)})
                     : tl::unexpected(bytes.error());
    }
    const std::string name = asciiLowered(path);
    SchemaText schema{name.ends_with(".proto")  ? PayloadFormat::Protobuf
                      : name.ends_with(".avsc") ? PayloadFormat::Avro
                                                : PayloadFormat::Json,
                      configTextAsUtf8(asText(*bytes))};
    schema.origin = path;
    if (schema.format == PayloadFormat::Protobuf) {
        for (const std::string& imported : ProtobufSchema::importsOf(schema.text)) {
            if (std::string found = findImport(path, imported, limits); !found.empty()) {
                schema.references.push_back({imported, {SchemaKind::File, 0, std::move(found)}});
            }
        }
    }
    return schema;
}

void SchemaCatalog::addRegistered(const JsonValue& object, SchemaText schema) {
    const std::string subject = memberAs<std::string>(object, "subject");
    const auto shared = std::make_shared<const SchemaText>(std::move(schema));
    // Each context, ":.NAME:subject", numbers its schemas anew.
    if (!subject.starts_with(":.")) {
        m_schemas[{SchemaKind::Id, shared->id}] = shared;
    }
    m_schemas[{SchemaKind::Guid, 0, asciiLowered(memberAs<std::string>(object, "guid"))}] = shared;
    const SchemaKey version{SchemaKind::Subject, memberAs<std::int64_t>(object, "version"), subject};
    m_schemas[version] = shared;
    if (memberAs<bool>(object, "deleted")) {
        m_deleted.insert(version);
    } else {
        m_deleted.erase(version);
    }
}

void SchemaCatalog::addRecord(const RecordView& record) {
    const auto key = parseJson(asText(record.key.bytes), m_limits);
    const auto value = parseJson(asText(record.value.bytes), m_limits);
    if (key && value && memberAs<std::string>(*key, "keytype") == "SCHEMA") {
        addRegistered(*value, schemaTextOf(*value, m_origin));
    }
}

Result<void> SchemaCatalog::addIndex(const std::string& path, const std::map<std::string, SchemaText>& files) {
    const auto index = readSchemaFile(path, m_limits);
    if (!index) {
        return tl::unexpected(index.error());
    }
    int number = 0;
    for (const std::string& line : splitList(index->text, "\r\n")) {
        ++number;
        const auto object = parseJson(line, m_limits);
        if (!object || memberAs<std::int64_t>(*object, "id") <= 0) {
            return failure(message::kSchemaUnavailable,
                           {fmt::format("{}, entry {}", path, number),
                            object ? "\"id\" must be a positive integer" : object.error().text()});
        }
        SchemaText schema = schemaTextOf(*object, m_origin);
        const auto named = files.find(memberAs<std::string>(*object, "file"));
        if (const auto file = named != files.end() ? named->second : find({SchemaKind::Id, schema.id})) {
            schema.format = file->format;
            schema.text = file->text;
            schema.references.insert(schema.references.end(), file->references.begin(), file->references.end());
        }
        if (!schema.text.empty()) {
            addRegistered(*object, std::move(schema));
        }
    }
    return {};
}

Result<void> SchemaCatalog::addFolder(const std::string& path) {
    const auto folder = listInput(path, m_limits);
    if (!folder) {
        return tl::unexpected(folder.error());
    }
    std::map<std::string, SchemaText> files;
    for (const InputFile& file : folder->files) {
        const std::string name = asciiLowered(file.name);
        if (!name.ends_with(".avsc") && !name.ends_with(".proto") && !name.ends_with(".json")) {
            continue;
        }
        auto schema = readSchemaFile(file.path, m_limits);
        if (!schema) {
            return tl::unexpected(schema.error());
        }
        const std::string stem = name.substr(0, name.rfind('.'));
        if (stem.find_first_not_of("0123456789") == std::string::npos) {
            std::from_chars(stem.data(), stem.data() + stem.size(), schema->id);
        }
        add(schema->id > 0 ? SchemaKey{SchemaKind::Id, schema->id} : SchemaKey{SchemaKind::Guid, 0, stem}, *schema);
        files[file.name] = std::move(*schema);
    }
    m_isFolder = !files.empty();
    const auto index = std::ranges::find(folder->files, "registry.jsonl", &InputFile::name);
    return index == folder->files.end() ? Result<void>() : addIndex(index->path, files);
}

Result<SchemaText> SchemaCatalog::find(const SchemaKey& key) const {
    SchemaKey wanted = key;
    // A file's name does not say which registry's id it is.
    if (m_isFolder && (key.kind == SchemaKind::GlobalId || key.kind == SchemaKind::GlueVersion)) {
        wanted.kind = key.kind == SchemaKind::GlobalId ? SchemaKind::Id : SchemaKind::Guid;
    }
    if (const auto found = m_schemas.find(wanted); found != m_schemas.end()) {
        return *found->second;
    }
    for (const auto& entry : std::views::reverse(m_schemas)) {
        const SchemaKey& known = entry.first;
        if (key == SchemaKey{known.kind, SchemaKey::kLatest, known.text} && key.kind == SchemaKind::Subject &&
            !m_deleted.contains(known)) {
            return *entry.second;
        }
        if (key.kind == SchemaKind::Fingerprint && known.kind != SchemaKind::Subject &&
            entry.second->format == PayloadFormat::Avro) {
            if (AvroSchema avro; avro.add(entry.second->text, m_limits) &&
                                 avro.fingerprint() == static_cast<std::uint64_t>(key.number)) {
                return *entry.second;
            }
        }
    }
    return failure(message::kSchemaNotFound, {key.toString(), m_origin});
}

std::string SchemaCatalog::toJson() const {
    std::string out = "[";
    for (const auto& [key, schema] : m_schemas) {
        out += fmt::format(R"({}{{{},"id":{},"schemaType":"{}","schema":{},"needs":[)", out.size() > 1 ? "," : "",
                           schemaKeyMembers(key), schema->id,
                           schema->format == PayloadFormat::Avro   ? "AVRO"
                           : schema->format == PayloadFormat::Json ? "JSON"
                                                                   : "PROTOBUF",
                           jsonQuoted(schema->text));
        for (const SchemaText::Reference& reference : schema->references) {
            out += fmt::format(R"({}{{"name":{},{}}})", out.back() == '[' ? "" : ",", jsonQuoted(reference.name),
                               schemaKeyMembers(reference.key));
        }
        out += "]}";
    }
    return out + ']';
}

void SchemaCatalog::addJson(const JsonValue& array) {
    for (std::size_t i = 0; array.as<JsonValue::Array>() != nullptr && i < array.as<JsonValue::Array>()->size(); ++i) {
        const JsonValue& object = (*array.as<JsonValue::Array>())[i];
        SchemaText schema = schemaTextOf(object, m_origin);
        for (const JsonValue& reference : memberAs<JsonValue::Array>(object, "needs")) {
            schema.references.push_back({memberAs<std::string>(reference, "name"), schemaKeyOf(reference)});
        }
        add(schemaKeyOf(object), std::move(schema));
    }
    // Somebody else's file must not lead to local ones.
    for (auto& [key, schema] : m_schemas) {
        SchemaText closed = *schema;
        std::erase_if(closed.references, [this](const auto& each) {
            return each.key.kind == SchemaKind::File && !m_schemas.contains(each.key);
        });
        schema = std::make_shared<const SchemaText>(std::move(closed));
    }
}

}  // namespace brokerscope
