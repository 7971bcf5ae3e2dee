#include "ui/pages/topics/models/topic_columns.h"

#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/copied_record.h"
#include "ui/pages/topics/models/topic_words.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>

namespace brokerscope {
namespace {

struct TopicCells {
    Q_DECLARE_TR_FUNCTIONS(TopicCells)

public:
    static QString text(const TopicLine& line, PieceText text) {
        return visibleText(QString::fromUtf8(line.piece.text(text)));
    }

    static QString clock(std::int64_t timestamp, bool hasDate) {
        const QString moment = momentText(timestamp);
        return moment.contains(u' ') ? moment.section(u' ', hasDate ? 0 : 1, 1) : moment;
    }

    static QString time(const TopicLine& line) { return clock(line.row.timestamp, line.contents.hasOtherDays); }
    static QString partition(const TopicLine& line) { return QString::number(line.piece.batchOf(line.row).partition); }
    static QString key(const TopicLine& line) { return text(line, line.row.about); }
    static QString value(const TopicLine& line) { return text(line, line.row.says); }
    static QString transaction(const TopicLine& line) {
        return line.heading == nullptr ? transactionWord(line.state) : QString();
    }
    static QString fullType(const TopicLine& line) { return QString::fromStdString(line.piece.typeOf(line.row)); }

    static QString offset(const TopicLine& line) {
        return line.piece.batchOf(line.row).place.checkpoint < 0 ? QString::number(line.row.offset)
                                                                 : tr("snapshot %1").arg(line.row.offset);
    }

    static QString size(const TopicLine& line) {
        return grouped(std::int64_t{std::max(line.row.keySize, 0)} + std::max(line.row.valueSize, 0));
    }

    static QString group(const TopicLine& line) {
        return line.heading != nullptr && line.heading->groups > 1 ? tr("%1 groups").arg(grouped(line.heading->groups))
                                                                   : text(line, line.row.group);
    }

    static QString info(const TopicLine& line) {
        if (line.heading == nullptr) {
            return text(line, line.row.info);
        }
        const QString arrow = line.heading->isExpanded ? QStringLiteral("▾") : QStringLiteral("▸");
        if (line.heading->reset) {
            return arrow + u' ' + tr("Reset: %1").arg(resetMovesText(*line.heading->reset));
        }
        const bool endsOnOtherDay = QDateTime::fromMSecsSinceEpoch(line.row.timestamp).date() !=
                                    QDateTime::fromMSecsSinceEpoch(line.lastTimestamp).date();
        const auto markers = static_cast<std::uint64_t>(line.heading->markers + line.heading->omittedMarkers);
        const QString transactions =
            markers == 0
                ? QString()
                : QStringLiteral(", ") + countText(markers, tr("committed transaction"), tr("committed transactions"));
        const QString pattern = line.heading->omittedCommits > 0 ? tr("%1 %2 commits to %3, until %4 (not all listed)")
                                                                 : tr("%1 %2 commits to %3, until %4");
        return pattern.arg(
            arrow, grouped(line.heading->commits()),
            countText(static_cast<std::uint64_t>(line.heading->partitions), tr("partition"), tr("partitions")) +
                transactions,
            clock(line.lastTimestamp, endsOnOtherDay));
    }

    static QString type(const TopicLine& line) {
        static const QRegularExpression kGroupKind(QStringLiteral("^(Consumer|Share|Streams)Group(?!Metadata)"));
        if (const TopicBatch& batch = line.piece.batchOf(line.row); batch.isControl && batch.isTransactional) {
            return tr("marker");
        }
        return line.row.isTombstone ? tr("tombstone") : fullType(line).remove(kGroupKind);
    }

    // The roles of a cell with its own tooltip, and perhaps more to copy than it shows.
    static auto roles(QString (*tooltip)(const TopicLine&), std::optional<CopiedPart> copied = {}) {
        return [tooltip, copied](const TopicLine& line, int role) {
            if (role == kCopyRole && copied) {
                return copiedRecordPart(line.piece, line.row, *copied, line.context);
            }
            return role == Qt::ToolTipRole ? tooltip(line) : QVariant();
        };
    }

    static std::vector<TopicColumn> columns() {
        const auto ifInternal = [](const TopicContents& topic) { return topic.isInternal; };
        const auto ifOrdinary = [](const TopicContents& topic) { return !topic.isInternal; };
        const auto ifMerged = [](const TopicContents& topic) { return topic.partitions.size() > 1; };
        const auto ifGroups = [](const TopicContents& topic) { return !topic.groups.empty(); };
        const auto ifTransactions = [](const TopicContents& topic) { return topic.hasTransactions; };
        const auto fullTime = [](const TopicLine& line) { return momentText(line.row.timestamp); };
        const QString zone = zoneText(QDateTime::currentDateTime());
        return {
            {{"time", tr("Time (%1)").arg(zone), time, false, tr("Local time"), roles(fullTime)}, nullptr},
            {{"part", tr("Part."), partition, true, tr("Partition"), nullptr}, ifMerged},
            {{"offset", tr("Offset"), offset, true, {}, nullptr}, nullptr},
            {{"group", tr("Group"), group, false, {}, roles(group)}, ifGroups},
            {{"what-happened", tr("What happened"), info, false, {}, roles(info)}, ifInternal},
            {{"key", tr("Key"), key, false, {}, roles(key, CopiedPart::Key)}, ifOrdinary},
            {{"value", tr("Value"), value, false, {}, roles(value, CopiedPart::Value)}, ifOrdinary},
            {{"bytes", tr("Bytes"), size, true, tr("Size of the key and value"), nullptr}, ifOrdinary},
            {{"transaction", tr("Transaction"), transaction, false, {}, nullptr}, ifTransactions},
            {{"record-type", tr("Record type"), type, true, {}, roles(fullType)}, ifInternal},
        };
    }
};

}  // namespace

std::vector<TopicColumn> topicColumns() {
    return TopicCells::columns();
}

}  // namespace brokerscope
