#include "app/cli/groups/group_simulation.h"

#include "app/cli/captures/file_problems.h"
#include "app/cli/groups/group_overview.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/not_found.h"
#include "core/base/strings/parse_integer.h"
#include "core/groups/assignors/assignment_explanation.h"
#include "core/groups/assignors/assignment_prediction.h"
#include "core/investigation/investigation.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_event_text.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

Result<AssignmentChange> changeOfArguments(const SimulationArguments& arguments) {
    AssignmentChange change{.members = arguments.members, .newMembers = arguments.newMembers};
    for (const AssignorInfo& info : kAssignors) {
        if (info.name == arguments.assignor) {
            change.assignor = info.assignor;
        }
    }
    for (const std::string& text : arguments.partitions) {
        const std::size_t equals = text.rfind('=');
        const auto count = parseInteger<std::uint32_t>(std::string_view(text).substr(equals + 1)).value_or(0);
        if (equals == 0 || equals == std::string::npos || count == 0) {
            return failure(MessageId::InvalidValue,
                           {"--partitions", text, fmt::format("TOPIC=N, with N from 1 to {}", kMaxAssignorPartitions)});
        }
        change.partitions[text.substr(0, equals)] = count;
    }
    return change;
}

struct SimulatedSource {
    SharedTimeline timeline = {};  // null: the failure was reported
    GroupLag lag = {};
    int status = kDone;
};

SimulatedSource groupOfCluster(const CommandContext& context, const std::string& group) {
    SimulatedSource source;
    if (const auto surveyed = surveyOneGroup(context, group, source.status)) {
        source.timeline = surveyed->timeline;
        source.lag = surveyed->lag;
    }
    return source;
}

SimulatedSource groupOfFiles(const CommandContext& context, const std::string& group,
                             const std::vector<std::string>& files) {
    PipeCopies copies(context);
    const auto paths = copies.replacePipes(files);
    if (!paths) {
        return {.status = context.fail(paths.error())};
    }
    SimulatedSource source;
    const SourceFiles sources = classifyFiles(*paths, context.limits);
    Investigation investigation(
        context.registry(), {.files = sources},
        {.options = investigationOptions(context, {group}), .problems = printFileProblems(context, source.status)});
    investigation.run({});
    const InvestigationSnapshot& snapshot = *investigation.finish();
    if (snapshot.timelines.empty()) {
        const std::string sentence = noGroupDataSentence(group, groupNamesInFiles(context, sources));
        return {.status = std::max(source.status, context.fail(kDataError, sentence))};
    }
    source.timeline = snapshot.timelines.back();
    if (const LagHistory lags = snapshot.lagOf(group); !lags.empty()) {
        source.lag = lags.back();
    }
    return source;
}

std::string predictionJson(const AssignmentPrediction& prediction, const std::string& explanation) {
    using OrderedJson = nlohmann::ordered_json;
    constexpr std::array kPrecisions{"exact", "counts", "estimate"};
    OrderedJson members = OrderedJson::array();
    for (const AssignmentPrediction::Member& member : prediction.members) {
        std::map<std::string, std::vector<std::int32_t>> topics;
        for (const AssignedTopic& topic : *member.partitions) {
            topics[topic.name] = topic.partitions;
        }
        members.push_back({{"memberId", member.id}, {"assignment", topics}});
    }
    const OrderedJson object{{"assignor", assignorInfo(prediction.assignor).protocolName},
                             {"members", members},
                             {"moved", prediction.moved},
                             {"paused", prediction.paused},
                             {"exact", prediction.precision == AssignmentPrediction::Precision::Exact},
                             {"precision", kPrecisions.at(static_cast<std::size_t>(prediction.precision))},
                             {"notes", prediction.notes},
                             {"explanation", explanation.empty() ? OrderedJson() : OrderedJson(explanation)}};
    return object.dump(-1, ' ', true, OrderedJson::error_handler_t::replace);
}

