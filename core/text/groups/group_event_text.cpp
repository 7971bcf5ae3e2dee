#include "core/text/groups/group_event_text.h"

#include "core/base/saturated.h"
#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"
#include "core/groups/events/rebalance.h"
#include "core/groups/events/undated_time.h"
#include "core/schema/schema_registry.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_labels.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <fmt/ranges.h>
#include <set>

namespace brokerscope {
namespace {

// Events name a phase as JSON does.
RebalancePhaseKind phaseKindOf(const PhaseDuration& phase) {
    auto kind = RebalancePhaseKind::Notice;
    while (kind != RebalancePhaseKind::NotLogged && rebalancePhaseName(kind) != phase.phase) {
        kind = static_cast<RebalancePhaseKind>(static_cast<int>(kind) + 1);
    }
    return kind;
}

std::string slowestText(const RebalanceFinished& fact, const std::string& name) {
    if (fact.slowestMember.empty()) {
        return {};
    }
    const PhaseDuration* longest = nullptr;
    for (const PhaseDuration& phase : fact.phases) {
        const bool isOwn = phase.memberId == fact.slowestMember && phaseKindOf(phase) != RebalancePhaseKind::JoinWait;
        if (isOwn && (longest == nullptr || phase.ms > longest->ms)) {
            longest = &phase;
        }
    }
    return fmt::format("; slowest member {}{}", name,
                       longest == nullptr ? std::string()
                                          : fmt::format(", {} for {}", phaseLabel(phaseKindOf(*longest)),
                                                        roundedDuration(longest->ms)));
}

std::string movedName(const GroupTasks& tasks, GroupType type, const NamedPartition& moved) {
    const auto task = type == GroupType::Streams ? TaskId{moved.topic, moved.partition}
                                                 : tasks.ofPartition(moved.topic, moved.partition);
    return task ? escapedName(task->toString()) : partitionLabel(moved.topic, moved.partition);
}

std::string movedText(const RebalanceFinished& fact, const GroupTasks& tasks, GroupType type) {
    std::set<std::string> distinct;
    for (const PartitionMove& move : fact.moved) {
        distinct.insert(movedName(tasks, type, move.partition));
    }
    std::string text = "; " + movedLabel(distinct.size(), fact.hasRawAssignments || fact.hasUnknownOwners);
    if (fact.moved.empty()) {
        return fact.hasRawAssignments ? text + ": assignments cannot be decoded" : text;
    }
    const auto length = [](const PartitionMove& move) { return std::max(move.unownedMs, move.atLeastMs); };
    const auto longest = std::ranges::max_element(fact.moved, {}, length);
    const std::string unassigned = unassignedLabel(longest->unownedMs, longest->atLeastMs, longest->certainty);
    if (!unassigned.empty()) {
        text += fmt::format(", longest unassigned {} for {}", movedName(tasks, type, longest->partition), unassigned);
    }
    const std::int64_t unreadMs = std::ranges::max_element(fact.moved, {}, &PartitionMove::unreadMs)->unreadMs;
    return unreadMs < 0 ? text : text + ", unread for up to " + roundedDuration(unreadMs);
}

// A gap is that of one source, while others may go on reporting.
std::string_view missingDataLabel(EventSource source) {
    switch (source) {
        case EventSource::Offsets:
            return "no __consumer_offsets data";
        case EventSource::Exchange:
            return "no traffic data";
        case EventSource::Describe:
            return "no polling data";
        case EventSource::BrokerLog:
        case EventSource::ClientLog:
            return "no log data";
        case EventSource::Metadata:
        case EventSource::Timeline:
            break;
    }
    return "no data";
}

// The words of each kind of fact.
class FactWords {
public:
    FactWords(const EventTextOptions& options, const TimelineEvent& event)
        : m_options(options)
        , m_group(event.group)
        , m_type(event.type)
        , m_tasks(event.type, options.topology ? options.topology(event.group) : nullptr)
        , m_source(event.evidence.source) {}

