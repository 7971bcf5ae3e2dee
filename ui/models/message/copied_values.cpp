#include "ui/models/message/copied_values.h"

#include "core/exchange/document/nested_opener.h"
#include "core/payloads/payload_decoder.h"
#include "core/text/value_summary.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include <limits>

namespace brokerscope {

QString copiedField(const OpenDocument& document, const FieldTexts& texts, const NodeRef& node) {
    if (document.hides(node)) {
        return FieldTexts::hiddenText();
    }
    const auto span = hexSpan(document, node);
    return span ? copiedHex(shownBytes(document, *span)) : texts.rawValue(node);
}

std::optional<ByteSpan> hexSpan(const OpenDocument& document, const NodeRef& node) {
    const NodeKind kind = node.kind();
    const bool isPlain = kind == NodeKind::Scalar || kind == NodeKind::Size || kind == NodeKind::String ||
                         kind == NodeKind::Array || kind == NodeKind::Uuid;
    const DocumentPart* part = isPlain || node.isNull() ? nullptr : document.partOf(node);
    if (part == nullptr) {
        return std::nullopt;
    }
    ByteSpan span = contentSpan(node);
    span.buffer = part->buffer;
    return span;
}

QString copiedPayload(const RecordView& record, bool isKey, const RecordsOrigin& origin, const Limits& limits) {
    const RecordView shown = origin.masksSecrets && isConnectSecret(record) ? withMaskedValue(record) : record;
    Payload payload;
    PayloadDecoder(origin.payloads, origin.name, limits, withoutLookups())
        .decode(shown, isKey ? RecordSide::Key : RecordSide::Value, payload, false);
    return !payload.json.empty() && payload.error() == nullptr ? QString::fromStdString(payload.json)
                                                               : copiedContent((isKey ? shown.key : shown.value).bytes);
}

QString copiedDecodedValue(const RecordView& record, const RecordsOrigin& origin, const Limits& limits) {
    if (!origin.isDecoded()) {
        return {};
    }
    ReadableOptions options;
    options.registry = origin.registry;
    options.mask = origin.masksSecrets;
    options.longest = 0;
    const TopicRecordReader reader(*origin.registry);
    const TopicRecord read = reader.read(*origin.topic, record.key, record.value);
    return QString::fromStdString(
        valueSummary(reader, read, record.value, options, limits, std::numeric_limits<std::size_t>::max()).text);
}

}  // namespace brokerscope
