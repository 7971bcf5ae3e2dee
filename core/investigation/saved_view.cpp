#include "core/investigation/saved_view.h"

#include "core/codec/byte_reader.h"
#include "core/codec/byte_writer.h"
#include "core/exchange/recording/recording_blocks.h"
#include "core/exchange/recording/recording_migrations.h"
#include "core/groups/events/member_details.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/partial_lag.h"
#include "core/investigation/saved_last_signs.h"
#include "core/records/batch_iterator.h"

#include <set>
#include <typeindex>

namespace brokerscope {

namespace {

template <class T, class Plain>
concept Is = std::same_as<std::remove_const_t<T>, Plain>;

// A change to these lists, or to the numbers of an enum, needs a new version of the block.
auto storedFields(Is<RecordPlace> auto& v) {
    return std::tie(v.partition, v.offset, v.checkpoint);
}
auto storedFields(Is<LogPlace> auto& v) {
    return std::tie(v.file, v.number);
}
auto storedFields(Is<EventEvidence> auto& v) {
    return std::tie(v.source, v.feed, v.exchange, v.record, v.index, v.line);
}
auto storedFields(Is<AssignedTopic> auto& v) {
    return std::tie(v.name, v.id, v.role, v.partitions, v.epochs);
}
auto storedFields(Is<LaneSpan> auto& v) {
    return std::tie(v.fromMs, v.toMs, v.doubtMs, v.certainty);
}
auto storedFields(Is<StateInterval> auto& v) {
    return std::tie(v.span, v.state, v.type, v.epoch, v.assignmentEpoch, v.assignor, v.evidence);
}
auto storedFields(Is<MemberInterval> auto& v) {
    return std::tie(v.span, v.epoch, v.previousEpoch, v.stateCode, v.isAway, v.assigned, v.pendingRevocation, v.target,
                    v.topics, v.evidence, v.wasThere);
}
auto storedFields(Is<MemberLane> auto& v) {
    return std::tie(v.memberId, v.clientId, v.host, v.instanceId, v.replaces, v.intervals, v.undecoded);
}
auto storedFields(Is<OwnershipInterval> auto& v) {
    return std::tie(v.span, v.ownership, v.owner, v.next, v.evidence);
}
auto storedFields(Is<PartitionLane> auto& v) {
    return std::tie(v.topic, v.topicId, v.role, v.partition, v.intervals, v.isTask);
}
auto storedFields(Is<BlindInterval> auto& v) {
    return std::tie(v.span, v.source, v.isTotal, v.why);
}
auto storedFields(Is<LaneMark> auto& v) {
    return std::tie(v.timeMs, v.kind, v.member, v.errorCode, v.broker, v.words, v.evidence);
}
auto storedFields(Is<GroupLanes> auto& v) {
    return std::tie(v.states, v.members, v.partitions, v.blind, v.marks, v.expressions);
}
auto storedFields(Is<RebalancePhase> auto& v) {
    return std::tie(v.kind, v.member, v.span);
}
auto storedFields(Is<MovedPartition> auto& v) {
    constexpr std::int64_t kUnusedField = -1;
    return std::tuple_cat(std::tie(v.partition, v.from, v.to, v.unownedMs, v.certainty, v.atLeastMs),
                          std::tuple(kUnusedField));
}
auto storedFields(Is<LastSign> auto& v) {
    return std::tie(v.timeMs, v.intervalMs, v.isLastRead);
}
auto storedFields(Is<RebalanceTrigger> auto& v) {
    return std::tie(v.reason, v.member, v.timeMs, v.certainty, v.evidence, v.words, v.lastAliveMs);
}
auto storedFields(Is<Rebalance> auto& v) {
    return std::tie(v.number, v.span, v.type, v.epochBefore, v.epochAfter, v.assignedEpochs, v.triggers, v.mode,
                    v.phases, v.slowest, v.slowestPhase, v.moved, v.returned, v.waitingFor, v.waitsAtMostUntilMs,
                    v.foldedEpochs, v.isInterrupted, v.hasRawAssignments, v.isUnseen, v.unseenWaitMs,
                    v.hasUnknownOwners);
}
auto storedFields(Is<Violation> auto& v) {
    return std::tie(v.rule, v.timeMs, v.partition, v.member, v.other, v.found, v.evidence);
}
auto storedFields(Is<GroupIncident> auto& v) {
    return std::tie(v.kind, v.timeMs, v.member, v.evidence, v.details, v.reason, v.certainty, v.joinedMs,
                    v.silentSinceMs, v.partitions, v.isLogged);
}
auto storedFields(Is<TimelineStatus> auto& v) {
    return std::tie(v.events, v.duplicates, v.tooLate, v.stale, v.contradictions, v.thinnedIntervals,
                    v.droppedRebalances, v.limitMet);
}
auto storedFields(Is<TimelineSnapshot> auto& v) {
    return std::tie(v.group, v.type, v.lanes, v.rebalances, v.violations, v.status, v.firstMs, v.lastMs, v.revision,
                    v.topology, v.incidents, v.protocolType);
}
auto storedFields(Is<GroupListing> auto& v) {
    return std::tie(v.group, v.row.type, v.row.protocolType, v.row.state, v.row.members, v.row.coordinator,
                    v.row.problem, v.lag);
}
auto storedFields(Is<PartitionLag> auto& v) {
    return std::tie(v.topic, v.partition, v.done, v.logEnd, v.lastStable, v.lag, v.problem);
}
auto storedFields(Is<GroupLag> auto& v) {
    return std::tie(v.group, v.timeMs, v.lag, v.partitions, v.problem);
}
auto storedFields(Is<Finding> auto& v) {
    return std::tie(v.code, v.severity, v.subject.clientId, v.subject.group, v.subject.topic, v.count, v.message,
                    v.advice, v.evidence, v.records, v.certainty, v.cause, v.timeMs, v.memberId, v.lines);
}
auto storedFields(Is<Citation> auto& v) {
    return std::tie(v.place, v.field, v.isLatest);
}
auto storedFields(Is<StoredFinding> auto& v) {
    return std::tie(v.finding, v.finding.title, v.finding.effectOf, v.finding.effects, v.finding.citations);
}
auto storedFields(Is<SavedView> auto& v) {
    return std::tie(v.origin, v.selection, v.nowMs, v.hasRecordContents, v.groups, v.timelines, v.lags,
                    v.trafficFindings, v.batches, v.logLines, v.schemas, v.findings);
}
auto storedFields(Is<PartitionVerdict> auto& v) {
    return std::tie(v.state, v.reason, v.owner, v.ownerId, v.logStart, v.hasUnread, v.unreadOffset, v.ageMs, v.oddity,
                    v.ageProblem, v.stalledMs, v.writtenPerHour, v.readPerHour, v.catchUpMs, v.lastCommit);
}
auto storedFields(Is<LagStatus> auto& v) {
    return std::tie(v.partitions, v.worst, v.ageMs);
}
auto storedFields(Is<TopicRecordPlace> auto& v) {
    return std::tie(v.topic, v.partition, v.offset);
}
auto storedFields(Is<FindingEpisode> auto& v) {
    return std::tie(v.fromMs, v.toMs, v.count);
}
auto storedFields(Is<TaskId> auto& v) {
    return std::tie(v.subtopology, v.partition);
}
auto storedFields(Is<RestoreProgress> auto& v) {
    return std::tie(v.offset, v.endOffset);
}
auto storedFields(Is<MemberDetails> auto& v) {
    return std::tie(v.progress, v.hasUserData, v.standbyTasks, v.subtopologies, v.nextProbeMs, v.taskProblem);
}
auto storedFields(Is<LagEpisode::Part> auto& v) {
    return std::tie(v.topic, v.partition, v.committed, v.unreadOffset, v.fromMs, v.toMs, v.maxLag, v.isOpen,
                    v.isConfirmed, v.isLowerBound);
}
auto storedFields(Is<LagEpisode> auto& v) {
    return std::tie(v.state, v.parts, v.maxLag);
}
auto storedFields(Is<LagEpisodes> auto& v) {
    return std::tie(v.list, v.omitted);
}
auto storedFields(Is<OddRecord> auto& v) {
    return std::tie(v.offset, v.oddity);
}
auto storedFields(Is<CommitPlace> auto& v) {
    return std::tie(std::get<0>(v), std::get<1>(v), std::get<2>(v));
}
// By the position in `lags`.
using StoredOddRecords = std::map<std::uint64_t, std::shared_ptr<const OddRecords>>;
// By the position in `lags`, with LagStatus::commitsOnly.
using StoredLagEpisodes = std::map<std::uint64_t, std::pair<std::shared_ptr<const LagEpisodes>, bool>>;
// By the positions of the timeline and the mark.
using StoredMarkPartitions = std::map<std::uint64_t, std::map<std::uint64_t, SharedAssignment>>;
// By timeline and member.
using StoredDetails = std::vector<std::vector<std::pair<std::optional<bool>, SharedMemberDetails>>>;
using StoredEpisodes = std::vector<std::pair<std::vector<FindingEpisode>, std::optional<bool>>>;  // by finding
auto furtherFields(Is<GroupLag> auto& v) {
    return std::tie(v.status, v.isInferred);
}
auto furtherFields(Is<StoredFinding> auto& v) {
    return std::tie(v.finding.subject.broker, v.finding.firstMs, v.finding.affectedGroups, v.finding.blockingRecords);
}

// By their stored numbers.
constexpr std::array kStoredLagStates{
    LagState::Unsubscribed, LagState::Ok,       LagState::Unknown,    LagState::Inactive, LagState::Growing,
    LagState::Blocked,      LagState::Stopped,  LagState::Unassigned, LagState::Stuck,    LagState::Expired,
    LagState::Restoring,    LagState::Dropping, LagState::Unverified};
static_assert(kStoredLagStates.size() == static_cast<std::size_t>(LagState::Expired) + 1);

constexpr std::tuple kLastStoredValues{EventSource::ClientLog,
                                       Certainty::Thinned,
                                       GroupType::Streams,
                                       TaskRole::Warmup,
                                       Ownership::Unknown,
                                       LaneMark::Kind::TopicChanged,
                                       RebalancePhaseKind::NotLogged,
                                       GroupReason::EitherTimeout,
                                       GroupRule::AssignedNotInTarget,
                                       GroupIncident::Kind::PollTimeout,
                                       Severity::Error};

class ViewWriter {
public:
    explicit ViewWriter(const std::function<void(EventEvidence&)>& rewrite) : m_rewrite(rewrite) {}

