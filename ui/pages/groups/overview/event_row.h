#pragma once

#include "core/investigation/events/investigation_event.h"

#include <QString>

namespace brokerscope {

// Identifies a row of the table of events across updates.
struct EventRowKey {
    std::string group = {};
    std::uint32_t firstRebalance = 0;  // identifies a run of rebalances, whose start may still be corrected
    std::int64_t fromMs = 0;           // identifies any other event,
    std::string caption = {};          // or this, if its start moves with each reading,
    int ordinal = 0;                   // with its position among those of the same time
    std::uint32_t rebalance = 0;       // its number; 0: the row is the event
    int move = -1;                     // its position among the rebalance's; -1: the row is no move

    static EventRowKey of(const InvestigationEvent& event);
    EventRowKey parent() const;  // of an event, itself
    EventRowKey event() const { return parent().parent(); }
    auto operator<=>(const EventRowKey&) const = default;
};

// An event, one of its rebalances, or a partition that this moved. The pointers belong to the model.
struct EventRow {
    EventRowKey key;
    const InvestigationEvent* event = nullptr;
    const TimelineSnapshot* timeline = nullptr;  // null: the event is about brokers
    const Rebalance* rebalance = nullptr;        // null: the row is the event
    std::size_t position = 0;                    // of that rebalance in the timeline
    const MovedPartition* move = nullptr;
    bool isEffect = false;  // it stands beneath the event of the cluster that caused it
    bool canOpen = false;
    bool isOpen = false;

    int depth() const { return (rebalance != nullptr ? 1 : 0) + (move != nullptr ? 1 : 0); }
    std::int64_t fromMs() const { return rebalance != nullptr ? rebalance->span.fromMs : event->fromMs; }
    UnreadCost cost() const;  // unknown for a move

    // The texts are plain, and name members in full.
    QString startText() const;
    QString text() const;
    QString durationText() const;
    QString toolTip() const;
};

// With its date and group: "2027-01-04T10:27:04Z billing: app-4 timed out."
QString eventLine(const InvestigationEvent& event, const TimelineSnapshot* timeline);
// The moment at which a timeline shows the event's cause and harm; -1: the present.
std::int64_t momentOfEvent(const InvestigationEvent& event);

}  // namespace brokerscope
