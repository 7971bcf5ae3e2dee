#pragma once

#include "core/workbench/recordings/recording_replay.h"

#include <QAbstractTableModel>

#include <deque>
#include <vector>

namespace brokerscope {

// What came of the requests of a replay, in their order. GUI thread. The registry must outlive it.
class ReplayModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column : int { NumberColumn, RequestColumn, OutcomeColumn, DetailColumn, ColumnCount };
    enum Role : int {
        OutcomeKindRole = Qt::UserRole + 1,  // int: StatusKind
        ProblemRole                          // bool: another answer, or none
    };

    explicit ReplayModel(const SchemaRegistry& registry, QObject* parent = nullptr);

    void clear();
    void add(const ReplayOutcome& outcome);
    const ReplayOutcome* outcome(const QModelIndex& index) const;  // null: no such row
    std::size_t count(ReplayVerdict verdict) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    const SchemaRegistry& m_registry;
    std::deque<ReplayOutcome> m_outcomes;
};

// The differences of one request, those that differ each time last. GUI thread.
class ReplayDifferenceModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column : int { PathColumn, RecordedColumn, NowColumn, WhyColumn, ColumnCount };
    enum Role : int { RealRole = Qt::UserRole + 1 };  // bool: it need not differ

    using QAbstractTableModel::QAbstractTableModel;

    void setOutcome(const ReplayOutcome* outcome);  // null: none

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    std::vector<ExchangeDifference> m_rows;
};

}  // namespace brokerscope
