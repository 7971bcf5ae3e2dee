#pragma once

#include "core/exchange/exchange_store.h"
#include "core/findings/finding.h"
#include "core/groups/detail/group_lag.h"
#include "core/groups/group_rows.h"
#include "core/groups/timeline_set.h"

#include <QObject>
#include <QString>

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

// One source of a feed, as the page says it: "describe 4.0/s", "__consumer_offsets-18 (+12 ms)".
struct FeedSource {
    QString text;
    QString missing;  // what is not seen because of it, as a sentence; empty: nothing is amiss

    bool operator==(const FeedSource&) const = default;
};

// Immutable, so that they pass between threads.
using SharedListings = std::shared_ptr<const std::vector<GroupListing>>;
using SharedLags = std::shared_ptr<const std::vector<GroupLag>>;

// A list of the rows, lags not known.
inline SharedListings listingsOf(const std::map<std::string, GroupRow>& rows) {
    auto listings = std::make_shared<std::vector<GroupListing>>();
    listings->reserve(rows.size());
    for (const auto& [group, row] : rows) {
        listings->push_back({group, row, -1});
    }
    return listings;
}

// Where the Groups page hears of groups: a cluster that is asked and followed, or files that were read. An object of
// the GUI thread; its signals come from the event loop, never from within a call of one of its functions. Whoever uses
// it connects first and calls start() then.
class GroupsFeed : public QObject {
    Q_OBJECT

public:
    // What its signals have delivered, for a page that returns to it and for saving.
    struct Delivered {
        SharedListings groups;  // null: none yet
        std::map<std::string, SharedTimeline> timelines;
        std::map<std::string, std::deque<GroupLag>> lags;  // only the last of a group has its partitions
        std::vector<Finding> trafficFindings;
        std::vector<FeedSource> sources;
        QString failure;
    };

    explicit GroupsFeed(QObject* parent = nullptr);

    const Delivered& delivered() const { return m_delivered; }
    virtual std::shared_ptr<const ExchangeStore> exchanges() const { return nullptr; }  // that its events cite

    // "staging", "orders.pcapng"
    virtual QString name() const = 0;
    // False: everything that comes has happened; finished() follows.
    virtual bool isLive() const = 0;
    // The present moment on the clock of the events, in ms since 1970; of files the last event's.
    virtual std::int64_t nowMs() const = 0;
    virtual void start() = 0;
    // The group that is looked at now: its events come, and it is asked about most often; empty: none.
    virtual void watch(const std::string& group) = 0;
    // The groups whose rows are on the screen. A cluster with many groups is asked less often about the others.
    virtual void setVisibleGroups(const std::set<std::string>& /*groups*/) {}

Q_SIGNALS:
    // The whole list, in any order: a group that is not in it is no more.
    void listed(const brokerscope::SharedListings& groups);
    // What was concluded since the last news of the group that is watched, and of any others that the feed can follow:
    // folded already. Never null.
    void timelinesCame(const brokerscope::SharedTimelineNews& news);
    void lagsCame(const brokerscope::SharedLags& lags);
    // All findings so far in the clients' exchanges, where the feed has those.
    void trafficAnalysed(const std::vector<brokerscope::Finding>& findings);
    void sourcesChanged(const std::vector<brokerscope::FeedSource>& sources);
    // Nothing can be heard at present; a sentence with cause and next step. Empty: it can again.
    void failed(const QString& sentence);
    // Nothing more comes.
    void finished();

private:
    Delivered m_delivered;
};

}  // namespace brokerscope

Q_DECLARE_METATYPE(brokerscope::SharedListings)
Q_DECLARE_METATYPE(brokerscope::SharedTimelineNews)
Q_DECLARE_METATYPE(brokerscope::SharedLags)
Q_DECLARE_METATYPE(std::vector<brokerscope::FeedSource>)
