#include "ui/pages/compose/response/run_outcome.h"

#include "core/workbench/client/write_outcome.h"
#include "ui/models/base/value_format.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::optional<TabResponse> responseOfRun(const CollectedOutcome& outcome, const ClusterLabel& cluster, bool isEdited) {
    if (!outcome.sent) {
        return std::nullopt;
    }
    RequestVerdict verdict = outcome.verdict;
    if (isEdited) {
        verdict.problems.push_back(
            CollectionModel::tr("The file was sent, without this tab's unsaved changes.").toStdString());
    }
    return TabResponse{.result = *outcome.sent, .verdict = std::move(verdict), .cluster = cluster};
}

}  // namespace

void addRunOutcome(RequestTab& tab, const CollectedOutcome& outcome, const SecondOutcome* second,
                   bool hasUnsavedChanges) {
    auto own = responseOfRun(outcome, second != nullptr ? second->ownCluster : ClusterLabel(), hasUnsavedChanges);
    auto other = second != nullptr ? responseOfRun(second->outcome, second->cluster, hasUnsavedChanges) : std::nullopt;
    if (own || other) {
        tab.addResponses(std::move(own), std::move(other));
        return;
    }
    QStringList lines{CollectionModel::tr("Run: %1").arg(outcomeName(outcome.verdict.outcome))};
    std::ranges::transform(outcome.verdict.problems, std::back_inserter(lines), &QString::fromStdString);
    for (const FileRemark& remark : outcome.verdict.remarks) {
        lines.append(QString::fromStdString(remark.line()));
    }
    lines.append(QString::fromUtf8(writeOutcomeText(outcome.writeOutcome)));
    tab.placeholder = visibleText(lines.join(u'\n').trimmed(), true);
    tab.shownResponse.reset();
}

}  // namespace brokerscope
