#pragma once

#include "core/text/groups/event_sentence.h"
#include "ui/pages/groups/details/selection_details.h"
#include "ui/pages/groups/timeline/timeline_scene.h"

#include <QWidget>

class QPushButton;
class QStackedWidget;

namespace brokerscope {

class DetailsText;
class EventTable;
class GroupFindingsList;

// The Events and Findings tabs. The left part lists the group's events or findings. The right part describes what is
// selected, or else the group's worst problem or latest rebalance, followed by what goes with it: the next record, or
// the rebalance. While the pointer is on one of its buttons, only a new selection changes what they do. GUI thread.
class GroupDetails : public QWidget {
    Q_OBJECT

public:
    struct Subject {
        std::shared_ptr<const GroupNow> group = {};  // null: it has no timeline
        TimelineSelection selection = {};
        std::vector<Finding> findings = {};
        std::optional<Finding> selectedFinding = {};
        std::optional<EventSentence> selectedEvent = {};
        std::optional<EventSentence> selectedRange = {};  // see rangeDetails()
        std::int64_t nowMs = 0;
    };

    explicit GroupDetails(QWidget* parent);

    EventTable& events() const { return *m_events; }
    GroupFindingsList& findings() const { return *m_findings; }
    void listFindings(bool isOn);  // in place of the events

    void setRemovalCheck(std::function<bool(const QString& memberId)> check) { m_canRemove = std::move(check); }
    void setSubject(Subject subject);
    void setPreview(const RecordPreview& preview);  // the response to previewWanted()

    const TopicRecordPlace* record() const { return m_targets.record ? &*m_targets.record : nullptr; }  // null: none
    QString plainText() const;
    std::optional<EventEvidence> firstEvidence() const;

Q_SIGNALS:
    void evidenceWanted(const brokerscope::EventEvidence& evidence);
    void previewWanted(const brokerscope::TopicRecordPlace& record);
    void recordWanted(const brokerscope::TopicRecordPlace& record);
    void offsetHistoryWanted(const brokerscope::TopicRecordPlace& record);
    void removalWanted(const QString& memberId);
    void summaryWanted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    // What the buttons and links below the text act on. Each is shown only if it has a target.
    struct Targets {
        bool hasSummary = false;
        std::optional<EventEvidence> evidence = {};  // of an event
        std::optional<TopicRecordPlace> record = {};
        QString removableMember = {};
        std::optional<std::pair<std::string, FindingSubject>> finding = {};  // its code and subject

        bool operator==(const Targets&) const = default;
    };
    using Sections = std::vector<SelectionDetails>;

    QWidget* makeFooter();
    void refresh(bool isNewSelection);
    Sections sectionsOfSubject(Targets& targets) const;
    Sections eventSections(const EventSentence& event, Targets& targets) const;
    Sections findingSections(const Finding& finding, Targets& targets) const;
    Sections partitionSections(std::uint32_t partition, Targets& targets) const;
    SelectionDetails memberSection(MemberIndex member, int interval, Targets& targets) const;
    SelectionDetails recordSection(const TopicRecordPlace& record, const std::string& oddity, bool isDropped,
                                   Targets& targets) const;
    SelectionDetails rebalanceSection() const;

    Subject m_subject;
    Targets m_targets;
    std::optional<RecordPreview> m_preview;
    std::function<bool(const QString&)> m_canRemove;
    EventTable* m_events;
    GroupFindingsList* m_findings;
    QStackedWidget* m_lists;
    DetailsText* m_text;
    QWidget* m_footer = nullptr;
    QWidget* m_findingLinks = nullptr;
    QPushButton* m_copy = nullptr;
    QPushButton* m_evidence = nullptr;
    QPushButton* m_open = nullptr;
    QPushButton* m_history = nullptr;
    QPushButton* m_remove = nullptr;
};

}  // namespace brokerscope
