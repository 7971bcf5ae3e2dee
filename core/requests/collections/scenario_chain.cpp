#include "core/requests/collections/scenario_chain.h"

#include "core/requests/files/variable_text.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/schema/message_name.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr int kScenarioTimes = 5;

using StepJson = nlohmann::ordered_json;
using StepRole = ScenarioStep::Role;

constexpr const char* kBaseStep = "every-step";
constexpr std::array kStepHeaderKeys{"name",   "api",        "version", "raw",  "client-id",
                                     "target", "connection", "pieces",  "when", "background",
                                     "await",  "retry",      "expect",  "set",  "cleanup"};

const StepJson& stepDefinitions() {
    static const StepJson kDefinitions = StepJson::parse(embeddedText("resources/scenarios/steps.json").value_or(""));
    return kDefinitions;
}

// The definition `name`, with the keys of `use` in place of its defaults. Assertions, variables and bodies are joined.
StepJson withDefinition(const std::string& name, const StepJson& use) {
    StepJson step = stepDefinitions().at(name);
    if (name != kBaseStep) {
        step = withDefinition(step.value("like", kBaseStep), step);
    }
    for (const auto& [key, value] : use.items()) {
        if ((key == "expect" || key == "set") && step.contains(key)) {
            step[key].insert(step[key].end(), value.begin(), value.end());
        } else if (key == "body") {
            step[key].update(value);
        } else {
            step[key] = value;
        }
    }
    return step;
}

// Replaces each {{key}} of the step. Other variables stay, for the run.
StepJson withParameters(const StepJson& step) {
    VariableValue value;
    const VariableLookup lookUp = [&](const std::string& name) -> Result<const VariableValue*> {
        value = step.contains(name) ? VariableValue{step.at(name).dump()} : VariableValue::ofText("{{" + name + "}}");
        return &value;
    };
    return StepJson::parse(expandJson(CommentedJson::parse(step.dump()).value(), lookUp).value().text);
}

// Replaces each choice such as {"v0-3": 1, "v4+": -1} with the value for `version`, or with null.
void selectVersion(StepJson& json, int version) {
    const auto rangeOf = [](const std::string& key) {
        return key.starts_with('v') ? VersionRange::parse(key.substr(1)) : std::nullopt;
    };
    if (json.is_object() && !json.empty() && rangeOf(json.begin().key())) {
        StepJson selected;
        for (const auto& [key, value] : json.items()) {
            if (rangeOf(key).value_or(VersionRange::none()).contains(version)) {
                selected = value;
            }
        }
        json = std::move(selected);
    } else if (json.is_structured()) {
        for (StepJson& child : json) {
            selectVersion(child, version);
        }
    }
}

void removeFieldsOfOtherVersions(StepJson& json, const StructSpec& spec, int version) {
    if (json.is_array()) {
        for (StepJson& element : json) {
            removeFieldsOfOtherVersions(element, spec, version);
        }
    }
    if (!json.is_object()) {
        return;
    }
    for (auto member = json.begin(); member != json.end();) {
        const FieldSpec* field = spec.find(member.key());
        const bool isSent = field != nullptr ? field->versions.contains(version) : member.key().starts_with('_');
        if (isSent && field != nullptr && field->structure != nullptr) {
            removeFieldsOfOtherVersions(*member, *field->structure, version);
        }
        member = isSent ? std::next(member) : json.erase(member);
    }
}

std::string requestText(StepJson step, const MessageLayout& layout) {
    const auto omitBeside = [&step](const char* key, std::initializer_list<const char*> others) {
        for (const char* other : others) {
            if (step.contains(key)) {
                step.erase(other);
            }
        }
    };
    step["version"] = std::to_string(layout.version);
    omitBeside("raw", {"api", "version", "body"});
    omitBeside("background", {"retry", "expect", "set"});
    omitBeside("await", {"target", "retry", "body"});
    std::string text;
    for (const char* key : kStepHeaderKeys) {
        for (const StepJson& line : step.value(key, StepJson())) {
            if (!line.is_null()) {
                text += fmt::format("{}: {}\n", key, line.get<std::string>());
            }
        }
    }
    if (step.contains("body")) {
        removeFieldsOfOtherVersions(step["body"], layout.spec->root, layout.version);
        text += fmt::format("\n{}\n", step["body"].dump(2));
    }
    return text;
}

