#include "core/requests/collections/scenario_catalog.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/nearest_name.h"
#include "core/schema/definitions/embedded_text.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

std::vector<Scenario> readScenarios() {
    std::vector<Scenario> scenarios;
    for (const std::string area : {"records", "fetching", "producers", "groups", "framing"}) {
        const std::string_view text = embeddedText("resources/scenarios/" + area + ".json").value_or("");
        for (const auto& entry : nlohmann::ordered_json::parse(text)) {
            scenarios.push_back({.name = entry.at("name").get<std::string>(),
                                 .area = area,
                                 .rule = entry.at("rule").get<std::string>(),
                                 .consequence = entry.at("consequence").get<std::string>(),
                                 .definition = entry.dump()});
        }
    }
    return scenarios;
}

bool isScenarioNamed(const Scenario& scenario, const std::string& name) {
    return equalIgnoringCase(name, scenario.name) || equalIgnoringCase(name, scenario.area);
}

std::unexpected<Error> unknownScenario(const std::string& name) {
    std::vector<std::string> known;
    for (const Scenario& scenario : allScenarios()) {
        known.insert(known.end(), {scenario.name, scenario.area});
    }
    const std::string nearest = nearestName(name, known);
    return failure(MessageId::InvalidValue,
                   {"--scenarios", name, "a scenario or an area" + (nearest.empty() ? "" : "; nearest: " + nearest)});
}

}  // namespace

const std::vector<Scenario>& allScenarios() {
    static const std::vector<Scenario> kAll = readScenarios();
    return kAll;
}

Result<std::vector<const Scenario*>> selectScenarios(const std::vector<std::string>& names) {
    for (const std::string& name : names) {
        if (std::ranges::none_of(allScenarios(),
                                 [&](const Scenario& scenario) { return isScenarioNamed(scenario, name); })) {
            return unknownScenario(name);
        }
    }
    std::vector<const Scenario*> selected;
    for (const Scenario& scenario : allScenarios()) {
        if (names.empty() ||
            std::ranges::any_of(names, [&](const std::string& name) { return isScenarioNamed(scenario, name); })) {
            selected.push_back(&scenario);
        }
    }
    return selected;
}

}  // namespace brokerscope
