#pragma once

#include "core/workbench/recordings/recording_replay.h"
#include "ui/models/base/column_model.h"

#include <deque>
#include <vector>

namespace brokerscope {

// What came of the requests of a replay, in their order. GUI thread. The registry must outlive it.
class ReplayModel : public ColumnModel<const ReplayOutcome&> {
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

private:
    std::size_t rowTotal() const override { return m_outcomes.size(); }
    const ReplayOutcome& rowAt(int row) const override { return m_outcomes[static_cast<std::size_t>(row)]; }
    QVariant rowData(const ReplayOutcome& row, int role) const override;

    std::deque<ReplayOutcome> m_outcomes;
};

// The differences of one request, those that differ each time last. GUI thread.
class ReplayDifferenceModel : public ColumnModel<const ExchangeDifference&> {
    Q_OBJECT

public:
    enum Column : int { PathColumn, RecordedColumn, NowColumn, WhyColumn, ColumnCount };
    enum Role : int { RealRole = Qt::UserRole + 1 };  // bool: it need not differ

    explicit ReplayDifferenceModel(QObject* parent = nullptr);

    void setOutcome(const ReplayOutcome* outcome);  // null: none

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    const ExchangeDifference& rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const ExchangeDifference& row, int role) const override;

    std::vector<ExchangeDifference> m_rows;
};

}  // namespace brokerscope