    std::string operator()(const StateChanged& fact) const {
        return fmt::format("state {} -> {}", fact.from.empty() ? "?" : escapedName(fact.from),
                           fact.to.empty() ? "?" : escapedName(fact.to));
    }
    std::string operator()(const MemberArrived& fact) const {
        const MemberStatus& member = fact.member;
        std::string text = memberLabel(member.memberId, member.clientId, member.host) + " joined";
        if (member.instanceId) {
            text += fmt::format(", instance {}", escapedName(*member.instanceId));
        }
        if (member.topics != nullptr && !member.topics->empty()) {
            text += fmt::format(", subscribed to {}", escapedName(fmt::format("{}", fmt::join(*member.topics, " "))));
        }
        if (member.regularExpression && !member.regularExpression->empty()) {
            text += fmt::format(", subscribed to regex {}", escapedName(*member.regularExpression));
        }
        if (!member.undecoded.empty()) {
            text += "; " + escapedName(member.undecoded);
        }
        return text;
    }
    std::string operator()(const MemberDeparted& fact) const {
        std::string text =
            triggerLabel(fact.member.reason, memberLabel(fact.member.memberId, fact.clientId, fact.host));
        if (!fact.member.replacedBy.empty()) {
            text += (fact.member.reason == GroupReason::StaticReplaced ? " by " : ", replaced by ") +
                    name(fact.member.replacedBy);
        }
        text += fact.member.words.empty() ? "" : ": " + escapedName(fact.member.words);
        return text;
    }
    std::string operator()(const RequestRefused& fact) const {
        return fmt::format("{} was refused in {}: {}",
                           escapedName(fact.member.clientId.empty() ? "a client" : fact.member.clientId),
                           fact.refusal.api, escapedName(fact.refusal.words));
    }
    std::string operator()(const PositionReset& fact) const {
        return fmt::format("{} reset {}", fact.member.memberId.empty() ? "a consumer" : name(fact.member.memberId),
                           escapedName(fact.words));
    }
    std::string operator()(const MemberChanged& fact) const {
        const MemberStatus& member = fact.member;
        if (member.isAway == true) {
            return fmt::format("{} left temporarily (static member, instance {})", name(member.memberId),
                               escapedName(member.instanceId.value_or("?")));
        }
        std::string text = fmt::format("{} changed {}", name(member.memberId), fmt::join(fact.what, ", "));
        text += member.epoch >= 0 ? fmt::format(", at epoch {}", member.epoch) : "";
        return text;
    }
    std::string operator()(const RebalanceBegan& fact) const {
        return fmt::format("rebalance {} started: {}", fact.number, reason(fact));
    }
    std::string operator()(const RebalanceFinished& fact) const {
        if (fact.durationMs < 0 && fact.hasUnknownOwners) {
            return fmt::format("rebalance {}, duration and moves not logged: {}", fact.number, reason(fact));
        }
        const bool isNotLogged = std::ranges::count(fact.phases, RebalancePhaseKind::NotLogged, phaseKindOf) > 0;
        std::string duration;
        if (fact.durationMs > 0 || (fact.durationMs == 0 && !isNotLogged)) {
            duration = " after " + roundedDuration(fact.durationMs);
        }
        if (!duration.empty() && fact.doubtMs >= kLeastToldDoubtMs) {
            duration += fmt::format(" (or up to {} more)", roundedDuration(fact.doubtMs));
        }
        return fmt::format("rebalance {} ended{}: {}{}{}{}", fact.number, duration, reason(fact),
                           movedText(fact, m_tasks, m_type), slowestText(fact, name(fact.slowestMember)),
                           isNotLogged ? "; actual start not observed" : "");
    }
    std::string operator()(const TargetComputed& fact) const {
        std::string text = "target";
        for (const auto& [member, target] : fact.targets) {
            text += fmt::format("{} {}: {}", text.size() > 6 ? ";" : "", name(member), partitions(target));
        }
        return text;
    }
    std::string operator()(const AssignmentChanged& fact) const {
        std::string text = name(fact.memberId);
        if (fact.regained != nullptr) {
            const auto withRegained = [&fact](Assignment some) {
                some.insert(some.end(), fact.regained->begin(), fact.regained->end());
                return std::make_shared<const Assignment>(normalized(std::move(some)));
            };
            return fmt::format("{} revoked {} (eager), assigned {}", text, partitions(withRegained(*fact.removed)),
                               partitions(withRegained(*fact.added)));
        }
        for (const auto& [word, change] : {std::pair("assigned", fact.added), std::pair("revoked", fact.removed),
                                           std::pair("must revoke", fact.pending)}) {
            if (change != nullptr && !change->empty()) {
                text += fmt::format(" {} {}", word, partitions(change));
            }
        }
        return text;
    }
    std::string operator()(const CoordinatorMoved& fact) const {
        const auto broker = [](std::int32_t id) { return id < 0 ? std::string("none") : fmt::format("broker {}", id); };
        return fmt::format("coordinator {} -> {}", broker(fact.from), broker(fact.to));
    }
    std::string operator()(const CommitsMade& fact) const {
        const OffsetsCommitted& commit = fact.commit;
        return fmt::format(
            "{}offsets {}: {}{}", commit.isTransactional ? "transactional " : "",
            commit.errorCode == 0 ? "committed" : "not committed",
            commit.offsets ? positions(*commit.offsets) : assignmentText(commit.partitions, m_options.mostPartitions),
            (commit.memberId.empty() ? "" : " by " + name(commit.memberId)) +
                (commit.errorCode == 0 ? ""
                                       : fmt::format(": {}", SchemaRegistry::embedded().errorName(commit.errorCode))) +
                (commit.backward.empty()
                     ? ""
                     : fmt::format(" (backwards: {} was at {})",
                                   partitionLabel(commit.backward[0].first.topic, commit.backward[0].first.partition),
                                   commit.backward[0].second)));
    }
    std::string operator()(const GroupDeleted& fact) const {
        return fact.details.empty() ? "group deleted" : "group deleted: " + fact.details;
    }
    std::string operator()(const BlindPeriod& fact) const {
        if (fact.isOver && fact.fromMs == fact.toMs) {
            return escapedName(fact.why);
        }
        return fmt::format("{} from {}{}: {}", missingDataLabel(m_source), clockText(fact.fromMs, m_options),
                           fact.isOver ? " to " + clockText(fact.toMs, m_options) : " onwards", escapedName(fact.why));
    }
    std::string operator()(const RuleViolated& fact) const {
        return fmt::format("violation {}: {}", fact.rule, escapedName(fact.found));
    }

private:
    std::string rawName(const std::string& id) const {
        return m_options.memberName && !id.empty() ? m_options.memberName(m_group, id) : id;
    }
    std::string name(const std::string& id) const { return escapedName(rawName(id)); }
    // "c·49a5 (c-49a5… at /10.0.0.9)": with the id that its name does not show.
    std::string memberLabel(const std::string& id, const std::string& clientId, const std::string& host) const {
        const std::string& other = rawName(id) == id ? clientId : id;
        if (other.empty() && host.empty()) {
            return name(id);
        }
        return fmt::format("{} ({}{}{})", name(id), escapedName(other), host.empty() ? "" : " at ", escapedName(host));
    }
    std::string reason(const auto& fact) const {
        const std::string member = rawName(fact.memberId);
        // Only its words show that the trigger of a finished rebalance is inferred.
        constexpr std::string_view kInferred = " (inferred)";
        std::string text = triggerLabel(fact.why, member);
        text += fact.why == GroupReason::Unknown && member.empty() ? " trigger" : "";
        if (const std::string detail = triggerDetail(fact.words, fact.memberId); !detail.empty()) {
            text += ": " + withMemberName(detail, fact.memberId, member);
        } else if (fact.words.ends_with(kInferred)) {
            text += kInferred;
        }
        return escapedName(text);
    }
    std::string partitions(const SharedAssignment& assignment) const {
        return assignmentLabel(m_tasks, assignment, m_options.mostPartitions);
    }

