#pragma once

#include "ui/pages/groups/selection_details.h"
#include "ui/pages/groups/timeline/timeline_scene.h"

#include <QWidget>

namespace brokerscope {

class DetailsText;

// The Details tab. The left half describes what is selected, or else the group's worst problem or latest rebalance. The
// right half has what goes with it: the next record, the rebalance, or its moves. GUI thread.
class GroupDetails : public QWidget {
    Q_OBJECT

public:
    struct Subject {
        std::shared_ptr<const GroupNow> group = {};  // null: it has no timeline
        TimelineSelection selection = {};
        std::vector<Finding> findings = {};
        std::optional<Finding> selectedFinding = {};
        std::int64_t nowMs = 0;
    };

    // Takes ownership of the table of moves.
    GroupDetails(QWidget* moves, QWidget* parent);

    void setFindingLinks(QWidget* links);  // takes ownership, and shows them below a finding
    void setSubject(Subject subject);
    void setPreview(const RecordPreview& preview);  // the response to previewWanted()

    const TopicRecordPlace* record() const { return m_showsRecord ? &m_record : nullptr; }  // null: none is shown
    bool showsMoves() const;
    QString plainText() const;
    std::optional<EventEvidence> firstEvidence() const;

Q_SIGNALS:
    void evidenceWanted(const brokerscope::EventEvidence& evidence);
    void previewWanted(const brokerscope::TopicRecordPlace& record);
    void recordWanted(const brokerscope::TopicRecordPlace& record);
    void offsetHistoryWanted(const brokerscope::TopicRecordPlace& record);

private:
    void refresh();
    void showFinding(const Finding& finding);
    void showPartition(std::uint32_t partition);
    void showRecord(const TopicRecordPlace& record, const std::string& oddity);
    void showRebalance(DetailsText& text);

    Subject m_subject;
    TopicRecordPlace m_record;  // the last that was asked for
    std::optional<RecordPreview> m_preview;
    bool m_showsRecord = false;
    bool m_showsFinding = false;
    DetailsText* m_main;
    DetailsText* m_related;
    QWidget* m_moves;
    QWidget* m_findingLinks;
    QWidget* m_recordButtons;
};

}  // namespace brokerscope
