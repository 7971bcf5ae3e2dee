#include "core/investigation/text_logs/epoch_log_events.h"

#include "core/investigation/text_logs/logged_generations.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxLinesToEpoch = 50;
constexpr std::int64_t kMaxLoggedHeartbeatMs = 6'000;
constexpr std::int64_t kWatchSlackMs = 1'000;

class EpochLog {
public:
    EpochLog(std::span<const LogEntry> entries, const ObservedGroup& observed,
             const std::map<std::string, std::string>& topics, LogEventWriter& writer)
        : m_observed(observed), m_topics(topics), m_writer(writer) {
        for (const LogEntry& entry : entries) {
            m_hasMemberStates = m_hasMemberStates || entry.fact == LogFact::MemberState;
            if (entry.isOfBroker()) {
                m_brokerEpochs.insert(entry.epoch);
            } else {
                m_lastLinesMs[entry.member] = entry.timeMs;
            }
        }
    }

    // The first of `rest`.
    void add(std::span<const LogEntry> rest) {
        const LogEntry& entry = rest.front();
        m_writer.moveTo(entry);
        m_writer.writeCommon(entry);
        if (entry.fact == LogFact::Departure && !entry.member.empty()) {
            // From 4.1 on every epoch is logged; there is none where the group becomes classic again.
            const bool keepsEpoch = entry.isOfBroker()
                                        ? !m_hash.empty() && nextEpoch(rest) < 0
                                        : m_writer.isStatic(entry.member) || m_observed.members.contains(entry.member);
            if (!keepsEpoch) {
                m_writer.startMoment();
            }
            m_writer.depart(entry);
            if (!keepsEpoch) {
                raise(entry,
                      m_epoch >= 0 && (m_hasMemberStates || nextEpoch(rest) < 0) ? m_epoch + 1 : nextEpoch(rest));
            }
        } else if (entry.fact == LogFact::Join && !memberIdPrefix(entry.member).empty() && nextEpoch(rest) < 0) {
            m_writer.arrive(entry.member, false);  // a classic member joins for every epoch
        } else if (entry.fact == LogFact::Join && !m_writer.present().contains(entry.member) &&
                   (entry.isOfBroker() || (!m_writer.isKnownToCoordinator(entry.member) && nextEpoch(rest) > 0))) {
            m_writer.startMoment();
            m_writer.arrive(entry.member, true);
            raise(entry, nextEpoch(rest) < 0 && m_epoch >= 0 ? m_epoch + 1 : nextEpoch(rest));
        } else {
            entry.isOfBroker() ? addOfBroker(entry) : addOfClient(rest);
        }
    }

private:
    // That the first entry leads to; -1: not logged.
    static std::int32_t nextEpoch(std::span<const LogEntry> rest) {
        const LogEntry& first = rest.front();
        for (const LogEntry& next : rest.subspan(1, std::min(rest.size() - 1, kMaxLinesToEpoch))) {
            if (first.isOfBroker() ? !next.isOfBroker() : next.member != first.member) {
                continue;
            }
            if (next.isOneOf({LogFact::Epoch, LogFact::Target, LogFact::MemberEpoch})) {
                return next.epoch;
            }
            if (next.isOneOf({LogFact::Join, LogFact::Departure})) {
                break;
            }
        }
        return -1;
    }

    bool isObserved(const LogEntry& entry) const {
        return m_observed.epochs.contains(std::max(m_epoch, entry.epoch)) ||
               (entry.timeMs + kWatchSlackMs >= m_observed.watchedFromMs &&
                entry.timeMs - kWatchSlackMs <= m_observed.watchedToMs);
    }

    void raise(const LogEntry& entry, std::int32_t epoch, LogDetails details = {}) {
        if (epoch >= 0 && epoch <= m_epoch) {
            return;
        }
        details.epochBefore = epoch - 1;
        m_epoch = epoch;
        m_settled.clear();
        if (entry.isOfBroker() && epoch > 0 && epoch <= 2 && entry.fact == LogFact::Join &&
            m_writer.present().size() == 1) {
            m_hasAllMembers = !m_hasMemberStates || epoch == 1;
        }
        const bool isEmpty = m_hasAllMembers && m_writer.present().empty();
        details.members = m_hasAllMembers ? static_cast<std::int32_t>(m_writer.present().size()) : -1;
        details.endsUnseen = !isObserved(entry) && (!m_hasMemberStates || m_writer.present().empty());
        details.hasUnknownOwners = !isObserved(entry) && !m_hasMemberStates;
        GroupStatus status;
        status.epoch = epoch;
        status.state = isEmpty ? "Empty" : isObserved(entry) ? "" : "Assigning";
        m_writer.write(std::move(status), std::move(details));
        for (const std::string& member : m_writer.assigned()) {
            if (m_lastLinesMs[member] < entry.timeMs) {
                m_writer.assign(member, nullptr, entry);
            }
        }
    }