    template <class T>
    void put(const T& value) {
        if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
            out.putZigzag(static_cast<std::int64_t>(value));
        } else if constexpr (requires { value.begin(); }) {
            put(value.size());
            for (const auto& item : value) {
                put(item);
            }
        } else {
            putFields(value);
        }
    }
    template <class T>
    void put(const std::shared_ptr<const T>& shared) {
        auto& known = m_shared[typeid(T)];
        if (shared == nullptr) {
            put(0);
        } else if (const auto [entry, isNew] = known.try_emplace(shared.get(), known.size()); isNew) {
            put(1);
            put(*shared);
        } else {
            put(2 + entry->second);
        }
    }
    template <class T>
    void put(const std::optional<T>& value) {
        put(value.has_value());
        if (value) {
            put(*value);
        }
    }
    template <class First, class Second>
    void put(const std::pair<First, Second>& pair) {
        put(pair.first);
        put(pair.second);
    }
    void put(const std::string& text) {
        put(text.size());
        out.putBytes(asBytes(text));
    }
    void put(LagState state) { put(std::ranges::find(kStoredLagStates, state) - kStoredLagStates.begin()); }
    void put(const Uuid& id) { put(std::string(id.isZero() ? "" : asText(id.bytes))); }
    void put(EventEvidence evidence) {
        if (m_rewrite) {
            m_rewrite(evidence);
        }
        putFields(evidence);
    }
    void putFurtherFields(const auto& items) {
        put(items.size());
        for (const auto& item : items) {
            std::apply([this](const auto&... field) { (this->put(field), ...); }, furtherFields(item));
        }
    }

