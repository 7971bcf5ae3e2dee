#include "ui/pages/topics/state/group_field_text.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

StateFieldText wordingOfGroupField(const char* json) {
    return groupFieldText({{"members", "a"}, json, {}},
                          [](const Uuid&) { return std::optional<std::string>("orders"); });
}

TEST(GroupFieldText, AMemberStartsWithItsPartitions) {
    const StateFieldText text = wordingOfGroupField(
        R"({"instanceId":null,"clientHost":"/h","sessionTimeoutMs":9,"assignedPartitions":{"orders":[0,1,2]}})");
    EXPECT_EQ(text.summary.toStdString(), "has orders [0–2], on /h");
    EXPECT_TRUE(text.details.contains(u"sessionTimeoutMs 9"));
}

TEST(GroupFieldText, TopicsHaveTheirNames) {
    const StateFieldText text = wordingOfGroupField(
        R"({"assigned":[],"pendingRevocation":[{"topicId":"AAAAAAAAAAAAAAAAAAAABw","partitions":[3]}]})");
    EXPECT_EQ(text.summary.toStdString(), "has no partitions, must revoke orders [3]");
}

TEST(GroupFieldText, OtherValuesLoseTheirPunctuation) {
    EXPECT_EQ(wordingOfGroupField(R"("Stable")").summary.toStdString(), "Stable");
    EXPECT_EQ(wordingOfGroupField("[]").summary.toStdString(), "none");
    EXPECT_EQ(wordingOfGroupField(R"({"topics":["a"],"version":1})").summary.toStdString(), "topics a, version 1");
}

}  // namespace
}  // namespace brokerscope
