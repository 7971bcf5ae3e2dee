#pragma once

#include "ui/models/base/column_model.h"
#include "ui/pages/groups/models/short_names.h"
#include "ui/pages/groups/overview/event_row.h"

#include <map>
#include <set>

namespace brokerscope {

// Events with their figures, as the visible rows of a tree: an event opens to its rebalances, the latest first, and a
// rebalance to its moves. GUI thread.
class EventModel : public ColumnModel<const EventRow&> {
    Q_OBJECT

public:
    enum Column : std::uint8_t {
        StartedColumn,
        GroupColumn,
        WhatColumn,
        TookColumn,
        PauseColumn,
        CostColumn,
        LagColumn,
        ColumnCount
    };
    // bool: the cell is a figure that deserves a warning, or the text of a warning without such a figure
    static constexpr int kWarningRole = Qt::UserRole + 1;

    struct Content {
        std::vector<InvestigationEvent> events = {};  // newest first
        std::vector<SharedTimeline> timelines = {};   // of their groups, by name
        bool foldsEffects = false;                    // beneath the events of the cluster that caused them
    };

    explicit EventModel(QObject* parent);

    // Open rows stay open. It resets the model only if rows come, go or move.
    void setContent(Content content);
    bool wouldMoveRows(const Content& content) const;
    void setOpen(const EventRowKey& key, bool isOpen);
    void clear();

    const std::vector<InvestigationEvent>& events() const { return m_content.events; }
    const TimelineSnapshot* timelineOf(const InvestigationEvent& event) const;  // null: it has none
    const EventRow& rowAt(int row) const override { return m_rows.at(static_cast<std::size_t>(row)); }
    int rowOf(const EventRowKey& key) const;  // -1: it is not visible

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    QVariant rowData(const EventRow& row, int role) const override;
    void addFigureColumns();
    QString shortText(const EventRow& row) const;
    std::vector<EventRow> rowsOf(const Content& content) const;
    void addRebalanceRows(const EventRow& event, std::vector<EventRow>& rows) const;

    Content m_content;
    std::vector<EventRow> m_rows;
    std::set<EventRowKey> m_open;
    mutable std::map<std::string, ShortNames> m_names;  // by group
};

}  // namespace brokerscope
