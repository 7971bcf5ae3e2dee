// The part of GroupsPage that leads from the selection to its bytes.
#include "core/text/group_report.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/groups/evidence_field.h"
#include "ui/pages/groups/group_details.h"
#include "ui/pages/groups/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/parts/cited_field.h"

namespace brokerscope {

void GroupsPage::showEvidence(const QString& title, const std::shared_ptr<OpenDocument>& document) {
    m_tables->showEvidence(title, document);
    if (document != nullptr && !selectCitedField(m_tables->inspector(), m_evidenceField)) {
        selectEvidenceField(m_tables->inspector().fieldTree(), *document, group(), m_evidenceMember, m_evidenceOffset);
    }
}

void GroupsPage::followEvidence() {
    const auto evidence = m_view->evidence() ? m_view->evidence() : details().firstEvidence();
    if (evidence && current() != nullptr && m_tables->table() == GroupTables::Table::Evidence) {
        askForEvidence(*evidence);
    }
}

void GroupsPage::askForEvidence(const EventEvidence& evidence, const QString& field) {
    m_tables->setTable(GroupTables::Table::Evidence);
    MemberIndex member = MemberIndex::None;
    if (const auto& row = m_view->selection().row; row && row->kind == LaneKind::Member) {
        member = MemberIndex{row->index};
    }
    if (const Rebalance* rebalance = m_view->currentRebalance()) {
        const auto trigger = std::ranges::find(rebalance->triggers, evidence, &RebalanceTrigger::evidence);
        member = trigger != rebalance->triggers.end() ? trigger->member : member;
    }
    m_evidenceMember = current() != nullptr ? QString::fromStdString(memberName(current()->lanes, member)) : QString();
    m_evidenceField = field;
    m_evidenceOffset = evidence.record.offset;
    Q_EMIT evidenceWanted(evidence, isFieldOfRequest(field));
}

}  // namespace brokerscope
