#pragma once

#include "core/workbench/workbench.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/cluster/version_matrix_model.h"

#include <QElapsedTimer>
#include <QWidget>

class QLineEdit;
class QPushButton;
class QSortFilterProxyModel;
class QSplitter;
class QStackedWidget;
class QTableView;
class QTimer;

namespace brokerscope {

class AttentionPanel;
class BrokerTableModel;
class MessageBar;
class ScenarioPanel;
class SegmentedControl;
class StartPage;
class TextTable;
class TitledPanel;

// What needs attention in the cluster, then its brokers, the steps of the connection, features, and API versions.
// A second view has the scenarios.
// Without a cluster, or on request, a field at the top connects. GUI thread. Workbench and registry must outlive it.
class ClusterPage : public QWidget {
    Q_OBJECT

public:
    ClusterPage(Workbench& workbench, const ReadingContext& reading, QWidget* parent = nullptr);

    void setState(ClusterState state, const QString& sentence);
    void setCluster(const ClusterView& view);
    void setAddress(const QString& bootstrap);
    void focusAddress();
    // What the store has until now is no part of the next connection's story.
    void beginConnecting(const QString& bootstrap);
    // What was typed is no address, or the client configuration is invalid: nothing was connected.
    void showUnreadableAddress(const QString& sentence, bool isOfAddress = true);
    void showScenarios();
    ScenarioPanel* scenarios() const { return m_scenarios; }  // null until they are first shown
    AttentionPanel& attention() const { return *m_attention; }
    const ClusterView& view() const { return m_view; }
    StartPage& start() const { return *m_start; }
    QSplitter& columns() const { return *m_columns; }
    // Replaces the advice after a failed attempt.
    void showMalformedVersions(const std::shared_ptr<const Exchange>& exchange, const QString& advice);

Q_SIGNALS:
    void connectRequested(const QString& bootstrap);
    void disconnectRequested();
    void profilesRequested();
    void composeWanted(int apiKey);
    void exchangeWanted(const std::shared_ptr<const brokerscope::Exchange>& exchange);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeAddressBar();
    QWidget* makeFacts();
    QWidget* makeMatrix();
    void showStart(bool shown);
    QWidget* clusterView();
    void showConnecting();
    void diagnose();
    void askVersions();
    void showMatrix(VersionMatrixModel::Brokers brokers);
    void showStory();
    void showFeatures();
    void fitFacts();

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    ReadingContext m_reading;
    ClusterView m_view;
    ExchangeId m_storyBegin = ExchangeId::None;
    BrokerTableModel* m_brokers = nullptr;
    VersionMatrixModel* m_matrix = nullptr;
    QSortFilterProxyModel* m_matrixFilter = nullptr;
    TextTable* m_story = nullptr;
    TextTable* m_features = nullptr;
    QTableView* m_storyTable = nullptr;
    QTableView* m_featureTable = nullptr;
    QLineEdit* m_address = nullptr;
    QPushButton* m_connect = nullptr;
    QPushButton* m_disconnect = nullptr;
    QPushButton* m_diagnose = nullptr;
    MessageBar* m_messages = nullptr;
    QString m_connectingTo;
    QElapsedTimer m_connecting;  // since when
    QTimer* m_seconds = nullptr;
    TitledPanel* m_brokerPanel = nullptr;
    TitledPanel* m_featurePanel = nullptr;
    TitledPanel* m_matrixPanel = nullptr;
    QSplitter* m_columns = nullptr;
    QSplitter* m_facts = nullptr;
    bool m_isFitting = true;  // the facts to what they hold
    QWidget* m_heading = nullptr;
    AttentionPanel* m_attention = nullptr;
    StartPage* m_start = nullptr;
    QStackedWidget* m_stack = nullptr;
    SegmentedControl* m_views = nullptr;
    ScenarioPanel* m_scenarios = nullptr;
};

}  // namespace brokerscope
