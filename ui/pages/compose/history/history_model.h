#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/recording/exchange_history.h"

#include <QAbstractListModel>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

namespace brokerscope {

// What a history keeps, the newest first, or those of it that a search found. The requests of one "Send at all
// versions" are one row, which can be expanded to a row for each. GUI thread. The registry must outlive it.
class HistoryModel : public QAbstractListModel {
    Q_OBJECT

public:
    enum Role : int {
        HistoryIdRole = Qt::UserRole + 1,  // qulonglong
        WhenRole,                          // "10:41:07", of another day "24 Nov 10:41"
        TargetRole,                        // "broker 1 · 127.0.0.1:9092"
        OutcomeRole,                       // "NOT_COORDINATOR", "CONNECTION_CLOSED", "3.1 ms"
        OutcomeKindRole,                   // int: StatusKind, how good that is
        InfoRole,                          // what the exchange means; the target until that is read, or if it is empty
        InSeriesRole                       // bool: it is one version below an expanded row
    };

    explicit HistoryModel(const SchemaRegistry& registry, QObject* parent = nullptr);

    // `read` runs in the pool, for the rows that are shown.
    void setInfoSource(std::function<QString(HistoryId)> read) { m_readInfo = std::move(read); }
    void forgetInfos() { m_infos.clear(); }
    void setList(const ExchangeHistory::List& list);
    // Rows of requests to any other cluster name their broker.
    void setCluster(std::shared_ptr<const ClusterSnapshot> cluster) { m_cluster = std::move(cluster); }
    // Shows these alone; nothing: all.
    void setFound(std::optional<std::set<HistoryId>> found);
    void setHidden(const std::vector<HistoryId>& ids, bool isHidden);  // whatever is found
    std::vector<HistoryId> unhidden() const;                           // found or not, the newest first
    HistoryId idAt(const QModelIndex& index) const;                    // None: no such row, or a series
    std::vector<HistoryId> idsAt(const QModelIndex& index) const;      // of a series, those that are listed
    const HistorySummary* summaryOf(HistoryId id) const;               // until the list changes; null: it is not there
    bool isSeries(const QModelIndex& index) const;
    bool isExpanded(const QModelIndex& index) const;
    void setExpanded(const QModelIndex& index, bool isExpanded);  // does nothing unless it is a series
    std::size_t listedCount() const { return m_listedCount; }     // of exchanges, also those in collapsed series
    std::size_t keptCount() const { return m_list ? m_list->size() : 0; }

    int rowCount(const QModelIndex& parent = {}) const override;
    // The API and version of the request; roles as above.
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

private:
    struct Row {
        HistoryId id = HistoryId::None;  // None: the whole series
        std::uint64_t series = 0;        // 0: it stands alone

        bool operator==(const Row&) const = default;
    };

    Row rowAt(const QModelIndex& index) const;
    QString infoOf(HistoryId id) const;
    QString infoText(const HistorySummary& summary) const;
    QVariant exchangeData(const HistorySummary& summary, int role) const;
    QVariant seriesData(std::uint64_t series, int role) const;
    void showRows();
    void replaceRows(std::ptrdiff_t first, std::ptrdiff_t count, std::span<const Row> rows);
    std::vector<Row> wantedRows();

    const SchemaRegistry& m_registry;
    ExchangeHistory::List m_list;
    std::optional<std::set<HistoryId>> m_found;
    std::function<QString(HistoryId)> m_readInfo;
    mutable std::map<HistoryId, QString> m_infos;
    std::set<HistoryId> m_hidden;
    std::shared_ptr<const ClusterSnapshot> m_cluster;
    std::vector<Row> m_rows;                                   // the newest first
    std::map<std::uint64_t, std::vector<HistoryId>> m_series;  // the listed exchanges of each, the newest first
    std::set<std::uint64_t> m_expanded;
    std::size_t m_listedCount = 0;
};

// "Metadata v13", "API 4711 v0", "bytes" for what says no API.
QString historyRequestText(const SchemaRegistry& registry, const HistorySummary& summary);
// When it was sent, in local time: "10:41:07" where it was today, else with its day.
QString historyTimeText(std::int64_t wallMs);

}  // namespace brokerscope
