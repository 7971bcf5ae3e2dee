#include "ui/pages/topics/overview/overview_group_table.h"

#include "core/text/records/answer_text.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/parts/group_words.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/tables/plain_table.h"

#include <QCoreApplication>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>
#include <cmath>

namespace brokerscope {
namespace {

constexpr int kRateBarWidth = 40;
constexpr qreal kRateBarStrength = 0.45;

struct OverviewGroupCells {
    Q_DECLARE_TR_FUNCTIONS(OverviewGroupCells)

public:
    using Row = OverviewGroupRow;

    static QString name(const Row& row) { return shownText(QString::fromStdString(row.group.id)); }

    // Whether it has not committed since.
    static bool isLastRemovalFinal(const GroupOverview& group) {
        return group.lastRemoval->timestampMs >= group.lastCommitMs;
    }

    static QString state(const Row& row) {
        const GroupOverview& group = row.group;
        if (group.isBlocked) {
            return tr("blocked");
        }
        switch (group.presence) {
            case GroupPresence::HasMembers:
                return countText(group.members, tr("member"), tr("members"));
            case GroupPresence::CommitsOnly:
                return tr("commits only");
            case GroupPresence::Empty:
                return tr("empty");
            case GroupPresence::Removed:
                break;
        }
        const RemovalCause cause =
            group.lastRemoval && isLastRemovalFinal(group) ? group.lastRemoval->cause : RemovalCause::Unknown;
        return cause == RemovalCause::Unknown ? tr("removed")
                                              : QString::fromStdString(std::string(removalCauseName(cause)));
    }

    static QString stateDetails(const Row& row) {
        if (row.group.isBlocked) {
            return tr("An open transaction holds one of its commits, so its consumers cannot fetch that offset.");
        }
        const GroupOverview& group = row.group;
        QStringList lines;
        if (group.presence == GroupPresence::Removed) {
            lines.append(group.emptyForMs < 0 ? tr("Removed at %1.").arg(momentText(group.removedMs))
                                              : tr("Removed at %1, after %2 without members.")
                                                    .arg(momentText(group.removedMs), spanText(group.emptyForMs)));
        }
        if (const auto& removal = group.lastRemoval) {
            lines.append(tr("Offsets were removed at %1; %2.")
                             .arg(momentText(removal->timestampMs), QString::fromStdString(removalReason(*removal))));
        }
        return lines.join(u'\n');
    }

    static QString rate(const Row& row) {
        constexpr double kMinWholeRate = 10;
        constexpr double kMinShownRate = 0.1;
        const double rate = row.group.recordsPerSecond;
        if (rate >= kMinWholeRate || rate <= 0) {
            return grouped(std::llround(rate));
        }
        return rate < kMinShownRate ? QStringLiteral("< 0.1") : QString::number(rate, 'f', 1);
    }

    static QString lastCommit(const Row& row) {
        constexpr std::int64_t kSecondMs = 1000;
        const std::int64_t ms = row.group.lastCommitMs;
        if (row.nowMs < 0 || ms < 0) {
            return clockOrDateText(ms);
        }
        return row.nowMs - ms < kSecondMs ? tr("now") : tr("%1 ago").arg(briefSpanText(row.nowMs - ms));
    }

    template <class Number>
    static TableColumn<Row> number(const char* id, const QString& title, Number GroupOverview::*member,
                                   const QString& help) {
        return {id,   title, [member](const Row& row) { return grouped(static_cast<std::int64_t>(row.group.*member)); },
                true, help,  roles(member)};
    }

    template <class Number>
    static std::function<QVariant(const Row&, int)> roles(Number GroupOverview::*member, bool isTime = false) {
        return [member, isTime](const Row& row, int role) -> QVariant {
            if (role == Qt::ToolTipRole && isTime) {
                return momentText(static_cast<std::int64_t>(row.group.*member));
            }
            return role == OverviewGroupModel::SortRole ? static_cast<double>(row.group.*member) : QVariant();
        };
    }

    static QVariant nameRoles(const Row& row, int role) {
        return role == OverviewGroupModel::SortRole || role == Qt::ToolTipRole ? name(row) : QVariant();
    }

    // Blocked groups, those with members by their number, and then the others.
    static QVariant stateRoles(const Row& row, int role) {
        if (role == Qt::ToolTipRole) {
            return stateDetails(row);
        }
        if (role != OverviewGroupModel::SortRole) {
            return {};
        }
        if (row.group.isBlocked) {
            return std::numeric_limits<double>::max();
        }
        return static_cast<double>(row.group.members) - static_cast<int>(row.group.presence);
    }

