#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "ui/parts/api_list_model.h"

#include <QWidget>

#include <functional>
#include <optional>

class QTreeView;

namespace brokerscope {

class SearchField;

// The list of requests by family, with a filter above it. GUI thread. The registry must outlive it.
class ApiPanel : public QWidget {
    Q_OBJECT

public:
    explicit ApiPanel(const SchemaRegistry& registry, QWidget* parent = nullptr);

    void setVersions(const BrokerVersions* versions);  // null: not connected
    void choose(int apiKey);                           // selects it; nothing where it is not listed. Emits apiChosen.
    std::optional<int> chosen() const { return m_chosen; }  // also where the filter hides it
    void markResponse(int apiKey, bool hasFailed);          // beside the API's name
    void clearMarks();
    void focusFilter();
    QTreeView& list() const { return *m_view; }
    QSize sizeHint() const override;  // wide enough for the names of almost all requests

Q_SIGNALS:
    void apiClicked();  // after apiChosen(), if the mouse selected it
    void apiChosen(int apiKey);
    void formRequested();  // by Enter

protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void setUpFilter();
    void setUpView();
    void goToList();
    void keepChoice(const std::function<void()>& change);
    void showWithHeading(const QModelIndex& index);

    ApiListModel* m_model = nullptr;
    ApiFilterModel* m_filtered = nullptr;
    SearchField* m_filter = nullptr;
    QTreeView* m_view = nullptr;
    std::optional<int> m_chosen;
    bool m_isKeepingChoice = false;
};

}  // namespace brokerscope
