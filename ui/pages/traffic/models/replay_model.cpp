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
constexpr std::array kReplayHeadings{
    QT_TRANSLATE_NOOP("ReplayModel", "No."), QT_TRANSLATE_NOOP("ReplayModel", "Request"),
    QT_TRANSLATE_NOOP("ReplayModel", "Response"), QT_TRANSLATE_NOOP("ReplayModel", "Differences")};
constexpr std::array kDifferenceHeadings{QT_TRANSLATE_NOOP("ReplayDifferenceModel", "Path"),
                                         QT_TRANSLATE_NOOP("ReplayDifferenceModel", "Recorded"),
                                         QT_TRANSLATE_NOOP("ReplayDifferenceModel", "Replayed"),
                                         QT_TRANSLATE_NOOP("ReplayDifferenceModel", "Possible cause")};

const VerdictRow& verdictRow(const ReplayOutcome& outcome) {
    return kVerdictRows[static_cast<std::size_t>(verdictOf(outcome))];
}

QString detailOf(const ReplayOutcome& outcome) {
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

ReplayModel::ReplayModel(const SchemaRegistry& registry, QObject* parent)
    : QAbstractTableModel(parent), m_registry(registry) {}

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
    const auto row = static_cast<std::size_t>(index.row());
    return index.isValid() && row < m_outcomes.size() ? &m_outcomes[row] : nullptr;
}

std::size_t ReplayModel::count(ReplayVerdict verdict) const {
    return static_cast<std::size_t>(
        std::ranges::count_if(m_outcomes, [verdict](const ReplayOutcome& each) { return verdictOf(each) == verdict; }));
}

int ReplayModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_outcomes.size());
}

int ReplayModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ReplayModel::data(const QModelIndex& index, int role) const {
    const ReplayOutcome* shown = outcome(index);
    if (shown == nullptr) {
        return {};
    }
    if (role == OutcomeKindRole) {
        return static_cast<int>(verdictRow(*shown).kind);
    }
    if (role == ProblemRole) {
        return verdictOf(*shown) != ReplayVerdict::Same;
    }
    if (role == Qt::TextAlignmentRole && index.column() == NumberColumn) {
        return QVariant::fromValue(int{Qt::AlignRight | Qt::AlignVCenter});
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) {
        return {};
    }
    switch (index.column()) {
        case NumberColumn:
            return QString::number(shown->recorded.packet());
        case RequestColumn:
            return requestOf(m_registry, shown->recorded.exchange);
        case OutcomeColumn:
            return tr(verdictRow(*shown).name);
        default:
            return detailOf(*shown);
    }
}

QVariant ReplayModel::headerData(int section, Qt::Orientation orientation, int role) const {
    const bool isHeading = orientation == Qt::Horizontal && role == Qt::DisplayRole && section < ColumnCount;
    return isHeading ? tr(kReplayHeadings.at(static_cast<std::size_t>(section))) : QVariant();
}

void ReplayDifferenceModel::setOutcome(const ReplayOutcome* outcome) {
    beginResetModel();
    m_rows = outcome != nullptr ? outcome->differences.all : std::vector<ExchangeDifference>();
    std::ranges::stable_partition(m_rows, [](const ExchangeDifference& each) { return !each.isVolatile(); });
    endResetModel();
}

int ReplayDifferenceModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int ReplayDifferenceModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ReplayDifferenceModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const ExchangeDifference& row = m_rows[static_cast<std::size_t>(index.row())];
    if (role == RealRole) {
        return !row.isVolatile();
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) {
        return {};
    }
    const std::array texts{row.path, row.fromText(), row.toText(), row.volatileWhy};
    return visibleText(QString::fromStdString(texts.at(static_cast<std::size_t>(index.column()))));
}

QVariant ReplayDifferenceModel::headerData(int section, Qt::Orientation orientation, int role) const {
    const bool isHeading = orientation == Qt::Horizontal && role == Qt::DisplayRole && section < ColumnCount;
    return isHeading ? tr(kDifferenceHeadings.at(static_cast<std::size_t>(section))) : QVariant();
}

}  // namespace brokerscope
