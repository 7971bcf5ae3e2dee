#pragma once

#include "ui/pages/topics/record_filter_bar.h"

class QLabel;
class QTableView;

namespace brokerscope {

class EndFollower;
class KeyPlacementLabel;

// The records of a topic below their filter, and which of them is selected. GUI thread.
class TopicRowsView : public QWidget {
    Q_OBJECT

public:
    explicit TopicRowsView(QWidget* parent = nullptr);

    // Rows of another reading follow. `partitions`: of the whole topic; 0: not known.
    void begin(TopicRowContext context, bool isFollowing, int partitions = 0);
    // `isComplete`: the reading has ended, or has caught up with the log.
    void append(const std::vector<SharedTopicPiece>& pieces, bool isComplete = false);
    void setFilterText(const QString& text) { m_filter->setFilter(text); }
    void focusFilter();
    const KeyPlacementLabel& keys() const { return *m_keys; }
    // Selects the record, clearing a filter that hides it. False: it was not read.
    bool chooseRecord(int partition, qint64 offset);
    void choose(const TopicRowsModel::Place& place);
    // These select a row as soon as it is listed, unless the user selects another first. Call them after begin().
    void awaitRecord(int partition, qint64 offset);
    void awaitFirst();
    void awaitLast();
    bool isAwaitingRecord() const;  // that has not been read yet
    // A line above the list: why committed readers get no further.
    void setStability(const QString& text);

    TopicRowsModel& model() const { return *m_model; }
    QTableView& table() const { return *m_table; }
    RecordFilterBar& filterBar() const { return *m_filter; }
    FilterField& filter() const { return m_filter->field(); }
    const TopicRowsModel::Place& selected() const { return m_selected; }
    // Also while a changed filter has not listed it again.
    const TopicRowsModel::Place& lastSelected() const { return m_selected.isValid() ? m_selected : m_hidden; }
    QString countText() const { return m_filter->countText(); }
    QString stability() const;

Q_SIGNALS:
    void placeChosen(const brokerscope::TopicRowsModel::Place& place);  // invalid: none
    void recordMissing(int partition, qint64 offset);  // an awaited one; the next is selected, if there is one

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Awaited : std::uint8_t { Nothing, First, Last, Record };

    void setUpTable();
    void chooseColumns();
    void selectAwaited();
    void restoreSelection();
    void reportSelection();
    void toggleRun(const QModelIndex& heading);

    TopicRowsModel* m_model;
    RecordFilterBar* m_filter;
    QLabel* m_stability;
    QTableView* m_table;
    EndFollower* m_follower = nullptr;
    KeyPlacementLabel* m_keys = nullptr;
    TopicRowsModel::Place m_selected;
    TopicRowsModel::Place m_hidden;  // was selected when the filter changed, and is not listed again yet
    Awaited m_awaited = Awaited::Nothing;
    std::pair<int, qint64> m_awaitedRecord;
    bool m_isComplete = false;
};

}  // namespace brokerscope
