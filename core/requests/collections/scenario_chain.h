#pragma once

#include "core/requests/collections/collection.h"
#include "core/requests/collections/scenario_catalog.h"
#include "core/requests/files/request_plan.h"

#include <functional>

namespace brokerscope {

// What a scenario may use on a cluster.
struct ScenarioTarget {
    PlanContext context;
    std::function<VersionRange(int apiKey)> versions;        // that both sides know
    std::function<int(std::string_view name)> featureLevel;  // finalized; 0: none
};

// What one request means for its scenario.
struct ScenarioStep {
    enum class Role : std::uint8_t {
        Setup,     // if it fails, nothing is known about the rule
        Optional,  // if it fails, the broker lacks a feature that clients can do without
        Test,
        Cleanup
    };

    Role role = Role::Test;
    std::string request;     // "Produce v13"
    std::string pathPrefix;  // of most of its assertions; reports leave it out
    // "topic NAME" or "group NAME", with the variable runId in the name; empty: none.
    std::string creates;
    std::string removes;
};

// A scenario as ordinary request files, written for the versions of one cluster.
struct ScenarioChain {
    CollectedChain chain;
    std::vector<ScenarioStep> steps;  // one per request
    std::string missingForCleanup;    // "DeleteTopics is not supported"; empty: nothing
};

// The error names the API, version or feature that the target lacks. A cleanup request that it lacks is left out.
// resources/scenarios/README.md describes the definitions. Any thread.
std::expected<ScenarioChain, std::string> scenarioChain(const Scenario& scenario, const ScenarioTarget& target);

// Of its topic and group, with the variable runId.
std::string ownNameOf(const Scenario& scenario);

}  // namespace brokerscope
