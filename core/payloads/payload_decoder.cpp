#include "core/payloads/payload_decoder.h"

#include "core/base/hex.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/uuid.h"
#include "core/codec/decoder.h"
#include "core/payloads/formats/avro_encoder.h"
#include "core/payloads/formats/avro_walker.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/formats/protobuf_json.h"
#include "core/payloads/message_selection.h"
#include "core/payloads/payload_paths.h"
#include "core/payloads/schema_store.h"
#include "core/schema/own_formats.h"
#include "core/value/json_reader_document.h"
#include "core/value/json_text.h"
#include "core/value/json_writer.h"

#include <fmt/format.h>
#include <ranges>

namespace brokerscope {

namespace {

// Data that only looks framed must not flood the registry.
constexpr int kMaxSchemaMisses = 64;

void resetPayload(Payload& payload, ByteView bytes, PayloadFraming framing) {
    payload.format = PayloadFormat::Unknown;
    payload.framing = std::move(framing);
    payload.schema = nullptr;
    payload.typeName = {};
    payload.isGuess = payload.isOverridden = false;
    payload.messageIndexes.clear();
    payload.bodyAt = payload.framing.size;
    payload.json.clear();
    payload.diagnostics.clear();
    payload.walk.start(bytes, payload.bodyAt, {});
    payload.inflated = nullptr;
    payload.layout = nullptr;
}

bool startsLikeJson(ByteView bytes) {
    const std::string_view text = trimmedJson(asText(bytes));
    return text.starts_with('{') || text.starts_with('[');
}

// As Kafka's own serializers write them; a UUID is their text, or 16 bytes.
void walkPrimitive(PayloadWalk& walk, PayloadFormat format) {
    const bool isNumber = format >= PayloadFormat::Int32 && format <= PayloadFormat::Double;
    const bool isText =
        format == PayloadFormat::Text || (format == PayloadFormat::Uuid && Uuid::fromString(asText(walk.bytes)));
    const std::size_t size = isText || format == PayloadFormat::Hex ? walk.limit
                             : format == PayloadFormat::Int32       ? 4
                             : isNumber                             ? 8
                                                                    : 16;
    ByteView bytes;
    if (!walk.open({}, 0) || !walk.readBytes(size, bytes)) {
        return;
    }
    walk.top().type = payloadFormatName(format);
    walk.top().wire = isNumber ? PayloadWire::BigEndian : isText ? PayloadWire::Text : PayloadWire::Bytes;
    if (isText) {
        walk.appendText(bytes);
    } else if (format == PayloadFormat::Double) {
        appendJsonNumber(walk.text, readFloat64(bytes.data()));
    } else if (isNumber) {
        walk.text += std::to_string(readInteger(size == 4 ? FieldType::Int32 : FieldType::Int64, bytes.data()));
    } else {
        appendJsonString(walk.text,
                         format == PayloadFormat::Hex ? toHex(bytes) : Uuid::fromBytes(bytes).toHyphenated());
    }
    walk.close();
}

bool decodeMirrorMaker(const std::string& definition, ByteView bytes, Payload& payload) {
    const auto layout = OwnFormats::embedded().layout(definition, 0);
    const auto tree = decodeMessage(layout, std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end()));
    if (tree->hasErrors()) {
        return false;
    }
    resetPayload(payload, bytes, {});
    payload.format = PayloadFormat::MirrorMaker;
    payload.layout = layout;
    payload.typeName = std::string_view(layout->spec->name).substr(std::string_view("Mirror").size());
    payload.json = toJson(NodeRef::root(tree));
    return true;
}

// The tree stays that of the JSON. What is listed and filtered is as for the binary encoding.
void convertAvroJson(Payload& payload, const Limits& limits) {
    const AvroType& type = payload.schema->avro.root();
    const auto binary = parseJson(asText(payload.walk.bytes.subspan(payload.bodyAt)), limits, {.isExact = true})
                            .and_then([&type](const JsonValue& value) { return encodeAvroJson(type, value); });
    if (!binary) {
        payload.walk.fail(binary.error().text(), payload.bodyAt);
        return;
    }
    PayloadWalk walk;
    walk.start(*binary, 0, limits);
    if (walkAvro(walk, type, false)) {
        payload.json.clear();
        walk.appendJson(payload.json, 0);
    }
}

// `steps` is the path that was asked for. JSON needs no schema, and Protobuf none for field numbers.
bool needsMissingSchema(const Payload& payload, std::span<const PathStep> steps) {
    if (payload.schema != nullptr || payload.diagnostics.empty() || payload.format == PayloadFormat::Json ||
        payload.diagnostics.back().code() == "PAYLOAD_INVALID") {
        return false;
    }
    // Without any registry, a number that only looks framed is searched as it is.
    if (steps.empty()) {
        return payload.diagnostics.back().severity != Severity::Note ||
               payload.walk.bytes.size() != sizeof(std::int64_t);
    }
    return payload.format != PayloadFormat::Protobuf ||
           steps.front().name.find_first_not_of("0123456789") != std::string::npos;
}

// "[INFO] started" is text, although it begins like an array.
bool isMeantAsJson(ByteView bytes) {
    const std::string_view text = trimmedJson(asText(bytes));
    return text.starts_with('{') || (text.starts_with('[') && trimmedJson(text.substr(1)).find_first_of("{[\"") == 0);
}

void addLookupFailure(Payload& payload, Severity severity, const Error& error) {
    const std::size_t id = std::min(payload.framing.size, payload.bodyAt);  // its end

    payload.diagnostics.push_back(
        {severity, error.id, error.arguments, {BufferId::Main, id == 0 ? 0U : 1U, id == 0 ? 0 : id - 1}, {}});
}

}  // namespace