    ByteWriter out;

private:
    void putFields(const auto& value) {
        std::apply([this](const auto&... field) { (this->put(field), ...); }, storedFields(value));
    }

    const std::function<void(EventEvidence&)>& m_rewrite;
    std::map<std::type_index, std::map<const void*, std::size_t>> m_shared;
};

// After the first error every value is zero.
class ViewReader {
public:
    explicit ViewReader(ByteView payload) : m_left(payload) {}

    bool isValid() const { return m_isValid && m_left.empty(); }

    template <class T>
    void get(T& value) {
        if constexpr (std::is_integral_v<T> || Is<T, ExchangeId>) {
            value = static_cast<T>(Is<T, std::int64_t> ? std::clamp(number(), -kMaxNumber, kMaxNumber) : number());
        } else if constexpr (Is<T, MemberIndex> || Is<T, PartitionIndex>) {
            value = static_cast<T>(number());
            std::size_t& needed = Is<T, MemberIndex> ? m_neededMembers : m_neededPartitions;
            needed = value == T::None ? needed : std::max(needed, static_cast<std::size_t>(value) + 1);
        } else if constexpr (std::is_enum_v<T>) {
            value = static_cast<T>(number());
            require(value <= std::get<T>(kLastStoredValues));
        } else if constexpr (requires { value.begin(); }) {
            for (std::size_t left = count(); left > 0 && m_isValid; --left) {
                addTo(value);
            }
        } else {
            std::apply([this](auto&&... field) { (this->get(field), ...); }, storedFields(value));
            check(value);
        }
    }
    template <class T>
    void get(std::shared_ptr<const T>& shared) {
        auto& known = m_shared[typeid(T)];
        if (const auto code = static_cast<std::uint64_t>(number()); code == 1) {
            known.push_back(shared = std::make_shared<const T>(next<T>()));
        } else if (code > 1 && require(code - 2 < known.size())) {
            shared = std::static_pointer_cast<const T>(known[code - 2]);
        }
    }
    template <class T>
    void get(std::optional<T>& value) {
        value = number() != 0 ? std::optional(next<T>()) : std::nullopt;
    }
    template <class First, class Second>
    void get(std::pair<First, Second>& pair) {
        get(pair.first);
        get(pair.second);
    }
    void get(std::string& text) {
        const std::size_t size = count();
        text = asText(m_left.first(size));
        m_left = m_left.subspan(size);
    }
    void get(LagState& state) {
        const auto stored = static_cast<std::size_t>(number());
        state = require(stored < kStoredLagStates.size()) ? kStoredLagStates.at(stored) : LagState::Unknown;
    }
    void get(Uuid& id) { std::ranges::copy(next<std::string>().substr(0, id.bytes.size()), id.bytes.begin()); }
    void getFurtherFields(auto& items) {
        if (const std::size_t size = count(); size > 0 && require(size == items.size())) {
            for (auto& item : items) {
                std::apply([this](auto&... field) { (this->get(field), ...); }, furtherFields(item));
                check(item);
            }
        }
    }

private:
    static constexpr std::int64_t kMaxNumber = std::int64_t{1} << 56;  // differences of times must not overflow

