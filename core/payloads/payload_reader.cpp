#include "core/payloads/payload_reader.h"

#include "core/payloads/payload_decoder.h"
#include "core/payloads/schema_store.h"

namespace brokerscope {

namespace {

std::optional<DecodedPayload> decodeSide(PayloadDecoder& decoder, const RecordView& record, RecordSide side) {
    Payload payload;
    if (!decoder.decode(record, side, payload)) {
        return std::nullopt;
    }
    return DecodedPayload{.format = std::string(payloadFormatName(payload.format)),
                          .schemaId = payload.schemaId(),
                          .json = std::move(payload.json),
                          .isGuess = payload.isGuess,
                          .diagnostics = std::move(payload.diagnostics)};
}

}  // namespace

Result<std::shared_ptr<SchemaStore>> readSchemaFolder(const std::string& path, const Limits& limits) {
    SchemaCatalog catalog(path, limits);
    if (const auto added = catalog.addFolder(path); !added) {
        return std::unexpected(added.error());
    }
    if (catalog.isEmpty()) {
        return failure(MessageId::FileUnreadable, {path, "it has no .avsc, .proto or .json files"});
    }
    const SchemaSource source = [loaded = std::move(catalog)](const SchemaKey& key, const CancelToken&) {
        return loaded.find(key);
    };
    return std::make_shared<SchemaStore>(std::vector{source}, limits);
}

Result<PayloadReader> PayloadReader::create(const PayloadOptions& options) {
    const auto keyChoice = PayloadChoice::parse(options.keyAs);
    if (!keyChoice) {
        return std::unexpected(keyChoice.error());
    }
    const auto valueChoice = PayloadChoice::parse(options.valueAs);
    if (!valueChoice) {
        return std::unexpected(valueChoice.error());
    }
    auto settings = std::make_shared<PayloadSettings>();
    settings->schemas = options.schemas;
    if (settings->schemas == nullptr) {
        settings->schemas = std::make_shared<SchemaStore>(std::vector<SchemaSource>(), options.limits);
    }
    settings->defaults = {*keyChoice, *valueChoice};
    return PayloadReader(std::make_unique<PayloadDecoder>(settings, options.topic, options.limits, options.cancel));
}

PayloadReader::PayloadReader(std::unique_ptr<PayloadDecoder> decoder) : m_decoder(std::move(decoder)) {}
PayloadReader::PayloadReader(PayloadReader&&) noexcept = default;
PayloadReader& PayloadReader::operator=(PayloadReader&&) noexcept = default;
PayloadReader::~PayloadReader() = default;

std::optional<DecodedPayload> PayloadReader::key(const RecordView& record) {
    return decodeSide(*m_decoder, record, RecordSide::Key);
}

std::optional<DecodedPayload> PayloadReader::value(const RecordView& record) {
    return decodeSide(*m_decoder, record, RecordSide::Value);
}

}  // namespace brokerscope
