#include "app/cli/groups/group_reset.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/support/exit_status.h"
#include "app/cli/topics/fetch_from.h"
#include "core/base/utc_time.h"
#include "core/text/assignment_text.h"
#include "core/text/json_object.h"
#include "core/workbench/groups/detail/offset_reset.h"

#include <QDateTime>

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
    const std::string& to = arguments.to;
    const bool isShift = to.starts_with('+') || to.starts_with('-');
    FetchOptions position;
    const bool isRead = readFetchFrom(to.empty() ? arguments.asOf : to.substr(isShift ? 1 : 0), position).has_value();
    reset.value = to.starts_with('-') ? -position.value : position.value;
    if (to == "earliest" || to == "latest") {
        reset.target = to == "latest" ? ResetTarget::Latest : ResetTarget::Earliest;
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

std::string changeLine(const OffsetChange& change, bool isJson) {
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
        if (!change.note.empty()) {
            line.add(change.isImpossible ? "error" : "note", change.note);
        }
    }
    return json;
}

}  // namespace

int resetGroup(const CommandContext& context, const std::string& group, const ResetArguments& arguments, bool isJson) {
    const auto reset = parseReset(group, arguments);
    if (!reset) {
        return context.fail(reset.error());
    }
    LiveCluster cluster;
    if (const int status = cluster.connect(context); status != kDone) {
        return status;
    }
    const auto refuse = [&](const std::string& reason) {
        return context.fail(kDataError, escapedName(fmt::format("group {}: {}", group, reason)));
    };
    const auto fail = [&](const Error& error) {
        return error.id == MessageId::Other ? refuse(error.text()) : cluster.fail(context, error);
    };
    const OffsetResetter resetter(cluster.workbench(), context.registry());
    const auto plan = resetter.plan(*reset);
    if (!plan) {
        return fail(plan.error());
    }
    for (const OffsetChange& change : plan->changes) {
        context.line(changeLine(change, isJson));
    }
    context.streams.out.flush();
    if (!plan->refusal.empty()) {
        return refuse(plan->refusal);
    }
    if (const auto bad = std::ranges::find_if(plan->changes, &OffsetChange::isImpossible); bad != plan->changes.end()) {
        return refuse(fmt::format("{}-{}: {}. Nothing was reset; --topic selects other partitions", bad->topic,
                                  bad->partition, bad->note));
    }
    if (cluster.workbench().settings().readOnly) {
        return context.fail(kUsageError, "read-only mode: nothing was reset");
    }
    const std::string effect =
        plan->isNewGroup ? "This plan creates group " : "This plan changes the offsets of group ";
    if (!mayChangeCluster(context, effect + escapedName(group))) {
        return kUsageError;
    }
    const std::int64_t beforeMs = QDateTime::currentMSecsSinceEpoch() - 1;
    if (const auto applied = resetter.apply(*plan); !applied) {
        return fail(applied.error());
    }
    const bool isSame =
        std::ranges::all_of(plan->changes, [](const OffsetChange& one) { return one.from.offset == one.to.offset; });
    context.remark(
        plan->isNewGroup ? "bscope: group created"
        : isSame         ? "bscope: the offsets were there already"
                 : fmt::format("bscope: offsets reset. Until __consumer_offsets is compacted, undo it with --as-of @{}",
                               utcTime(beforeMs)));
    return kDone;
}

}  // namespace brokerscope
