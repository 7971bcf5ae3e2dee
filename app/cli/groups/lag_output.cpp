#include "app/cli/groups/lag_output.h"

#include "app/cli/streams/text_columns.h"
#include "core/base/strings/rounded_duration.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_event_json.h"
#include "core/text/groups/group_event_text.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kVerdictColumn = 5;

std::optional<std::int64_t> unlessNegative(std::int64_t number) {
    return number >= 0 ? std::optional(number) : std::nullopt;
}

std::string offsetCell(std::int64_t offset) {
    return offset >= 0 ? std::to_string(offset) : "-";
}

std::string rateJson(std::int64_t perHour) {
    constexpr double kSecondsPerHour = 3600;
    return perHour >= 0 ? fmt::format("{:.3f}", static_cast<double>(perHour) / kSecondsPerHour) : "null";
}

// Partitions with the same reason share a line.
std::string reasonLines(const std::vector<PartitionLag>& partitions, const LagStatus& status) {
    std::map<std::string, std::pair<std::size_t, std::size_t>> reasons;  // the first partition, and their number
    for (std::size_t at = 0; at < partitions.size(); ++at) {
        const PartitionVerdict& verdict = status.partitions[at];
        for (const std::string& reason :
             {verdict.reason, verdict.ageProblem.empty() ? "" : "no age: " + verdict.ageProblem}) {
            if (!reason.empty()) {
                ++reasons.try_emplace(reason, at, 0).first->second.second;
            }
        }
    }
    std::multimap<std::size_t, std::string> lines;
    for (const auto& [reason, where] : reasons) {
        const auto& [first, count] = where;
        lines.emplace(first, fmt::format("{}{}: {}", partitionOfLag(partitions[first]),
                                         count > 1 ? fmt::format(" and {} more", count - 1) : "", reason));
    }
    std::string text;
    for (const auto& [first, line] : lines) {
        text += escapedName(line) + '\n';
    }
    return text;
}

}  // namespace

Severity severityOfLag(LagState state) {
    if (isLagUrgent(state)) {
        return Severity::Error;
    }
    return isLagProblem(state) || state == LagState::Inactive ? Severity::Warning : Severity::Note;
}

std::string durationCell(std::int64_t ms) {
    return ms >= 0 ? roundedDuration(ms) : "-";
}

std::string lagTable(const std::vector<PartitionLag>& partitions, const LagStatus* status, bool isShare,
                     const std::vector<std::string>& notes, bool hasColours) {
    std::vector<std::string> head{"TOPIC", "PARTITION", isShare ? "START" : "COMMITTED", "LOG-END", "LAG"};
    if (status != nullptr) {
        head.insert(head.end(), {"VERDICT", "AGE", "WRITTEN", "READ", "CATCH-UP", "OWNER"});
    }
    head.emplace_back(notes.empty() ? "" : "METADATA");
    TextColumns table(std::move(head));
    for (std::size_t at = 0; at < partitions.size(); ++at) {
        const PartitionLag& one = partitions[at];
        std::vector<std::string> cells{escapedName(one.topic), std::to_string(one.partition), offsetCell(one.done),
                                       offsetCell(one.logEnd), one.lag ? std::to_string(*one.lag) : "-"};
        if (status != nullptr) {
            const PartitionVerdict& verdict = status->partitions[at];
            cells.insert(cells.end(),
                         {std::string(lagCondition(verdict.state)), durationCell(verdict.ageMs),
                          hourlyRateText(verdict.writtenPerHour), hourlyRateText(verdict.readPerHour),
                          durationCell(verdict.catchUpMs), verdict.owner.empty() ? "-" : escapedName(verdict.owner)});
        }
        cells.push_back(notes.empty() ? "" : notes[at]);
        table.add(std::move(cells));
        if (status != nullptr && hasColours) {
            table.colourLastRow(kVerdictColumn, severityOfLag(status->partitions[at].state));
        }
    }
    return table.text() + (status != nullptr ? reasonLines(partitions, *status) : "");
}

void addVerdictJson(JsonObject& object, const PartitionVerdict& verdict) {
    addTextOrNull(object, "owner", verdict.ownerId);
    object.add("logStart", unlessNegative(verdict.logStart));
    object.add("ageMs", unlessNegative(verdict.ageMs));
    object.add("verdict", lagVerdict(verdict.state));
    if (lagCondition(verdict.state) != lagVerdict(verdict.state)) {
        object.add("condition", lagCondition(verdict.state));
    }
    addTextOrNull(object, "reason", verdict.reason);
    object.add("unreadOffset", unlessNegative(verdict.unreadOffset));
    object.addJson("writeRate", rateJson(verdict.writtenPerHour));
    object.addJson("readRate", rateJson(verdict.readPerHour));
    object.add("catchUpMs", unlessNegative(verdict.catchUpMs));
    if (!verdict.ageProblem.empty()) {
        object.add("ageProblem", shownName(verdict.ageProblem));
    }
}

void addTotalLagJson(JsonObject& object, const GroupLag& lag) {
    object.add("lag", unlessNegative(lag.lag));
    if (lag.isPartial()) {
        object.addJson("lagIsPartial", "true");
    }
}

void addGroupVerdictJson(JsonObject& object, const LagStatus* status) {
    object.add("ageMs", unlessNegative(status != nullptr ? status->ageMs : -1));
    object.add("verdict", lagVerdict(status != nullptr ? status->worst : LagState::Unknown));
}

std::string lagJson(const GroupLag& lag) {
    std::string out;
    {
        JsonObject object(out);
        object.add("time", eventTime(lag.timeMs));
        addTotalLagJson(object, lag);
        if (lag.status == nullptr) {
            object.add("problem", shownName(lag.problem));
        } else {
            addGroupVerdictJson(object, lag.status.get());
            object.addKey("partitions");
            JsonArray array(out);
            for (std::size_t at = 0; at < lag.partitions->size(); ++at) {
                const PartitionLag& one = (*lag.partitions)[at];
                array.next();
                JsonObject row(out);
                row.add("topic", shownName(one.topic));
                row.add("partition", int{one.partition});
                row.add("committed", unlessNegative(one.done));
                row.add("logEnd", unlessNegative(one.logEnd));
                row.add("lag", one.lag);
                addVerdictJson(row, lag.status->partitions[at]);
            }
        }
    }
    return out;
}

}  // namespace brokerscope
