#pragma once

#include <QTreeView>

#include <array>
#include <optional>

namespace brokerscope {

class ComparisonModel;

// The rows of a comparison. Its columns always share its width, so both values are in view without scrolling. Groups
// begin expanded, and the expected differences collapsed. GUI thread.
class ComparisonTree : public QTreeView {
    Q_OBJECT

public:
    // The model is not owned.
    explicit ComparisonTree(ComparisonModel& model, QWidget* parent = nullptr);

    // The colours of two clusters, which underline the titles of their columns.
    void setTints(std::optional<int> left, std::optional<int> right);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    void expandGroups();
    int wantedWidth(int column) const;
    void fitColumns();

    ComparisonModel& m_model;
    std::array<std::optional<int>, 2> m_tints;
};

}  // namespace brokerscope
