#pragma once

#include "app/cli/offsets/offsets_options.h"
#include "app/cli/topics/topic_reading.h"
#include "core/investigation/topic_files/state_segments.h"
#include "core/storage/cluster_metadata/metadata_image_replay.h"
#include "core/storage/history/record_phrase.h"
#include "core/workbench/state/topic_existence.h"

#include <memory>
#include <mutex>
#include <optional>
#include <set>

namespace brokerscope {

// Where `offsets` reads: the files that are named, or else the cluster; and what either knows about topics. One a run;
// not thread safe.
class OffsetsSource {
public:
    // Borrows both.
    OffsetsSource(const CommandContext& context, const OffsetsOptions& options, FetchOptions fetch);

    bool isOfFiles() const { return !m_options.files.empty(); }
    // Connects where the records come from a cluster, or it is asked for something else; its status.
    int open(bool isAlsoAsked);
    // Valid where open() connected.
    LiveCluster& cluster() { return *m_cluster; }

    // Every record from the beginning that the options say; `idle` is called where nothing is there for now. Its
    // status.
    int read(const TakeTopicEntry& take, const std::function<void()>& idle);
    // What makes the state at a moment, snapshots first; on a terminal with its progress. Its status.
    int readState(const StateMoment& moment, StateBeginning beginning, const TakeTopicEntry& take);
    // For each of these that __consumer_offsets lacks, names a similar group on stderr. It reads files again.
    void suggestGroups(const std::set<std::string>& groups);

    // By the metadata of the cluster or the recording, or of a copy of __cluster_metadata beside the files, which is
    // read when first asked. Any thread, once open() connected.
    TopicNameOf topicNames();
    // Whether it is known which topics there are.
    bool knowsTopics();
    // The id is zero where it is not known.
    bool isTopicThere(std::string_view name, const Uuid& id);
    // As TopicExistence::caveat().
    std::string topicsCaveat() const { return m_existence ? m_existence->caveat() : std::string(); }

private:
    void choosePartition();
    std::vector<TopicSegment> segmentsOf(const FileTopic& files, const StateMoment& moment,
                                         StateBeginning beginning) const;
    // Bytes of the files that make a state.
    std::uint64_t bytesOfState(const StateMoment& moment, StateBeginning beginning) const;
    // Entries of the partition that is wanted, where it is one.
    TakeTopicEntry ofPartition(const TakeTopicEntry& take) const;
    const MetadataImage* fileMetadata();
    TakeTopicNames keepTopicNames();

    const CommandContext& m_context;
    const OffsetsOptions& m_options;
    FetchOptions m_fetch;
    std::optional<LiveCluster> m_cluster;
    std::optional<TopicExistence> m_existence;
    std::mutex m_namesMutex;
    std::shared_ptr<const TopicNames> m_recordedNames;  // of the recording or capture that is being read
    std::once_flag m_isMetadataRead;
    std::optional<TopicRecordReader> m_reader;  // of the copy
    std::unique_ptr<MetadataImageReplay> m_metadata;
};

}  // namespace brokerscope
