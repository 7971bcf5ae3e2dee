#include "core/net/fetch/read_epochs.h"

#include "tests/unit/core/net/fetch/scripted_fetch.h"

namespace brokerscope {
namespace {

// Offsets 0 to 9 of epoch 1, 10 to 19 of epoch 3.
ReadEpochs twoEpochs() {
    constexpr std::size_t kEpochByte = 15;
    ReadEpochs epochs;
    epochs.begin(5);
    for (const auto& [first, epoch] : {std::pair<int, std::uint8_t>{0, 1}, {10, 3}}) {
        ByteBuffer batch = testing::emptyBatch(first, first + 9);
        batch[kEpochByte] = epoch;
        epochs.add(batch);
    }
    return epochs;
}

TEST(ReadEpochs, TheLeadersEpochCountsUntilABatchWasRead) {
    ReadEpochs epochs;
    epochs.begin(5);
    EXPECT_EQ(epochs.last(), 5);
    EXPECT_EQ(epochs.reconcile({0, 5, 7}, 9), 7);
    EXPECT_EQ(twoEpochs().last(), 3);
}

TEST(ReadEpochs, ALogIsCommonUpToTheEndOfTheEpoch) {
    EXPECT_EQ(twoEpochs().reconcile({0, 3, 25}, 20), 20);
    EXPECT_EQ(twoEpochs().reconcile({0, 3, 15}, 20), 15);
    EXPECT_EQ(twoEpochs().reconcile({0, -1, -1}, 20), 20);
}

TEST(ReadEpochs, AnEpochThatTheLeaderNeverHadDivergesAtItsStart) {
    ReadEpochs epochs = twoEpochs();
    EXPECT_EQ(epochs.reconcile({0, 1, 15}, 20), 10);
    EXPECT_EQ(epochs.last(), 1);
}

}  // namespace
}  // namespace brokerscope
