#pragma once

#include "ui/pages/traffic/models/colour_rule.h"
#include "ui/widgets/tables/line_delegate.h"

#include <optional>
#include <vector>

class QTableView;

namespace brokerscope {

class TrafficModel;
struct TrafficRun;

// Paints rows of the traffic list: what the program sent for itself is muted, errors have the colour of errors, rules
// give tints, pins stand before the summary. A line at the left joins the exchanges of the chosen one's connection;
// it is wide from its request to its answer, beside what was in flight with it. Belongs to the table. GUI thread. Model
// and registry must outlive it.
class TrafficDelegate : public LineDelegate {
    Q_OBJECT

public:
    TrafficDelegate(const SchemaRegistry& registry, const TrafficModel& model, QTableView& table);

    void setRules(const std::vector<ColourRule>& rules);
    const std::vector<ColourRule>& rules() const { return m_rules; }
    static int foldArrowWidth();  // pixels at the left of a divider
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    void paintDivider(QPainter& painter, const QStyleOptionViewItem& option, const TrafficRun& run) const;
    std::optional<int> tintOf(const std::shared_ptr<const Exchange>& exchange) const;

    const SchemaRegistry& m_registry;
    const TrafficModel& m_model;
    QTableView& m_table;
    std::vector<ColourRule> m_rules;
    // The cells of a row are painted one after the other.
    mutable std::weak_ptr<const Exchange> m_last;
    mutable std::optional<int> m_lastTint;
};

}  // namespace brokerscope
