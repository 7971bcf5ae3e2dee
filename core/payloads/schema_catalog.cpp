#include "core/payloads/schema_catalog.h"

#include "core/base/files/input_path.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"
#include "core/base/strings/uuid.h"
#include "core/payloads/formats/json_access.h"
#include "core/payloads/schema_store.h"
#include "core/value/json_text.h"

#include <fmt/format.h>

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

}  // namespace

void SchemaCatalog::add(const SchemaKey& key, SchemaText schema) {
    const Entry entry{std::make_shared<const SchemaText>(std::move(schema)), ++m_sequence};
    m_schemas[key] = entry;
    if (key.kind == SchemaKind::Id) {
        m_schemas.try_emplace({SchemaKind::Id, key.number}, entry);
    } else if (key.kind == SchemaKind::Subject) {
        m_versions[key.text].insert(key.number);
    }
    m_fingerprints.reset();
}

void SchemaCatalog::addRegistered(const JsonValue& object, SchemaText schema) {
    const std::string subject = plainSubject(memberAs<std::string>(object, "subject"));
    const std::string context(contextOf(subject));
    const Entry entry{std::make_shared<const SchemaText>(std::move(schema)), ++m_sequence};
    // Each context numbers its schemas anew.
    m_contexts[{SchemaKind::Id, entry.schema->id, subject.substr(context.size())}][context] = entry;
    if (context.empty()) {
        m_schemas[{SchemaKind::Id, entry.schema->id}] = entry;
    }
    if (const std::string guid = memberAs<std::string>(object, "guid"); !guid.empty()) {
        m_schemas[{SchemaKind::Guid, 0, asciiLowered(guid)}] = entry;
    }
    const SchemaKey version{SchemaKind::Subject, memberAs<std::int64_t>(object, "version"), subject};
    m_schemas[version] = entry;
    if (memberAs<bool>(object, "deleted")) {
        m_versions[subject].erase(version.number);
    } else {
        m_versions[subject].insert(version.number);
    }
    m_fingerprints.reset();
}

void SchemaCatalog::removeVersion(const SchemaKey& version) {
    auto node = m_schemas.extract(version);
    if (node.empty()) {
        return;
    }
    m_versions[version.text].erase(version.number);
    node.key().text += fmt::format(" (deleted, schema ID {})", node.mapped().schema->id);
    m_removed[{version, ++m_sequence}] = node.key();
    m_schemas.insert(std::move(node));
}

void SchemaCatalog::deleteSubject(const std::string& subject, std::int64_t lastVersion) {
    std::set<std::int64_t>& versions = m_versions[subject];
    versions.erase(versions.begin(), versions.upper_bound(lastVersion));
}

void SchemaCatalog::addRecord(const RecordView& record) {
    const JsonValue key = parseJson(asText(record.key.bytes), m_limits).value_or(JsonValue());
    const auto value = parseJson(asText(record.value.bytes), m_limits);
    const std::string type = memberAs<std::string>(key, "keytype");
    const std::string subject = plainSubject(memberAs<std::string>(key, "subject"));
    if (type == "SCHEMA" && record.value.isNull) {
        removeVersion({SchemaKind::Subject, memberAs<std::int64_t>(key, "version"), subject});
    } else if (type == "SCHEMA" && value) {
        addRegistered(*value, schemaTextOf(*value, m_origin));
    } else if (type == "DELETE_SUBJECT" && value) {
        deleteSubject(subject, memberAs<std::int64_t>(*value, "version"));
    }
}

