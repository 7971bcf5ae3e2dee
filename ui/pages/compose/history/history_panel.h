#pragma once

#include "core/capture/history_search.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/compose/collections/exchange_files.h"

#include <QTimer>
#include <QWidget>

#include <atomic>
#include <memory>
#include <vector>

class QListView;
class QToolButton;

namespace brokerscope {

class ElidedLabel;
class FilterField;
class HistoryModel;
class ListPlaceholder;
class MessageBar;
class UnknownResultsBar;
class RequestHistory;
struct ClusterSnapshot;

// The list of everything that was sent, the newest first, with a filter above it and the limits below. The row that is
// clicked, or chosen by Return, is read from the file and handed on. GUI thread. The history must outlive it, the
// registry also the work of the pool.
class HistoryPanel : public QWidget {
    Q_OBJECT

public:
    HistoryPanel(const ReadingContext& context, RequestHistory& history, QWidget* parent = nullptr);
    ~HistoryPanel() override;

    void setCluster(const std::shared_ptr<const ClusterSnapshot>& cluster);  // may be null
    void focusFilter();
    void setFilterText(const QString& text);  // docs/reference/languages.md; takes effect at once
    // What is shown of how much, and what is kept at most.
    QString status() const;
    bool isSearching() const { return m_searching.isRunning(); }
    void openChosen();  // expands or collapses a series
    void saveSelected();
    // They leave the list at once, and the file when the offer to undo that goes, as it does when the panel is hidden.
    void removeChosen();
    void removeAll();
    HistoryModel& model() const { return *m_model; }
    QListView& list() const { return *m_list; }
    FilterField& filter() const { return *m_filter; }
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    // An exchange that is to be restored, with its answer. `isMasked`: secrets of its request are '*'.
    void exchangeWanted(const std::shared_ptr<const brokerscope::Exchange>& exchange, bool isMasked);
    void saveRequested(const brokerscope::ExchangeSelection& selection);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;  // the arrow keys of the list
    void hideEvent(QHideEvent* event) override;

private:
    struct Looked {
        std::atomic<std::uint64_t> count = 0;
    };

    void setUpList();
    QWidget* makeFooter();
    void takeHistory();
    void search();
    void takeFound(const Filter& filter, const HistorySearch& found);
    QString placeholderText() const;
    void updateStatus();
    std::vector<HistoryId> selectedIds() const;  // ascending
    void remove(std::vector<HistoryId> ids);
    void undoRemoval();
    void tellRemovals();
    void finishRemovals();
    std::vector<HistoryId> removedIds() const;
    void tell(const QString& problem);
    HistoryId newest() const;  // None: nothing is kept

    ReadingContext m_context;
    RequestHistory& m_history;
    HistoryModel* m_model = nullptr;
    QListView* m_list = nullptr;
    FilterField* m_filter = nullptr;
    MessageBar* m_messages = nullptr;
    UnknownResultsBar* m_unknown = nullptr;
    QString m_emptyResult;  // of the last search
    ListPlaceholder* m_nothing = nullptr;
    ElidedLabel* m_status = nullptr;
    QToolButton* m_more = nullptr;
    QTimer m_typing;   // in the filter
    QTimer m_ticking;  // while something is searched
    LatestWork m_loading;
    LatestWork m_searching;
    std::vector<std::vector<HistoryId>> m_removals;  // that can be undone, the latest last
    std::shared_ptr<ExchangeHistory> m_removedFrom;
    std::shared_ptr<Looked> m_looked;      // by the search
    std::size_t m_searched = 0;            // exchanges that the last search was about
    HistoryId m_newest = HistoryId::None;  // of them
};

}  // namespace brokerscope
