#include "ui/pages/groups/overview/event_row.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/unread_partitions.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/rebalance_sentences.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/group_words.h"

#include <QCoreApplication>
#include <QDateTime>

namespace brokerscope {
namespace {

struct EventRowTexts {
    Q_DECLARE_TR_FUNCTIONS(EventRowTexts)
};

QString moveText(const TimelineSnapshot& timeline, const Rebalance& rebalance, const MovedPartition& move) {
    const auto owner = [&](MemberIndex member) {
        return QString::fromStdString(ownerLabel(timeline.lanes, member, rebalance.hasUnknownOwners));
    };
    const QString partition =
        partitionText(timeline, timeline.lanes.partitions[static_cast<std::size_t>(move.partition)]);
    const QString to = move.from == move.to ? EventRowTexts::tr("(same member)") : owner(move.to);
    QString text = QStringLiteral("%1: %2 → %3").arg(partition, owner(move.from), to);
    if (const QString unassigned = unownedShown(move, {}); !unassigned.isEmpty()) {
        text += EventRowTexts::tr(", unassigned for %1").arg(unassigned);
    }
    return text;
}

// The rebalance that is the whole event, and knows whether its duration is only a bound. Null: there is none.
const Rebalance* soleRebalance(const EventRow& row) {
    if (row.timeline == nullptr || row.event->rebalanceNumbers.size() != 1) {
        return nullptr;
    }
    const int position = rebalanceWithNumber(row.timeline->rebalances, row.event->rebalanceNumbers.front());
    if (position < 0) {
        return nullptr;
    }
    const Rebalance& rebalance = row.timeline->rebalances[static_cast<std::size_t>(position)];
    return rebalance.span.fromMs == row.event->fromMs && rebalance.span.toMs == row.event->toMs ? &rebalance : nullptr;
}

}  // namespace

EventRowKey EventRowKey::of(const InvestigationEvent& event) {
    if (!event.rebalanceNumbers.empty()) {
        return {.group = event.group, .firstRebalance = event.rebalanceNumbers.front()};
    }
    if (event.isTransient || (event.toMs == kStillGoing && event.condition.empty())) {
        return {.group = event.group, .caption = event.caption};
    }
    return {.group = event.group, .fromMs = event.fromMs};
}

EventRowKey EventRowKey::parent() const {
    EventRowKey key = *this;
    if (move >= 0) {
        key.move = -1;
    } else {
        key.rebalance = 0;
    }
    return key;
}

UnreadCost EventRow::cost() const {
    if (move != nullptr) {
        return {};
    }
    return rebalance != nullptr ? rebalanceCost(*timeline, position) : event->cost;
}

QString EventRow::startText() const {
    if (move != nullptr || isUndated(fromMs())) {
        return {};
    }
    if (const QDateTime start = QDateTime::fromMSecsSinceEpoch(fromMs());
        event->isStored && start.date() != QDate::currentDate()) {
        const bool isOfThisYear = start.date().year() == QDate::currentDate().year();
        return start.toString(isOfThisYear ? QStringLiteral("d MMM HH:mm") : QStringLiteral("d MMM yyyy HH:mm"));
    }
    return clockText(fromMs(), QTimeZone::systemTimeZone()).section(u'.', 0, 0);
}

QString EventRow::text() const {
    if (rebalance == nullptr) {
        return QString::fromStdString(event->title());
    }
    if (move != nullptr) {
        return moveText(*timeline, *rebalance, *move);
    }
    return EventRowTexts::tr("Rebalance %1: %2")
        .arg(QString::number(rebalance->number), QString::fromStdString(rebalanceSummary(*timeline, position)));
}

QString EventRow::durationText() const {
    if (move != nullptr || isUndated(fromMs())) {
        return {};
    }
    if ((rebalance != nullptr ? rebalance->span.toMs : event->toMs) == kStillGoing) {
        return EventRowTexts::tr("ongoing");
    }
    if (const Rebalance* timed = rebalance != nullptr ? rebalance : soleRebalance(*this)) {
        return QString::fromStdString(durationLabel(*timed))
            .replace(QStringLiteral("at least"), QStringLiteral("≥"))
            .replace(QStringLiteral("at most"), QStringLiteral("≤"))
            .remove(QStringLiteral("unknown"));
    }
    Figure lengthMs{.value = event->toMs - event->fromMs, .bound = Figure::Bound::About};
    // An event without rebalances is its pause.
    if (event->isUnfinished || (event->rebalances == 0 && event->cost.longestMs.bound == Figure::Bound::AtLeast)) {
        lengthMs.bound = Figure::Bound::AtLeast;
    }
    return lengthMs.value > 0 ? QString::fromStdString(pauseLabel(lengthMs)) : QString();
}

QString EventRow::toolTip() const {
    if (rebalance == nullptr) {
        return QString::fromStdString(escapedName(eventMessage(*event, timeline)));
    }
    if (move != nullptr) {
        return QString::fromStdString(escapedName(text().toStdString()));
    }
    constexpr std::size_t kMaxNamedTriggers = 12;
    std::vector<std::string> lines{triggersLabel(timeline->lanes, *rebalance, kMaxNamedTriggers),
                                   movesSummary(*rebalance), epochLabel(timeline->type, rebalance->epochAfter)};
    std::erase(lines, std::string());
    std::ranges::transform(lines, lines.begin(), [](const std::string& line) { return escapedName(line); });
    return stringListOf(lines).join(u'\n');
}

QString eventLine(const InvestigationEvent& event, const TimelineSnapshot* timeline) {
    const QTimeZone zone = QTimeZone::systemTimeZone();
    const QString time = isUndated(event.fromMs)
                             ? QString()
                             : QDateTime::fromMSecsSinceEpoch(event.fromMs, zone).toString(Qt::ISODate) + u' ';
    const std::string group = event.group.empty() ? "" : event.group + ": ";
    return time + QString::fromStdString(escapedName(group + eventMessage(event, timeline)));
}

std::int64_t momentOfEvent(const InvestigationEvent& event) {
    if (event.toMs == kStillGoing) {
        return -1;
    }
    // The next rebalance may begin at the end of this one.
    return event.memberId.empty() ? std::max(event.fromMs, event.toMs - 1) : event.fromMs;
}

}  // namespace brokerscope
