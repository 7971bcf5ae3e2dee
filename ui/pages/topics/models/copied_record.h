#pragma once

#include "core/workbench/topics/topic_piece.h"
#include "core/workbench/topics/topic_row_fields.h"
#include <QVariant>

namespace brokerscope {

enum class CopiedPart { Key, Value };

// kCopyRole for a row's key or value, of which the row has only a preview: reads the record's batch again. Records of
// internal topics are decoded, with secrets masked. Empty text: the batch can no longer be read.
QVariant copiedRecordPart(const TopicPiece& piece, const TopicRow& row, CopiedPart part,
                          const TopicRowContext& context);

}  // namespace brokerscope