bool mayHoldPayload(const PayloadSettings& settings, std::string_view topic, const RecordView& record,
                    RecordSide side) {
    return settings.choices(topic)[static_cast<std::size_t>(side)].format != PayloadFormat::Auto ||
           framingOf(record, side).kind != PayloadFraming::Kind::None ||
           !mirrorMakerDefinition(topic, record, side).empty() || startsLikeJson(contentOf(record, side).bytes);
}

PayloadDecoder::PayloadDecoder(std::shared_ptr<const PayloadSettings> settings, std::string topic, const Limits& limits,
                               CancelToken cancel)
    : m_settings(settings != nullptr ? std::move(settings)
                                     : std::make_shared<const PayloadSettings>(PayloadSettings{
                                           std::make_shared<SchemaStore>(std::vector<SchemaSource>(), limits)}))
    , m_topic(std::move(topic))
    , m_choices(m_settings->choices(m_topic))
    , m_hasChoice(m_choices != PayloadChoices())
    , m_limits(limits)
    , m_cancel(std::move(cancel))
    , m_skipped(failure(MessageId::SchemaUnavailable, {"schema not looked up", "too many unknown IDs"})) {}

bool PayloadDecoder::mayDecode(const RecordView& record, RecordSide side) const {
    return m_choices[static_cast<std::size_t>(side)].format != PayloadFormat::Auto || mayHaveFraming(record, side) ||
           !mirrorMakerDefinition(m_topic, record, side).empty();
}

const PayloadDecoder::Lookup& PayloadDecoder::schemaOf(const SchemaKey& key, RecordSide side, bool isPlausible) {
    auto& schemas = m_schemas[static_cast<std::size_t>(side)];
    const auto found = schemas.find(key);
    if (found != schemas.end() && found->second) {
        return found->second;
    }
    if (const auto now = std::chrono::steady_clock::now(); now >= m_retryAt) {
        m_schemas = {};
        m_misses.clear();
        m_retryAt = now + SchemaStore::kRetryAfter;
    } else if (found != schemas.end()) {
        return found->second;
    }
    const SchemaKey inTopic = schemaKeyInTopic(key, m_topic, side);
    int& misses = m_misses[{side, isPlausible}];
    if (misses >= kMaxSchemaMisses && !m_settings->schemas->cached(inTopic)) {
        return m_skipped;
    }
    const Lookup& schema = schemas[key] = m_settings->schemas->find(inTopic, m_cancel);
    misses += schema ? 0 : 1;
    return schema;
}

