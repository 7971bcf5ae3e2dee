#include "app/cli/groups/group_files.h"

#include "app/cli/topics/topic_files.h"
#include "core/groups/group_sources.h"
#include "core/internal_topics/group_type.h"
#include "core/records/batch_header.h"
#include "core/workbench/files/segment_gaps.h"
#include "core/workbench/state/file_metadata.h"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <unordered_map>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kManyEvents = 10'000;
constexpr std::size_t kMostHeldEvents = 1'000'000;

class GroupFileReading {
public:
    GroupFileReading(const CommandContext& context, const std::vector<std::string>& paths,
                     const std::set<std::string>& groups, const std::function<void(std::vector<GroupEvent>)>& take)
        : m_context(context)
        , m_paths(paths)
        , m_groups(groups)
        , m_take(take)
        , m_files(context, kOffsetsTopic, sinks())
        , m_gaps(context.limits) {}

    void read(const std::string& path) { m_files.read(path); }
    void giveAll();
    int status() const { return std::max(m_files.status(), m_status); }

private:
    TopicFileSinks sinks();
    GroupSourcesOptions sourceOptions();
    bool takeEntry(const TopicSegment& segment, const BatchEntry& entry);
    void tellMissing(const MissingRecords& missing, const BatchEntry& next);
    void learnTopics();
    bool takeExchanges(CaptureOutput output, bool isFirst);
    void give();

    const CommandContext& m_context;
    const std::vector<std::string>& m_paths;
    const std::set<std::string>& m_groups;
    const std::function<void(std::vector<GroupEvent>)>& m_take;
    TopicFiles m_files;
    SegmentGaps m_gaps;
    int m_status = kDone;
    std::unique_ptr<GroupSources> m_segments;   // of one log dir: their records follow each other
    std::unique_ptr<GroupSources> m_exchanges;  // of one file
    // How many exchanges of one file were seen so far, by the packet that they begin in.
    std::unordered_map<std::uint64_t, std::uint32_t> m_places;
    std::uint32_t m_feeds = 0;
    std::vector<GroupEvent> m_events;
};

TopicFileSinks GroupFileReading::sinks() {
    return {[this](const TopicSegment& segment, const BatchEntry& entry, bool) { return takeEntry(segment, entry); },
            [this](CaptureOutput output, bool isFirst) { return takeExchanges(std::move(output), isFirst); },
            [this] { give(); },
            {}};
}

GroupSourcesOptions GroupFileReading::sourceOptions() {
    GroupSourcesOptions options;
    options.groups = m_groups;
    options.feed = m_feeds++;
    options.choice = m_context.choice();
    options.limits = m_context.limits;
    return options;
}

// Each file begins at its own beginning: events of several wait to be put in order together.
void GroupFileReading::give() {
    if (m_paths.size() == 1 || m_events.size() >= kMostHeldEvents) {
        giveAll();
    }
}

void GroupFileReading::giveAll() {
    if (m_feeds > 1) {
        std::ranges::sort(m_events, isBefore);
    }
    if (!m_events.empty()) {
        m_take(std::exchange(m_events, {}));
    }
}

// Records tell most topics by their ids alone.
void GroupFileReading::learnTopics() {
    const TopicRecordReader reader(m_context.registry(), m_context.choice());
    if (const auto metadata = metadataOfFiles(reader, m_paths, m_context.limits)) {
        for (const auto& [id, topic] : metadata->image().topics) {
            m_segments->learnTopic(id, topic.name);
        }
    }
}

void GroupFileReading::tellMissing(const MissingRecords& missing, const BatchEntry& next) {
    const std::string why = missingText(missing);
    m_status = m_context.fail(kDataError, fmt::format("{}-{}: {}", kOffsetsTopic, missing.partition, why));
    const std::int64_t untilMs =
        next.kind == EntryKind::Batch ? BatchHeader::read(next.bytes).baseTimestamp : std::int64_t{-1};
    m_segments->recordsMissing(missing.partition, untilMs, why, m_events);
}

bool GroupFileReading::takeEntry(const TopicSegment& segment, const BatchEntry& entry) {
    if (m_segments == nullptr) {
        m_segments = std::make_unique<GroupSources>(m_context.registry(), sourceOptions());
        learnTopics();
    }
    if (const auto missing = m_gaps.take(segment, entry)) {
        tellMissing(*missing, entry);
    }
    m_segments->records(segment.partition, entry.bytes, m_events);
    if (m_events.size() >= kManyEvents) {
        give();
    }
    return true;
}

bool GroupFileReading::takeExchanges(CaptureOutput output, bool isFirst) {
    if (isFirst) {
        m_exchanges = std::make_unique<GroupSources>(m_context.registry(), sourceOptions());
        m_places.clear();
    }
    for (CapturedExchange& captured : output.exchanges) {
        const std::uint64_t packet = captured.packet();
        captured.exchange.id = exchangeInPacket(packet, m_places[packet]++);
        m_exchanges->exchange(captured.exchange, m_events);
    }
    give();
    return true;
}

}  // namespace

int readGroupFiles(const CommandContext& context, const std::vector<std::string>& files,
                   const std::set<std::string>& groups, const std::function<void(std::vector<GroupEvent>)>& take) {
    GroupFileReading reading(context, files, groups, take);
    for (const std::string& file : inOrderOfOffsets(files)) {
        reading.read(file);
    }
    reading.giveAll();
    return reading.status();
}

}  // namespace brokerscope
