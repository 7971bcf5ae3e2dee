#include "core/groups/folding/source_views.h"

#include "core/groups/folding/departure_cause.h"
#include "core/groups/folding/incident_recording.h"
#include "core/groups/folding/log_folding.h"
#include "core/groups/folding/reset_recording.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

namespace brokerscope {
namespace {

// How long a record may take to be replicated.
constexpr std::int64_t kReplicationMs = 3'000;

std::size_t numberOf(EventSource source) {
    return static_cast<std::size_t>(source);
}

// A broker that says that it cannot tell of the group was reached, and showed nothing. Nor does one that only lists it.
bool isLook(const GroupEvent& event) {
    const auto* coordinator = std::get_if<CoordinatorSeen>(&event.said);
    if (coordinator != nullptr) {
        return coordinator->errorCode == 0 && event.evidence.source != EventSource::Describe;
    }
    return !std::holds_alternative<SourceBlind>(event.said);
}

}  // namespace

void SourceViews::take(const GroupEvent& event) {
    GroupCell& group = m_state.group;
    const std::size_t source = numberOf(event.evidence.source);
    if (isLook(event) && group.blindSince[source] >= 0) {
        endBlind(m_state, event, group.blindSince[source], {});
    }
    if (isOvertakenLine(m_state, event) || !takeType(event)) {
        ++group.stale;
        return;
    }
    noteGapBeforeSource(m_state, event);
    // The record of a commit does not say who is in the group.
    const bool isOfOffsets =
        event.evidence.source == EventSource::Offsets && std::holds_alternative<OffsetsCommitted>(event.said);
    if (group.firstSaid[source] < 0 && !isOfOffsets && !std::holds_alternative<SourceBlind>(event.said)) {
        group.firstSaid[source] = event.timeMs;
    }
    noteCoordinatorChange(m_state, event);
    std::visit([&](const auto& said) { takeSaid(event, said); }, event.said);
    for (const std::string& change : recordRecreatedTopics(m_state, event.evidence)) {
        m_triggers.hint(event, GroupReason::MetadataChanged, MemberIndex::None, change, true);
    }
    applyLogDetails(m_state, m_triggers, event);
    group.lastSaid[source] = event.timeMs;
    updateOpenGaps(m_state);
    // Of lists alone it is not said of members that they are unchanged.
    const bool isOfMembers = std::holds_alternative<MemberStatus>(event.said) ||
                             std::holds_alternative<MemberRoster>(event.said) ||
                             (std::holds_alternative<Unchanged>(event.said) && group.lookedMs >= 0);
    if (event.evidence.source == EventSource::Describe && isOfMembers) {
        group.lookedMs = event.timeMs;
    }
}

// Exchanges overlap, and a request that is refused changes nothing: of a group whose type is known, a request tells
// another only where its member comes in by it. A group is classic for certain when its leader is told the members.
// Where nobody else looks, it is taken to be once classic members join again and no other is left.
GroupType SourceViews::typeOnWire(const GroupEvent& event) const {
    const GroupType known = m_state.group.type;
    const auto* step = std::get_if<MemberStep>(&event.said);
    const bool isJoin = step != nullptr && step->kind == MemberStepKind::JoinSent;
    if (!event.isOfClassicApi) {
        return isJoin || std::holds_alternative<MemberStatus>(event.said) ? event.type : known;
    }
    if (known == GroupType::Classic || std::holds_alternative<MemberRoster>(event.said)) {
        return GroupType::Classic;
    }
    const bool isRejoin = isJoin || (step != nullptr && step->kind == MemberStepKind::ToldToRejoin);
    const auto isOfOtherProtocol = [this](MemberIndex index) { return m_state.member(index).now.isClassic == false; };
    const bool isDowngrade = isRejoin && isOnlyEye(m_state, numberOf(EventSource::Exchange)) &&
                             std::ranges::none_of(m_state.present, isOfOtherProtocol);
    return isDowngrade ? GroupType::Classic : known;
}

// The group was taken to be classic only because its classic members were the first to be heard.
bool SourceViews::wasMixedAllAlong(const GroupEvent& event) const {
    const GroupCell& group = m_state.group;
    const bool isOfWireAlone =
        event.evidence.source == EventSource::Exchange && isOnlyEye(m_state, numberOf(EventSource::Exchange));
    return isOfWireAlone && m_state.isClassic() && group.listedMs < 0 && event.type == GroupType::Consumer &&
           m_presence.isLoaded(event);
}

bool SourceViews::takeType(const GroupEvent& event) {
    GroupCell& group = m_state.group;
    if (event.type == GroupType::Unknown) {
        return true;
    }
    if (group.type == GroupType::Unknown || group.isDeleted) {
        group.type = event.type;
        group.typeTold = saidBy(event);
        return true;
    }
    const GroupType type = event.evidence.source == EventSource::Exchange ? typeOnWire(event) : event.type;
    if (type == group.type) {
        return true;
    }
    if (event.evidence.source == EventSource::ClientLog) {
        return true;
    }
    if (isOlderView(event, group.typeTold)) {
        return false;
    }
    if (wasMixedAllAlong(event)) {
        m_tracker.interrupt();
        forgetEpochs();
        group.type = type;
        group.isEpochKnown = false;
        return true;
    }
    m_triggers.hint(event, GroupReason::Migration, MemberIndex::None,
                    fmt::format("{} to {}", groupTypeName(group.type), groupTypeName(type)));
    if (group.typeTold.timeMs < event.timeMs) {
        m_tracker.interrupt();
    }
    group.type = type;
    group.typeTold = saidBy(event);
    group.isMigrating = true;
    forgetEpochs();
    return true;
}

// Another protocol, or another life of the group, counts from its own beginning.
void SourceViews::forgetEpochs() {
    GroupCell& group = m_state.group;
    group.now = GroupStatus();
    group.epochTold = Said();
    group.assignmentEpochTold = Said();
    group.stateTold = Said();
    group.roundEpoch = -1;
    group.lookedMs = -1;
    group.isRecounted = true;
    for (const MemberIndex index : m_state.present) {
        if (m_state.member(index).arrivedMs == m_state.momentMs) {
            continue;
        }
        MemberCell& cell = m_state.touch(index);
        cell.now.epoch = -1;
        cell.now.previousEpoch = -1;
        cell.now.stateCode.reset();
        cell.now.target = nullptr;
    }
}

bool SourceViews::isEpochUsed(const GroupEvent& event, const GroupStatus& status) {
    GroupCell& group = m_state.group;
    if (status.epoch < 0 || group.now.epoch < 0 || status.epoch >= group.now.epoch) {
        return true;
    }
    const bool isReborn = std::ranges::all_of(
        m_state.present, [this](MemberIndex index) { return m_state.member(index).arrivedMs == m_state.momentMs; });
    if (isReborn && !isOlderView(event, group.epochTold)) {
        const bool wasKnown = group.isEpochKnown;
        forgetEpochs();
        group.isEpochKnown = wasKnown;
        return true;
    }
    if (isOneLog(event, group.epochTold)) {
        m_state.violate({GroupRule::EpochBackwards,
                         0,
                         PartitionIndex::None,
                         MemberIndex::None,
                         MemberIndex::None,
                         fmt::format("group epoch {} after {}", status.epoch, group.now.epoch),
                         {group.epochTold.evidence, event.evidence}});
        group.roundEpoch = std::min(group.roundEpoch, status.epoch);
        return true;
    }
    const bool isSure = event.earliestMs >= group.epochTold.timeMs &&
                        event.timeMs - group.epochTold.timeMs >= m_state.limits.contradictionMs;
    if (isSure) {
        ++group.contradictions;
        group.roundEpoch = std::min(group.roundEpoch, status.epoch);
        return true;
    }
    ++group.stale;
    return false;
}

void SourceViews::noteCauses(const GroupEvent& event, const GroupStatus& status) {
    const GroupStatus& before = m_state.group.now;
    if (!status.assignor.empty() && !before.assignor.empty() && status.assignor != before.assignor) {
        m_triggers.hint(event, GroupReason::AssignorChanged, MemberIndex::None,
                        fmt::format("{} to {}", before.assignor, status.assignor), true);
    }
    if (status.metadataHash.has_value() && before.metadataHash.has_value() &&
        *status.metadataHash != *before.metadataHash && *before.metadataHash != 0) {
        m_triggers.hint(event, GroupReason::MetadataChanged, MemberIndex::None, {}, true);
    }
    if (status.configuration.has_value() && before.configuration.has_value() &&
        *status.configuration != *before.configuration) {
        m_triggers.hint(event, GroupReason::ConfigChanged, MemberIndex::None, *status.configuration);
    }
}

void SourceViews::takeEpochs(const GroupEvent& event, const GroupStatus& status) {
    GroupCell& group = m_state.group;
    if (status.epoch >= 0) {
        group.isRecounted = group.isRecounted || status.epoch != group.now.epoch;
        group.now.epoch = status.epoch;
        group.epochTold = saidBy(event);
        group.isRaised = false;
    }
    if (status.assignmentEpoch >= 0 && status.assignmentEpoch != group.now.assignmentEpoch) {
        const bool isLower = status.assignmentEpoch < group.now.assignmentEpoch;
        if (isLower && isOneLog(event, group.assignmentEpochTold)) {
            m_state.violate(
                {GroupRule::EpochBackwards,
                 0,
                 PartitionIndex::None,
                 MemberIndex::None,
                 MemberIndex::None,
                 fmt::format("assignment epoch {} after {}", status.assignmentEpoch, group.now.assignmentEpoch),
                 {group.assignmentEpochTold.evidence, event.evidence}});
        } else if (isLower && status.epoch < 0) {
            ++group.stale;
            return;
        }
        group.now.assignmentEpoch = status.assignmentEpoch;
        group.isRecounted = true;
    }
    if (status.assignmentEpoch >= 0) {
        group.assignmentEpochTold = saidBy(event);
    }
}

// Records that are read from the middle know nothing of members that have not changed since. Those that other sources
// have shown count for the state as they do for the coordinator.
std::string SourceViews::stateOfAll(const GroupStatus& status) const {
    if (!status.isOfRecordedMembers || status.state == "Assigning" || status.state == "NotReady") {
        return status.state;
    }
    const GroupStatus& now = m_state.group.now;
    bool hasOthers = status.state.empty();
    bool isReconciling = status.state == "Reconciling";
    const auto isUnrecorded = [this](MemberIndex index) {
        return m_state.member(index).isPresent && !m_state.member(index).isRecorded;
    };
    const auto isBehind = [&](MemberIndex index) {
        return isUnrecorded(index) && m_state.member(index).now.epoch != now.assignmentEpoch;
    };
    for (const std::set<MemberIndex>* members : {&m_state.unrecorded, &m_state.touched}) {
        hasOthers = hasOthers || std::ranges::any_of(*members, isUnrecorded);
        isReconciling = isReconciling || std::ranges::any_of(*members, isBehind);
    }
    if (!hasOthers || now.epoch < 0) {
        return status.state;
    }
    if (m_state.group.type == GroupType::Share) {
        return "Stable";
    }
    return now.epoch > now.assignmentEpoch ? "Assigning" : isReconciling ? "Reconciling" : "Stable";
}

// Polls miss states, and records of classic groups know two of them: a jump there is none. Neither is one that an
// answer tells to a request of before, or that a JoinGroup in between explains.
void SourceViews::checkState(const GroupEvent& event, const std::string& word) {
    const GroupCell& group = m_state.group;
    const Said& told = group.stateTold;
    const bool isLog = event.evidence.source == EventSource::Offsets && !m_state.isClassic();
    const bool isGapless = isLog || event.evidence.source == EventSource::Exchange;
    // Records of one millisecond have an order; what several connections had in it has none.
    const bool isLater = isLog ? event.earliestMs >= told.timeMs : event.earliestMs > told.timeMs;
    if (!isGapless || !isSameSource(told.evidence, event.evidence) || told.certainty != Certainty::Observed ||
        told.timeMs < 0 || !isLater || group.open.lastJoinMs >= told.timeMs ||
        mayFollow(group.type, group.now.state, word)) {
        return;
    }
    m_state.violate({GroupRule::StateTransition,
                     0,
                     PartitionIndex::None,
                     MemberIndex::None,
                     MemberIndex::None,
                     fmt::format("{} after {}", word, group.now.state),
                     {told.evidence, event.evidence}});
}

// A coordinator answers that a generation is completing until its record is replicated, and stamps the record before:
// of the round that the record ended a look says nothing more.
bool SourceViews::isLateLook(const GroupEvent& event, const std::string& word) const {
    const GroupCell& group = m_state.group;
    const bool isRecord = group.stateTold.evidence.source == EventSource::Offsets && group.stateTold.timeMs >= 0;
    const bool wasForming = group.lookState.empty() ? event.timeMs - group.stateTold.timeMs <= kReplicationMs
                                                    : group.lookState != "Stable" && group.lookState != "Empty";
    return m_state.isClassic() && event.evidence.source == EventSource::Describe && word == "CompletingRebalance" &&
           isRecord && group.now.state == "Stable" && wasForming;
}

// Looks miss states. Where one cannot follow the other, what lay between was not seen, and how long it took.
void SourceViews::noteJump(const GroupEvent& event, const std::string& word) {
    const GroupCell& group = m_state.group;
    const Said& told = group.stateTold;
    const bool isLook = event.evidence.source == EventSource::Describe && told.timeMs >= 0 &&
                        told.timeMs < event.timeMs && group.blindSince[numberOf(event.evidence.source)] < 0;
    const bool wasCalm = group.now.state == "Stable" || group.now.state == "Empty";
    if (!isLook || !wasCalm || !m_state.isClassic() || mayFollow(group.type, group.now.state, word)) {
        return;
    }
    const std::int64_t fromMs = std::max(told.timeMs, std::min(event.earliestMs, event.timeMs));
    addGap(m_state, event, fromMs, false,
           fmt::format("{} cannot follow {}: intermediate states were not observed", word, group.now.state));
}

// Nobody is in a group that is empty, whoever was seen last.
void SourceViews::emptied(const GroupEvent& event, const std::string& word) {
    if (word != "Empty") {
        return;
    }
    const std::set<MemberIndex> members = m_state.present;
    for (const MemberIndex index : members) {
        const MemberCell& cell = m_state.member(index);
        if (cell.presence.timeMs < event.earliestMs && !isOlderView(event, cell.presence)) {
            m_presence.depart(event, index, {m_state.lane(index).memberId, GroupReason::Unknown, {}, {}});
        }
    }
}

void SourceViews::takeSaid(const GroupEvent& event, const GroupStatus& status) {
    // The coordinator writes the empty generation 0 after the JoinGroup that created the group.
    if (event.evidence.source == EventSource::Offsets && m_state.isClassic() && status.epoch == 0 &&
        status.state == "Empty" && !m_state.present.empty()) {
        return;
    }
    GroupCell& group = m_state.group;
    group.isDeleted = false;
    const bool isLate = isLateLook(event, status.state);
    if (event.evidence.source == EventSource::Describe && !status.state.empty()) {
        group.lookState = status.state;
    }
    const bool isOlder = isLate || (isOlderView(event, group.stateTold) && status.epoch <= group.now.epoch);
    if (!isEpochUsed(event, status)) {
        return;
    }
    noteCauses(event, status);
    // A consumer group that has classic members goes on in its own states, and has no mode.
    const bool isInOwnWords = !event.isOfClassicApi || m_state.isClassic();
    if (!isOlder || group.now.epoch < status.epoch) {
        takeEpochs(event, status);
        if (const std::string word = stateOfAll(status); isInOwnWords && !word.empty()) {
            checkState(event, word);
            noteJump(event, word);
            group.now.state = word;
            group.stateTold = saidBy(event);
            emptied(event, word);
        }
    }
    const auto take = [](std::string& into, const std::string& told) {
        if (!told.empty()) {
            into = told;
        }
    };
    take(group.now.protocolType, status.protocolType);
    take(group.now.assignor, status.assignor);
    take(group.now.mode, isInOwnWords ? status.mode : std::string());
    take(group.now.leader, status.leader);
    if (status.rebalanceTimeoutMs >= 0) {
        group.now.rebalanceTimeoutMs = status.rebalanceTimeoutMs;
    }
    if (status.metadataHash.has_value()) {
        group.now.metadataHash = status.metadataHash;
    }
    if (status.configuration.has_value()) {
        group.now.configuration = status.configuration;
    }
    group.now.topology = status.topology ? status.topology : group.now.topology;
}

void SourceViews::takeSaid(const GroupEvent& event, const OffsetsCommitted& commit) {
    MemberIndex member = commit.memberId.empty() ? MemberIndex::None : m_presence.find(commit.memberId);
    if (member == MemberIndex::None && commit.partitions && commit.memberId.empty() && commit.errorCode == 0) {
        std::vector<MemberIndex> others = committersOf(m_state, *commit.partitions);
        if (!others.empty()) {
            member = others.back();
            others.pop_back();
        }
        for (const MemberIndex other : others) {
            if (creditCommit(m_state, m_triggers, event, commit, other)) {
                m_state.mark({.member = other, .words = {}, .evidence = event.evidence});
            }
        }
    }
    if (member != MemberIndex::None && commit.errorCode == 0 &&
        !creditCommit(m_state, m_triggers, event, commit, member)) {
        return;
    }
    LaneMark mark;
    mark.kind = commit.errorCode > 0 ? LaneMark::Kind::StaleCommit : LaneMark::Kind::Committed;
    mark.member = member;
    mark.errorCode = commit.errorCode;
    mark.evidence = event.evidence;
    mark.partitions = partitionsOfMark(m_state, commit);
    m_state.mark(std::move(mark));
    m_state.conclude(CommitsMade{commit}, event.evidence);
    recordCommitMoves(m_state, event, commit, member);
    if (commit.errorCode == error_code::kFencedInstanceId || commit.errorCode == error_code::kUnknownMemberId) {
        recordRefusal(m_state, event, {commit.memberId, "OffsetCommit", commit.errorCode, "its commit rejected"});
    }
    if (member != MemberIndex::None && commit.errorCode == error_code::kUnknownMemberId) {
        m_presence.depart(event, member, {commit.memberId, GroupReason::Unknown, {}, {}});
    }
}

void SourceViews::takeSaid(const GroupEvent& event, const MemberRefused& refused) {
    const MemberIndex member = m_presence.find(refused.memberId);
    LaneMark mark;
    mark.kind = LaneMark::Kind::Refused;
    mark.member = member;
    mark.errorCode = refused.errorCode;
    mark.words = refused.words.empty() ? refused.api : fmt::format("{}: {}", refused.api, refused.words);
    mark.evidence = event.evidence;
    m_state.mark(std::move(mark));
    recordRefusal(m_state, event, refused);
    if (member != MemberIndex::None && m_state.member(member).phase == RebalancePhaseKind::Sync) {
        m_state.touch(member).activity.isSyncRefused = true;
    }
    // FENCED_INSTANCE_ID, FENCED_MEMBER_EPOCH: it was pushed out. The others tell of an old epoch alone.
    if (member != MemberIndex::None &&
        (refused.errorCode == error_code::kFencedInstanceId || refused.errorCode == error_code::kFencedMemberEpoch)) {
        m_triggers.sign(member, event.timeMs);
        m_state.touch(member).goneWhy = GroupReason::Fenced;
    }
}

void SourceViews::takeSaid(const GroupEvent& event, const CoordinatorSeen& seen) {
    GroupCell& group = m_state.group;
    if (seen.brokerId < 0) {
        // Members are told so as well, and join again.
        m_triggers.hint(event, GroupReason::CoordinatorMoved, MemberIndex::None,
                        seen.errorCode == 0
                            ? "its __consumer_offsets partition had no leader"
                            : fmt::format("the coordinator returned error {} for the group", seen.errorCode),
                        true);
        return;
    }
    if (seen.brokerId == group.coordinator) {
        return;
    }
    if (group.coordinator >= 0) {
        LaneMark mark;
        mark.kind = LaneMark::Kind::CoordinatorMoved;
        mark.broker = seen.brokerId;
        mark.evidence = event.evidence;
        m_state.mark(std::move(mark));
        m_state.conclude(CoordinatorMoved{group.coordinator, seen.brokerId}, event.evidence);
        m_triggers.hint(event, GroupReason::CoordinatorMoved, MemberIndex::None,
                        fmt::format("broker {} to {}", group.coordinator, seen.brokerId));
    }
    group.coordinator = seen.brokerId;
}

void SourceViews::takeSaid(const GroupEvent& event, const TopicsChanged& topics) {
    std::string words = fmt::format("{} has {} partitions", topics.topic, topics.partitions);
    if (topics.partitions == 0) {
        words = fmt::format("{} was deleted", topics.topic);
    } else if (topics.partitionsBefore > 0) {
        words += fmt::format(", previously {}", topics.partitionsBefore);
        m_state.group.pending.grownTopic = topics.topic;
        m_state.group.pending.partitionsBefore = topics.partitionsBefore;
    } else if (topics.partitionsBefore == 0) {
        words = fmt::format("{} was created", topics.topic);
    }
    m_triggers.hint(event, GroupReason::MetadataChanged, MemberIndex::None, words);
    m_state.group.pending.changedTopic = topics.topic;
    m_state.mark({.kind = LaneMark::Kind::TopicChanged, .words = words, .evidence = event.evidence});
    if (topics.partitions == 0 || topics.partitionsBefore == 0) {
        for (const PartitionIndex index : m_state.directory.partitionsOf(topics.topic)) {
            const std::int32_t partition = m_state.lanes.partitions[static_cast<std::size_t>(index)].partition;
            m_state.touch(index).isTopicGone = partition >= topics.partitions;
        }
    }
}

void SourceViews::takeSaid(const GroupEvent& event, const ExpressionResolved& resolved) {
    auto& expressions = m_state.lanes.expressions;
    const auto known = expressions.find(resolved.expression);
    const bool wasKnown = known != expressions.end();
    const SharedNames before = wasKnown ? known->second : nullptr;
    m_state.journal.add([&expressions, name = resolved.expression, wasKnown, before] {
        if (wasKnown) {
            expressions[name] = before;
        } else {
            expressions.erase(name);
        }
    });
    if (!resolved.topics) {
        expressions.erase(resolved.expression);
        return;
    }
    const std::string topics = fmt::format("{}", fmt::join(*resolved.topics, ", "));
    if (!before) {
        // Some time after its first member joined.
        m_triggers.hint(event, GroupReason::MetadataChanged, MemberIndex::None,
                        fmt::format("{} matches {}", resolved.expression, topics), true);
    } else if (*before != *resolved.topics) {
        m_triggers.hint(event, GroupReason::MetadataChanged, MemberIndex::None,
                        fmt::format("{} now matches {}", resolved.expression, topics));
    }
    expressions[resolved.expression] = resolved.topics;
}

void SourceViews::takeSaid(const GroupEvent& /*event*/, const GroupSessions& sessions) {
    m_state.group.sessions = sessions;
}

void SourceViews::takeSaid(const GroupEvent& event, const GroupGone& gone) {
    GroupCell& group = m_state.group;
    // Of a group that nobody has seen it says that there is none yet.
    const bool wasThere = !m_state.lanes.states.empty() || !m_state.present.empty() || group.stateTold.timeMs >= 0;
    // A coordinator describes a new group once its first record is replicated.
    const bool isEarly = event.evidence.source == EventSource::Describe && group.lookState.empty() &&
                         event.timeMs - group.stateTold.timeMs <= kReplicationMs;
    if (!wasThere || isEarly || group.isDeleted || isOlderView(event, group.stateTold)) {
        return;
    }
    const std::set<MemberIndex> members = m_state.present;
    for (const MemberIndex index : members) {
        m_presence.depart(event, index, {m_state.lane(index).memberId, GroupReason::Unknown, gone.words, {}});
    }
    group.hints.clear();
    m_tracker.interrupt();
    for (std::size_t i = 0; i < m_state.partitions.size(); ++i) {
        m_state.touch(PartitionIndex{static_cast<std::uint32_t>(i)}).isTopicGone = true;
    }
    const bool isKnown = group.isEpochKnown;
    forgetEpochs();
    group.isEpochKnown = isKnown;
    group.isDeleted = true;
    group.stateTold = saidBy(event);
    LaneMark mark;
    mark.kind = LaneMark::Kind::Deleted;
    mark.words = gone.words;
    mark.evidence = event.evidence;
    m_state.mark(std::move(mark));
    m_state.conclude(GroupDeleted{recordDeletion(m_state, event, gone)}, event.evidence);
}

void SourceViews::takeSaid(const GroupEvent& /*event*/, const Unchanged& /*unchanged*/) {}

void SourceViews::takeSaid(const GroupEvent& event, const IncidentLogged& logged) {
    recordLoggedIncident(m_state, event, logged);
}

void SourceViews::takeSaid(const GroupEvent& event, const GroupReloaded& /*reloaded*/) {
    recordReload(m_state, event);
}

}  // namespace brokerscope
