#include "ui/pages/traffic/models/replay_model.h"

#include "core/workbench/client/write_outcome.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/widgets/status_kind.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

struct VerdictRow {
    const char* name;
    StatusKind kind;
};
// By ReplayVerdict.
constexpr std::array kVerdictRows{VerdictRow{QT_TRANSLATE_NOOP("ReplayModel", "same"), StatusKind::Ok},
                                  VerdictRow{QT_TRANSLATE_NOOP("ReplayModel", "different"), StatusKind::Warning},
                                  VerdictRow{QT_TRANSLATE_NOOP("ReplayModel", "no response"), StatusKind::Error},
                                  VerdictRow{QT_TRANSLATE_NOOP("ReplayModel", "not sent"), StatusKind::Neutral}};

const VerdictRow& verdictRow(const ReplayOutcome& outcome) {
    return kVerdictRows[static_cast<std::size_t>(verdictOf(outcome))];
}

QString replayDetailText(const ReplayOutcome& outcome) {
    const std::string reason = reasonOf(outcome);
    const QString write = QString::fromUtf8(writeOutcomeText(outcome.writeOutcome));
    if (!reason.empty()) {
        return (write + u' ' + QString::fromStdString(reason)).trimmed();
    }
    const auto real = std::ranges::count_if(outcome.differences.all,
                                            [](const ExchangeDifference& each) { return !each.isVolatile(); });
    QStringList texts;
    if (real > 0) {
        texts.append(
            countText(static_cast<std::uint64_t>(real), ReplayModel::tr("difference"), ReplayModel::tr("differences")));
    }
    const auto ids = [](std::size_t count) { return countText(count, ReplayModel::tr("ID"), ReplayModel::tr("IDs")); };
    const auto unknown =
        static_cast<std::size_t>(std::ranges::count(outcome.replaced, std::string(), &ReplacedValue::to));
    if (outcome.replaced.size() > unknown) {
        texts.append(ReplayModel::tr("%1 mapped").arg(ids(outcome.replaced.size() - unknown)));
    }
    if (unknown > 0) {
        texts.append(ReplayModel::tr("%1 not mapped, sent as recorded").arg(ids(unknown)));
    }
    if (!write.isEmpty()) {
        texts.append(write);
    }
    return texts.join(QStringLiteral(" · "));
}

QString requestOf(const SchemaRegistry& registry, const Exchange& exchange) {
    const QString name = apiText(registry, exchange);
    return exchange.apiVersion ? QStringLiteral("%1 v%2").arg(name).arg(*exchange.apiVersion) : name;
}

}  // namespace

ReplayModel::ReplayModel(const SchemaRegistry& registry, QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addNumberColumn("no", tr("No."), [](const auto& row) { return QString::number(row.recorded.packet()); });
    addTextColumn("request", tr("Request"),
                  [&registry](const auto& row) { return requestOf(registry, row.recorded.exchange); });
    addTextColumn("response", tr("Response"), [](const auto& row) { return tr(verdictRow(row).name); });
    addTextColumn("differences", tr("Differences"), replayDetailText);
}

void ReplayModel::clear() {
    beginResetModel();
    m_outcomes.clear();
    endResetModel();
}

void ReplayModel::add(const ReplayOutcome& outcome) {
    const int row = rowCount();
    beginInsertRows({}, row, row);
    m_outcomes.push_back(outcome);
    endInsertRows();
}

const ReplayOutcome* ReplayModel::outcome(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()) : nullptr;
}

std::size_t ReplayModel::count(ReplayVerdict verdict) const {
    return static_cast<std::size_t>(
        std::ranges::count_if(m_outcomes, [verdict](const ReplayOutcome& each) { return verdictOf(each) == verdict; }));
}

QVariant ReplayModel::rowData(const ReplayOutcome& row, int role) const {
    switch (role) {
        case OutcomeKindRole:
            return static_cast<int>(verdictRow(row).kind);
        case ProblemRole:
            return verdictOf(row) != ReplayVerdict::Same;
        default:
            return {};
    }
}

ReplayDifferenceModel::ReplayDifferenceModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addTextColumn("path", tr("Path"), [](const auto& row) { return visibleText(QString::fromStdString(row.path)); });
    addTextColumn("recorded", tr("Recorded"),
                  [](const auto& row) { return visibleText(QString::fromStdString(row.fromText())); });
    addTextColumn("replayed", tr("Replayed"),
                  [](const auto& row) { return visibleText(QString::fromStdString(row.toText())); });
    addTextColumn("possible-cause", tr("Possible cause"),
                  [](const auto& row) { return visibleText(QString::fromStdString(row.volatileWhy)); });
}

void ReplayDifferenceModel::setOutcome(const ReplayOutcome* outcome) {
    beginResetModel();
    m_rows = outcome != nullptr ? outcome->differences.all : std::vector<ExchangeDifference>();
    std::ranges::stable_partition(m_rows, [](const ExchangeDifference& each) { return !each.isVolatile(); });
    endResetModel();
}

QVariant ReplayDifferenceModel::rowData(const ExchangeDifference& row, int role) const {
    return role == RealRole ? QVariant(!row.isVolatile()) : QVariant();
}

}  // namespace brokerscope
