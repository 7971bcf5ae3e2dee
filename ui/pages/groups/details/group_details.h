#pragma once

#include "core/investigation/events/investigation_event.h"
#include "ui/pages/groups/details/selection_details.h"
#include "ui/pages/groups/timeline/timeline_scene.h"

#include <QWidget>

class QPushButton;

namespace brokerscope {

class DetailsText;
class EventTable;
class FindingLinks;

// The Events tab. The left part lists the group's events. The right part describes what is selected, or else the
// present event: its conclusion and advice, then the record that it is about, and folded below those its findings and
// members. While the pointer is on one of its buttons, only a new selection changes what they do. GUI thread.
class GroupDetails : public QWidget {
    Q_OBJECT

public:
    struct Subject {
        std::shared_ptr<const GroupNow> group = {};  // null: it has no timeline
        TimelineSelection selection = {};
        std::optional<InvestigationEvent> presentEvent = {};
        ConcludedEvents recentEvents = {};  // for the advice on a partition
        std::optional<InvestigationEvent> selectedEvent = {};
        std::optional<InvestigationEvent> selectedRange = {};  // see rangeDetails()
        std::int64_t nowMs = 0;
    };

    explicit GroupDetails(QWidget* parent);

    EventTable& events() const { return *m_events; }
    Finding finding() const;  // that explains the shown or present event best; without a code: there is none
    FindingLinks& links() const { return *m_links; }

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
        std::optional<std::pair<std::string, FindingSubject>> finding = {};  // its code and subject, for the links

        bool operator==(const Targets&) const = default;
    };
    using Sections = std::vector<SelectionDetails>;

    QWidget* makeFooter();
    void refresh(bool isNewSelection);
    Sections sectionsOfSubject(Targets& targets) const;
    Sections eventSections(const InvestigationEvent& event, Targets& targets) const;
    void addRecordOfEvent(const InvestigationEvent& event, Sections& sections, Targets& targets) const;
    const InvestigationEvent* shownEvent() const;  // null: something else is shown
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
    FindingLinks* m_links;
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
