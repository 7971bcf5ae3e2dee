#pragma once

#include "ui/pages/cluster/attention_items.h"

#include <QWidget>

class QTableView;

namespace brokerscope {

class TitledPanel;

// What needs attention in a cluster, as high as its first few lines. A click or Enter follows a line's link. GUI
// thread.
class AttentionPanel : public QWidget {
    Q_OBJECT

public:
    explicit AttentionPanel(QWidget* parent);

    void setItems(std::vector<AttentionItem> items);
    QTableView& table() const { return *m_table; }

Q_SIGNALS:
    void linkActivated(const brokerscope::AttentionItem& item);

private:
    class Model;

    void fitToItems();

    Model* m_model;
    QTableView* m_table;
    TitledPanel* m_panel;
};

}  // namespace brokerscope
