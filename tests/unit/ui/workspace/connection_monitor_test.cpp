#include "ui/workspace/connection_monitor.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using namespace std::chrono_literals;

class MonitoredCluster : public ::testing::Test {
protected:
    void SetUp() override {
        auto snapshot = std::make_shared<ClusterSnapshot>();
        snapshot->brokers = {{1, {"a", 1}, {}, false}, {2, {"b", 1}, {}, false}};
        m_monitor.setSnapshot(snapshot);
    }

    StatusKind afterResponse(const char* host, std::int64_t wallMs = 0) {
        Exchange exchange;
        exchange.broker = {host, 1};
        exchange.times.wallMs = wallMs;
        exchange.request = exchange.response = std::make_shared<const ByteBuffer>();
        m_monitor.observe(exchange);
        return m_monitor.health();
    }
    StatusKind afterFailure(const char* host, MessageId id, bool hasRequest = false) {
        Exchange exchange;
        exchange.broker = {host, 1};
        exchange.request = hasRequest ? std::make_shared<const ByteBuffer>() : nullptr;
        exchange.failure = TransportError{{id, {host, "", ""}, {}, {}}, {}};
        m_monitor.observe(exchange);
        return m_monitor.health();
    }

    Workbench m_workbench;
    ConnectionMonitor m_monitor{m_workbench};
};

TEST_F(MonitoredCluster, FollowsOutagesAndRecoveries) {
    EXPECT_EQ(afterFailure("a", MessageId::ConnectRefused), StatusKind::Warning);
    EXPECT_EQ(afterResponse("b"), StatusKind::Warning);
    EXPECT_EQ(afterFailure("b", MessageId::ConnectRefused), StatusKind::Error);
    EXPECT_EQ(afterResponse("a"), StatusKind::Warning);
    EXPECT_EQ(afterResponse("b"), StatusKind::Ok);
    EXPECT_TRUE(m_monitor.message().isEmpty());
}

TEST_F(MonitoredCluster, AnyResponseEndsAFailedRefresh) {
    m_monitor.reportRefreshFailure(QStringLiteral("refused"));
    EXPECT_EQ(m_monitor.health(), StatusKind::Error);
    EXPECT_EQ(afterResponse("b"), StatusKind::Ok);
}

TEST_F(MonitoredCluster, TheOutageOfABrokerThatIsNotRetriedExpires) {
    afterFailure("a", MessageId::ConnectRefused);
    EXPECT_EQ(afterResponse("b", 61'000), StatusKind::Ok);
}

TEST_F(MonitoredCluster, OnlyMetadataThatStaysSlowIsPolledLessOften) {
    m_monitor.reportPollDuration(10ms);
    m_monitor.reportPollDuration(8s);
    EXPECT_EQ(m_monitor.pollInterval(), 5s);
    m_monitor.reportPollDuration(1s);
    EXPECT_EQ(m_monitor.pollInterval(), 50s);
    m_monitor.reportPollDuration(10ms);
    EXPECT_EQ(m_monitor.pollInterval(), 5s);
}

TEST_F(MonitoredCluster, AnOutageKeepsThePollInterval) {
    m_monitor.reportPollDuration(200ms);
    afterFailure("a", MessageId::ConnectRefused);
    m_monitor.reportPollDuration(8s);
    m_monitor.reportPollDuration(8s);
    EXPECT_EQ(m_monitor.pollInterval(), 10s);
}

TEST_F(MonitoredCluster, TheUsersOwnMalformedRequestsDoNotCount) {
    EXPECT_EQ(afterFailure("a", MessageId::ConnectionClosed, true), StatusKind::Ok);
    EXPECT_EQ(afterFailure("a", MessageId::TimedOut, true), StatusKind::Ok);
}

}  // namespace
}  // namespace brokerscope
