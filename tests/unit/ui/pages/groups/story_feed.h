#pragma once

#include "core/groups/lag/lag_episodes.h"
#include "core/investigation/event_analysis.h"
#include "tests/unit/core/groups/sources/known_rebalances.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/parts/investigation_feed.h"

#include <string>
#include <utility>
#include <vector>

namespace brokerscope::stories {

// A feed that plays what a test gives it.
class StoryFeed : public InvestigationFeed {
public:
    explicit StoryFeed(bool isLive = true)
        : InvestigationFeed(testing::reading(), QStringLiteral("the test"),
                            {.store = isLive ? std::make_shared<ExchangeStore>() : nullptr}) {}

    std::int64_t nowMs() const override { return now; }
    void start() override { ++starts; }
    void select(const std::string& group) override { watched.push_back(group); }

    void list(std::vector<GroupListing> groups) {
        next.groups = std::make_shared<const std::vector<GroupListing>>(std::move(groups));
        publish();
    }
    void tell(const std::string& group, std::vector<GroupEvent> events) {
        for (GroupEvent& event : events) {
            event.group = group;
            now = std::max(now, event.timeMs);
        }
        timelines.append(events);
        publish();
    }
    void lag(GroupLag lag) {
        lag.episodes = withReading(next.latestLag(lag.group).episodes, lag);
        auto histories = next.lags ? *next.lags : std::map<std::string, LagHistory>();
        histories[lag.group].push_back(lag);
        next.lags = std::make_shared<const std::map<std::string, LagHistory>>(histories);
        next.newLags = {lag};
        publish();
    }
    void finish() {
        timelines.finish();
        next.isFinished = true;
        publish();
    }
    void publish() {
        next.news = timelines.takeNews();
        next.timelines = {};
        for (const auto& [group, timeline] : timelines.timelines()) {
            next.timelines.push_back(timeline.snapshot());
        }
        m_events.concludeAll(next);
        const auto snapshot = std::make_shared<const InvestigationSnapshot>(next);
        next.newLags.clear();
        setSnapshot(snapshot);
    }

    InvestigationSnapshot next;
    TimelineSet timelines;
    std::int64_t now = kZero;
    int starts = 0;
    std::vector<std::string> watched;

private:
    EventAnalysis m_events;
};

inline GroupListing listingOf(std::string group, GroupType type, std::string state, std::int32_t members,
                              std::int64_t lag = -1) {
    GroupListing listing;
    listing.group = std::move(group);
    listing.row.type = type;
    listing.row.state = std::move(state);
    listing.row.members = members;
    listing.row.coordinator = 2;
    listing.lag = lag;
    return listing;
}

// A consumer group of three minutes: four members, one of which times out, and another that joins later.
std::vector<GroupEvent> paymentsStory();
// The same up to the middle of the second rebalance.
std::vector<GroupEvent> paymentsGoing();

}  // namespace brokerscope::stories