    bool require(bool condition) { return m_isValid = m_isValid && condition; }
    std::int64_t number() {
        const SignedVarint read = readVarlong(m_left);
        m_left = m_left.subspan(read.size);
        return require(read.size > 0) ? read.value : 0;
    }
    std::size_t count() {
        const auto read = static_cast<std::uint64_t>(number());
        return require(read <= m_left.size()) ? static_cast<std::size_t>(read) : 0;
    }
    template <class T>
    T next() {
        T value{};
        get(value);
        return value;
    }
    template <class List>
    void addTo(List& list) {
        list.push_back(next<std::remove_cvref_t<decltype(list.back())>>());
    }
    template <class Key, class Value, class Order>
    void addTo(std::map<Key, Value, Order>& map) {
        map.insert(next<std::pair<Key, Value>>());
    }

    // What readers of a timeline take for granted.
    static void check(const auto& /*unconstrained*/) {}
    static void check(LaneSpan& span) { span.toMs = span.toMs == kMaxNumber ? kStillGoing : span.toMs; }
    void check(const MovedPartition& move) { require(move.partition != PartitionIndex::None); }
    void check(const Rebalance& rebalance) {
        require(!rebalance.triggers.empty() && std::ranges::count(rebalance.waitingFor, MemberIndex::None) == 0);
    }
    void check(const GroupIncident& incident) {
        require(incident.kind != GroupIncident::Kind::Departure || incident.member != MemberIndex::None);
    }
    void check(const LagEpisode& episode) { require(!episode.parts.empty()); }
    void check(const GroupLag& lag) {
        require(lag.status == nullptr ||
                (lag.partitions != nullptr && lag.partitions->size() == lag.status->partitions.size()));
    }
    void check(const SavedView& view) { require(std::ranges::count(view.timelines, nullptr) == 0); }
    void check(const TimelineSnapshot& timeline) {
        require(std::exchange(m_neededMembers, 0) <= timeline.lanes.members.size() &&
                std::exchange(m_neededPartitions, 0) <= timeline.lanes.partitions.size());
    }

