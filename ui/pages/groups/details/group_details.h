#pragma once

#include "ui/pages/groups/details/selection_details.h"
#include "ui/pages/groups/timeline/timeline_scene.h"

#include <QWidget>

namespace brokerscope {

class DetailsText;
class EventTable;

// The Events tab. The left half lists the group's events. The right half describes what is selected, or else the
// group's worst problem or latest rebalance, followed by what goes with it: the next record, or the rebalance. GUI
// thread.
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

    explicit GroupDetails(QWidget* parent);

    EventTable& events() const { return *m_events; }

    void setFindingLinks(QWidget* links);  // takes ownership, and shows them below a finding
    void setSubject(Subject subject);
    void setPreview(const RecordPreview& preview);  // the response to previewWanted()

    const TopicRecordPlace* record() const { return m_showsRecord ? &m_record : nullptr; }  // null: none is shown
    QString plainText() const;
    std::optional<EventEvidence> firstEvidence() const;

Q_SIGNALS:
    void evidenceWanted(const brokerscope::EventEvidence& evidence);
    void previewWanted(const brokerscope::TopicRecordPlace& record);
    void recordWanted(const brokerscope::TopicRecordPlace& record);
    void offsetHistoryWanted(const brokerscope::TopicRecordPlace& record);

private:
    void refresh();
    std::vector<SelectionDetails> sectionsOfSubject();
    std::vector<SelectionDetails> findingSections(const Finding& finding);
    std::vector<SelectionDetails> partitionSections(std::uint32_t partition);
    SelectionDetails recordSection(const TopicRecordPlace& record, const std::string& oddity, bool isDropped);
    SelectionDetails rebalanceSection() const;

    Subject m_subject;
    TopicRecordPlace m_record;  // the last that was asked for
    std::optional<RecordPreview> m_preview;
    bool m_showsRecord = false;
    bool m_showsFinding = false;
    EventTable* m_events;
    DetailsText* m_text;
    QWidget* m_findingLinks;
    QWidget* m_recordButtons;
};

}  // namespace brokerscope
