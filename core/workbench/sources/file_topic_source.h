#pragma once

#include "core/exchange/topic_names.h"
#include "core/investigation/topic_files/topic_file_reader.h"
#include "core/workbench/topics/topic_source.h"

#include <map>

namespace brokerscope {

// Called before the records of an exchange, with the names that its file knows.
using TakeTopicNames = std::function<void(const std::shared_ptr<const TopicNames>& names)>;

struct TopicPaths {
    std::string topic;
    std::vector<std::string> paths;                // whatever a TopicFileReader reads
    decltype(TopicFileSinks::choose) choose = {};  // may be empty, like the next
    TakeTopicNames takeNames = {};
};

// The records of segments, and of the Fetch responses in captures and recordings, as they are in the files: a batch a
// chunk. What cannot be read is a problem of its partition, and the next file follows. Borrows the registry.
class FileTopicSource : public TopicSource {
public:
    FileTopicSource(const SchemaRegistry& registry, TopicPaths paths, CaptureFilesOptions options,
                    FileProblemSinks problems);
    FileTopicSource(const SchemaRegistry& registry, std::vector<TopicSegment> segments, const WantedRows& wanted,
                    const Limits& limits = {});

    std::optional<FetchProblem> read(const TopicSink& sink) override;
    void tell(TopicReadingStatus& status) const override;
    void endPartition(std::int32_t partition) override { m_reader.skipPartition(partition); }
    void cancel() override { m_options.cancel.cancel(); }

private:
    TopicFileSinks sinks();
    bool yieldEntry(const TopicSegment& segment, const BatchEntry& entry, bool isDamaged);
    bool yieldExchange(const Exchange& exchange);

    const SchemaRegistry& m_registry;
    TopicPaths m_paths;
    CaptureFilesOptions m_options;
    FileProblemSinks m_problems;
    TopicFileReader m_reader;
    WantedRows m_wanted;  // of segments
    const TopicSink* m_sink = nullptr;
    TopicChunk m_chunk;  // the latest of a segment
    std::uint64_t m_damaged = 0;
    std::int32_t m_partitionsWanted = 0;
    std::map<std::int32_t, std::optional<FetchProblem>> m_partitions;  // that were begun
};

}  // namespace brokerscope
