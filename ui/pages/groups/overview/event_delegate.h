#pragma once

#include "ui/widgets/tables/line_delegate.h"

namespace brokerscope {

class EventModel;

// Paints the cells of an EventModel: the arrow that opens a row, the indentation, and warnings in red. GUI thread.
class EventDelegate : public LineDelegate {
public:
    EventDelegate(const EventModel& model, QObject* parent) : LineDelegate(parent), m_model(model) {}

    // The room that precedes the text of a cell. In the first column it has the arrow.
    int indentOf(const QModelIndex& index) const;
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    const EventModel& m_model;
};

}  // namespace brokerscope
