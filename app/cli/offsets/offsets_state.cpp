#include "app/cli/offsets/offsets_state.h"

#include "app/cli/topics/fetch_from.h"
#include "core/base/strings/counted.h"
#include "core/storage/consumer_offsets/consumer_protocol.h"
#include "core/storage/history/make_topic_state.h"
#include "core/storage/history/record_sizes.h"
#include "core/text/formats/assignment_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <ostream>

namespace brokerscope {
namespace {

constexpr std::string_view kMask = "***";

}  // namespace

std::string foreignTopic(std::string_view topic, std::string_view decodedAs) {
    return fmt::format("{} is not an internal topic: none of its records has a record type of {} (use --decode to "
                       "select another topic's record types)",
                       escapedName(topic), decodedAs);
}

Result<StateMoment> readStateMoment(std::string_view text) {
    const auto refuse = [text] {
        return failure(
            MessageId::InvalidValue,
            {"--at", std::string(text),
             "PARTITION:OFFSET, or @ followed by epoch milliseconds or a time such as 2026-11-30T12:00:00Z"});
    };
    if (const auto checked = checkTimeUnit("--at", text); !checked) {
        return std::unexpected(checked.error());
    }
    StateMoment moment;
    FetchOptions read;
    if (text.starts_with('@')) {
        if (!readFetchFrom(text, read)) {
            return refuse();
        }
        moment.timeMs = read.value;
        return moment;
    }
    const std::size_t colon = text.find(':');
    FetchOptions partition;
    const bool isGood = colon != std::string_view::npos && readFetchFrom(text.substr(0, colon), partition) &&
                        partition.from == FetchFrom::Offset && partition.value <= INT32_MAX &&
                        readFetchFrom(text.substr(colon + 1), read) && read.from == FetchFrom::Offset;
    if (!isGood) {
        return refuse();
    }
    moment.partition = static_cast<std::int32_t>(partition.value);
    moment.offset = read.value;
    return moment;
}

// A share partition is called GROUP:TOPICID:PARTITION, and ids of topics have no colon.
bool StatePrinting::isWanted(const StateObjectId& object) const {
    return groups.empty() || std::ranges::any_of(groups, [&object](const std::string& group) {
               if (object.kind != StateObjectKind::SharePartition) {
                   return object.kind == StateObjectKind::Group && object.id == group;
               }
               return object.id.starts_with(group + ':') &&
                      std::count(object.id.begin() + static_cast<std::ptrdiff_t>(group.size()), object.id.end(), ':') ==
                          2;
           });
}

OffsetsState::OffsetsState(const CommandContext& context, StatePrinting printing, TopicStateFold::Follower follower,
                           TopicStateFold::MakeState make)
    : m_context(context)
    , m_printing(std::move(printing))
    , m_reader(context.registry(), context.choice())
    , m_topic(*m_reader.topic(m_printing.decodedAs))
    , m_fold(
          make ? std::move(make) : [this](std::int32_t partition) { return stateOf(partition); }, m_printing.moment,
          context.limits, std::move(follower)) {}

OffsetsState::~OffsetsState() = default;

std::unique_ptr<TopicState> OffsetsState::stateOf(std::int32_t partition) const {
    return makeTopicState(m_reader, m_topic, partition, m_context.limits);
}

bool OffsetsState::take(const TopicEntry& entry) {
    const StateMoment& moment = m_printing.moment;
    if (!moment.isNow() && isCompacted(m_topic) && moment.partition.value_or(entry.partition) == entry.partition) {
        m_horizons.try_emplace(entry.partition, entry.partition, m_context.limits).first->second.take(entry.entry);
    }
    return m_fold.take(entry);
}

bool OffsetsState::print(const TopicNameOf& nameOf) {
    std::multiset<std::int32_t> printed;  // the partition of each object
    for (const auto& [partition, state] : states()) {
        for (const StateObjectId& id : state->objects()) {
            auto object = m_printing.isWanted(id) ? state->object(id) : std::nullopt;
            if (!object) {
                continue;
            }
            m_fold.addDoubts(*object, partition);
            if (const auto horizon = m_horizons.find(partition); horizon != m_horizons.end()) {
                horizon->second.addDoubts(*object, m_printing.moment);
            }
            printed.insert(partition);
            if (m_printing.isJson) {
                appendObjectJson(m_out, *object, m_context.global.unmask);
                m_out += '\n';
            } else {
                printText(*object, partition);
                m_out = withTopicNames(m_out, nameOf);
            }
            m_context.streams.out << m_out;
            m_out.clear();
        }
    }
    m_context.streams.out.flush();
    if (!m_printing.groups.empty() && printed.size() >= m_printing.groups.size()) {
        std::erase_if(m_horizons, [&printed](const auto& horizon) { return !printed.contains(horizon.first); });
    }
    if (printed.empty() && !m_printing.groups.empty()) {
        m_status =
            m_context.fail(kDataError, fmt::format("{}: no such group in the records{}",
                                                   escapedName(fmt::format("{}", fmt::join(m_printing.groups, ", "))),
                                                   m_printing.moment.isNow() ? "" : " up to that point"));
    }
    return !printed.empty();
}

// What is asked of a moment that the log does not have is not what the log said then.
void OffsetsState::tellMoment() {
    const StateMoment& moment = m_printing.moment;
    if (moment.isNow()) {
        return;
    }
    if (!moment.partition) {
        const bool isEarly = !states().empty() && std::ranges::all_of(states(), [](const auto& of) {
            return of.second->counts().lastOffset < 0;
        });
        if (isEarly) {
            m_status =
                m_context.fail(kDataError, fmt::format("{}: all records are later than that time", m_printing.topic));
        }
        return;
    }
    const auto found = states().find(*moment.partition);
    const std::int64_t last = found == states().end() ? -1 : found->second->counts().lastOffset;
    const bool isPassed = m_fold.isPassed(*moment.partition);
    const std::string partition = fmt::format("{}-{}", m_printing.topic, *moment.partition);
    if (last < moment.offset && !isPassed) {
        const std::string end =
            last < 0 ? "the partition has no records" : fmt::format("the log ends at offset {}", last);
        m_status =
            m_context.fail(kDataError, fmt::format("{}: offset {} does not exist: {}", partition, moment.offset, end));
    } else if (last < 0 && isPassed) {
        m_status =
            m_context.fail(kDataError, fmt::format("{}: the log starts after offset {}", partition, moment.offset));
    }
}

// Objects may be absent altogether, which none of them can say.
void OffsetsState::reportCompaction() {
    for (const auto& [partition, horizon] : m_horizons) {
        if (const auto removed = horizon.thinnedAt(m_printing.moment)) {
            m_context.remark(fmt::format("bscope: {}-{}: compaction has removed records between offsets {} and {}: "
                                         "the state at that point may be incomplete",
                                         m_printing.topic, partition, removed->first, removed->last));
        }
    }
}

void OffsetsState::tellForeign() {
    std::uint64_t records = 0;
    std::uint64_t unread = 0;
    for (const auto& [partition, state] : states()) {
        const ReplayCounts& counts = state->counts();
        records += counts.records;
        unread += counts.unknownTypes + counts.doubtful + counts.markers;
    }
    if (m_printing.isGuessed && records > 0 && unread >= records) {
        m_status = m_context.fail(kDataError, foreignTopic(m_printing.topic, m_printing.decodedAs));
    }
}

void OffsetsState::tellCounts() {
    for (const auto& [partition, state] : states()) {
        tellCounts(partition, *state);
    }
    tellMoment();
    reportCompaction();
    tellForeign();
    const RecordFaults& faults = m_fold.faults();
    for (const RecordFault& fault : faults.first()) {
        m_status = m_context.fail(kDataError, faultLine(m_printing.topic, fault));
    }
    if (faults.count() > faults.first().size()) {
        m_context.remark(fmt::format("bscope: and {} more problems", faults.count() - faults.first().size()));
    }
    for (const MissingRecords& missing : m_fold.missing()) {
        const auto found = states().find(missing.partition);
        const bool isOfSnapshots = found != states().end() && found->second->hasCheckpoints();
        const std::string sentence =
            isOfSnapshots ? fmt::format("records {} to {} are missing, and no snapshot before that point covers them",
                                        missing.first, missing.last)
                          : missingText(missing);
        m_status = m_context.fail(kDataError, fmt::format("{}-{}: {}", m_printing.topic, missing.partition, sentence));
    }
}

void OffsetsState::printText(const StateObject& object, std::int32_t partition) {
    m_out += fmt::format("{} {}, in {}-{}", objectKindName(object.id.kind), escapedName(object.id.id), m_printing.topic,
                         partition);
    if (object.doubtfulFacts > 0) {
        m_out += fmt::format(", {} not fully decoded", counted(object.doubtfulFacts, "record"));
    }
    m_out += '\n';
    std::size_t width = 0;
    for (const StateFact& fact : object.facts) {
        width = std::max(width, escapedName(factName(fact.path)).size());
    }
    for (const StateFact& fact : object.facts) {
        const bool isMasked = fact.isSecret && !m_context.global.unmask;
        m_out += fmt::format("  {:<{}}  {}", escapedName(factName(fact.path)), width,
                             isMasked ? std::string(kMask) : withoutDecodedBase64(fact.json));
        m_out += fact.from.offset < 0 ? std::string() : fmt::format("  from {}", placeText(fact.from));
        m_out += '\n';
    }
    for (const DoubtfulFact& fact : object.doubtful) {
        m_out += fmt::format("  {} is uncertain: {}\n", escapedName(fact.name), fact.sentence());
    }
}

void OffsetsState::tellCounts(std::int32_t partition, const TopicState& state) {
    const ReplayCounts& counts = state.counts();
    std::string line = fmt::format("{}-{}: {} ({}) up to offset {}", m_printing.topic, partition,
                                   counted(counts.records, "record"), counted(counts.bytes, "byte"), counts.lastOffset);
    const auto add = [&line](std::uint64_t number, std::string_view one, std::string_view many = {}) {
        line += number == 0 ? std::string() : fmt::format(", {}", counted(number, one, many));
    };
    add(counts.tombstones, "tombstone");
    add(counts.markers, "transaction marker");
    add(counts.unknownTypes, "record of an unknown type", "records of unknown types");
    add(counts.doubtful, "record not fully decoded", "records not fully decoded");
    // Behind a snapshot the log begins with records that it has.
    add(state.hasCheckpoints() ? 0 : counts.repeated, "out-of-order record skipped", "out-of-order records skipped");
    add(counts.offsetGaps, "offset gap");
    m_context.remark(line);
    if (counts.doubtful > 0) {
        m_status = kDataError;
    }
}

}  // namespace brokerscope