    std::string positions(const std::vector<OffsetsCommitted::Position>& offsets) const {
        const std::size_t shown =
            m_options.mostPartitions == 0 ? offsets.size() : std::min(offsets.size(), m_options.mostPartitions);
        std::string text;
        for (const auto& [topic, partition, offset] : std::span(offsets).first(shown)) {
            text += fmt::format("{}{}-{} at {}", text.empty() ? "" : ", ", escapedName(topic), partition, offset);
        }
        return shown < offsets.size() ? fmt::format("{} and {} more", text, offsets.size() - shown)
               : text.empty()         ? "-"
                                      : text;
    }

    const EventTextOptions& m_options;
    const std::string& m_group;
    GroupType m_type;
    GroupTasks m_tasks;
    EventSource m_source;
};

}  // namespace

std::string withMemberName(std::string text, const std::string& memberId, const std::string& name) {
    // "client (id)", where the id does not hold the client id.
    if (const std::size_t at = text.find(" (" + memberId + ')'); at != std::string::npos && name != memberId) {
        return text.replace(at, memberId.size() + 3, name.substr(std::min(name.rfind("·"), name.size())));
    }
    // As a word of its own: a short id may be a part of another one.
    const std::size_t at = memberId.empty() ? std::string::npos : (' ' + text + ' ').find(' ' + memberId + ' ');
    return at == std::string::npos ? text : text.replace(at, memberId.size(), name);
}

std::string unownedText(std::int64_t unownedMs, std::int64_t atLeastMs) {
    return unownedMs < 0 && atLeastMs > 0 ? "at least " + roundedDuration(atLeastMs) : roundedDuration(unownedMs);
}

std::string eventTime(std::int64_t timeMs) {
    return isUndated(timeMs) ? std::string() : utcTime(timeMs);
}

std::string clockText(std::int64_t timeMs, const EventTextOptions& options) {
    constexpr std::size_t kTimeAt = 11;  // behind the date and its T
    constexpr std::size_t kTimeSize = 12;
    const std::string whole =
        eventTime(options.zone && !isUndated(timeMs) ? saturatedSum(timeMs, options.zone(timeMs)) : timeMs);
    return whole.size() < kTimeAt + kTimeSize ? "??:??:??.???" : whole.substr(kTimeAt, kTimeSize);
}

std::string secondsText(std::int64_t timeMs, const EventTextOptions& options) {
    const std::string time = clockText(timeMs, options);
    return time.substr(0, time.find('.'));
}

std::string dateTimeText(std::int64_t timeMs, const EventTextOptions& options) {
    constexpr std::int64_t kMinuteMs = 60'000;
    constexpr std::int64_t kHourMinutes = 60;
    if (isUndated(timeMs)) {
        return "an unknown time";
    }
    const std::int64_t offsetMs = options.zone ? options.zone(timeMs) : 0;
    const std::string time = eventTime(saturatedSum(timeMs, offsetMs));
    const std::int64_t minutes = std::abs(offsetMs) / kMinuteMs;
    const std::string offset =
        fmt::format("{}{:02}:{:02}", offsetMs < 0 ? '-' : '+', minutes / kHourMinutes, minutes % kHourMinutes);
    return fmt::format("{} {} UTC{}", time.substr(0, time.find('T')), secondsText(timeMs, options),
                       offsetMs == 0 ? "" : offset);
}

void appendEventLine(std::string& out, const TimelineEvent& event, const EventTextOptions& options) {
    out += clockText(event.timeMs, options);
    out += ' ';
    if (options.groupWidth > 0) {
        out += fmt::format("{:<{}} ", escapedName(event.group), options.groupWidth);
    }
    out += std::visit(FactWords(options, event), event.fact);
    if (event.certainty != Certainty::Observed) {
        out += fmt::format(" ({})", certaintyName(event.certainty));
    }
    out += event.isCorrection ? " (correction)" : "";
    if (event.evidence.line) {
        out += fmt::format(" [{}]", escapedName(evidenceLabel(event.evidence)));
    }
}

}  // namespace brokerscope