// Reads the body of a payload that was reset. False: it does not fit.
bool PayloadDecoder::read(Payload& payload, PayloadFormat format, const std::string& message) const {
    PayloadWalk& walk = payload.walk;
    payload.format = format;
    auto body =
        payload.framing.isCompressed ? inflatePayload(walk.bytes.subspan(payload.bodyAt), m_limits) : ByteBuffer();
    if (payload.framing.isCompressed && body) {
        payload.inflated = std::make_shared<const ByteBuffer>(std::move(*body));
        payload.bodyAt = 0;
        walk.bytes = *payload.inflated;
    }
    walk.start(walk.bytes, payload.bodyAt, m_limits);
    const ProtobufMessage* chosen =
        message.empty() || format != PayloadFormat::Protobuf ? nullptr : payload.schema->protobuf.message(message);
    const bool isAvroJson = format == PayloadFormat::Avro && payload.framing.isAvroJson;
    if (!body || (chosen == nullptr && !message.empty())) {
        walk.fail(body ? "the schema has no message " + message : body.error().text(), walk.at);
    } else if (isAvroJson) {
        payload.format = PayloadFormat::Json;
        payload.typeName = payload.schema->avro.root().name;
        walkJson(walk);
    } else if (format == PayloadFormat::Avro) {
        const PayloadFraming::Kind kind = payload.framing.kind;
        payload.typeName = payload.schema->avro.root().name;
        walkAvro(walk, payload.schema->avro.root(),
                 kind == PayloadFraming::Kind::Confluent || kind == PayloadFraming::Kind::ConfluentHeader);
    } else if (format == PayloadFormat::Protobuf) {
        walkFramedProtobuf(payload, chosen, m_limits);
    } else if (format == PayloadFormat::Json) {
        walkJson(walk, JsonDialect::OfRecords);
    } else {
        walkPrimitive(walk, format);
    }
    const bool isRead = walk.finish();
    if (!m_skipsJson || payload.framing.isAvroJson) {
        payload.appendJson(payload.json, 0);
    }
    if (isRead && isAvroJson) {
        convertAvroJson(payload, m_limits);
    }
    for (const auto* diagnostic : {&walk.warning, &walk.error}) {
        if (*diagnostic) {
            payload.diagnostics.push_back(**diagnostic);
        }
    }
    return !walk.error;
}

// Without headers, nothing marks Avro's JSON encoding. False: it is not that, and the payload is unchanged.
bool PayloadDecoder::readUnmarkedAvroJson(Payload& payload) const {
    if (payload.format != PayloadFormat::Avro || payload.framing.isCompressed ||
        !startsLikeJson(payload.walk.bytes.subspan(payload.framing.size))) {
        return false;
    }
    Payload json;
    resetPayload(json, payload.walk.bytes, payload.framing);
    json.framing.isAvroJson = true;
    json.schema = payload.schema;
    if (!read(json, PayloadFormat::Avro)) {
        return false;
    }
    payload = std::move(json);
    return true;
}

bool PayloadDecoder::decodeFramed(RecordSide side, Payload& payload) {
    const PayloadFraming& framing = payload.framing;
    const ByteView bytes = payload.walk.bytes;
    const Lookup& schema = schemaOf(framing.key, side, framing.isPlausible);
    if (schema) {
        payload.schema = *schema;
        const bool fits = read(payload, payload.schema->source.format) || readUnmarkedAvroJson(payload);
        payload.isGuess = payload.isGuess || (!fits && !framing.isHeader());
        return fits || framing.isHeader() || bytes.size() != sizeof(std::int64_t);
    }
    m_isSourceDown = schema.error().id != MessageId::SchemaNotFound && &schema != &m_skipped;
    if (!framing.isPlausible) {
        return false;
    }
    // JSON needs no schema, and Protobuf has field numbers. Avro often fits one short field by chance.
    const ByteView body = bytes.subspan(framing.size);
    const bool isJson = framing.isCompressed || startsLikeJson(body);
    const bool mayBeProtobuf =
        framing.isHeader() ? !framing.inHeader.empty()
                           : body.size() > 3 && body[0] <= 2 && framing.kind != PayloadFraming::Kind::SingleObject;
    if ((isJson || mayBeProtobuf) && !read(payload, isJson ? PayloadFormat::Json : PayloadFormat::Protobuf)) {
        resetPayload(payload, bytes, framing);
    }
    payload.isGuess = !framing.isHeader();
    addLookupFailure(payload, m_settings->schemas->hasSources() ? Severity::Warning : Severity::Note, schema.error());
    return true;
}

