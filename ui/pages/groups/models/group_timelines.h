#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline_set.h"

#include <QObject>

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// The timelines of all groups that a feed speaks of, as they were folded last. They are folded where the events come
// in: here they are only kept. GUI thread.
class GroupTimelines : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    // Everything so far is forgotten.
    void clear() { m_timelines.clear(); }
    void take(const TimelineNews& news);

    // Null: nothing was said about it.
    SharedTimeline timeline(const std::string& group) const;
    const std::map<std::string, SharedTimeline, std::less<>>& all() const { return m_timelines; }
    // Of the groups with members, if any, the one that rebalanced last, else the largest; empty for an empty list.
    std::string mostActive(const std::vector<GroupListing>& groups) const;
    // The group and departure that somebody who opens logs most likely looks for: the latest timeout, preferring a poll
    // timeout and one that a client's log has. Null: text logs show none. Valid until the next news.
    std::pair<std::string, const GroupIncident*> loggedTimeout() const;
    // "payments is rebalancing: c-3 joined"; empty unless the event is the recent start of a rebalance.
    QString rebalanceNews(const TimelineEvent& event, std::int64_t nowMs) const;

Q_SIGNALS:
    // Each group once, by name; then what was concluded, by time.
    void changed(const std::vector<std::string>& groups);
    void concluded(const std::vector<brokerscope::TimelineEvent>& events);

private:
    std::map<std::string, SharedTimeline, std::less<>> m_timelines;
};

}  // namespace brokerscope
