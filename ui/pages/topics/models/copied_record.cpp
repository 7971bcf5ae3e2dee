#include "ui/pages/topics/models/copied_record.h"

#include "core/text/value_summary.h"
#include "core/workbench/topics/topic_record_cursor.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/message/copied_values.h"

namespace brokerscope {

QVariant copiedRecordPart(const TopicPiece& piece, const TopicRow& row, CopiedPart part,
                          const TopicRowContext& context) {
    const bool isKey = part == CopiedPart::Key;
    const bool isInternal = !context.decodedAs.empty();
    if (piece.batchOf(row).isControl || (isKey ? row.keySize : row.valueSize) < 0 || (isInternal && isKey)) {
        return {};  // the cell has a description
    }
    TopicRecordCursor cursor(context.limits);
    const RecordView* record = cursor.record(piece, row);
    if (record == nullptr) {
        return QStringLiteral("");
    }
    if (isInternal) {
        const TopicRecordReader reader(*context.registry);
        const QString decoded =
            copiedDecodedValue(*record, {context.registry, reader.topic(context.decodedAs)}, context.limits);
        if (!decoded.isEmpty()) {
            return decoded;
        }
    }
    if (!isInternal) {
        return copiedPayload(*record, isKey, {.name = context.topic, .payloads = context.payloads}, context.limits);
    }
    return copiedContent((isKey ? record->key : record->value).bytes);
}

}  // namespace brokerscope
