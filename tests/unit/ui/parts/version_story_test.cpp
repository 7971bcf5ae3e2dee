#include "ui/parts/version_story.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

constexpr int kMetadataKey = 3;

std::string line(int version) {
    return versionStory(SchemaRegistry::embedded(), kMetadataKey, version).line.toStdString();
}

TEST(VersionStory, saysWhatTheLayoutGainedAndLost) {
    EXPECT_THAT(line(9), HasSubstr("request: becomes flexible"));
    EXPECT_THAT(line(13), HasSubstr("request: same layout as v12"));
    EXPECT_THAT(line(13), HasSubstr("response: errorCode added"));
    EXPECT_THAT(line(11), HasSubstr("includeClusterAuthorizedOperations removed"));
}

// Notes of both sides are told once, and a note about the same bytes is enough.
TEST(VersionStory, saysNothingTwice) {
    const std::string produce = versionStory(SchemaRegistry::embedded(), 0, 13).line.toStdString();
    const std::string said = "Topics are identified by ID instead of name";
    ASSERT_THAT(produce, HasSubstr(said));
    EXPECT_EQ(produce.find(said), produce.rfind(said));
    EXPECT_THAT(versionStory(SchemaRegistry::embedded(), 0, 4).line.toStdString(),
                ::testing::AllOf(HasSubstr("Same bytes as v3"), ::testing::Not(HasSubstr("same layout as"))));
}

TEST(VersionStory, theFirstVersionHasNothingBeforeIt) {
    EXPECT_THAT(line(0), StartsWith("v0 · earliest known version"));
}

TEST(VersionStory, detailsListEveryChangeOfBothSides) {
    const std::string details = versionStory(SchemaRegistry::embedded(), kMetadataKey, 10).details.toStdString();
    EXPECT_THAT(details, HasSubstr("request  topics[].topicId added"));
    EXPECT_THAT(details, HasSubstr("response  topics[].topicId added"));
}

TEST(VersionStory, isEmptyForAnApiThatNobodyKnows) {
    EXPECT_TRUE(versionStory(SchemaRegistry::embedded(), 4711, 1).line.isEmpty());
}

}  // namespace
}  // namespace brokerscope
