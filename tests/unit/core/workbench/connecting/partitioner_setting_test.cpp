#include "core/workbench/connecting/partitioner_setting.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

std::optional<Partitioner> partitionerOfFile(std::string_view text) {
    return partitionerSetting(ClientConfig::parse(text, "client.conf").value()).known;
}

TEST(PartitionerSetting, AFileHasTheDefaultOfTheClientThatItIsFor) {
    EXPECT_EQ(partitionerOfFile("metadata.broker.list=k:1"), Partitioner::Librdkafka);
    EXPECT_EQ(partitionerOfFile("bootstrap.servers=k:1\nssl.ca.location=ca.pem"), Partitioner::Librdkafka);
    EXPECT_EQ(partitionerOfFile("bootstrap.servers=k:1"), Partitioner::Java);
    EXPECT_EQ(partitionerOfFile("metadata.broker.list=k:1\npartitioner=murmur2_random"), Partitioner::Java);
}

TEST(PartitionerSetting, AFileForAnyClientChangesNothing) {
    ClientConfig config = ClientConfig::parse("metadata.broker.list=k:1", "kcat.conf").value();
    config.merge(ClientConfig::parse("client.id=x", "id.properties").value());
    EXPECT_EQ(partitionerSetting(config).known, Partitioner::Librdkafka);
}

}  // namespace
}  // namespace brokerscope
