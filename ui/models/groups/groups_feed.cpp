#include "ui/models/groups/groups_feed.h"

namespace brokerscope {

GroupsFeed::GroupsFeed(QObject* parent) : QObject(parent) {
    connect(this, &GroupsFeed::listed, this, [this](const SharedListings& groups) { m_delivered.groups = groups; });
    connect(this, &GroupsFeed::failed, this, [this](const QString& message) { m_delivered.failure = message; });
    connect(this, &GroupsFeed::sourcesChanged, this,
            [this](const std::vector<FeedSource>& sources) { m_delivered.sources = sources; });
    connect(this, &GroupsFeed::trafficAnalysed, this,
            [this](const std::vector<Finding>& findings) { m_delivered.trafficFindings = findings; });
    connect(this, &GroupsFeed::timelinesCame, this, [this](const SharedTimelineNews& news) {
        for (const SharedTimeline& timeline : news->changed) {
            m_delivered.timelines[timeline->group] = timeline;
        }
    });
    connect(this, &GroupsFeed::lagsCame, this, [this](const SharedLags& lags) {
        constexpr std::size_t kMaxLagsOfGroup = 20'000;
        for (const GroupLag& lag : *lags) {
            std::deque<GroupLag>& history = m_delivered.lags[lag.group];
            if (!history.empty()) {
                history.back().partitions = nullptr;
            }
            history.push_back(lag);
            if (history.size() > kMaxLagsOfGroup) {
                history.pop_front();
            }
        }
    });
}

}  // namespace brokerscope
