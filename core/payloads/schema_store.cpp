#include "core/payloads/schema_store.h"

#include <fmt/format.h>

namespace brokerscope {

SchemaStore::SchemaStore(std::vector<SchemaSource> sources, const Limits& limits, SchemaCatalog saved)
    : m_sources(std::move(sources)), m_limits(limits), m_saved(std::move(saved)), m_neighbours(limits) {}

Result<SchemaText> SchemaStore::fetch(const SchemaKey& key, const CancelToken& cancel) {
    Result<SchemaText> found = m_saved.find(key);
    if (!found && key.kind == SchemaKey::Kind::File) {
        return readSchemaFile(key.text, m_limits);
    }
    if (!hasSources()) {
        return failure(MessageId::SchemaUnavailable, {key.toString(), "no schema registry is configured"});
    }
    for (const SchemaSource& source : m_sources) {
        if (!found && found.error().id == MessageId::SchemaNotFound) {
            found = source(key, cancel);
        }
    }
    return found;
}

Result<SchemaText> SchemaStore::withNeighbours(const SchemaKey& key, SchemaText schema) {
    if (schema.format != PayloadFormat::Avro || schema.path.empty() || !schema.references.empty()) {
        return schema;
    }
    if (const auto now = std::chrono::steady_clock::now(); now >= m_neighboursExpiry) {
        m_neighbours = AvroNeighbours(m_limits);
        m_neighboursExpiry = now + kRetryAfter;
    }
    auto references = m_neighbours.referencesOf(schema);
    if (!references) {
        return failure(MessageId::SchemaUnavailable, {key.toString(), references.error().text()});
    }
    schema.references = std::move(*references);
    return schema;
}

Result<void> SchemaStore::compile(PayloadSchema& schema, const SchemaText::Reference& part, int depth,
                                  const CancelToken& cancel) {
    const auto refuse = [&part](const std::string& reason) {
        return failure(MessageId::SchemaUnavailable, {part.key.toString(), reason});
    };
    if (depth > kMaxReferenceDepth || schema.needed.size() > kMaxReferences) {
        return refuse(
            fmt::format("more than {} references, or more than {} in a chain", kMaxReferences, kMaxReferenceDepth));
    }
    auto fetched =
        fetch(part.key, cancel).and_then([&](SchemaText text) { return withNeighbours(part.key, std::move(text)); });
    if (!fetched) {
        return std::unexpected(fetched.error());
    }
    const SchemaText& text = schema.needed[part.key] = std::move(*fetched);
    std::uint64_t size = 0;
    for (const auto& [key, each] : schema.needed) {
        size += each.text.size();
    }
    if (size > std::min<std::uint64_t>(m_limits.schemaFile, INT32_MAX)) {
        return refuse(
            messageText(MessageId::LimitExceeded, {"schemaFile", "its size", std::to_string(m_limits.schemaFile)}));
    }
    // JSON is decoded without its schema.
    if (text.format == PayloadFormat::Json) {
        return {};
    }
    for (const SchemaText::Reference& reference : text.references) {
        if (const auto added =
                schema.needed.contains(reference.key) ? Result<void>() : compile(schema, reference, depth + 1, cancel);
            !added) {
            return depth > 0 ? added : refuse("needs " + reference.name + ": " + added.error().text());
        }
    }
    const auto added = text.format == PayloadFormat::Avro ? schema.avro.add(text.text, m_limits)
                                                          : schema.protobuf.add(part.name, text.text);
    return added ? added : refuse("invalid schema: " + added.error().text());
}

std::optional<SchemaLookup> SchemaStore::cached(const SchemaKey& key) {
    const std::scoped_lock lock(m_mutex);
    const auto found = m_cache.find(key);
    return found != m_cache.end() && std::chrono::steady_clock::now() < found->second.expiry
               ? std::optional(found->second.schema)
               : std::nullopt;
}

SchemaLookup SchemaStore::find(const SchemaKey& key, const CancelToken& cancel) {
    constexpr std::size_t kMaxCached = 10'000;
    std::unique_lock fetching(m_fetching, std::defer_lock);
    auto known = cached(key);
    for (; !known && !fetching && !cancel.isCancelled(); known = cached(key)) {
        std::ignore = fetching.try_lock_for(std::chrono::milliseconds(10));
    }
    if (known) {
        return *known;
    }
    const auto schema = std::make_shared<PayloadSchema>();
    const auto compiled = fetching ? compile(*schema, {"(schema)", key}, 0, cancel) : Result<void>();
    if (cancel.isCancelled()) {
        return failure(MessageId::SchemaUnavailable, {key.toString(), "not loaded"});
    }
    schema->source = schema->needed[key];
    SchemaLookup found = compiled ? SchemaLookup(schema) : std::unexpected(compiled.error());
    const bool isFinal = found && key.kind != SchemaKey::Kind::Subject;
    const std::scoped_lock lock(m_mutex);
    if (m_cache.size() >= kMaxCached) {
        m_cache.clear();
    }
    m_cache[key] = {found, isFinal ? std::chrono::steady_clock::time_point::max()
                                   : std::chrono::steady_clock::now() + kRetryAfter};
    return found;
}

SchemaSource catalogSource(std::function<Result<SchemaCatalog>(const CancelToken&)> load) {
    using Clock = std::chrono::steady_clock;
    return [load = std::move(load), catalog = Result<SchemaCatalog>(failure(MessageId::Cancelled)),
            reloadAt = Clock::time_point::min()](const SchemaKey& key, const CancelToken& cancel) mutable {
        const auto find = [&key](const SchemaCatalog& loaded) { return loaded.find(key); };
        if (const auto start = Clock::now(); start >= reloadAt && !catalog.and_then(find)) {
            catalog = load(cancel);
            // A slow or failing source takes a tenth of the time at most.
            reloadAt = cancel.isCancelled() ? reloadAt : start + 10 * (Clock::now() - start);
        }
        return catalog.and_then(find);
    };
}

}  // namespace brokerscope
