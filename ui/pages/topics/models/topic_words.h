#pragma once

#include "core/workbench/topics/reading_start.h"
#include "core/workbench/topics/topic_source.h"
#include "core/workbench/topics/transaction_states.h"

#include <QString>

namespace brokerscope {

// Sentences of the Topics page.

QString transactionWord(TransactionState state);  // "pending"; empty for None

// "offsets 10 to 25 · 16 records · 1 204 bytes, gzip to 34 % · producer 5, epoch 0 · committed · 3 offsets before it
// are gone"
QString batchSentence(const TopicBatch& batch, TransactionState state);

// How much of the topic was read: "newest 500 of 200 000 offsets in partition 3", "12 records · reading 40 %".
QString progressText(const TopicReadingStatus& status, const ReadingStart& start);
// Whether the log has records that the reading has skipped or given up on.
bool isPartialReading(const TopicReadingStatus& status, const ReadingStart& start);
// Whether it was stopped, or has failed, before the end of the log.
bool hasUnreadEnd(const TopicReadingStatus& status);
// "04:55:30" of today, else with the date; empty for -1.
QString clockOrDateText(std::int64_t ms);
QString resetMovesText(const RecordedReset& reset);  // see resetMoves()
// "orders-3 · log start 0 · high watermark 289"; empty: they are not known.
QString boundsText(const QString& topic, const TopicReadingStatus& status, std::int32_t partition);

// Where committed readers are held up: "partition 3: last stable offset 1 180 of 1 204, held back by producer 5 from
// offset 1 180 on". Of captures how much of each partition they have.
// `transactionalId` of the producer where it is known. Empty: nothing to say.
QString stabilityText(const TopicReadingStatus& status, const QString& transactionalId);

// Why partitions could not be read; empty: all could.
QString problemsText(const TopicReadingStatus& status);

}  // namespace brokerscope