bool PayloadDecoder::decodeChosen(const RecordView& record, RecordSide side, Payload& payload) {
    const PayloadChoice& choice = m_choices[static_cast<std::size_t>(side)];
    const ByteView bytes = contentOf(record, side).bytes;
    const Lookup schema = choice.format == PayloadFormat::Unknown ? schemaOf(choice.schema, side, true) : Lookup();
    if (!schema) {
        resetPayload(payload, bytes, {});
        addLookupFailure(payload, Severity::Warning, schema.error());
        return true;
    }
    const PayloadFormat format = *schema != nullptr ? (*schema)->source.format : choice.format;
    const auto fits = [&](const PayloadFraming& framing) {
        resetPayload(payload, bytes, framing);
        payload.schema = *schema;
        payload.isOverridden =
            *schema != nullptr && framing.key != SchemaKey{SchemaKey::Kind::Id, (*schema)->source.id};
        return read(payload, format, choice.message);
    };
    const PayloadFraming framing =
        format >= PayloadFormat::Protobuf || format == PayloadFormat::Json ? framingOf(record, side) : PayloadFraming();
    // The bytes may or may not have a prefix. If neither fits, the error is that of the likelier reading.
    if ((framing.isHeader() || !fits({})) && framing.kind != PayloadFraming::Kind::None && !fits(framing) &&
        !framing.isPlausible) {
        fits({});
    }
    return true;
}

bool PayloadDecoder::decode(const RecordView& record, RecordSide side, Payload& payload, bool detectsJson) {
    const NullableBytes& content = contentOf(record, side);
    if (content.isNull || content.isMissing || record.large != nullptr) {
        return false;
    }
    if (m_choices[static_cast<std::size_t>(side)].format != PayloadFormat::Auto) {
        return decodeChosen(record, side, payload);
    }
    PayloadFraming framing = framingOf(record, side);
    const std::string mirror = framing.isHeader() ? std::string() : mirrorMakerDefinition(m_topic, record, side);
    if (!mirror.empty() && decodeMirrorMaker(mirror, content.bytes, payload)) {
        payload.isGuess = !m_topic.ends_with("internal") && !m_topic.ends_with("heartbeats");
        return true;
    }
    if (framing.kind != PayloadFraming::Kind::None && (framing.isPlausible || m_settings->schemas->hasSources())) {
        resetPayload(payload, content.bytes, std::move(framing));
        return decodeFramed(side, payload);
    }
    if (!detectsJson || !startsLikeJson(content.bytes)) {
        return false;
    }
    resetPayload(payload, content.bytes, {});
    payload.isGuess = !read(payload, PayloadFormat::Json);
    return !payload.isGuess || asText(content.bytes).starts_with("{\"");
}

// Into m_payload. False: it is null, or plain bytes.
bool PayloadDecoder::decodeForPath(const RecordView& record, RecordSide side, PathSteps steps) {
    m_isSourceDown = false;
    m_skipsJson = !steps.empty();
    const bool isDecoded = decode(record, side, m_payload, !steps.empty());
    m_skipsJson = false;
    m_hadDiagnostics = m_hadDiagnostics || (isDecoded && !m_payload.diagnostics.empty());
    return isDecoded;
}

// Paths are those of the JSON, which for some formats is not the order of the wire.
const PayloadWalk& PayloadDecoder::walkOfJson() {
    if (m_payload.format == PayloadFormat::Protobuf) {
        m_payload.json.clear();
        appendProtobufJson(m_payload.json, m_payload.walk, 0, m_payload.error() == nullptr);
    } else if (m_payload.layout == nullptr && !m_payload.framing.isAvroJson) {
        return m_payload.walk;
    }
    m_json.start(asBytes(m_payload.json), 0, m_limits);
    walkJson(m_json);
    m_json.finish();
    return m_json;
}

