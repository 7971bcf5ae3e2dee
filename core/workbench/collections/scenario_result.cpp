#include "core/workbench/collections/scenario_result.h"

#include "core/base/files/output_file.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/text/annotated_hex.h"
#include "core/text/formats/assignment_text.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// These describe the user's rights or the cluster's condition, not the rule.
constexpr auto kInconclusiveErrors = std::to_array<std::string_view>(
    {"CLUSTER_AUTHORIZATION_FAILED", "GROUP_AUTHORIZATION_FAILED", "TOPIC_AUTHORIZATION_FAILED",
     "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "POLICY_VIOLATION", "THROTTLING_QUOTA_EXCEEDED",
     "COORDINATOR_LOAD_IN_PROGRESS", "COORDINATOR_NOT_AVAILABLE", "NOT_COORDINATOR", "LEADER_NOT_AVAILABLE",
     "NOT_LEADER_OR_FOLLOWER", "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "KAFKA_STORAGE_ERROR",
     "REQUEST_TIMED_OUT"});
constexpr std::size_t kMaxReportedAssertions = 3;

ScenarioVerdict verdictOfFailure(const ScenarioStep& step, const CollectedOutcome& outcome,
                                 const SchemaRegistry& registry) {
    if (!outcome.sent || outcome.error) {
        return ScenarioVerdict::NotRun;
    }
    for (const ErrorFinding& error : outcome.sent->exchange->errors.findings) {
        // Kafka 3.9 advertises ConsumerGroupHeartbeat even while it is turned off.
        if (error.code == error_code::kUnsupportedVersion && outcome.verdict.apiKey != api_key::kApiVersions) {
            return ScenarioVerdict::Unsupported;
        }
        const ErrorCodeInfo* info = registry.errorCode(error.code);
        if (info != nullptr && std::ranges::count(kInconclusiveErrors, info->name) > 0) {
            return ScenarioVerdict::NotRun;
        }
    }
    const Exchange& exchange = *outcome.sent->exchange;
    if (step.role == ScenarioStep::Role::Optional && !failureOf(exchange) && exchange.errors.isEmpty()) {
        return ScenarioVerdict::Unsupported;
    }
    return step.role == ScenarioStep::Role::Test ? ScenarioVerdict::Differs : ScenarioVerdict::NotRun;
}

std::string withoutPathPrefix(std::string text, const ScenarioStep& step) {
    for (const std::string& prefix : {step.pathPrefix, std::string("response.")}) {
        for (std::size_t at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at)) {
            text.erase(at, prefix.size());
        }
    }
    return text;
}

bool isAboutErrorCode(const ConditionResult& assertion) {
    return assertion.path.ends_with("errorCode") || assertion.path.ends_with("ErrorCode");
}

// In the words of ConditionResult::sentence, so that the two read side by side.
std::string expectedText(const ConditionResult& assertion) {
    std::string value = assertion.expected;
    if (isAboutErrorCode(assertion)) {
        std::erase_if(value, [](char letter) { return letter == '"' || letter == '[' || letter == ']'; });
        return fmt::format("{} is {}{}", assertion.path, value.find(',') == std::string::npos ? "" : "one of ", value);
    }
    if (assertion.op == "count ==") {
        return fmt::format("the count of {} is {}", assertion.path, value);
    }
    return assertion.op == "==" ? fmt::format("{} is {}", assertion.path, value) : assertion.condition();
}

void describeAssertions(const ScenarioStep& step, const RequestVerdict& verdict, ScenarioResult& result) {
    std::vector<std::string> expected;
    std::vector<std::string> actual;
    for (const ConditionResult& assertion : verdict.expectations) {
        if (assertion.ok) {
            continue;
        }
        if (expected.empty()) {
            result.field = assertion.path.starts_with("records") ? step.pathPrefix + "records" : assertion.path;
        }
        expected.push_back(expectedText(assertion));
        actual.push_back(assertion.sentence == kNoSuchValue ? assertion.path + " is missing" : assertion.sentence);
        // Beside a wrong error code, the other fields mean nothing.
        if (expected.size() == kMaxReportedAssertions || isAboutErrorCode(assertion)) {
            break;
        }
    }
    result.expected = withoutPathPrefix(fmt::format("{}", fmt::join(expected, "; ")), step);
    result.actual = withoutPathPrefix(fmt::format("{}", fmt::join(actual, "; ")), step);
}

void describeFailure(const ScenarioStep& step, const CollectedOutcome& outcome, ScenarioResult& result) {
    describeAssertions(step, outcome.verdict, result);
    std::vector<std::string> problems = outcome.verdict.problems;
    for (const FileRemark& diagnostic : outcome.verdict.remarks) {
        if (diagnostic.isError()) {
            problems.push_back(diagnostic.diagnostic.text());
        }
    }
    if (!result.actual.empty()) {
        // The assertions already say what a retry waited for.
        std::erase_if(problems, [](const std::string& problem) { return problem.starts_with("after "); });
        problems.insert(problems.begin(), result.actual);
    }
    const auto failure = outcome.sent ? failureOf(*outcome.sent->exchange) : std::nullopt;
    result.actual =
        failure ? failure->error.text() : withoutPathPrefix(fmt::format("{}", fmt::join(problems, "; ")), step);
    if (result.verdict != ScenarioVerdict::Differs) {
        result.expected = result.scenario->rule;
        result.actual = fmt::format("{}: {}", result.request, result.actual);
    } else if (result.expected.empty()) {
        result.expected = "a well-formed response, in order";
    }
}

