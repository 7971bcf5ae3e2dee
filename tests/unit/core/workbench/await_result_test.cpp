#include "core/workbench/await_result.h"

#include <QPromise>

#include <gtest/gtest.h>
#include <thread>

namespace brokerscope {
namespace {

class AwaitResult : public ::testing::Test {
protected:
    AwaitResult() { m_promise.start(); }

    QFuture<Result<int>> future() { return m_promise.future(); }
    void finishWith(int value) {
        m_promise.addResult(Result<int>(value));
        m_promise.finish();
    }

private:
    QPromise<Result<int>> m_promise;
};

TEST_F(AwaitResult, GetsTheResultOfAnotherThreadAndLeavesItInTheFuture) {
    QSemaphore isWaiting;
    std::thread worker([&] {
        isWaiting.acquire();
        finishWith(7);
    });
    const Cancellation never([&isWaiting] {
        isWaiting.release();
        return false;
    });
    EXPECT_EQ(awaitResult(future(), never).value_or(0), 7);
    worker.join();
    EXPECT_EQ(future().result().value_or(0), 7);
}

TEST_F(AwaitResult, ACancellationDuringTheWaitCancelsTheFuture) {
    int checks = 0;
    const Cancellation atTheSecondCheck([&checks] { return ++checks > 1; });
    EXPECT_EQ(awaitResult(future(), atTheSecondCheck).error().id, MessageId::Cancelled);
    EXPECT_TRUE(future().isCanceled());
}

TEST_F(AwaitResult, AResultWithinTheGracePeriodCounts) {
    std::thread worker;
    const Cancellation atOnce([&] {
        worker = std::thread([this] { finishWith(7); });
        return true;
    });
    EXPECT_EQ(awaitResult(future(), atOnce, std::chrono::hours(1)).value_or(0), 7);
    worker.join();
}

}  // namespace
}  // namespace brokerscope