    void addOfBroker(const LogEntry& entry) {
        const LogEntry* cause = std::exchange(m_cause, nullptr);
        if (entry.fact == LogFact::Rejoin) {
            m_cause = cause != nullptr ? cause : &entry;
        }
        if (entry.isOneOf({LogFact::Epoch, LogFact::Target}) && entry.epoch > m_epoch) {
            m_writer.startMoment();
            LogDetails details;
            if (cause != nullptr) {
                m_writer.arrive(cause->member, false);
                details = {.memberId = cause->member, .trigger = cause->reason, .cause = cause->evidence()};
            } else if (m_subscription != nullptr && entry.timeMs - m_subscription->timeMs <= kMaxLoggedHeartbeatMs) {
                details = {.memberId = m_subscription->member,
                           .trigger = GroupReason::SubscriptionChanged,
                           .certainty = Certainty::Inferred,
                           .cause = m_subscription->evidence()};
            } else if (entry.epoch == m_epoch + 1 && !m_hash.empty() && entry.fact == LogFact::Epoch &&
                       entry.text(LogField::Hash) != m_hash) {
                const std::string& topic = entry.text(LogField::Topic);
                details = {.reason = topic.empty() ? "a new metadata hash, which a changed subscription also causes"
                                                   : topic + " got new partitions shortly before",
                           .trigger = GroupReason::MetadataChanged,
                           .certainty = Certainty::Inferred};
            }
            raise(entry, entry.epoch, std::move(details));
        }
        m_hash = entry.fact == LogFact::Epoch ? entry.text(LogField::Hash) : m_hash;
        if (entry.fact == LogFact::Target && !isObserved(entry)) {
            writeTarget(entry);
        } else if (entry.fact == LogFact::MemberState && !isObserved(entry)) {
            writeMemberState(entry);
        }
    }

    SharedAssignment named(Assignment byId) const {
        for (AssignedTopic& topic : byId) {
            if (const auto id = Uuid::fromString(topic.name)) {
                const auto name = m_topics.find(topic.name);
                topic.id = *id;
                topic.name = name != m_topics.end() ? name->second : std::string();
            }
        }
        return std::make_shared<const Assignment>(normalized(std::move(byId)));
    }

    void writeTarget(const LogEntry& entry) {
        GroupStatus group;
        group.assignmentEpoch = entry.epoch;
        group.assignor = entry.text(LogField::Protocol);
        group.state = m_hasMemberStates ? "Reconciling" : "";
        m_writer.write(std::move(group));
        for (auto& [member, partitions] :
             loggedAssignments(m_hasMemberStates ? entry.text(LogField::Partitions) : "")) {
            MemberStatus status;
            status.memberId = member;
            status.target = named(std::move(partitions));
            m_writer.arrive(member, false);
            // A member without an epoch would count as reconciled.
            status.epoch = m_withEpoch.insert(member).second ? 0 : -1;
            m_writer.write(std::move(status));
        }
    }

    void writeMemberState(const LogEntry& entry) {
        m_writer.arrive(entry.member, false);
        MemberStatus status;
        status.memberId = entry.member;
        status.epoch = entry.epoch;
        status.assigned = named(loggedPartitions(entry.text(LogField::Partitions)));
        status.pendingRevocation = named(loggedPartitions(entry.text(LogField::Pending)));
        m_writer.write(std::move(status));
        m_withEpoch.insert(entry.member);
        if (entry.epoch == m_epoch && entry.text(LogField::State) == "STABLE" &&
            m_settled.insert(entry.member).second && m_settled.size() >= m_writer.present().size()) {
            GroupStatus group;
            group.state = "Stable";
            m_writer.write(std::move(group));
        }
    }

    void addOfClient(std::span<const LogEntry> rest) {
        const LogEntry& entry = rest.front();
        m_subscription =
            entry.fact == LogFact::Started && m_writer.present().contains(entry.member) ? &entry : m_subscription;
        if (m_hasMemberStates || isObserved(entry) || entry.member.empty()) {
            return;
        }
        if (entry.isOneOf({LogFact::MemberEpoch, LogFact::Joined}) && entry.epoch > 0 &&
            !m_writer.isKnownToCoordinator(entry.member) && m_withEpoch.insert(entry.member).second) {
            m_writer.arrive(entry.member, false);
            m_writer.write(Unchanged(), {.hasUnknownOwners = true});
        }
        if (entry.fact == LogFact::MemberEpoch && entry.epoch > m_epoch && entry.epoch > 0 &&
            !m_brokerEpochs.contains(entry.epoch)) {
            if (!m_writer.isKnownToCoordinator(entry.member)) {
                m_writer.arrive(entry.member, true);
            }
            if (m_epoch >= 0) {
                raise(entry, entry.epoch);
            }
            m_epoch = entry.epoch;
        }
        // librdkafka lists an assignment in one line for each partition.
        SharedAssignment& owned = m_owned[entry.member];
        owned = ownedAfter(owned, entry);
        if (entry.isOneOf({LogFact::Assigned, LogFact::Added, LogFact::Revoked, LogFact::Cleared}) &&
            (rest.size() == 1 || rest[1].fact != LogFact::Added || rest[1].member != entry.member)) {
            m_writer.assign(entry.member, owned, entry);
        }
    }

    const ObservedGroup& m_observed;
    const std::map<std::string, std::string>& m_topics;
    LogEventWriter& m_writer;
    std::set<std::int32_t> m_brokerEpochs;
    std::map<std::string, std::int64_t> m_lastLinesMs;  // of each member's own log
    std::map<std::string, SharedAssignment> m_owned;
    std::set<std::string> m_settled;
    std::set<std::string> m_withEpoch;
    const LogEntry* m_subscription = nullptr;
    const LogEntry* m_cause = nullptr;
    std::string m_hash;
    std::int32_t m_epoch = -1;
    bool m_hasMemberStates = false;
    bool m_hasAllMembers = false;
};

}  // namespace

void writeEpochEvents(std::span<const LogEntry> entries, const ObservedGroup& observed,
                      const std::map<std::string, std::string>& topics, LogEventWriter& writer) {
    EpochLog log(entries, observed, topics, writer);
    for (; !entries.empty(); entries = entries.subspan(1)) {
        log.add(entries);
    }
}

}  // namespace brokerscope
