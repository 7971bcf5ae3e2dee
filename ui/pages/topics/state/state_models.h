#pragma once

#include "core/storage/history/record_phrase.h"
#include "core/workbench/state/partition_history.h"
#include "ui/models/base/column_model.h"
#include "ui/pages/topics/state/group_field_text.h"

#include <vector>

namespace brokerscope {

struct StateObjectRow {
    StateObjectId id;
    int difference = -1;
};

// The objects of a state: groups, transactions, topics …; those that are another than before come first. GUI thread.
class StateObjectModel : public ColumnModel<const StateObjectRow&> {
    Q_OBJECT

public:
    enum Column : int { ObjectColumn, KindColumn, ChangeColumn, ColumnCount };
    enum Role : int { ChangedRole = Qt::UserRole + 1 };  // bool

    explicit StateObjectModel(QObject* parent = nullptr);

    void setMoment(const RecordedState& moment);
    void clear() { setMoment({}); }
    const StateObjectId* object(const QModelIndex& index) const;         // null: no such row
    const ObjectDifference* difference(const QModelIndex& index) const;  // null: it is as it was
    QModelIndex indexOf(const StateObjectId& id) const;

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    const StateObjectRow& rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const StateObjectRow& row, int role) const override;

    std::vector<StateObjectRow> m_rows;
    std::vector<ObjectDifference> m_differences;
};

struct StateFactRow {
    QString fact;
    StateFieldText value;
    StateFieldText before;
    QString from;
    std::int64_t offset = -1;
    bool isChanged = false;
};

// The facts of one object, each with the record that set it and what it was before. GUI thread.
class StateFactModel : public ColumnModel<const StateFactRow&> {
    Q_OBJECT

public:
    enum Column : int { FactColumn, ValueColumn, BeforeColumn, FromColumn, ColumnCount };
    enum Role : int {
        OffsetRole = Qt::UserRole + 1,  // qlonglong: of the record that set it; -1: none did
        ChangedRole                     // bool
    };

    explicit StateFactModel(QObject* parent = nullptr);

    // Nothing, or an object that is no more, has the facts of the difference alone.
    void setFacts(const std::optional<StateObject>& object, const ObjectDifference* difference,
                  const TopicNameOf& nameOf = {});

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    const StateFactRow& rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const StateFactRow& row, int role) const override;

    void markDoubts(const std::vector<DoubtfulFact>& doubts);

    std::vector<StateFactRow> m_rows;
};

}  // namespace brokerscope
