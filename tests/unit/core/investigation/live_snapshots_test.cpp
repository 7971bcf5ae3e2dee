#include "core/investigation/investigation.h"
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

constexpr int kRepeatedPolls = 1000;

class RepeatingCluster : public ClusterSource {
public:
    explicit RepeatingCluster(GroupSaying news) : m_news(std::move(news)) {}

    ClusterNews next(const InvestigationSnapshot& /*latest*/, std::chrono::milliseconds /*timeout*/) override {
        if (++m_polls == kRepeatedPolls) {
            done.cancel();
        }
        ClusterNews news;
        news.status.isCurrent = true;
        GroupEvent& event = news.events.emplace_back();
        event.group = "orders";
        event.evidence.source = EventSource::Describe;
        event.evidence.exchange = static_cast<ExchangeId>(m_polls);
        event.timeMs = event.earliestMs = m_polls;
        event.said = m_news;
        return news;
    }

    CancelToken done;

private:
    GroupSaying m_news;
    int m_polls = 0;
};

int snapshotsOfRun(InvestigationGoal goal, const GroupSaying& news) {
    const auto cluster = std::make_shared<RepeatingCluster>(news);
    int count = 0;
    Investigation investigation(SchemaRegistry::embedded(), {.cluster = cluster},
                                {.goal = goal, .publish = [&count](const SharedSnapshot&) { ++count; }});
    investigation.run(cluster->done);
    return count;
}

TEST(LiveSnapshots, OnlyTheRoutineNewsOfViewsIsCombined) {
    EXPECT_LT(snapshotsOfRun(InvestigationGoal::Views, Unchanged()), kRepeatedPolls);
    EXPECT_EQ(snapshotsOfRun(InvestigationGoal::Views, GroupStatus()), kRepeatedPolls);
    EXPECT_EQ(snapshotsOfRun(InvestigationGoal::Events, Unchanged()), kRepeatedPolls);
}

}  // namespace
}  // namespace brokerscope
