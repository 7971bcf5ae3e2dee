#include "app/cli/groups/group_reset.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/group_names.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/support/exit_status.h"
#include "app/cli/support/input_text.h"
#include "app/cli/support/not_found.h"
#include "app/cli/support/option_words.h"
#include "app/cli/support/waiting_line.h"
#include "app/cli/topics/fetch_from.h"
#include "app/cli/topics/topic_lookup.h"
#include "core/base/strings/utc_time.h"
#include "core/schema/definitions/error_codes.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_object.h"
#include "core/workbench/groups/group_survey.h"
#include "core/workbench/groups/offset_reset.h"

#include <QDateTime>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace brokerscope {

namespace {

Result<OffsetReset> parseReset(const std::string& group, const ResetArguments& arguments) {
    OffsetReset reset{group};
    for (const std::string& topic : arguments.topics) {
        FetchOptions named;
        if (const auto read = readFetchTopic(topic, named); !read) {
            return ofOption("--topic", read.error());
        }
        reset.partitions.emplace(named.topic, named.partition.value_or(-1));
    }
    if (!arguments.fromGroup.empty() || !arguments.fromFile.empty()) {
        reset.target = arguments.fromFile.empty() ? ResetTarget::Group : ResetTarget::File;
        reset.otherGroup = arguments.fromGroup;
        return reset;
    }
    const std::string& to = arguments.to;
    if (const auto checked = checkTimeUnit(to.empty() ? "--as-of" : "--to", to + arguments.asOf); !checked) {
        return std::unexpected(checked.error());
    }
    const bool isShift = to.starts_with('+') || to.starts_with('-');
    FetchOptions position;
    const bool isRead = readFetchFrom(to.empty() ? arguments.asOf : to.substr(isShift ? 1 : 0), position).has_value();
    reset.value = to.starts_with('-') ? -position.value : position.value;
    if (isRead && !to.empty() && !isShift &&
        (position.from == FetchFrom::Beginning || position.from == FetchFrom::End)) {
        reset.target = position.from == FetchFrom::End ? ResetTarget::Latest : ResetTarget::Earliest;
    } else if (isRead && position.from == FetchFrom::Timestamp && !isShift) {
        reset.target = to.empty() ? ResetTarget::AsOf : ResetTarget::Time;
    } else if (isRead && position.from == FetchFrom::Offset && !to.empty()) {
        reset.target = isShift ? ResetTarget::Shift : ResetTarget::Offset;
    } else {
        return failure(MessageId::InvalidValue,
                       {to.empty() ? "--as-of" : "--to", to + arguments.asOf,
                        fmt::format("{}@ followed by epoch milliseconds or a time such as 2026-11-30T12:00:00Z",
                                    to.empty() ? "" : "earliest, latest, an offset, +N, -N, or ")});
    }
    return reset;
}

// Returns the exit status.
int readOffsetFile(const CommandContext& context, const std::string& path, OffsetReset& reset) {
    const auto bytes = readInput(path, context.streams.in, {"size of a file of offsets", kMaxOffsetFileBytes});
    if (!bytes && bytes.error().id == MessageId::LimitExceeded) {
        return context.fail(kUsageError,
                            escapedName(fmt::format("{} is larger than {} bytes, the limit for a file of offsets", path,
                                                    kMaxOffsetFileBytes)));
    }
    if (!bytes) {
        return context.fail(bytes.error());
    }
    auto offsets = parseOffsetFile(*bytes, reset.group);
    if (!offsets) {
        return context.fail(kDataError,
                            escapedName(fmt::format("{}: {}. Nothing was reset", path, offsets.error().text())));
    }
    if (!offsets->notice.empty()) {
        context.remark(escapedName(fmt::format("bscope: {}: {}", path, offsets->notice)));
    }
    reset.fileOffsets = std::move(offsets->offsets);
    return kDone;
}

// The sentence about a topic or group that the reset needs and the cluster does not have. Empty: there is none.
std::string missingName(const CommandContext& context, LiveCluster& cluster, const OffsetReset& reset) {
    const auto snapshot = cluster.view().snapshot;
    for (const auto& [topic, partition] : reset.partitions) {
        if (snapshot != nullptr && snapshot->topic(topic) == nullptr) {
            return missingTopicSentence(snapshot.get(), topic);
        }
    }
    // A reset of named topics creates its group.
    const bool needsOwnGroup = reset.partitions.empty() && !reset.isCopy() && reset.target != ResetTarget::AsOf;
    const std::string& needed = needsOwnGroup ? reset.group : reset.otherGroup;
    if (needed.empty()) {
        return "";
    }
    // A group that is not listed may be denied, or its coordinator may be loading: the plan's error says so.
    GroupSurveyOptions survey;
    survey.groups = {needed};
    const GroupSurveyResult found = surveyGroups(cluster.workbench(), context.registry(), survey);
    if (found.groups.empty() || found.groups.front().errorCode != error_code::kGroupIdNotFound) {
        return "";
    }
    return notFoundSentence("Group", needed, knownGroupNames(cluster));
}

bool hasTime(const OffsetReset& reset) {
    return reset.target == ResetTarget::Time || reset.target == ResetTarget::AsOf;
}

// A time without a zone is read as UTC, which the local time makes plain.
std::string timeAsRead(const OffsetReset& reset) {
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(reset.value);
    std::string text = fmt::format("{} is read as {} (UTC", reset.target == ResetTarget::AsOf ? "--as-of" : "--to",
                                   utcTime(reset.value));
    if (local.offsetFromUtc() != 0) {
        text += "; local time " + local.toOffsetFromUtc(local.offsetFromUtc()).toString(Qt::ISODate).toStdString();
    }
    return text + ')';
}

std::string changeLine(const OffsetChange& change, const OffsetReset& reset, bool isJson) {
    const auto text = [isJson](std::int64_t offset) {
        return offset >= 0 ? std::to_string(offset) : isJson ? "null" : "none";
    };
    if (!isJson) {
        return fmt::format("{}-{}  {} -> {}{}", escapedName(change.topic), change.partition, text(change.from.offset),
                           change.isImpossible ? "?" : text(change.to.offset),
                           change.note.empty() ? "" : "  (" + change.note + ')');
    }
    std::string json;
    {
        JsonObject line(json);
        line.add("topic", change.topic);
        line.addJson("partition", text(change.partition));
        line.addJson("from", text(change.from.offset));
        line.addJson("to", text(change.to.offset));
        if (hasTime(reset)) {
            line.add("time", utcTime(reset.value));
        }
        if (!change.note.empty()) {
            line.add(change.isImpossible ? "error" : "note", change.note);
        }
    }
    return json;
}

// Empty: no partition had another offset.
std::string undoHint(const ResetPlan& plan, const ResetOutcome& outcome) {
    const auto restorable = std::ranges::find_if(
        plan.changes, [](const OffsetChange& change) { return change.from.offset >= 0 && change.from != change.to; });
    const bool isSame = std::ranges::all_of(plan.changes, [](const OffsetChange& one) { return one.from == one.to; });
    const auto outside = std::ranges::find_if(plan.changes, &OffsetChange::wasOutsideLog);
    if (outside != plan.changes.end()) {
        return fmt::format("A reset cannot undo this: the old offset of {}-{}, {}, is outside its log", outside->topic,
                           outside->partition, outside->from.offset);
    }
    if (outcome.undoTimeMs && !isSame) {
        return fmt::format("Until __consumer_offsets is compacted, undo it with --as-of @{}",
                           utcTime(*outcome.undoTimeMs));
    }
    if (restorable == plan.changes.end()) {
        return {};
    }
    return fmt::format("The plan has the old offsets; undo each as with --topic {}:{} --to {}", restorable->topic,
                       restorable->partition, restorable->from.offset);
}

int reportReset(const CommandContext& context, const ResetPlan& plan, const ResetOutcome& outcome, bool isInterrupted) {
    std::string text = (isInterrupted ? "interrupted: " : "") + outcome.summary();
    if (outcome.error && outcome.error->id != MessageId::Cancelled) {
        text += ": " + errorLine(*outcome.error);
    } else if (!outcome.error && plan.isNewGroup) {
        text += "; group created";
    }
    if (const std::string hint = undoHint(plan, outcome); outcome.mayHaveChanged() && !hint.empty()) {
        text.erase(text.find_last_not_of('.') + 1);
        text += ". " + hint;
    }
    text = escapedName(fmt::format("group {}: {}", plan.group, text));
    if (!outcome.error && !isInterrupted) {
        context.remark("bscope: " + text);
        return kDone;
    }
    // With --quiet too: the status of a signal does not show the outcome.
    const int status = outcome.error ? statusOfError(*outcome.error) : kDone;
    return context.fail(status == kUsageError ? kDataError : status, text);
}

}  // namespace

