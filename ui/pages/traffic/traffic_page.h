#pragma once

#include "core/workbench/workbench.h"
#include "ui/pages/traffic/exchange_pane.h"
#include "ui/pages/traffic/export_button.h"
#include "ui/pages/traffic/traffic_chart.h"
#include "ui/pages/traffic/traffic_tabs.h"
#include "ui/parts/findings_panel.h"

#include <QTimer>
#include <QWidget>

#include <memory>

class QBoxLayout;
class QSplitter;

namespace brokerscope {

class ClientChips;
class FilterField;
class MessageBar;
class RecordSearchBar;
class UnknownResultsBar;
class TrafficSelection;
class TrafficSources;
class TrafficTools;

// Every exchange of this run, or of a packet capture that was opened; the chosen one opens below, request or answer.
// GUI thread. The registry must outlive it and the work of the pool.
class TrafficPage : public QWidget {
    Q_OBJECT

public:
    TrafficPage(const ReadingContext& context, const std::shared_ptr<const ExchangeStore>& store,
                QWidget* parent = nullptr);

    void setCluster(const ClusterView& view);
    void takeNew();  // the run has new exchanges
    // The run has clients' exchanges from now on: shows their columns, and looks for findings in the background.
    void expectClients();
    void showFindings();
    void focusFilter();
    void setFilterText(const QString& text);  // docs/reference/languages.md; takes effect at once
    void showWarnings();                      // filters for them, background requests included
    // Takes over the proxy's bar and what it opens below. Both are shown with the live exchanges.
    void addProxy(QWidget* bar, QWidget* details);
    void startRun(std::int64_t startMs);  // of the proxy's clients; it comes into view
    void clear();                         // folds the live exchanges, and begins a new run
    QAction& background() const { return *m_internal; }
    ClientChips& clients() const { return *m_clients; }
    TrafficSelection& selection() const { return *m_selection; }
    FilterField& filter() const { return *m_filter; }
    void choose(ExchangeId id);                   // shows it at once, and selects its row as soon as the list has it
    void showEvidence(ExchangeId id);             // the same, or says that it is gone
    void showCitation(const Citation& citation);  // the same with its field; clears a filter that hides it
    void chooseAt(std::int64_t timeMs);           // the row that is nearest in time
    void openInCompose();                         // the chosen exchange
    void askForReplay();                          // replayWanted() follows
    TrafficModel& model() const { return *m_model; }
    TrafficSources& sources() const { return *m_sources; }
    QTableView& table() const { return *m_table; }
    FindingsPanel& findings() const { return *m_findings; }
    TrafficTools& tools() const { return *m_tools; }
    ExchangePane& exchange() const { return *m_exchange; }
    MessageBar& messages() const { return *m_messages; }
    ExportButton& exports() const { return *m_export; }

Q_SIGNALS:
    // The exchanges that are shown, and what they are from.
    void replayWanted(const std::vector<std::shared_ptr<const brokerscope::Exchange>>& exchanges, const QString& from);
    void composeWanted(const std::shared_ptr<const brokerscope::Exchange>& exchange);
    void pathHovered(const QString& text);
    void connectWanted();
    void ruleWanted(const QString& rule);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeBar();
    QWidget* makeClientRow();
    QWidget* makeList();
    QWidget* makeDetails();
    void setUpTable();
    void setUpFindings();
    void setUpAnalysis();
    void followSource();
    void addCellFilter();
    void addFieldActions(QMenu& menu, const NodeRef& node);
    void readFilter();
    void whenFiltered(const std::function<void()>& action);
    void afterLooking();
    void updateCount();
    QString emptyListText() const;
    void showSource();

    ReadingContext m_context;
    TrafficModel* m_model = nullptr;
    TrafficSources* m_sources = nullptr;
    QTableView* m_table = nullptr;
    TrafficTools* m_tools = nullptr;
    TrafficChart* m_chart = nullptr;
    TrafficTabs* m_tabs = nullptr;
    FilterField* m_filter = nullptr;
    ListPlaceholder* m_nothing = nullptr;
    QTimer m_typing;  // in the filter
    QAction* m_internal = nullptr;
    QBoxLayout* m_bars = nullptr;
    QBoxLayout* m_liveControls = nullptr;
    QList<QWidget*> m_liveParts;
    ClientChips* m_clients = nullptr;
    TrafficSelection* m_selection = nullptr;
    ElidedLabel* m_count = nullptr;
    ExchangePane* m_exchange = nullptr;
    QSplitter* m_rows = nullptr;
    QWidget* m_empty = nullptr;
    MessageBar* m_messages = nullptr;
    RecordSearchBar* m_recordSearch = nullptr;
    UnknownResultsBar* m_unknown = nullptr;
    FindingsPanel* m_findings = nullptr;
    QPushButton* m_findingsButton = nullptr;
    bool m_runHasClients = false;
    ExportButton* m_export = nullptr;
};

}  // namespace brokerscope