void printPrediction(const CommandContext& context, const AssignmentPrediction& prediction) {
    std::size_t width = std::string_view("MEMBER").size();
    for (const AssignmentPrediction::Member& member : prediction.members) {
        width = std::max(width, escapedName(member.name).size());
    }
    context.line(fmt::format("With {}:\n{:{}}  COUNT  CHANGE       PARTITIONS", assignorInfo(prediction.assignor).name,
                             "MEMBER", width));
    for (const AssignmentPrediction::Member& member : prediction.members) {
        context.line(fmt::format("{:{}}  {:5}  {:11}  {}", escapedName(member.name), width,
                                 partitionCount(*member.partitions), member.changeText(),
                                 assignmentText(member.partitions)));
    }
    if (prediction.owned > 0) {
        context.line('\n' + prediction.movesText() + ' ' + prediction.pausesText());
    }
    for (const std::string& note : prediction.notes) {
        context.line(note);
    }
}

int printSimulation(const CommandContext& context, const ObservedAssignment& observed, AssignmentChange change,
                    bool isJson) {
    if (observed.isOfBroker && change.assignor == Assignor::Range) {
        change.assignor = Assignor::BrokerRange;
    }
    const std::string explanation = observed.group.members.empty() ? "" : explainAssignment(observed).text();
    const auto prediction = predictAssignment(observed, change);
    if (!prediction) {
        const bool isPredictable = observed.isOfConsumers && (change.assignor || observed.assignor);
        return isPredictable
                   ? context.fail(prediction.error())
                   : context.fail(kDataError,
                                  explanation +
                                      (observed.isOfConsumers ? " --assignor compares it with one of Kafka's." : ""));
    }
    if (isJson) {
        context.line(predictionJson(*prediction, explanation));
        return kDone;
    }
    if (!explanation.empty()) {
        context.line(escapedName(explanation) + '\n');
    }
    printPrediction(context, *prediction);
    return kDone;
}

}  // namespace

void SimulationArguments::addOptions(CLI::App& command) {
    std::vector<std::string> names;
    std::ranges::transform(kAssignors, std::back_inserter(names),
                           [](const AssignorInfo& info) { return std::string(info.name); });
    command.add_option("--assignor", assignor, "Simulate this assignor (default: the group's, or range)")
        ->check(CLI::IsMember(names))
        ->type_name("NAME");
    command.add_option("--members", members, "Simulate this number of members")->type_name("N");
    command.add_option("--partitions", partitions, "Simulate this partition count (repeatable)")
        ->type_name("TOPIC=N")
        ->delimiter(',')
        ->allow_extra_args(false);
    command
        .add_option("--new-member", newMembers,
                    "Simulate a member with this client, member or instance ID (repeatable)")
        ->type_name("ID")
        ->allow_extra_args(false);
}

int simulateGroup(const CommandContext& context, const std::string& group, const std::vector<std::string>& files,
                  const SimulationArguments& arguments, bool isJson) {
    auto change = changeOfArguments(arguments);
    if (!change) {
        return context.fail(change.error());
    }
    if (group.empty()) {
        if (!files.empty() || change->partitions.empty() || (!change->members && change->newMembers.empty())) {
            return context.fail(kUsageError,
                                "groups simulate takes a GROUP, or else --members and --partitions without --file");
        }
        change->assignor = change->assignor.value_or(Assignor::Range);
        return printSimulation(context, {}, *change, isJson);
    }
    const SimulatedSource source = files.empty() ? groupOfCluster(context, group) : groupOfFiles(context, group, files);
    if (source.timeline == nullptr) {
        return source.status;
    }
    const auto observed =
        observedAssignment(*source.timeline, settledMoment(*source.timeline, source.timeline->lastMs), source.lag);
    if (!observed) {
        return context.fail(kDataError,
                            fmt::format("group {}: {}. Without GROUP, --members and --partitions describe one",
                                        escapedName(group), observed.error().text()));
    }
    if (observed->timeMs < source.timeline->lastMs) {
        context.remark("bscope: starting from the group's last stable state " + eventTime(observed->timeMs));
    }
    for (const auto& [topic, count] : change->partitions) {
        if (!std::ranges::binary_search(observed->group.topics, topic)) {
            context.remark("bscope: the group does not read " + escapedName(topic) +
                           "; all members are assumed to subscribe to it");
        }
    }
    return std::max(source.status, printSimulation(context, *observed, *change, isJson));
}

}  // namespace brokerscope