    ByteView m_left;
    bool m_isValid = true;
    std::size_t m_neededMembers = 0;
    std::size_t m_neededPartitions = 0;
    std::map<std::type_index, std::vector<std::shared_ptr<const void>>> m_shared;
};

// False: they are not those of its members.
bool addMemberDetails(SavedView& view, const StoredDetails& details) {
    for (std::size_t at = 0; at < details.size(); ++at) {
        if (at >= view.timelines.size() || details[at].size() != view.timelines[at]->lanes.members.size()) {
            return false;
        }
        auto timeline = std::make_shared<TimelineSnapshot>(*view.timelines[at]);
        for (std::size_t member = 0; member < details[at].size(); ++member) {
            MemberLane& lane = timeline->lanes.members.change(member);
            std::tie(lane.isClassic, lane.details) = details[at][member];
        }
        view.timelines[at] = std::move(timeline);
    }
    return true;
}

StoredLagEpisodes storedLagEpisodes(const SavedView& view) {
    StoredLagEpisodes stored;
    for (std::size_t at = 0; at < view.lags.size(); ++at) {
        const GroupLag& lag = view.lags[at];
        if (const bool commitsOnly = lag.status != nullptr && lag.status->commitsOnly; commitsOnly || lag.episodes) {
            stored[at] = {lag.episodes, commitsOnly};
        }
    }
    return stored;
}

// Earlier versions have only the latest verdicts.
void addLagEpisodes(SavedView& view, const StoredLagEpisodes& stored) {
    for (std::size_t at = 0; at < view.lags.size(); ++at) {
        GroupLag& lag = view.lags[at];
        const auto found = stored.find(at);
        lag.episodes = found != stored.end() ? found->second.first : withReading(nullptr, lag);
        if (found != stored.end() && found->second.second && lag.status != nullptr) {
            auto status = std::make_shared<LagStatus>(*lag.status);
            status->commitsOnly = true;
            lag.status = std::move(status);
        }
    }
}

StoredMarkPartitions storedMarkPartitions(const SavedView& view) {
    StoredMarkPartitions stored;
    for (std::size_t at = 0; at < view.timelines.size(); ++at) {
        const auto& marks = view.timelines[at]->lanes.marks;
        for (std::size_t mark = 0; mark < marks.size(); ++mark) {
            if (marks[mark].partitions != nullptr) {
                stored[at][mark] = marks[mark].partitions;
            }
        }
    }
    return stored;
}

// False: they are not those of its marks.
bool addMarkPartitions(SavedView& view, const StoredMarkPartitions& stored) {
    for (const auto& [at, ofMarks] : stored) {
        if (at >= view.timelines.size()) {
            return false;
        }
        auto timeline = std::make_shared<TimelineSnapshot>(*view.timelines[at]);
        for (const auto& [mark, partitions] : ofMarks) {
            if (mark >= timeline->lanes.marks.size()) {
                return false;
            }
            timeline->lanes.marks.change(mark).partitions = partitions;
        }
        view.timelines[at] = std::move(timeline);
    }
    return true;
}

}  // namespace

std::shared_ptr<const ByteBuffer> SavedView::batchOf(const RecordPlace& record) const {
    const auto batch = batches.lower_bound(record);
    BatchEntry entry;
    if (batch == batches.end() || batch->first.partition != record.partition ||
        !BatchIterator(asBytes(batch->second)).next(entry) || entry.offset > record.offset) {
        return nullptr;
    }
    return std::make_shared<const ByteBuffer>(batch->second.begin(), batch->second.end());
}

std::optional<std::string> SavedView::lineOf(const LogPlace& line) const {
    if (line.hash != 0) {
        return std::nullopt;
    }
    const auto found = logLines.find({line.file, line.number});
    return found != logLines.end() ? found->second : std::string();
}

