#pragma once

#include "core/groups/causes/member_progress.h"
#include "core/groups/timeline/group_moment.h"
#include "ui/models/base/column_model.h"

namespace brokerscope {

// The members of a group at one moment: who each is, what it subscribed to, has and is to have. Texts are made of the
// rows that are looked at. GUI thread.
class MembersModel : public ColumnModel<const MemberAt&> {
    Q_OBJECT

public:
    enum Column : int {
        MemberColumn,
        HostColumn,
        EpochColumn,
        StateColumn,
        CountColumn,
        RateColumn,
        LagColumn,
        CurrentColumn,
        TargetColumn,
        TopicsColumn,
        ColumnCount
    };
    enum Role : int {
        MemberRole = Qt::UserRole + 1,  // uint: MemberIndex
        BusyRole                        // bool: it has not got what its target says
    };

    explicit MembersModel(QObject* parent = nullptr);

    // Null: no rows. Rows stay where the members are the same. `lag` is the reading of that moment, or empty.
    void show(const SharedTimeline& timeline, std::int64_t timeMs, const GroupLag& lag = {});
    std::string assignor() const;  // at that moment; empty: not known
    QModelIndex indexOf(MemberIndex member) const;

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    const MemberAt& rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const MemberAt& row, int role) const override;

    const MemberLane& laneOf(const MemberAt& row) const;
    const MemberInterval& intervalOf(const MemberAt& row) const;
    QVariant copiedAssignment(const SharedAssignment& assignment, int role) const;
    QString toolTip(const MemberAt& row) const;

    SharedTimeline m_timeline;
    std::int64_t m_timeMs = 0;
    std::vector<MemberAt> m_rows;
    std::shared_ptr<const LagStatus> m_verdicts;
    std::map<std::string, MemberProgress> m_progress;  // by member id
    std::set<MemberIndex> m_slow;
};

}  // namespace brokerscope
