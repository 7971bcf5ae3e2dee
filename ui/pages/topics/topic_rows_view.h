#pragma once

#include "ui/pages/topic_data/topic_rows_model.h"

#include <QTimer>
#include <QWidget>

class QPushButton;
class QTableView;

namespace brokerscope {

class BatchRuler;
class ElidedLabel;
class EndFollower;
class FilterField;

// The records of a topic: a filter, how many there are, the batches around the chosen one, and the list. GUI thread.
class TopicRowsView : public QWidget {
    Q_OBJECT

public:
    explicit TopicRowsView(QWidget* parent = nullptr);

    // Rows of another topic follow.
    void begin(TopicRowContext context, bool isFollowing);
    void append(const std::vector<SharedTopicPiece>& pieces);
    void setFilterText(const QString& text);
    void focusFilter();
    // Only the newest records are loaded, which a filter must not hide.
    void setPartial(bool isPartial);
    // False: it was not read. Nothing happens where the filter hides it.
    bool chooseRecord(int partition, qint64 offset);
    // What stands beside the count: why committed readers get no further.
    void setStability(const QString& text);

    TopicRowsModel& model() const { return *m_model; }
    QTableView& table() const { return *m_table; }
    FilterField& filter() const { return *m_filter; }
    BatchRuler& ruler() const { return *m_ruler; }
    QString countText() const;
    const QString& stability() const;

Q_SIGNALS:
    void wholeTopicRequested();
    void groupFiltered(const QString& group);  // the filter now admits the records of this group only
    void placeChosen(const brokerscope::TopicRowsModel::Place& place);  // invalid: none

private:
    void setUpTable();
    void fitColumns();
    void readFilter();
    void showCount();
    void takeOffer();
    void drawRulerSoon();
    void showBatches();
    void chooseRow(const SharedTopicPiece& piece, quint32 row);

    TopicRowsModel* m_model = nullptr;
    FilterField* m_filter = nullptr;
    ElidedLabel* m_count = nullptr;
    ElidedLabel* m_stability = nullptr;
    BatchRuler* m_ruler = nullptr;
    QTableView* m_table = nullptr;
    QTimer m_typing;  // the filter is looked for once typing pauses
    QTimer m_rulerDue;
    EndFollower* m_follower = nullptr;
    QString m_group;
    QString m_bareColumn;  // of the filter
    bool m_isPartial = false;
    QPushButton* m_offer = nullptr;  // a search that may be meant instead
};

}  // namespace brokerscope
