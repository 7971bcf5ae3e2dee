#include "core/workbench/client/write_outcome.h"

#include "core/schema/definitions/api_keys.h"
#include "core/workbench/workbench.h"
#include "tests/unit/core/workbench/stub_broker.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

QFuture<Result<SendResult>> startListGroups(Workbench& workbench) {
    SendRequest request;
    request.apiKey = api_key::kListGroups;
    return workbench.send(std::move(request));
}

TEST(MayHaveBeenSent, IsTrueAfterACancellationOrADisconnectInFlight) {
    const testing::StubBroker broker;
    Workbench workbench;
    ASSERT_TRUE(workbench.connectToCluster(broker.settings()).result());
    for (const bool disconnects : {false, true}) {
        const int before = broker.groupListings();
        auto sending = startListGroups(workbench);
        while (broker.groupListings() == before) {
            QThread::yieldCurrentThread();
        }
        if (disconnects) {
            workbench.disconnectFromCluster();
        } else {
            sending.cancel();
        }
        sending.waitForFinished();
        EXPECT_TRUE(mayHaveBeenSent(sending)) << disconnects;
    }
}

TEST(MayHaveBeenSent, IsFalseWhileTheConnectionIsNotReady) {
    const testing::StubPeer silent([](QTcpSocket& /*socket*/, const ByteBuffer& /*frame*/) {});
    ClusterSettings settings;
    settings.bootstrap = {{"127.0.0.1", silent.port()}};
    Workbench workbench;
    workbench.useCluster(settings);
    auto cancelled = startListGroups(workbench);
    cancelled.cancel();
    EXPECT_FALSE(mayHaveBeenSent(cancelled));
    auto dropped = startListGroups(workbench);
    workbench.disconnectFromCluster();
    ASSERT_FALSE(dropped.result());
    EXPECT_FALSE(mayHaveBeenSent(dropped));
}

}  // namespace
}  // namespace brokerscope
