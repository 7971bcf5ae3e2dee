#pragma once

#include "ui/pages/groups/group_selection.h"
#include "ui/pages/groups/timeline/timeline_view.h"

namespace brokerscope {

class GroupTables;
class OpenDocument;

// Leads from the selection in a group's timeline to the exchange or record behind it, and to its field. GUI thread.
class GroupEvidence : public QObject {
    Q_OBJECT

public:
    GroupEvidence(const GroupSelection& selection, TimelineView& timeline, GroupTables& tables, QObject* parent)
        : QObject(parent), m_selection(selection), m_timeline(timeline), m_tables(tables) {}

    // `field`: a path as in a Citation, or only "request" or "response"; empty: what says most about the group.
    void request(const EventEvidence& evidence, const QString& field = {});
    void follow();  // requests that of the selection, while the Evidence tab is open
    // The response to requested(): its title, and the decoded exchange or record; null where it is no longer stored.
    void show(const QString& title, const std::shared_ptr<OpenDocument>& document);

Q_SIGNALS:
    void requested(const brokerscope::EventEvidence& evidence, std::optional<bool> isRequest);

private:
    const GroupSelection& m_selection;
    TimelineView& m_timeline;
    GroupTables& m_tables;
    QString m_field;  // these three are of the latest request
    std::int64_t m_offset = -1;
    QString m_memberId;
};

}  // namespace brokerscope