bool PayloadDecoder::visitPath(const RecordView& record, RecordSide side, PathSteps steps,
                               const std::function<bool(std::string_view)>& visit) {
    if (!decodeForPath(record, side, steps) || (m_payload.json.empty() && m_payload.walk.nodes.empty())) {
        return false;
    }
    if (steps.empty()) {
        visit(m_payload.json);
        return true;
    }
    const auto visitJson = [&visit](this const auto& self, const PayloadPathNode& node) -> bool {
        if (!node.isArray()) {
            return visit(node.json());
        }
        return node.anyChild([&self](std::string_view /*name*/, const PayloadPathNode& child) { return self(child); });
    };
    visitPathBelow(PayloadPathNode(walkOfJson()), steps, visitJson);
    return true;
}

// Of m_payload; empty: the steps can be evaluated in it.
std::string PayloadDecoder::unreadableReason(PathSteps steps) const {
    if (const Diagnostic* error = m_payload.error()) {
        return error->text();
    }
    if (needsMissingSchema(m_payload, steps)) {
        return m_payload.diagnostics.back().text();
    }
    return {};
}

bool PayloadDecoder::visitWhole(const RecordView& record, RecordSide side, const FieldVisitor& visit) {
    const ByteView bytes = contentOf(record, side).bytes;
    if (!decodeForPath(record, side, {})) {
        return visit({asText(bytes), {}});
    }
    const std::string_view json = m_payload.json;
    if (const std::string reason = unreadableReason({}); !reason.empty()) {
        // What is there can prove that it has a word, and nothing else.
        return visit({FilterValue::Unreadable{reason}, {}}) || visit({.value = json, .label = {}, .isInside = true}) ||
               visit({.value = asText(bytes), .label = {}, .isInside = true});
    }
    if (json.empty()) {
        return visit({asText(bytes), {}});
    }
    if (json.starts_with('{') || json.starts_with('[')) {
        return visit({json, {}});
    }
    return visitJsonScalar(json, visit);
}

bool PayloadDecoder::visitValues(const RecordView& record, const FilterPath& path, const FieldVisitor& visit) {
    const RecordSide side = sideOf(path);
    const ByteView bytes = contentOf(record, side).bytes;
    const PathSteps steps = PathSteps(path.steps).subspan(1);
    std::string reason;
    if (decodeForPath(record, side, steps) || isMeantAsJson(bytes)) {
        reason = unreadableReason(steps);
    } else if (m_isSourceDown) {
        reason = "its schema could not be looked up";
    } else if (isPlainText(bytes)) {
        return false;
    } else {
        reason = "it is binary, in a format that is not known";
    }
    if (!reason.empty()) {
        return visit({FilterValue::Unreadable{reason}, {}});
    }
    const PayloadWalk& walk = walkOfJson();
    if (walk.error) {
        return visit({FilterValue::Unreadable{walk.error->text()}, {}});
    }
    if (walk.nodes.empty()) {
        return visit({FilterValue::Unreadable{"it has no fields that can be read"}, {}});
    }
    bool isFound = false;
    const bool hasEnough = visitPathBelow(PayloadPathNode(walk), steps, [&](const PayloadPathNode& node) {
        isFound = true;
        return visitNodeValues(node, visit);
    });
    if (isFound) {
        return hasEnough;
    }
    if (m_payload.schema == nullptr) {
        return visit({FilterValue::NoValue{}, {}});
    }
    const auto [check, isNew] = m_schemaErrors.try_emplace({m_payload.schema, path.toString()});
    if (isNew) {
        // The nearest path may be in any schema so far.
        auto ofPath = m_schemaErrors |
                      std::views::filter([&](const auto& one) { return one.first.second == check->first.second; });
        std::vector<const PayloadSchema*> schemas;
        for (const auto& [key, error] : ofPath) {
            schemas.push_back(key.first.get());
        }
        std::ranges::fill(ofPath | std::views::values,
                          checkPayloadPath(schemas, path).transform_error(&Error::text).error_or(""));
    }
    return visit({FilterValue::NoValue{check->second}, {}});
}

}  // namespace brokerscope
