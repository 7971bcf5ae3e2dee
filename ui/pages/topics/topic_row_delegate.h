#pragma once

#include "core/value/filter/filter.h"
#include "ui/widgets/behaviour/name_elider.h"
#include "ui/widgets/tables/line_delegate.h"

#include <QRegularExpression>

#include <map>

namespace brokerscope {

// Colours of records: what brokers wrote for themselves is muted, what is broken stands out, and the fate of a
// transaction has its colour.
class TopicRowDelegate : public LineDelegate {
    Q_OBJECT

public:
    using LineDelegate::LineDelegate;

    // Marks in keys and values what the filter looks for.
    void highlight(const Filter& filter);
    void setGroups(QStringList groups) { m_groups = NameElider(std::move(groups)); }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    std::map<int, QRegularExpression> m_matches;  // by column
    NameElider m_groups;
};

}  // namespace brokerscope
