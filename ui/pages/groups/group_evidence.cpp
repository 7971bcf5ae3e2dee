#include "ui/pages/groups/group_evidence.h"

#include "core/text/groups/group_report.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/groups/details/evidence_field.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/parts/cited_field.h"

namespace brokerscope {

void GroupEvidence::show(const QString& title, const std::shared_ptr<OpenDocument>& document) {
    m_tables.showEvidence(title, document);
    if (document != nullptr && !selectCitedField(m_tables.inspector(), m_field)) {
        selectEvidenceField(m_tables.inspector().fieldTree(), *document, QString::fromStdString(m_selection.group()),
                            m_memberId, m_offset);
    }
}

void GroupEvidence::follow() {
    const auto evidence = m_timeline.evidence() ? m_timeline.evidence() : m_tables.details().firstEvidence();
    if (evidence && m_timeline.shown() != nullptr && m_tables.table() == GroupTables::Table::Evidence) {
        request(*evidence);
    }
}

void GroupEvidence::request(const EventEvidence& evidence, const QString& field) {
    m_tables.setTable(GroupTables::Table::Evidence);
    MemberIndex member = MemberIndex::None;
    if (const auto& row = m_timeline.selection().row; row && row->kind == LaneKind::Member) {
        member = MemberIndex{row->index};
    }
    if (const Rebalance* rebalance = m_timeline.currentRebalance()) {
        const auto trigger = std::ranges::find(rebalance->triggers, evidence, &RebalanceTrigger::evidence);
        member = trigger != rebalance->triggers.end() ? trigger->member : member;
    }
    m_memberId = m_timeline.shown() != nullptr ? QString::fromStdString(memberName(m_timeline.shown()->lanes, member))
                                               : QString();
    m_field = field;
    m_offset = evidence.record.offset;
    Q_EMIT requested(evidence, isFieldOfRequest(field));
}

}  // namespace brokerscope
