#include "ui/pages/groups/unlisted_findings_bar.h"
#include "core/investigation/events/cluster_events.h"
#include "ui/forms/severity_kind.h"

#include <QPushButton>

#include <algorithm>

namespace brokerscope {

void UnlistedFindingsBar::setSnapshot(const InvestigationSnapshot& snapshot) {
    const auto isUnlisted = [&groups = snapshot.groups](const Finding& finding) {
        const std::optional<std::string>& group = finding.subject.group;
        if (!group) {
            const bool isInBrokersLane = groups != nullptr && !groups->empty() && isClusterFinding(finding);
            return finding.affectedGroups.empty() && !isInBrokersLane &&
                   !(finding.subject.broker && finding.severity == Severity::Note);
        }
        return groups != nullptr && !std::ranges::binary_search(*groups, *group, {}, &GroupListing::group);
    };
    const std::ptrdiff_t count = snapshot.findings ? std::ranges::count_if(*snapshot.findings, isUnlisted) : 0;
    if (count == std::exchange(m_count, count)) {
        return;
    }
    clear();
    if (count > 0) {
        const Finding& worst = *std::ranges::find_if(*snapshot.findings, isUnlisted);
        showMessage(kindOf(worst.severity), QString::fromStdString(worst.title) + u'.',
                    count == 1 ? tr("This finding concerns no listed group.")
                               : tr("%L1 findings concern no listed group.").arg(count));
        connect(addAction(tr("Show all findings")), &QPushButton::clicked, this, &UnlistedFindingsBar::findingsWanted);
    }
}

}  // namespace brokerscope