Result<void> SchemaCatalog::addIndex(const std::string& path, const std::map<std::string, SchemaText>& files) {
    const auto index = readSchemaFile(path, m_limits);
    if (!index) {
        return std::unexpected(index.error());
    }
    int number = 0;
    for (const std::string& line : splitList(index->text, "\r\n")) {
        ++number;
        const auto object = parseJson(line, m_limits);
        if (!object || memberAs<std::int64_t>(*object, "id") <= 0) {
            return failure(MessageId::SchemaUnavailable,
                           {fmt::format("{}, entry {}", path, number),
                            object ? "\"id\" must be a positive integer" : object.error().text()});
        }
        SchemaText schema = schemaTextOf(*object, m_origin);
        const auto named = files.find(memberAs<std::string>(*object, "file"));
        if (const auto file = named != files.end() ? named->second : find({SchemaKind::Id, schema.id})) {
            schema.format = file->format;
            schema.text = file->text;
            schema.path = file->path;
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
        return std::unexpected(folder.error());
    }
    std::map<std::string, SchemaText> files;
    for (const InputFile& file : folder->files) {
        const std::string name = asciiLowered(file.name);
        if (!isAvroFileName(name) && !name.ends_with(".proto") && !name.ends_with(".json")) {
            continue;
        }
        auto schema = readSchemaFile(file.path, m_limits);
        // It may be a damaged data file.
        if (!schema && name.ends_with(".avro")) {
            continue;
        }
        if (!schema) {
            return std::unexpected(schema.error());
        }
        const std::string stem = name.substr(0, name.rfind('.'));
        schema->id = parseDigits<std::int32_t>(stem).value_or(schema->id);
        add(schema->id > 0 ? SchemaKey{SchemaKind::Id, schema->id} : SchemaKey{SchemaKind::Guid, 0, stem}, *schema);
        files[file.name] = std::move(*schema);
    }
    m_isFolder = !files.empty();
    const auto index = std::ranges::find(folder->files, "registry.jsonl", &InputFile::name);
    return index == folder->files.end() ? Result<void>() : addIndex(index->path, files);
}

const SchemaCatalog::Entry* SchemaCatalog::findExactly(const SchemaKey& key) const {
    const auto found = m_schemas.find(key);
    return found != m_schemas.end() ? &found->second : nullptr;
}

Result<const SchemaCatalog::Entry*> SchemaCatalog::findId(const SchemaKey& key) const {
    const auto found = m_contexts.find(key);
    if (found == m_contexts.end()) {
        const Entry* saved = findExactly(key);
        return saved != nullptr ? saved : findExactly({SchemaKind::Id, key.number});
    }
    // The default context comes first, and wins.
    const auto& [context, entry] = *found->second.begin();
    for (const auto& [otherContext, other] : found->second) {
        if (!context.empty() && other.schema->text != entry.schema->text) {
            return failure(
                MessageId::SchemaUnavailable,
                {key.toString(), fmt::format("{0}{2} and {1}{2} have different schemas for this ID. Use the URL of "
                                             "one context",
                                             context, otherContext, key.text)});
        }
    }
    return &entry;
}

const SchemaCatalog::Entry* SchemaCatalog::findLatest(const std::string& subject) const {
    const auto versions = m_versions.find(subject);
    if (versions == m_versions.end()) {
        return nullptr;
    }
    const auto latest = versions->second.rbegin();
    return latest != versions->second.rend() ? findExactly({SchemaKind::Subject, *latest, subject}) : nullptr;
}

const SchemaCatalog::Entry* SchemaCatalog::findFingerprint(std::int64_t fingerprint) const {
    if (!m_fingerprints) {
        // A store reads a file from the disk unless it is saved. This copy has no index of its own to compute.
        SchemaCatalog savedFiles(m_origin);
        savedFiles.m_fingerprints.emplace();
        for (const auto& [key, entry] : m_schemas) {
            if (key.kind == SchemaKind::File) {
                savedFiles.m_schemas.emplace(key, entry);
            }
        }
        m_fingerprints.emplace();
        // The canonical form includes the types that a schema refers to.
        SchemaStore store({[this](const SchemaKey& key, const CancelToken&) { return find(key); }}, m_limits,
                          std::move(savedFiles));
        for (const auto& [key, entry] : m_schemas) {
            if (key.kind == SchemaKind::Subject || entry.schema->format != PayloadFormat::Avro) {
                continue;
            }
            if (const SchemaLookup compiled = store.find(key)) {
                (*m_fingerprints)[static_cast<std::int64_t>((*compiled)->avro.fingerprint())] = key;
            }
        }
    }
    const auto found = m_fingerprints->find(fingerprint);
    return found != m_fingerprints->end() ? findExactly(found->second) : nullptr;
}

Result<SchemaText> SchemaCatalog::find(const SchemaKey& key) const {
    SchemaKey wanted = key;
    // A file's name does not say which registry's id it is.
    if (m_isFolder && (key.kind == SchemaKind::GlobalId || key.kind == SchemaKind::GlueVersion)) {
        wanted.kind = key.kind == SchemaKind::GlobalId ? SchemaKind::Id : SchemaKind::Guid;
    }
    Result<const Entry*> found = key.kind == SchemaKind::Id ? findId(key) : findExactly(wanted);
    if (!found) {
        return std::unexpected(found.error());
    }
    const Entry* entry = *found;
    if (entry == nullptr && key.kind == SchemaKind::Subject && key.number == SchemaKey::kLatest) {
        entry = findLatest(key.text);
    } else if (entry == nullptr && key.kind == SchemaKind::Fingerprint) {
        entry = findFingerprint(key.number);
    }
    if (entry == nullptr) {
        return failure(MessageId::SchemaNotFound, {key.toString(), m_origin});
    }
    SchemaText schema = *entry->schema;
    // A reference means the version that had this number when the schema was registered.
    for (SchemaText::Reference& reference : schema.references) {
        const auto removal = m_removed.lower_bound({reference.key, entry->sequence});
        if (removal != m_removed.end() && removal->first.first == reference.key) {
            reference.key = removal->second;
        }
    }
    return schema;
}

std::string SchemaCatalog::toJson() const {
    std::string out = "[";
    for (const auto& [key, entry] : m_schemas) {
        const SchemaText* schema = entry.schema.get();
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
        out += R"(],"writeRules":[)";
        for (const std::string& rule : schema->writeRules) {
            out += (out.back() == '[' ? "" : ",") + jsonQuoted(rule);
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
        for (const JsonValue& rule : memberAs<JsonValue::Array>(object, "writeRules")) {
            schema.writeRules.push_back(rule.as<std::string>() != nullptr ? *rule.as<std::string>() : "");
        }
        add(schemaKeyOf(object), std::move(schema));
    }
    // Somebody else's file must not lead to local ones.
    for (auto& [key, entry] : m_schemas) {
        SchemaText closed = *entry.schema;
        std::erase_if(closed.references, [this](const auto& each) {
            return each.key.kind == SchemaKind::File && !m_schemas.contains(each.key);
        });
        entry.schema = std::make_shared<const SchemaText>(std::move(closed));
    }
}

}  // namespace brokerscope
