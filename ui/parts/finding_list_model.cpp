#include "ui/parts/finding_list_model.h"

#include "core/text/groups/finding_text.h"
#include "ui/forms/severity_kind.h"
#include "ui/models/base/pool_release.h"
#include "ui/parts/findings_panel.h"
#include "ui/style/icons.h"
#include "ui/widgets/status_kind.h"

namespace brokerscope {
namespace {

QVariant findingTitleData(const Finding* finding, int role) {
    const StatusKind kind = kindOf(finding->severity);
    switch (role) {
        case Qt::DecorationRole:
            return icon(statusIconName(kind), statusIconRole(kind));
        case Qt::ToolTipRole:
            return QString::fromStdString(finding->code);
        case Qt::AccessibleDescriptionRole:
            return statusName(kind);
        default:
            return {};
    }
}

}  // namespace

FindingListModel::FindingListModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addTextColumn(
        "finding", FindingsPanel::tr("Finding"),
        [](const Finding* finding) { return QString::fromStdString(finding->title); }, findingTitleData);
    addTextColumn("subject", FindingsPanel::tr("Subject"),
                  [](const Finding* finding) { return QString::fromStdString(subjectText(*finding)); });
    addTextColumn("details", FindingsPanel::tr("Details"), [](const Finding* finding) {
        return QString::fromStdString(finding->message) +
               (finding->certainty == Certainty::Inferred ? FindingsPanel::tr(" (inferred)") : QString());
    });
}

void FindingListModel::setFindings(std::shared_ptr<const std::vector<Finding>> findings) {
    const int before = rowCount();
    const auto count = static_cast<int>(findings->size());
    if (count > before) {
        beginInsertRows({}, before, count - 1);
    } else if (count < before) {
        beginRemoveRows({}, count, before - 1);
    }
    releaseOnPool(std::exchange(m_findings, std::move(findings)));
    if (count > before) {
        endInsertRows();
    } else if (count < before) {
        endRemoveRows();
    }
    if (const int kept = std::min(before, count); kept > 0) {
        Q_EMIT dataChanged(index(0, 0), index(kept - 1, columnCount() - 1));
    }
}

}  // namespace brokerscope
