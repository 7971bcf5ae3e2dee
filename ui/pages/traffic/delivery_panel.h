#pragma once

#include "core/investigation/delivery/delivery_report.h"
#include <QFrame>
#include <QLabel>
#include <QTableView>

namespace brokerscope {

class ListPlaceholder;
class TextTable;

// What became of each producer's records, and where their time went. Each figure leads to its exchanges. GUI thread.
class DeliveryPanel : public QFrame {
    Q_OBJECT
public:
    enum Column : std::uint8_t {
        Topic,
        Clients,
        Acknowledged,
        Lost,
        Twice,
        Reordered,
        Refused,
        Unconfirmed,
        Mean,
        Stages
    };

    explicit DeliveryPanel(QWidget* parent = nullptr);
    void setReport(std::shared_ptr<const DeliveryReport> report);  // null: it is not known yet
    QTableView& table() const { return *m_table; }
    const DeliveryRow* rowAt(int row) const;  // null: there is none
    QWidget* makeLegend();

Q_SIGNALS:
    void filterRequested(const QString& filter);

protected:
    void changeEvent(QEvent* event) override;

private:
    void showSelected();
    void showExchanges(int column);

    std::shared_ptr<const DeliveryReport> m_report;
    TextTable* m_model;
    QTableView* m_table;
    ListPlaceholder* m_placeholder;
    QLabel* m_details;
};

}  // namespace brokerscope
