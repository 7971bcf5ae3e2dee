#include "core/schema/release_history.h"

#include "core/schema/definitions/api_keys.h"
#include "core/schema/schema_registry.h"
#include "tests/support/kafka_releases.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

// Two imports that share nothing: one reads the definitions, the other asks the classes.
TEST(ReleaseHistory, AgreesWithTheDefinitionsOfTheReleasesThatAreLoaded) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    EXPECT_EQ(kafkaReleases().back(), registry.releases().front()) << "scripts/import_release_history is behind";
    for (const std::string& release : registry.releases()) {
        for (const ApiInfo& api : registry.apis({release})) {
            const VersionsInRelease has = versionsInRelease(api.key, release);
            EXPECT_EQ(has.versions.toString(), api.request.toString()) << release << ' ' << api.name;
            EXPECT_EQ(has.isLatestUnstable, api.unstable) << release << ' ' << api.name;
        }
    }
}

TEST(ReleaseHistory, AVersionIsThereFromOneReleaseToAnother) {
    // KIP-98 brought record batches, KIP-896 removed what came before them.
    EXPECT_THAT(releasesOfVersion(api_key::kProduce, 3).stable,
                ElementsAre(ReleaseRun{"0.11.0.0", testing::newestRelease()}));
    EXPECT_THAT(releasesOfVersion(api_key::kProduce, 2).stable, ElementsAre(ReleaseRun{"0.10.0.0", "3.9.2"}));
    EXPECT_THAT(releasesOfVersion(api_key::kProduce, 3).unstable, IsEmpty());
}

TEST(ReleaseHistory, AVersionMayComeBack) {
    EXPECT_THAT(releasesOfVersion(api_key::kJoinGroup, 0).stable,
                ElementsAre(ReleaseRun{"0.10.0.0", "3.9.2"}, ReleaseRun{"4.0.1", testing::newestRelease()}));
}

TEST(ReleaseHistory, WhereAVersionWasUnstableIsToldApart) {
    const ReleasesOfVersion releases = releasesOfVersion(api_key::kConsumerGroupHeartbeat, 0);
    EXPECT_THAT(releases.unstable, ElementsAre(ReleaseRun{"3.5.0", "3.6.2"}));
    EXPECT_THAT(releases.stable, ElementsAre(ReleaseRun{"3.7.0", testing::newestRelease()}));
}

TEST(ReleaseHistory, WhatIsUnknownIsInNoRelease) {
    EXPECT_THAT(releasesOfVersion(4711, 0).stable, IsEmpty());
    EXPECT_THAT(releasesOfVersion(api_key::kProduce, 99).stable, IsEmpty());
    EXPECT_TRUE(versionsInRelease(api_key::kProduce, "0.8.2.2").versions.isEmpty());
}

}  // namespace
}  // namespace brokerscope
