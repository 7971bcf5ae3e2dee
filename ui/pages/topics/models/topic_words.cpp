#include "ui/pages/topics/models/topic_words.h"

#include "core/text/records/answer_text.h"
#include "core/workbench/sources/narrowed_source.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QStringList>

namespace brokerscope {
namespace {

constexpr int kMostNamed = 3;  // partitions of one sentence
const QString kBetween = QStringLiteral(" · ");

struct TopicWords {
    Q_DECLARE_TR_FUNCTIONS(TopicWords)
};

QString sizeSentence(const TopicBatch& batch) {
    const QString size = bytesCountText(batch.size);
    if (!batch.compression) {
        return TopicWords::tr("%1, unknown compression").arg(size);
    }
    if (*batch.compression == CompressionType::None) {
        return size;
    }
    const std::string_view codec = compressionName(*batch.compression);
    return TopicWords::tr("%1, %2 (%3 % of original)")
        .arg(size, QString::fromLatin1(codec.data(), static_cast<qsizetype>(codec.size())))
        .arg(batch.plainSize == 0 ? 100 : batch.size * 100 / batch.plainSize);
}

QString recordsSentence(const TopicBatch& batch) {
    if (batch.isControl) {
        return TopicWords::tr("control batch, never delivered to consumers");
    }
    if (batch.rows == 0) {
        return batch.isFaulty
                   ? TopicWords::tr("records unreadable")
                   : TopicWords::tr("no records: retained by compaction to preserve the producer's sequence");
    }
    const QString count =
        countText(batch.isCut ? batch.rows : batch.records, TopicWords::tr("record"), TopicWords::tr("records"));
    return batch.isCut ? TopicWords::tr("first %1 (per-batch limit reached)").arg(count) : count;
}

QString heldBack(const TopicPartitionStatus& partition, const QString& transactionalId) {
    const QString where = TopicWords::tr("partition %1: last stable offset %2 of %3")
                              .arg(partition.partition)
                              .arg(grouped(partition.lastStableOffset), grouped(partition.highWatermark));
    if (!partition.open) {
        return TopicWords::tr("%1, held back by a transaction that started before the range read").arg(where);
    }
    const QString who =
        transactionalId.isEmpty()
            ? TopicWords::tr("producer %1").arg(partition.open->producerId)
            : TopicWords::tr("transaction %1 of producer %2").arg(transactionalId).arg(partition.open->producerId);
    return TopicWords::tr("%1, held back by %2 since offset %3").arg(where, who, grouped(partition.open->firstOffset));
}

QString capturedText(std::int32_t partition, const TopicPartitionStatus& status) {
    const CapturedRange& range = *status.captured;
    QString text = range.firstOffset < 0 ? TopicWords::tr("partition %1: nothing captured").arg(partition)
                                         : TopicWords::tr("partition %1: captured %2 to %3")
                                               .arg(partition)
                                               .arg(grouped(range.firstOffset), grouped(range.lastOffset));
    if (range.firstOffset >= 0 && status.highWatermark >= 0) {
        text += TopicWords::tr(" of %1 to %2")
                    .arg(grouped(std::max<std::int64_t>(status.logStartOffset, 0)), grouped(status.highWatermark));
    }
    if (range.missing > 0) {
        text += TopicWords::tr(", %1 missing").arg(grouped(range.missing));
    }
    if (range.unplaced > 0) {
        text +=
            TopicWords::tr(", %1 with unknown offsets")
                .arg(countText(range.unplaced, TopicWords::tr("produced batch"), TopicWords::tr("produced batches")));
    }
    return text;
}

// Compaction and aborted transactions leave fewer records than this.
std::uint64_t offsetsInLog(const TopicReadingStatus& status) {
    std::uint64_t count = 0;
    for (const TopicPartitionStatus& partition : status.partitions) {
        if (partition.logStartOffset >= 0 && partition.highWatermark > partition.logStartOffset) {
            count += static_cast<std::uint64_t>(partition.highWatermark - partition.logStartOffset);
        }
    }
    return count;
}

QString latestText(const TopicReadingStatus& status) {
    const QString read = countText(status.latest->records(), TopicWords::tr("record"), TopicWords::tr("records"));
    if (status.records == 0 && (!status.isOver || status.problem)) {
        return TopicWords::tr("%1 read").arg(read);
    }
    return TopicWords::tr("%1 latest of %2").arg(grouped(static_cast<std::int64_t>(status.records)), read);
}

QString extentText(const TopicReadingStatus& status, const ReadingStart& start) {
    const std::uint64_t offsets = offsetsInLog(status);
    const QString where = start.partition ? TopicWords::tr(" in partition %1").arg(*start.partition) : QString();
    if (status.latest) {
        return latestText(status) + where;
    }
    // A partition reports its bounds with its first records.
    const bool hasAllBounds = std::ssize(status.partitions) >= status.partitionsWanted ||
                              (start.from == FetchFrom::BeforeEnd && status.isCaughtUp());
    const bool isCatchingUp = start.follow && !status.isCaughtUp();
    const bool isWhole = !isPartialReading(status, start) && !isCatchingUp && !start.until.isSet();
    if (isWhole || offsets <= status.records || !hasAllBounds) {
        return countText(status.records, TopicWords::tr("record"), TopicWords::tr("records")) + where;
    }
    const QString share =
        TopicWords::tr("%1 of %2 offsets")
            .arg(grouped(static_cast<std::int64_t>(status.records)), grouped(static_cast<std::int64_t>(offsets)));
    if (start.from != FetchFrom::BeforeEnd) {
        return share + where;
    }
    return status.partitions.size() > 1 ? TopicWords::tr("newest %1, by partition").arg(share)
                                        : TopicWords::tr("newest %1").arg(share + where);
}

}  // namespace

QString transactionWord(TransactionState state) {
    switch (state) {
        case TransactionState::Pending:
            return TopicWords::tr("pending");
        case TransactionState::Committed:
            return TopicWords::tr("committed");
        case TransactionState::Aborted:
            return TopicWords::tr("aborted");
        case TransactionState::None:
            break;
    }
    return {};
}

QString batchSentence(const TopicBatch& batch, TransactionState state) {
    QStringList parts;
    parts.append(batch.baseOffset == batch.lastOffset
                     ? TopicWords::tr("partition %1, offset %2").arg(batch.partition).arg(batch.baseOffset)
                     : TopicWords::tr("partition %1, offsets %2 to %3")
                           .arg(batch.partition)
                           .arg(batch.baseOffset)
                           .arg(batch.lastOffset));
    if (batch.place.checkpoint >= 0) {
        parts.append(TopicWords::tr("from the snapshot that ends before offset %1").arg(batch.place.checkpoint));
    }
    parts.append(recordsSentence(batch));
    parts.append(sizeSentence(batch));
    if (batch.producerId >= 0) {
        parts.append(TopicWords::tr("producer %1, epoch %2").arg(batch.producerId).arg(batch.producerEpoch));
    }
    if (state != TransactionState::None) {
        parts.append(transactionWord(state));
    }
    if (batch.missingWithin > 0) {
        parts.append(TopicWords::tr("%1 offsets removed by compaction").arg(grouped(batch.missingWithin)));
    }
    if (batch.missingBefore > 0) {
        parts.append(batch.place.origin == BatchOrigin::Log
                         ? TopicWords::tr("%1 preceding offsets removed").arg(grouped(batch.missingBefore))
                         : TopicWords::tr("%1 preceding offsets not captured").arg(grouped(batch.missingBefore)));
    }
    if (batch.place.origin == BatchOrigin::Request) {
        parts.append(TopicWords::tr("as produced; offset taken from the Produce response"));
    }
    if (batch.isFaulty && !batch.isCut) {
        parts.append(TopicWords::tr("corrupt: invalid checksum, compression or records"));
    }
    return parts.join(kBetween);
}

bool isPartialReading(const TopicReadingStatus& status, const ReadingStart& start) {
    // A fetch runs ahead of the rows, so a stopped one may have fetched all and listed only some.
    if (status.isOver && (status.isCancelled ? status.records : status.done) < status.wanted) {
        return true;
    }
    return start.from == FetchFrom::BeforeEnd ? std::max(status.wanted, status.records) < offsetsInLog(status)
                                              : start.from != FetchFrom::Beginning;
}

bool hasUnreadEnd(const TopicReadingStatus& status) {
    return status.isCancelled || status.problem || status.done < status.wanted;
}

QString resetMovesText(const RecordedReset& reset) {
    return QString::fromStdString(resetMoves(reset, [](std::int64_t number) { return grouped(number).toStdString(); }));
}

QString clockOrDateText(std::int64_t ms) {
    constexpr qsizetype kDateLength = 11;
    constexpr qsizetype kClockLength = 8;
    const QString moment = momentText(ms);
    if (!moment.contains(u':')) {
        return moment;
    }
    const bool isToday = QDateTime::fromMSecsSinceEpoch(ms).date() == QDate::currentDate();
    return isToday ? moment.mid(kDateLength, kClockLength) : moment.left(kDateLength + kClockLength);
}

QString boundsText(const QString& topic, const TopicReadingStatus& status, std::int32_t partition) {
    const auto found = std::ranges::find(status.partitions, partition, &TopicPartitionStatus::partition);
    if (found == status.partitions.end() || found->highWatermark < 0 || found->logStartOffset < 0) {
        return {};
    }
    return TopicWords::tr("%1-%2 · log start %3 · high watermark %4")
        .arg(topic, QString::number(partition), grouped(found->logStartOffset), grouped(found->highWatermark));
}

QString progressText(const TopicReadingStatus& status, const ReadingStart& start) {
    QStringList parts{extentText(status, start)};
    if (status.faults > 0) {
        parts.append(countText(status.faults, TopicWords::tr("error"), TopicWords::tr("errors")));
    }
    if (status.isCancelled) {
        parts.append(TopicWords::tr("stopped"));
    } else if (status.isPaused) {
        parts.append(TopicWords::tr("paused"));
    } else if (status.problem) {
        parts.append(TopicWords::tr("failed"));
    } else if (status.latest && status.latest->isIncomplete) {
        parts.append(TopicWords::tr("incomplete"));
    } else if (!status.isOver && (!start.follow || status.done < status.wanted)) {
        // The latest records also wait for partitions whose size is not known yet.
        const QString lastStep = status.latest ? TopicWords::tr("reading") : TopicWords::tr("decoding");
        parts.append(status.isCaughtUp() ? lastStep : TopicWords::tr("reading %1 %").arg(status.percent()));
    }
    return parts.join(kBetween);
}

QString stabilityText(const TopicReadingStatus& status, const QString& transactionalId) {
    QStringList parts;
    if (const std::string omitted = status.latest && !status.problem ? omittedRecordsText(*status.latest) : "";
        !omitted.empty()) {
        parts.append(TopicWords::tr("Not shown: %1").arg(QString::fromStdString(omitted)));
    }
    bool isFirst = true;
    for (const TopicPartitionStatus& partition : status.partitions) {
        if (partition.isHeldBack() && parts.size() < kMostNamed) {
            parts.append(heldBack(partition, std::exchange(isFirst, false) ? transactionalId : QString()));
        }
    }
    for (const TopicPartitionStatus& partition : status.partitions) {
        if (partition.captured && parts.size() < kMostNamed) {
            parts.append(capturedText(partition.partition, partition));
        }
    }
    return parts.join(QStringLiteral("; "));
}

QString problemsText(const TopicReadingStatus& status) {
    QStringList parts;
    if (status.problem && status.problem->id != MessageId::Cancelled) {
        parts.append(QString::fromStdString(status.problem->text()));
    }
    for (const TopicPartitionStatus& partition : status.partitions) {
        if (partition.problem && parts.size() < kMostNamed) {
            parts.append(TopicWords::tr("partition %1: %2")
                             .arg(partition.partition)
                             .arg(QString::fromStdString(partition.problem->error.text())));
        }
    }
    return parts.join(QStringLiteral("; "));
}

}  // namespace brokerscope