void ResetArguments::addOptions(CLI::App& command) {
    command.add_option("--topic", topics, "Reset this topic or partition only (repeatable)")
        ->type_name("TOPIC[:PARTITION]")
        ->allow_extra_args(false);
    suggestWords(
        command.add_option("--to", to, "Reset to earliest, latest, OFFSET, @TIME, +N or -N")->type_name("POSITION"),
        {"earliest", "latest"});
    for (const char* position : {"earliest", "latest"}) {
        command
            .add_flag_callback(
                fmt::format("--to-{}", position), [this, position] { to = position; },
                fmt::format("The same as --to {}", position))
            ->excludes("--to");
    }
    command.get_option("--to-latest")->excludes("--to-earliest");
    command.add_option("--as-of", asOf, "Reset to the offsets that were committed then")->type_name("@TIME");
    command.add_option("--from-group", fromGroup, "Reset to the offsets of this group")->type_name("GROUP");
    command.add_option("--from-file", fromFile, "Reset to the offsets in a JSON plan or a CSV file; - is stdin")
        ->type_name("FILE");
    command.add_flag("--dry-run", isDryRun, "Print the plan, and reset nothing");
}

int resetGroup(const CommandContext& context, const std::string& group, const ResetArguments& arguments, bool isJson) {
    auto reset = parseReset(group, arguments);
    if (!reset) {
        return context.fail(reset.error());
    }
    if (reset->target == ResetTarget::File) {
        if (const int status = readOffsetFile(context, arguments.fromFile, *reset); status != kDone) {
            return status;
        }
    }
    WriteInterruption interruption("nothing was reset");
    LiveCluster cluster;
    if (const int status = cluster.connect(context); status != kDone) {
        return status;
    }
    const auto refuse = [&](const std::string& reason) {
        return context.fail(kDataError, escapedName(fmt::format("group {}: {}", group, reason)));
    };
    const OffsetResetter resetter(cluster.workbench(), context.registry(), interruption.token());
    const auto plan = whileShowing(context, "reading the offsets", [&] { return resetter.plan(*reset); });
    if (!plan && plan.error().id == MessageId::Other) {
        const std::string missing = missingName(context, cluster, *reset);
        return missing.empty() ? refuse(plan.error().text()) : context.fail(kDataError, missing);
    }
    if (!plan) {
        return context.fail(cluster.fail(context, plan.error()), "nothing was reset");
    }
    if (hasTime(*reset)) {
        context.remark("bscope: " + timeAsRead(*reset));
    }
    for (const OffsetChange& change : plan->changes) {
        context.line(changeLine(change, *reset, isJson));
    }
    context.streams.out.flush();
    if (!plan->refusal.empty()) {
        return refuse(plan->refusal);
    }
    if (const auto bad = std::ranges::find_if(plan->changes, &OffsetChange::isImpossible); bad != plan->changes.end()) {
        return refuse(fmt::format("{}-{}: {}. Nothing was reset; --topic selects other partitions", bad->topic,
                                  bad->partition, bad->note));
    }
    if (arguments.isDryRun) {
        context.remark("bscope: dry run: nothing was reset");
        return kDone;
    }
    if (cluster.workbench().settings().readOnly) {
        return context.fail(kUsageError, "read-only mode: nothing was reset");
    }
    const std::string effect =
        plan->isNewGroup ? "This plan creates group " : "This plan changes the offsets of group ";
    if (!mayChangeCluster(context, effect + escapedName(group))) {
        return kUsageError;
    }
    interruption.defer();
    const ResetOutcome outcome = resetter.apply(*plan, cluster.workbench().settings().timeout);
    return reportReset(context, *plan, outcome, interruption.token().isCancelled());
}

}  // namespace brokerscope