class ScenarioWriter {
public:
    ScenarioWriter(const Scenario& scenario, const ScenarioTarget& target) : m_scenario(scenario), m_target(target) {}

    std::expected<ScenarioChain, std::string> write() {
        const StepJson definition = StepJson::parse(m_scenario.definition);
        addAll(definition.value("given", StepJson()), StepRole::Setup);
        addAll(definition.at("test"), StepRole::Test);
        const StepJson features = definition.value("features", StepJson());
        for (const auto& [feature, level] : features.items()) {
            if (m_missing.empty() && m_target.featureLevel(feature) < level.get<int>()) {
                m_missing = fmt::format("{}={} is not enabled", feature, level.get<int>());
            }
        }
        if (!m_missing.empty()) {
            return std::unexpected(m_missing);
        }
        addAll(StepJson(m_cleanup), StepRole::Cleanup);
        m_written.missingForCleanup = m_missing;
        return std::move(m_written);
    }

private:
    void addAll(const StepJson& uses, StepRole role) {
        for (const StepJson& use : uses) {
            add(use, role);
        }
    }

    void add(const StepJson& use, StepRole role) {
        StepJson step = withDefinition(use.at("do").get<std::string>(), use);
        step["own"] = ownNameOf(m_scenario);
        for (int number = 1; number <= kScenarioTimes; ++number) {
            step["time" + std::to_string(number)] =
                (m_start - std::chrono::seconds(kScenarioTimes + 1 - number)).count();
        }
        if (step.contains("steps")) {
            addAll(withParameters(step).at("steps"), role);
        } else if (const auto layout = layoutOf(step)) {
            selectVersion(step, layout->version);
            step.emplace("at", "response");
            // Twice, because a parameter may use another.
            addRequest(withParameters(withParameters(step)), *layout,
                       step.contains("optional") ? StepRole::Optional : role);
        }
    }

    // Null: the target lacks it.
    std::shared_ptr<const MessageLayout> layoutOf(const StepJson& step) {
        const PlanContext& context = m_target.context;
        const auto api = step.at("api").get<std::string>();
        const int apiKey = requestNamed(*context.registry, {}, api, "api").value();
        const std::string wanted = step.value("versions", "0+");
        const VersionRange supported = m_target.versions(apiKey);
        const VersionRange usable = supported.intersect(VersionRange::parse(wanted).value_or(VersionRange::none()));
        if (!usable.isEmpty()) {
            const int version = std::clamp(step.value("preferredVersion", usable.max), usable.min, usable.max);
            if (const auto layout = context.registry->request(apiKey, version, context.choice)) {
                return *layout;
            }
        }
        if (m_missing.empty()) {
            m_missing = fmt::format("{}{} is not supported", api, supported.isEmpty() ? "" : " v" + wanted);
        }
        return nullptr;
    }

    void addRequest(StepJson step, const MessageLayout& layout, StepRole role) {
        if (role == StepRole::Cleanup) {
            step["cleanup"] = "yes";
        }
        for (const StepJson& undo : step.value("undo", StepJson())) {
            if (std::ranges::count(m_cleanup, undo) == 0) {
                m_cleanup.insert(m_cleanup.begin(), undo);
            }
        }
        const std::string file =
            fmt::format("{:02}-{}{}", m_written.steps.size() + 1, step.at("do").get<std::string>(), kRequestSuffix);
        m_written.chain.requests.push_back({file, file, RequestFile::parse(requestText(step, layout)).value()});
        const auto api = step.at("api").get<std::string>();
        m_written.steps.push_back({.role = role,
                                   .request = step.contains("raw") ? api : fmt::format("{} v{}", api, layout.version),
                                   .pathPrefix = step.at("at").get<std::string>() + '.',
                                   .creates = step.value("creates", ""),
                                   .removes = step.value("removes", "")});
    }

    const Scenario& m_scenario;
    std::chrono::milliseconds m_start =
        std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch());
    const ScenarioTarget& m_target;
    ScenarioChain m_written;
    std::vector<StepJson> m_cleanup;  // the latest first
    std::string m_missing;            // the first thing that the target lacks
};

}  // namespace

std::expected<ScenarioChain, std::string> scenarioChain(const Scenario& scenario, const ScenarioTarget& target) {
    return ScenarioWriter(scenario, target).write();
}

std::string ownNameOf(const Scenario& scenario) {
    return "brokerscope-" + scenario.name + "-{{runId}}";
}

}  // namespace brokerscope
