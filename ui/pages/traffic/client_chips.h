#pragma once

#include "ui/pages/traffic/models/client_counts.h"

#include <QWidget>

class QMenu;

namespace brokerscope {

class FilterChip;

// The clients of Traffic as filters, with their errors. A click lists one client, and Ctrl+click adds a second one to
// compare with. Those without room are in the menu of a last chip. The model must outlive it. GUI thread.
class ClientChips : public QWidget {
    Q_OBJECT

public:
    ClientChips(TrafficModel& model, QWidget* parent);

    QList<FilterChip*> chips() const;  // that are shown, from the left
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    using Entries = std::vector<ClientCounts::Entry>;

    Entries byImportance() const;
    void arrange();
    FilterChip* chipAt(std::size_t position);
    void select(const TrafficClient& client);
    void showOthers();
    void showComparisons(const TrafficClient& client, QPoint at);
    QMenu* makeMenu();

    TrafficModel& m_model;
    ClientCounts m_counts;
    FilterChip* m_all;
    FilterChip* m_more;
    std::vector<FilterChip*> m_chips;
    Entries m_shown;   // on the first chips
    Entries m_others;  // in the menu
};

}  // namespace brokerscope
