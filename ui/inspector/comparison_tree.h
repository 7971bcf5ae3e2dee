#pragma once

#include <QTreeView>

namespace brokerscope {

class ComparisonModel;

// The rows of a comparison. Its columns always share its width, so both values are in view without scrolling. Groups
// begin expanded, and the expected differences collapsed. GUI thread.
class ComparisonTree : public QTreeView {
    Q_OBJECT

public:
    // The model is not owned.
    explicit ComparisonTree(ComparisonModel& model, QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    void expandGroups();
    int wantedWidth(int column) const;
    void fitColumns();

    ComparisonModel& m_model;
};

}  // namespace brokerscope
