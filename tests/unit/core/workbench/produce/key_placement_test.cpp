#include "core/workbench/produce/key_placement.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(KeyPlacement, NamesThePartitionerUntilASecondOneWrites) {
    KeyPlacement placement(12);
    const auto write = [&placement](Partitioner partitioner) {
        for (int number = 0; number < 20; ++number) {
            const std::string key = std::to_string(number);
            placement.add(asBytes(key), keyPartition(partitioner, asBytes(key), 12).value_or(-1));
        }
    };
    EXPECT_EQ(placement.text(), "");
    write(Partitioner::Sarama);
    write(Partitioner::Sarama);
    EXPECT_EQ(placement.text(), "The keys fit the partitioner of sarama (20 checked).");
    write(Partitioner::Java);
    EXPECT_TRUE(placement.hasSplitKeys());
    EXPECT_THAT(placement.text(), ::testing::HasSubstr("No default partitioner fits"));
}

}  // namespace
}  // namespace brokerscope
