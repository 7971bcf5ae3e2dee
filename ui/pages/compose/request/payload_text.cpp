#include "ui/pages/compose/request/payload_text.h"

#include "core/base/hex.h"
#include "core/codec/byte_writer.h"
#include "core/payloads/payload_decoder.h"
#include "core/payloads/payload_encoder.h"
#include "core/value/indented_json.h"
#include "ui/models/draft/draft_blob.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

struct PayloadWording {
    Q_DECLARE_TR_FUNCTIONS(PayloadText)
};

// As RecordView has them. A header may name the schema.
ByteBuffer wireHeaders(const NewRecord& record) {
    ByteWriter out;
    for (const NewRecord::Header& header : record.headers) {
        out.putZigzag(std::ssize(header.key));
        out.putBytes(asBytes(header.key));
        out.putZigzag(header.value ? std::ssize(*header.value) : -1);
        out.putBytes(header.value ? ByteView(*header.value) : ByteView());
    }
    return out.finish();
}

PayloadText withoutSchema(ByteView bytes, PayloadFormat textFormat) {
    ByteBuffer shown(bytes.begin(), bytes.end());
    if (usesCarriageReturnSymbol(QString::fromUtf8(asText(bytes)))) {
        std::ranges::replace(shown, std::uint8_t{'\r'}, std::uint8_t{' '});
    }
    return isEditableText(shown) ? PayloadText{std::string(asText(bytes)), {textFormat}}
                                 : PayloadText{toHex(bytes), {PayloadFormat::Hex}};
}

PayloadText withSchema(const Payload& payload, const PayloadChoice& selected) {
    if (payload.framing.key.kind != SchemaKey::Kind::Id || payload.isOverridden) {
        return {indentedJson(payload.json), selected};
    }
    const std::string message(payload.format == PayloadFormat::Protobuf ? payload.typeName : "");
    // JSON is written as it is typed, so indenting would change it.
    return {payload.format == PayloadFormat::Json ? payload.json : indentedJson(payload.json),
            {PayloadFormat::Unknown, payload.framing.key, message}};
}

}  // namespace

bool usesCarriageReturnSymbol(const QString& text) {
    return text.contains(u'\r') && !text.contains(kCarriageReturnSymbol);
}

PayloadTextCodec::PayloadTextCodec(const ReadingContext& context, std::string topic, RecordSide side)
    : m_context(context.frozen()), m_topic(std::move(topic)), m_side(side) {}

const PayloadChoice& PayloadTextCodec::selectedFormat() const {
    return m_context.payloads()->choices(m_topic)[static_cast<std::size_t>(m_side)];
}

PayloadText PayloadTextCodec::blank(const CancelToken& cancel) const {
    constexpr qsizetype kMaxHintLength = 2000;
    SchemaStore& schemas = *m_context.payloads()->schemas;
    const bool isAutomatic = selectedFormat() == PayloadChoice();
    if (isAutomatic && !schemas.hasSources()) {
        return {.hint = PayloadWording::tr("No schema registry is configured")};
    }
    PayloadText empty{.format = isAutomatic ? *PayloadChoice::parse("latest") : selectedFormat()};
    if (empty.format.format != PayloadFormat::Unknown) {
        return empty;
    }
    const SchemaKey key = schemaKeyInTopic(empty.format.schema, m_topic, m_side);
    if (const SchemaLookup found = schemas.find(key, cancel)) {
        const SchemaText& schema = (*found)->source;
        empty.hint = PayloadWording::tr("JSON for this %1 schema: %2")
                         .arg(QString::fromUtf8(payloadFormatTitle(schema.format)),
                              QString::fromStdString(schema.text).simplified().left(kMaxHintLength));
    } else if (isAutomatic && found.error().id == MessageId::SchemaNotFound) {
        return {.hint = PayloadWording::tr("The registry has no subject %1").arg(QString::fromStdString(key.text))};
    } else {
        // Falling back to text could write a record that the topic's consumers cannot read.
        empty.warning = QString::fromStdString(found.error().text());
    }
    return empty;
}

PayloadText PayloadTextCodec::decode(const NewRecord& record, const CancelToken& cancel) const {
    const std::optional<ByteBuffer>& bytes = m_side == RecordSide::Key ? record.key : record.value;
    if (!bytes) {
        return blank(cancel);
    }
    const ByteBuffer headers = wireHeaders(record);
    RecordView view;
    (m_side == RecordSide::Key ? view.key : view.value) = NullableBytes{*bytes, false};
    view.headers = headers;
    view.headersCount = static_cast<std::int32_t>(record.headers.size());
    Payload payload;
    if (!PayloadDecoder(m_context.payloads(), m_topic, m_context.limits(), cancel).decode(view, m_side, payload)) {
        return withoutSchema(*bytes, PayloadFormat::Text);
    }
    PayloadText raw =
        withoutSchema(*bytes, payload.format == PayloadFormat::Json ? PayloadFormat::Json : PayloadFormat::Text);
    const bool isNumber = payload.format >= PayloadFormat::Int32 && payload.format <= PayloadFormat::Double;
    if (payload.error() != nullptr || (payload.schema == nullptr && !isNumber)) {
        raw.warning = payload.diagnostics.empty() ? QString() : QString::fromStdString(payload.diagnostics[0].text());
        return raw;
    }
    PayloadText decoded =
        isNumber ? PayloadText{payload.json, {payload.format}} : withSchema(payload, selectedFormat());
    const auto encoded = encode(decoded, cancel);
    const auto prefix = asText(*bytes).substr(0, payload.bodyAt);
    const bool addsPrefix = !isNumber && decoded.format.schema.kind != SchemaKey::Kind::File;
    if (encoded && addsPrefix == !prefix.empty() && asText(*encoded).starts_with(prefix)) {
        return decoded;
    }
    raw.warning = PayloadWording::tr("Shown without its schema: %1")
                      .arg(encoded ? PayloadWording::tr("Brokerscope cannot write this framing (%1).")
                                         .arg(QString::fromUtf8(payload.framing.name()))
                                   : QString::fromStdString(encoded.error().text()));
    return raw;
}

Result<ByteBuffer> PayloadTextCodec::encode(const PayloadText& text, const CancelToken& cancel) const {
    const PayloadChoice format = text.format == PayloadChoice() ? blank(cancel).format : text.format;
    return PayloadEncoder::create(*m_context.payloads()->schemas, format, m_topic, m_side, m_context.limits(), cancel)
        .and_then([&text](const PayloadEncoder& encoder) { return encoder.encode(text.text); });
}

}  // namespace brokerscope