std::string scenarioReport(const ScenarioResult& result, const SchemaRegistry& registry) {
    std::string text = fmt::format(
        "{}: {}\n{}\n\nTo repeat it, run this in the folder: bscope --bootstrap HOST:PORT --yes run .\n",
        result.scenario->name, scenarioVerdictLabel(result.verdict), fmt::join(scenarioDetails(result), "\n"));
    const auto appendBytes = [&](std::string_view title, const std::shared_ptr<const ValueTree>& tree) {
        if (tree == nullptr) {
            return;
        }
        text += fmt::format("\n{}\n", title);
        writeAnnotatedHex(NodeRef::root(tree), {.readable = {&registry}},
                          [&](std::string_view line) { text += fmt::format("{}\n", line); });
    };
    if (result.evidence) {
        appendBytes("Request", result.evidence->request);
        appendBytes("Response", result.evidence->response);
    }
    return text;
}

}  // namespace

std::string_view scenarioVerdictLabel(ScenarioVerdict verdict) {
    constexpr std::array kLabels{"same", "differs", "unsupported", "not run"};
    return kLabels[static_cast<std::size_t>(verdict)];
}

ScenarioResult judgeScenario(const Scenario& scenario, const ScenarioChain& written,
                             std::span<const CollectedOutcome> outcomes, const SchemaRegistry& registry) {
    ScenarioResult result{
        .scenario = &scenario, .verdict = ScenarioVerdict::Same, .expected = scenario.rule, .actual = scenario.rule};
    result.collection.name = scenario.name;
    result.cleanupProblem = written.missingForCleanup;
    for (const CollectedOutcome& outcome : outcomes) {
        result.collection.files.emplace_back(outcome.file().path, outcome.file().content.text());
        result.durationMs += outcome.durationMs;
        const ScenarioStep& step = written.steps[outcome.request];
        const std::string request = fmt::format("{} ({})", step.request, outcome.verdict.name);
        if (outcome.sent) {
            result.exchanges.emplace_back(request, *outcome.sent);
        }
        if (!step.removes.empty() && outcome.verdict.outcome == RequestVerdict::Outcome::Failed) {
            ScenarioResult cleanup{.scenario = &scenario, .request = step.request};
            describeFailure(step, outcome, cleanup);
            result.cleanupProblem = cleanup.actual;
        }
        if (step.role == ScenarioStep::Role::Cleanup || outcome.verdict.isUnneeded ||
            result.verdict != ScenarioVerdict::Same) {
            continue;
        }
        result.request = request;
        result.evidence = outcome.sent;
        if (isFailure(outcome.verdict.outcome)) {
            result.verdict = verdictOfFailure(step, outcome, registry);
            describeFailure(step, outcome, result);
        }
    }
    return result;
}

std::string scenarioSummary(std::span<const ScenarioResult> results) {
    const auto count = [&](ScenarioVerdict verdict) {
        return std::ranges::count(results, verdict, &ScenarioResult::verdict);
    };
    return fmt::format("{} same, {} different, {} unsupported, {} not run", count(ScenarioVerdict::Same),
                       count(ScenarioVerdict::Differs), count(ScenarioVerdict::Unsupported),
                       count(ScenarioVerdict::NotRun));
}

std::string leftoversText(const ScenarioResult& result) {
    const std::string reason = result.cleanupProblem.empty() ? "" : " (" + escapedName(result.cleanupProblem) + ')';
    return fmt::format("{}{}", fmt::join(result.leftovers, ", "), reason);
}

std::vector<std::string> scenarioDetails(const ScenarioResult& result) {
    std::vector<std::string> lines{"Rule: " + result.scenario->rule};
    if (result.verdict == ScenarioVerdict::Differs) {
        lines.insert(lines.end(),
                     {"Request: " + result.request, "Kafka: " + escapedName(result.expected),
                      "This broker: " + escapedName(result.actual), "Consequence: " + result.scenario->consequence});
    } else if (result.verdict != ScenarioVerdict::Same) {
        lines.push_back("Reason: " + escapedName(result.actual));
    }
    if (!result.leftovers.empty()) {
        lines.push_back("Not removed: " + leftoversText(result));
    }
    return lines;
}

Result<std::string> saveScenario(const ScenarioResult& result, const std::string& parent,
                                 const SchemaRegistry& registry) {
    const std::string folder = parent + '/' + result.collection.name;
    return writeTemplate(result.collection, parent)
        .and_then([&](const std::string&) {
            return saveFile(folder + "/report.txt", asBytes(scenarioReport(result, registry)));
        })
        .transform([&] { return std::string(folder); });
}

}  // namespace brokerscope
