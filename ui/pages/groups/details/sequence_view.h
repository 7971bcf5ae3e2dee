#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/groups/details/rebalance_sequence.h"

#include <QTreeWidget>

namespace brokerscope {

// A rebalance as a sequence diagram: a column per lifeline and a row per arrow. The room above an arrow grows with the
// time since the previous one. Borrows the registry. GUI thread.
class SequenceView : public QTreeWidget {
    Q_OBJECT

public:
    SequenceView(const SchemaRegistry& registry, QWidget* parent);

    void setExchanges(std::shared_ptr<const ExchangeStore> store) { m_store = std::move(store); }
    void showRebalance(const SharedTimeline& timeline, const Rebalance* rebalance);  // null: none
    const RebalanceSequence& sequence() const { return m_sequence; }

Q_SIGNALS:
    void arrowActivated(quint64 exchangeId, bool isRequest);

protected:
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setSequence(const RebalanceSequence& sequence);
    void activate(const QModelIndex& row);
    int lifelineX(int column) const { return columnViewportPosition(column) + columnWidth(column) / 2; }

    const SchemaRegistry& m_registry;
    std::shared_ptr<const ExchangeStore> m_store;
    RebalanceSequence m_sequence;
    std::vector<std::vector<int>> m_waiting;  // by arrow: the members that await a response just before it
    LatestWork m_work;
};

}  // namespace brokerscope