    static std::vector<TableColumn<Row>> columns() {
        const auto lastReset = [](const Row& row) { return clockOrDateText(row.group.lastResetMs); };
        return {
            {"group", tr("Group"), name, false, {}, nameRoles},
            {"state", tr("State"), state, false, tr("By the group's latest records"), stateRoles},
            number("partition", tr("Partition"), &GroupOverview::partition, tr("Its partition of __consumer_offsets")),
            number("records", tr("Records"), &GroupOverview::records, tr("Its records that compaction has left")),
            {"records-s", tr("Records/s"), rate, true,
             tr("A commit writes one record for each partition that it names"),
             roles(&GroupOverview::recordsPerSecond)},
            number("offsets", tr("Offsets"), &GroupOverview::offsets, tr("Partitions with a committed offset")),
            {"last-commit", tr("Last commit"), lastCommit, false, tr("As of the reading"),
             roles(&GroupOverview::lastCommitMs, true)},
            {"last-reset", tr("Last reset"), lastReset, false, tr("Compaction removes the evidence of older resets"),
             roles(&GroupOverview::lastResetMs, true)},
        };
    }
};

class OverviewGroupDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const bool hasBar = index.column() == OverviewGroupModel::RateColumn;
        return QStyledItemDelegate::sizeHint(option, index) + QSize(hasBar ? kRateBarWidth + Metrics::Spacing : 0, 0);
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        QStyledItemDelegate::paint(painter, option, index);
        const double share = index.data(OverviewGroupModel::RateShareRole).toDouble();
        if (index.column() != OverviewGroupModel::RateColumn || share <= 0) {
            return;
        }
        const int textWidth = option.fontMetrics.horizontalAdvance(index.data().toString()) + Metrics::CellRoom;
        const int room = std::min(kRateBarWidth, option.rect.width() - textWidth - Metrics::Spacing);
        const int height = option.fontMetrics.capHeight();
        const Palette& colours = Palette::of(option.palette);
        if (room > 0) {
            painter->fillRect(option.rect.left() + Metrics::Spacing, option.rect.center().y() - (height / 2) + 1,
                              std::max(1, static_cast<int>(room * share)), height,
                              colours.blend(colours.accent, kRateBarStrength));
        }
    }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        const Palette& colours = Palette::of(option->palette);
        QColor colour = colours.text;
        if (index.data(OverviewGroupModel::RemovedRole).toBool()) {
            colour = colours.muted;
        }
        if (index.column() == OverviewGroupModel::StateColumn && index.data(OverviewGroupModel::BlockedRole).toBool()) {
            colour = colours.error;
        }
        option->palette.setColor(QPalette::Text, colour);
        option->palette.setColor(QPalette::HighlightedText, colour);
    }
};

}  // namespace

OverviewGroupModel::OverviewGroupModel(QObject* parent) : ColumnModel(OverviewGroupCells::columns(), parent) {}

void OverviewGroupModel::setGroups(std::vector<GroupOverview> groups, std::int64_t nowMs) {
    beginResetModel();
    m_groups = std::move(groups);
    m_nowMs = nowMs;
    m_maxRate = 0;
    for (const GroupOverview& group : m_groups) {
        m_maxRate = std::max(m_maxRate, group.recordsPerSecond);
    }
    endResetModel();
}

OverviewGroupRow OverviewGroupModel::rowAt(int row) const {
    return {m_groups[static_cast<std::size_t>(row)], m_nowMs, m_maxRate};
}

QVariant OverviewGroupModel::rowData(const OverviewGroupRow& row, int role) const {
    switch (role) {
        case RateShareRole:
            return row.maxRate > 0 ? row.group.recordsPerSecond / row.maxRate : 0.0;
        case BlockedRole:
            return row.group.isBlocked;
        case RemovedRole:
            return row.group.presence == GroupPresence::Removed;
        default:
            return {};
    }
}

OverviewGroupFilter::OverviewGroupFilter(OverviewGroupModel& groups) : WordFilterModel(&groups), m_groups(groups) {
    setSourceModel(&groups);
    setSortRole(OverviewGroupModel::SortRole);
}

void OverviewGroupFilter::setPartition(std::optional<std::int32_t> partition) {
    m_partition = partition;
    invalidate();
}

const GroupOverview& OverviewGroupFilter::group(const QModelIndex& index) const {
    return m_groups.groups().at(static_cast<std::size_t>(mapToSource(index).row()));
}

QString OverviewGroupFilter::searchedText(const QModelIndex& row) const {
    const QString state = row.siblingAtColumn(OverviewGroupModel::StateColumn).data().toString();
    const QString name = QString::fromStdString(m_groups.groups().at(static_cast<std::size_t>(row.row())).id);
    return (name + u' ' + state).toLower();
}

bool OverviewGroupFilter::acceptsAtAll(const QModelIndex& row) const {
    return !m_partition || m_groups.groups().at(static_cast<std::size_t>(row.row())).partition == *m_partition;
}

QTableView* makeOverviewGroupTable(OverviewGroupFilter& groups, QWidget* parent) {
    QTableView* table =
        makePlainTable(groups, "groups-in-the-topic", OverviewGroupCells::tr("Groups in the topic"), parent);
    table->setFrameShape(QFrame::NoFrame);
    table->setTextElideMode(Qt::ElideMiddle);  // long names tend to differ at their ends
    table->setItemDelegate(new OverviewGroupDelegate(table));
    table->setSortingEnabled(true);
    table->sortByColumn(OverviewGroupModel::RateColumn, Qt::DescendingOrder);
    growColumns(*table).setStretchedColumn(OverviewGroupModel::GroupColumn);
    return table;
}

}  // namespace brokerscope
