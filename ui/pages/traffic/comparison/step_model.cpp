#include "ui/pages/traffic/comparison/step_model.h"

#include "core/exchange/summary/malformed_exchange.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <algorithm>
#include <set>

namespace brokerscope {

StepModel::StepModel(const SchemaRegistry& registry, QObject* parent)
    : ColumnModel(parent, ToolTips::CellText), m_registry(registry) {
    addTextColumn("api", tr("API"), [this](const AlignedStepRow& row) {
        return apiText(m_registry, *row.steps[row.steps[0].first != nullptr ? 0 : 1].first);
    });
    addTextColumn("left", {}, [this](const AlignedStepRow& row) { return stepText(row, 0); });
    addTextColumn("right", {}, [this](const AlignedStepRow& row) { return stepText(row, 1); });
    addTextColumn("difference", tr("Difference"), [this](const AlignedStepRow& row) { return differenceText(row); });
}

void StepModel::setSteps(const std::array<QString, 2>& names, std::vector<AlignedStepRow> rows) {
    beginResetModel();
    m_names = names;
    m_rows = std::move(rows);
    std::array<std::set<std::optional<std::int16_t>>, 2> sentApis;
    for (const AlignedStepRow& row : m_rows) {
        for (std::size_t side = 0; side < sentApis.size(); ++side) {
            if (row.steps[side].first != nullptr) {
                sentApis[side].insert(row.steps[side].first->apiKey);
            }
        }
    }
    for (AlignedStepRow& row : m_rows) {
        const std::size_t side = row.steps[0].first != nullptr ? 0 : 1;
        row.isMissing = !sentApis[1 - side].contains(row.steps[side].first->apiKey);
    }
    endResetModel();
    renameColumn(LeftColumn, "left", names[0]);
    renameColumn(RightColumn, "right", names[1]);
}

QString StepModel::summary() const {
    const auto missing = std::ranges::count_if(m_rows, &AlignedStepRow::isMissing);
    const auto different =
        std::ranges::count_if(m_rows, [this](const AlignedStepRow& row) { return !differenceText(row).isEmpty(); });
    const QString steps = countText(m_rows.size(), tr("step"), tr("steps"));
    if (missing > 0) {
        return tr("%1, %2 missing on one side").arg(steps, grouped(missing));
    }
    if (different == 0) {
        return tr("%1, same APIs and versions").arg(steps);
    }
    return tr("%1, %2").arg(steps, countText(static_cast<std::uint64_t>(different), tr("differs"), tr("differ")));
}

QString StepModel::stepText(const AlignedStepRow& row, std::size_t side) const {
    const ClientStep& step = row.steps[side];
    if (step.first == nullptr) {
        return QStringLiteral("–");
    }
    QStringList parts;
    if (step.first->apiVersion) {
        parts.append(QStringLiteral("v%1").arg(step.first->apiVersion.value_or(-1)));
    }
    parts.append(
        step.count > 1
            ? tr("%1 times from frame %2").arg(grouped(static_cast<std::int64_t>(step.count))).arg(row.frames[side])
            : tr("frame %1").arg(row.frames[side]));
    if (isMalformed(*step.first)) {
        parts.append(tr("malformed"));
    }
    const bool isUnanswered = step.first->failure && step.first->response == nullptr;
    parts.append(isUnanswered ? tr("no response") : errorText(m_registry, *step.first));
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

QString StepModel::differenceText(const AlignedStepRow& row) const {
    if (!row.isPair()) {
        const QString& lacking = m_names[row.steps[0].first != nullptr ? 1 : 0];
        return (row.isMissing ? tr("Missing in %1") : tr("Not at this point in %1")).arg(lacking);
    }
    const Exchange& left = *row.steps[0].first;
    const Exchange& right = *row.steps[1].first;
    const auto outcome = [](const Exchange& exchange) {
        return std::tuple(exchange.errors.findings.empty() ? 0 : exchange.errors.findings.front().code,
                          exchange.failure.has_value(), exchange.malformed.has_value());
    };
    const bool isOtherOutcome = outcome(left) != outcome(right);
    if (left.apiVersion != right.apiVersion) {
        return isOtherOutcome ? tr("Version and outcome") : tr("Version");
    }
    return isOtherOutcome ? tr("Outcome") : QString();
}

}  // namespace brokerscope
