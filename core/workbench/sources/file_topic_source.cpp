#include "core/workbench/sources/file_topic_source.h"

#include "core/exchange/summary/fetched_records.h"

#include <algorithm>

namespace brokerscope {
namespace {

CaptureFilesOptions optionsWithLimits(const Limits& limits) {
    CaptureFilesOptions options;
    options.capture.messageLimits = limits;
    return options;
}

}  // namespace

FileTopicSource::FileTopicSource(const SchemaRegistry& registry, TopicPaths paths, CaptureFilesOptions options,
                                 FileProblemSinks problems)
    : m_registry(registry)
    , m_paths(std::move(paths))
    , m_options(std::move(options))
    , m_problems(std::move(problems))
    , m_reader(registry, m_paths.topic, m_options, sinks()) {
    m_chunk.topic = m_paths.topic;
}

FileTopicSource::FileTopicSource(const SchemaRegistry& registry, std::vector<TopicSegment> segments,
                                 const WantedRows& wanted, const Limits& limits)
    : FileTopicSource(registry, TopicPaths(), optionsWithLimits(limits), FileProblemSinks()) {
    m_wanted = wanted;
    for (std::size_t i = 0; i < segments.size(); ++i) {
        m_partitionsWanted += i == 0 || segments[i - 1].partition != segments[i].partition ? 1 : 0;
    }
    m_reader.addSegments(std::move(segments));
}

TopicFileSinks FileTopicSource::sinks() {
    TopicFileSinks sinks{.entry = std::bind_front(&FileTopicSource::yieldEntry, this),
                         .exchanges = {},
                         .choose = m_paths.choose,
                         .problems = m_problems};
    sinks.exchanges = [this](const CaptureOutput& output, bool) {
        return std::ranges::all_of(output.exchanges, [this](const auto& one) { return yieldExchange(one.exchange); });
    };
    sinks.problems.unreadable = [this](const FilePlace& place, const Error& error) {
        m_partitions[place.partition] = FetchProblem{error};
        m_problems.unreadable(place, error);
    };
    sinks.problems.diagnostic = [this](const FilePlace& place, const Diagnostic& diagnostic) {
        // Whoever reads the records counts wrong checksums.
        const bool isChecksum = diagnostic.id == MessageId::CrcMismatch || diagnostic.id == MessageId::CrcOtherKind;
        m_damaged += diagnostic.severity == Severity::Error && !isChecksum ? 1 : 0;
        m_problems.diagnostic(place, diagnostic);
    };
    return sinks;
}

std::optional<FetchProblem> FileTopicSource::read(const TopicSink& sink) {
    m_sink = &sink;
    m_reader.read(m_paths.paths);
    m_sink = nullptr;
    return std::nullopt;
}

bool FileTopicSource::yieldEntry(const TopicSegment& segment, const BatchEntry& entry, bool isDamaged) {
    if (m_chunk.place.path == nullptr || *m_chunk.place.path != segment.path) {
        const WantedRows wanted = segment.isCheckpoint ? WantedRows() : m_wanted;
        m_chunk.firstOffset = wanted.first;
        m_chunk.endOffset = wanted.end;
        m_chunk.fromTimestamp = wanted.fromTimestamp;
        m_chunk.place.path = std::make_shared<const std::string>(segment.path);
        m_partitions.try_emplace(segment.partition);
    }
    m_chunk.partition = segment.partition;
    m_chunk.segment = &segment;
    m_chunk.records = entry.bytes;
    m_chunk.place.position = entry.position;
    m_chunk.place.checkpoint = segment.isCheckpoint ? segment.offset : -1;
    m_chunk.isDamaged = isDamaged;
    return m_sink->take(m_chunk);
}

bool FileTopicSource::yieldExchange(const Exchange& exchange) {
    if (m_paths.takeNames && exchange.topicNames != nullptr) {
        m_paths.takeNames(exchange.topicNames);
    }
    bool isWanted = true;
    const auto yieldSet = [&](std::int32_t partition, ByteView set) {
        TopicChunk chunk;
        chunk.topic = m_paths.topic;
        chunk.partition = partition;
        chunk.place.origin = BatchOrigin::Answer;
        BatchIterator entries(set);
        for (BatchEntry entry; isWanted && entries.next(entry);) {
            chunk.records = entry.bytes;
            // A capture may begin anywhere in the log.
            chunk.firstOffset = entry.kind == EntryKind::Batch ? entry.offset : 0;
            isWanted = m_sink->take(chunk);
        }
    };
    static const TopicNames kNoNames;  // exchanges bring their own
    visitFetchedRecords(m_registry, exchange, kNoNames, m_paths.topic, yieldSet, m_options.capture.schemas,
                        m_options.capture.messageLimits);
    return isWanted;
}

void FileTopicSource::tell(TopicReadingStatus& status) const {
    status.faults += m_damaged;
    status.done = m_reader.bytesRead();
    status.wanted = m_reader.size();
    status.partitionsWanted = m_partitionsWanted;
    for (const auto& [partition, problem] : m_partitions) {
        TopicPartitionStatus& known = status.partitions.emplace_back();
        known.partition = partition;
        known.problem = problem;
    }
}

}  // namespace brokerscope
