#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/topics/models/topic_fold.h"
#include "ui/pages/topics/state/shared_history.h"

#include <QWidget>

#include <memory>
#include <optional>

class QPushButton;
class QTableView;

namespace brokerscope {

class FoldedState;
class MomentBar;
class SegmentedControl;
class StateFactModel;
class StateObjectModel;
class TitleBar;

// The state that the records of a partition make, at any of them: what there is, every fact with the record that set
// it, and what is another than at another moment: before the record, at the beginning, or at one that was marked.
// Nothing is worked out before it is seen; the work is the pool's. A moment that the rows do not cover is folded from
// the partition on request. GUI thread.
class StatePanel : public QWidget {
    Q_OBJECT

public:
    struct Partitions {
        std::function<std::unique_ptr<TopicSource>(std::int32_t partition)> read;  // from its start
        std::function<std::int64_t(std::int32_t partition)> bytes;                 // -1: not known
    };

    explicit StatePanel(QWidget* parent = nullptr);

    void setPartitions(Partitions partitions) { m_partitions = std::move(partitions); }
    // Of the rows that the next history is made from. `hasDroppedRows`: reading them again would give no more.
    void setCoverage(const RowCoverage& coverage, bool hasDroppedRows);
    // Of the place's partition, as its record left it. Null history: the place is invalid, or of a topic whose records
    // make no state.
    void show(const TopicRowsModel::Place& place, const TopicRowContext& context,
              std::shared_ptr<SharedHistory> history);
    // The bar above, for whoever puts more into it.
    TitleBar& titleBar() const { return *m_bar; }
    StateObjectModel& objects() const { return *m_objects; }
    StateFactModel& facts() const { return *m_facts; }
    MomentBar& moments() const { return *m_moments; }
    SegmentedControl& comparison() const { return *m_comparison; }
    QPushButton& offer() const { return *m_offer; }

Q_SIGNALS:
    void recordWanted(int partition, qint64 offset);
    void historyRequested();  // all records of the group, as rows

protected:
    void showEvent(QShowEvent* event) override;

private:
    void setUpTables();
    void clear(const QString& sentence);
    void work();
    void take(const std::shared_ptr<const RecordedState>& moment, const QString& failure);
    void showMomentFacts();
    void showProblem(const QString& problem);  // of what was entered; empty: none
    void goTo(std::int64_t offset, bool isJump);
    void goToText(const QString& text);
    void goToTime(const WrittenTime& time);
    void mark();
    std::int64_t comparedOffset() const;
    void showObject();
    void showObjects(RecordedState moment);
    QStringList caveats() const;
    StateMoment shownMoment() const;
    // For moments that the rows do not cover.
    void offerHistory();
    void showOffer();
    void takeOffer();
    void fold(StateMoment moment);
    void showFoldProgress();
    void finishFold();
    void endFold();

    TopicRowsModel::Place m_place;
    TopicRowContext m_context;
    std::shared_ptr<SharedHistory> m_shared;
    std::shared_ptr<PartitionHistory> m_history;  // null: not made yet
    std::shared_ptr<const RecordedState> m_moment;
    bool m_hasJumped = false;               // to m_offset: it was entered, or is not the adjacent record
    std::optional<StateObjectId> m_chosen;  // the object that was looked at last
    std::int64_t m_offset = -1;
    std::optional<std::int64_t> m_mark;       // an offset of the same partition
    std::optional<std::int64_t> m_enteredMs;  // the time that led to m_offset
    RowCoverage m_coverage;
    bool m_hasDroppedRows = false;
    Partitions m_partitions;
    std::shared_ptr<FoldedState> m_folded;  // is being made, or is shown in place of the history
    TopicFold m_fold;
    bool m_isDue = false;
    LatestWork m_work;
    LatestWork m_objectWork;
    TitleBar* m_bar = nullptr;
    SegmentedControl* m_comparison = nullptr;
    MomentBar* m_moments = nullptr;
    QPushButton* m_offer = nullptr;
    StateObjectModel* m_objects = nullptr;
    StateFactModel* m_facts = nullptr;
    QTableView* m_objectTable = nullptr;
    QTableView* m_factTable = nullptr;
};

}  // namespace brokerscope
