#include "core/requests/collections/scenario_chain.h"

#include "core/requests/collections/chain_run.h"
#include "core/schema/release_history.h"
#include "tests/support/kafka_releases.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

ScenarioTarget targetOfRelease(const std::string& release) {
    ScenarioTarget target;
    target.context.registry = &SchemaRegistry::embedded();
    target.versions = [release](int apiKey) { return versionsInRelease(apiKey, release).versions; };
    target.featureLevel = [](std::string_view) { return 2; };
    return target;
}

std::string diagnosticsOfChain(const CollectedChain& chain, const PlanContext& context) {
    VariableScope variables;
    variables.set(VariableLayer::BuiltIn, "runId", VariableValue::ofText("0"));
    std::string all;
    for (const RequestPlan& plan : planChain(chain, variables, context)) {
        for (const Diagnostic& diagnostic : plan.remarks) {
            all += plan.name + ": " + diagnostic.text() + '\n';
        }
    }
    return all;
}

TEST(ScenarioChain, EveryScenarioIsAValidCollectionForOldAndNewReleases) {
    for (const std::string release : {"0.11.0.0", testing::newestRelease()}) {
        const ScenarioTarget target = targetOfRelease(release);
        std::size_t supported = 0;
        for (const Scenario& scenario : allScenarios()) {
            if (const auto written = scenarioChain(scenario, target)) {
                ++supported;
                EXPECT_EQ(diagnosticsOfChain(written->chain, target.context), "") << release << ' ' << scenario.name;
            }
        }
        EXPECT_GE(supported, release == testing::newestRelease() ? allScenarios().size() : 40U);
    }
}

TEST(ScenarioChain, NamesWhatTheTargetLacks) {
    const auto missing = [](const std::string& name, const ScenarioTarget& target) {
        const auto written = scenarioChain(*selectScenarios({name}).value().front(), target);
        return written ? std::string() : written.error();
    };
    EXPECT_EQ(missing("zstd", targetOfRelease("0.11.0.0")), "Produce v7+ is not supported");
    ScenarioTarget upgraded = targetOfRelease(testing::newestRelease());
    upgraded.featureLevel = [](std::string_view) { return 0; };
    EXPECT_EQ(missing("transaction-version-2", upgraded), "transaction.version=2 is not enabled");
}

TEST(ScenarioChain, BackgroundRequestsMustBeAwaited) {
    const auto diagnostics = [](std::initializer_list<const char*> texts) {
        CollectedChain chain;
        for (const char* text : texts) {
            chain.requests.push_back({"a", "a", RequestFile::parse(text).value()});
        }
        return diagnosticsOfChain(chain, targetOfRelease({}).context);
    };
    EXPECT_EQ(diagnostics({"api: Fetch\nbackground: a", "api: Fetch\nawait: a"}), "");
    EXPECT_THAT(diagnostics({"api: Fetch\nbackground: a"}), ::testing::HasSubstr("no later request"));
    EXPECT_THAT(diagnostics({"api: Fetch\nbackground: a", "api: Produce\nawait: a"}),
                ::testing::HasSubstr("no earlier Produce"));
    EXPECT_THAT(diagnostics({"api: Fetch\nbackground: a\nexpect: latency < 1s"}),
                ::testing::HasSubstr("cannot be combined"));
}

}  // namespace
}  // namespace brokerscope
