// The part of GroupsPage that leads from the selection to its bytes.
#include "core/text/groups/group_report.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/groups/details/evidence_field.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/parts/cited_field.h"

namespace brokerscope {

void GroupsPage::showEvidence(const QString& title, const std::shared_ptr<OpenDocument>& document) {
    tables().showEvidence(title, document);
    if (document != nullptr && !selectCitedField(tables().inspector(), m_evidenceField)) {
        selectEvidenceField(tables().inspector().fieldTree(), *document, group(), m_evidenceMember, m_evidenceOffset);
    }
}

void GroupsPage::followEvidence() {
    const auto evidence = timeline().evidence() ? timeline().evidence() : details().firstEvidence();
    if (evidence && current() != nullptr && tables().table() == GroupTables::Table::Evidence) {
        askForEvidence(*evidence);
    }
}

void GroupsPage::askForEvidence(const EventEvidence& evidence, const QString& field) {
    tables().setTable(GroupTables::Table::Evidence);
    MemberIndex member = MemberIndex::None;
    if (const auto& row = timeline().selection().row; row && row->kind == LaneKind::Member) {
        member = MemberIndex{row->index};
    }
    if (const Rebalance* rebalance = timeline().currentRebalance()) {
        const auto trigger = std::ranges::find(rebalance->triggers, evidence, &RebalanceTrigger::evidence);
        member = trigger != rebalance->triggers.end() ? trigger->member : member;
    }
    m_evidenceMember = current() != nullptr ? QString::fromStdString(memberName(current()->lanes, member)) : QString();
    m_evidenceField = field;
    m_evidenceOffset = evidence.record.offset;
    Q_EMIT evidenceWanted(evidence, isFieldOfRequest(field));
}

}  // namespace brokerscope
