#include "ui/pages/topics/models/search_summary.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/record_search.h"
#include "ui/pages/topics/models/topic_rows_model.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

class SearchSummarizer {
    Q_DECLARE_TR_FUNCTIONS(SearchSummarizer)

public:
    SearchSummarizer(const TopicRowsModel& rows, const RecordSearch& search)
        : m_rows(rows), m_coverage(rows.coverage()), m_search(search) {}

    SearchSummary summary(const QStringList& groups) const {
        SearchSummary summary;
        const bool isPlainGroup = m_search.text.isEmpty() && !m_search.isGroupTyped && m_rows.matchCount() > 0;
        if (!m_search.isEmpty() && !(isPlainGroup && coversAll())) {
            summary.parts.append(countedMatches());
            summary.parts.append(advice(groups));
            summary.unknown = tally().unknownText("record");
            if (m_coverage.faults > 0) {
                summary.parts.append(countText(m_coverage.faults, tr("error in the data"), tr("errors in the data")));
            }
        }
        if (m_rows.waitingCount() > 0 && m_coverage.progress != RowProgress::Reading) {
            summary.parts.append(tr("%1 to go").arg(records(m_rows.waitingCount())));
        }
        if (countsReplacedMatches()) {
            summary.parts.append(tr("the last %1 listed").arg(grouped(static_cast<std::int64_t>(m_rows.matchCount()))));
        } else if (m_rows.evictedCount() > 0) {
            summary.parts.append(tr("the first %1 were dropped at the row limit").arg(records(m_rows.evictedCount())));
        }
        if (m_coverage.omittedRecords > 0) {
            summary.parts.append(
                tr("%1 within runs of commits were only counted").arg(records(m_coverage.omittedRecords)));
        }
        summary.offer = offer();
        if (countsReplacedMatches() && m_coverage.hasEnd) {
            summary.offerText = tr("Start again");
        } else if (summary.offer != SearchOffer::None) {
            summary.parts.append(extent());
            summary.offerText = offerText(summary.offer);
        }
        return summary;
    }

private:
    static QString records(std::uint64_t count) { return countText(count, tr("record"), tr("records")); }

    // A group's records are all in one partition, but not always in the one that was read for it.
    bool isPartitionOfGroup() const { return !m_coverage.group.isEmpty() && m_coverage.partition; }
    bool coversAll() const {
        const bool hasGroup = isPartitionOfGroup() && (m_rows.keptCount() > 0 || m_coverage.hasOnlyMatches);
        return m_coverage.isWhole() && (!m_coverage.partition || hasGroup);
    }

    bool filtersKeptRows() const {
        return !m_search.isEmpty() &&
               (!m_coverage.isSearch() || (!m_search.text.isEmpty() && !m_coverage.hasOnlyMatches));
    }
    bool countsReplacedMatches() const {
        return m_coverage.isSearch() && !filtersKeptRows() && m_coverage.replacedRows > 0 &&
               m_coverage.replacedRows == m_rows.evictedCount();
    }

    const SearchTally& tally() const {
        if (m_coverage.hasOnlyMatches && m_coverage.search != nullptr) {
            return *m_coverage.search;
        }
        return m_rows.tally();
    }

    QStringList advice(const QStringList& groups) const {
        if (m_rows.waitingCount() > 0 || m_coverage.progress == RowProgress::Reading) {
            return {};
        }
        if (const std::string error = tally().schemaError(); !error.empty()) {
            return {visibleText(QString::fromStdString(error))};
        }
        if (m_rows.matchCount() > 0) {
            return {};
        }
        std::vector<std::string> names;
        std::ranges::transform(groups, std::back_inserter(names), &QString::toStdString);
        QStringList sentences;
        for (const std::string& sentence : tally().advice(m_search.filter, names)) {
            sentences.append(visibleText(QString::fromStdString(sentence)));
        }
        return sentences;
    }

    QString countedMatches() const {
        const std::uint64_t waiting = m_rows.waitingCount();
        const std::uint64_t count = m_rows.matchCount() + m_coverage.omittedRecords +
                                    (countsReplacedMatches() ? m_coverage.replacedMatches : 0);
        QString matches = countText(count, tr("match"), tr("matches"));
        if (count == 0 && (!coversAll() || waiting > 0)) {
            matches = tr("No matches yet");
        } else if (count == 0) {
            const std::uint64_t searched = m_coverage.isSearch() ? m_coverage.recordsRead : m_rows.keptCount();
            const std::size_t partitions = std::max(m_coverage.partitionsRead, m_rows.contents().partitions.size());
            return QString::fromStdString(noMatchText(searched, tally().unknown(), "record", partitions));
        }
        if (!m_coverage.isSearch()) {
            return tr("%1 in %2 searched").arg(matches, records(m_rows.keptCount() - waiting));
        }
        // The reading is ahead of the rows that are kept.
        if (m_coverage.progress == RowProgress::AtRowLimit) {
            return matches;
        }
        return tr("%1 in %2 searched").arg(matches, records(m_coverage.recordsRead));
    }

    SearchOffer offer() const {
        if (m_coverage.progress == RowProgress::Paused ||
            (m_coverage.progress == RowProgress::AtRowLimit && !filtersKeptRows())) {
            return SearchOffer::Continue;
        }
        if (m_search.isEmpty() || coversAll()) {
            return SearchOffer::None;
        }
        if (m_coverage.progress == RowProgress::Reading) {
            return SearchOffer::Stop;
        }
        return isPartitionOfGroup() && !m_coverage.isWhole() ? SearchOffer::SearchPartition : SearchOffer::SearchTopic;
    }

    QString extent() const {
        switch (m_coverage.progress) {
            case RowProgress::Reading:
                return tr("reading %1 %").arg(m_coverage.percent);
            case RowProgress::Paused:
                return tr("paused at %1 %").arg(m_coverage.percent);
            case RowProgress::AtRowLimit:
                return tr("stopped at the row limit");
            case RowProgress::Done:
                break;
        }
        if (!m_coverage.partition) {
            return tr("only part of the topic");
        }
        return (m_coverage.isWhole() ? tr("only partition %1") : tr("only part of partition %1"))
            .arg(*m_coverage.partition);
    }

    QString offerText(SearchOffer offer) const {
        if (offer == SearchOffer::Stop) {
            return tr("Stop");
        }
        if (offer == SearchOffer::Continue) {
            return m_coverage.progress == RowProgress::AtRowLimit ? tr("Continue, replacing these rows")
                                                                  : tr("Continue");
        }
        if (offer == SearchOffer::SearchPartition) {
            return withSize(tr("Search the whole partition"), m_coverage.partitionBytes);
        }
        return withSize(tr("Search the whole topic"), m_coverage.topicBytes);
    }

    const TopicRowsModel& m_rows;
    const RowCoverage& m_coverage;
    const RecordSearch& m_search;
};

}  // namespace

SearchSummary summarizeSearch(const TopicRowsModel& rows, const RecordSearch& search, const QStringList& groups) {
    return SearchSummarizer(rows, search).summary(groups);
}

QString withSize(const QString& label, std::int64_t bytes) {
    if (bytes < 0) {
        return label;
    }
    return QStringLiteral("%1 (%2)").arg(label, bytesCountText(static_cast<std::uint64_t>(bytes)));
}

}  // namespace brokerscope
