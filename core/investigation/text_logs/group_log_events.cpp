#include "core/investigation/text_logs/group_log_events.h"

#include "core/investigation/text_logs/classic_log_events.h"
#include "core/investigation/text_logs/epoch_log_events.h"
#include "core/investigation/text_logs/logged_departures.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxLoggedTopicCreationMs = 5'000;
constexpr std::int64_t kMaxGrowthNoticeMs = 60'000;

// A controller logs new partitions. Each group's first rejoin or epoch soon after gets the topic's name.
void markTopicGrowth(std::vector<LogEntry>& entries) {
    std::map<std::string, std::int64_t> createdMs;
    std::string grown;
    std::int64_t grownMs = 0;
    std::set<std::string> marked;
    for (LogEntry& entry : entries) {
        const bool isAdded = entry.isOfBroker() && entry.fact == LogFact::PartitionAdded;
        for (const AssignedTopic& topic : loggedPartitions(isAdded ? entry.text(LogField::Partitions) : "")) {
            if (topic.partitions.front() == 0) {
                createdMs[topic.name] = entry.timeMs;
            } else if (entry.timeMs - createdMs[topic.name] > kMaxLoggedTopicCreationMs) {
                grown = topic.name;
                grownMs = entry.timeMs;
                marked.clear();
            }
        }
        if (entry.isOfBroker() && entry.timeForm && entry.isOneOf({LogFact::Rejoin, LogFact::Epoch}) &&
            entry.timeMs - grownMs <= kMaxGrowthNoticeMs && marked.insert(entry.group).second) {
            entry.fill(LogField::Topic, grown);
        }
    }
}

// Overlapping files, such as a log and an excerpt of it, repeat lines.
bool isRepeatedEntry(const std::vector<LogEntry>& earlier, const LogEntry& entry) {
    constexpr std::ptrdiff_t kMaxCompared = 100;
    for (auto other = earlier.rbegin();
         other != earlier.rend() && other->timeMs == entry.timeMs && other - earlier.rbegin() < kMaxCompared; ++other) {
        if (other->statement == entry.statement && other->member == entry.member && other->epoch == entry.epoch &&
            other->fields == entry.fields && (entry.isOfBroker() || other->process != entry.process)) {
            return true;
        }
    }
    return false;
}

// Up to where the group changes its protocol, or starts again at a lower epoch. Brokers know better than clients.
std::pair<std::size_t, GroupType> firstLife(std::span<const LogEntry> entries, bool isByBroker) {
    GroupType type = GroupType::Unknown;
    std::int32_t epoch = -1;
    std::size_t end = 0;  // after the last entry that is sure to be of this life
    for (std::size_t at = 0; at < entries.size(); ++at) {
        const LogEntry& entry = entries[at];
        if (entry.isOfBroker() != isByBroker || entry.isOneOf({LogFact::MemberState, LogFact::Loaded})) {
            continue;
        }
        const bool isCounted = isByBroker ? entry.epoch >= 0 : entry.isNewMember && entry.epoch > 0;
        const bool isOtherType = entry.type != GroupType::Unknown && type != GroupType::Unknown && entry.type != type;
        if ((isOtherType && (isByBroker || type == GroupType::Classic)) ||
            (isCounted && entry.epoch < epoch && entry.epoch <= 2)) {
            return {std::max<std::size_t>(end, 1), type};
        }
        type = type == GroupType::Unknown || entry.type > GroupType::Classic ? entry.type : type;
        epoch = isByBroker || entry.fact == LogFact::Joined ? std::max(epoch, entry.epoch) : epoch;
        end = entry.isOneOf({LogFact::IdOffered, LogFact::Join}) && entry.epoch < 0 ? end : at + 1;
    }
    return {entries.size(), type};
}

void writeGroup(std::span<LogEntry> entries, const ObservedGroup& observed,
                const std::map<std::string, std::string>& topics, std::deque<GroupEvent>& events) {
    mergeDepartures(entries, observed);
    const bool isByBroker = std::ranges::any_of(
        entries, [](const LogEntry& entry) { return entry.isOfBroker() && entry.fact != LogFact::Loaded; });
    while (!entries.empty()) {
        auto [count, type] = firstLife(entries, isByBroker);
        type =
            observed.type != GroupType::Unknown && (type == GroupType::Unknown || !isByBroker) ? observed.type : type;
        const auto life = entries.first(count);
        LogEventWriter writer(life, type, observed, events);
        type == GroupType::Classic ? writeClassicEvents(life, observed, writer)
                                   : writeEpochEvents(life, observed, topics, writer);
        entries = entries.subspan(count);
    }
}

}  // namespace

std::deque<GroupEvent> groupLogEvents(std::vector<LogEntry> entries, const ObservedGroups& observed,
                                      const std::set<std::string>& groups) {
    markTopicGrowth(entries);
    const bool isAssumed = groups.size() == 1 && observed.empty() &&
                           std::ranges::all_of(entries, [](const LogEntry& entry) { return entry.group.empty(); });
    std::map<std::string, std::string> topics;
    std::map<std::string, std::vector<LogEntry>> byGroup;
    for (LogEntry& entry : entries) {
        topics.try_emplace(entry.text(LogField::TopicId), entry.text(LogField::Topic));
        if (!entry.isOfBroker()) {
            entry.fill(LogField::Group, isAssumed ? *groups.begin() : kUnnamedGroup);
        }
        if (!entry.group.empty() && (groups.empty() || groups.contains(entry.group)) &&
            !isRepeatedEntry(byGroup[entry.group], entry)) {
            byGroup[entry.group].push_back(std::move(entry));
        }
    }
    entries = std::vector<LogEntry>();
    std::deque<GroupEvent> events;
    const ObservedGroup unobserved;
    for (; !byGroup.empty(); byGroup.erase(byGroup.begin())) {
        const auto seen = observed.find(byGroup.begin()->first);
        writeGroup(byGroup.begin()->second, seen != observed.end() ? seen->second : unobserved, topics, events);
    }
    std::uint32_t index = 0;
    for (GroupEvent& event : events) {
        event.evidence.index = index++;
    }
    std::ranges::sort(events, isBefore);
    return events;
}

}  // namespace brokerscope