ByteBuffer savedViewPayload(const SavedView& view, const std::function<void(EventEvidence&)>& rewrite) {
    ViewWriter writer(rewrite);
    writer.put(view);
    writer.putFurtherFields(view.lags);
    writer.putFurtherFields(view.findings.value_or(std::vector<StoredFinding>()));
    std::map<std::uint64_t, std::string> nextSteps;  // by finding
    StoredEpisodes episodes;
    for (std::size_t index = 0; view.findings && index < view.findings->size(); ++index) {
        episodes.emplace_back((*view.findings)[index].finding.episodes, (*view.findings)[index].finding.isOngoing);
        if (const std::string& next = (*view.findings)[index].finding.next; !next.empty()) {
            nextSteps[index] = next;
        }
    }
    writer.put(nextSteps);
    writer.put(episodes);
    StoredDetails details;
    for (const SharedTimeline& timeline : view.timelines) {
        auto& ofMembers = details.emplace_back();
        for (const MemberLane& lane : timeline->lanes.members) {
            ofMembers.emplace_back(lane.isClassic, lane.details);
        }
    }
    writer.put(details);
    writer.put(storedLagEpisodes(view));
    writer.put(view.brokersKnown);
    writer.put(storedMarkPartitions(view));
    writer.put(storedLastSigns(view.timelines));
    StoredOddRecords oddRecords;
    for (std::size_t at = 0; at < view.lags.size(); ++at) {
        if (view.lags[at].oddRecords != nullptr) {
            oddRecords[at] = view.lags[at].oddRecords;
        }
    }
    writer.put(oddRecords);
    return writer.out.finish();
}

std::shared_ptr<const SavedView> readSavedView(ByteView payload) {
    auto view = std::make_shared<SavedView>();
    ViewReader reader(payload);
    reader.get(*view);
    reader.getFurtherFields(view->lags);
    std::vector<StoredFinding> none;
    reader.getFurtherFields(view->findings ? *view->findings : none);
    std::map<std::uint64_t, std::string> nextSteps;
    reader.get(nextSteps);
    for (auto& [index, next] : nextSteps) {
        if (!view->findings || index >= view->findings->size()) {
            return nullptr;
        }
        (*view->findings)[index].finding.next = std::move(next);
    }
    StoredEpisodes episodes;
    reader.get(episodes);
    for (std::size_t index = 0; view->findings && index < std::min(episodes.size(), view->findings->size()); ++index) {
        Finding& finding = (*view->findings)[index].finding;
        std::tie(finding.episodes, finding.isOngoing) = std::move(episodes[index]);
    }
    StoredDetails details;
    reader.get(details);
    StoredLagEpisodes lagEpisodes;
    reader.get(lagEpisodes);
    reader.get(view->brokersKnown);
    StoredMarkPartitions markPartitions;
    reader.get(markPartitions);
    std::vector<StoredLastSigns> lastSigns;
    reader.get(lastSigns);
    StoredOddRecords oddRecords;
    reader.get(oddRecords);
    for (std::size_t at = 0; at < view->lags.size(); ++at) {
        view->lags[at].oddRecords = oddRecords.contains(at) ? oddRecords.at(at) : nullptr;
    }
    if (!reader.isValid() || !addMemberDetails(*view, details) || !addMarkPartitions(*view, markPartitions) ||
        !addLastSigns(view->timelines, lastSigns)) {
        return nullptr;
    }
    addLagEpisodes(*view, lagEpisodes);
    markPartialLags(view->lags, view->timelines);
    return view;
}

Result<std::shared_ptr<const SavedView>> savedViewOf(std::shared_ptr<const ByteSource> file) {
    auto blocks = RecordingBlocks::open(std::move(file));
    const auto block = blocks && blocks->next() ? blocks->next() : std::nullopt;
    if (!block || block->kind != RecordingKind::View ||
        !RecordingMigrations::own().knows(block->kind, block->version)) {
        return nullptr;
    }
    if (auto view = readSavedView(RecordingMigrations::own().toPresent(*block).value_or(RecordingBlock()).payload)) {
        return view;
    }
    return failure(MessageId::RecordingDamaged,
                   {std::to_string(block->size), "the saved timelines are invalid", "skipped"});
}

}  // namespace brokerscope
