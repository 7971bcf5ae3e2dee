#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/storage/history/record_phrase.h"
#include "core/workbench/topics/reading_start.h"
#include "core/workbench/topics/topic_reading.h"
#include "core/workbench/topics/topic_source.h"
#include "ui/models/base/reading_context.h"

#include <QString>

#include <memory>
#include <string>

namespace brokerscope {

class Workbench;
struct ListedTopic;

// No more than this is read unless the user asks for it.
constexpr std::int64_t kMaxUnaskedBytes = 64 << 20;
// Where an unasked reading of unknown size pauses. The fetch runs ahead of it.
constexpr std::uint64_t kUnaskedPauseBytes = kMaxUnaskedBytes / 2;
constexpr int kNewestInternalRecords = 50'000;  // most of them fold

// Which Fetch responses stay in memory for Traffic.
enum class KeptResponses : std::uint8_t { All, Small };

// The internal topic whose definitions fit, also for copies that mirroring makes ("staging.__consumer_offsets"); empty:
// none.
std::string internalTopicOf(const SchemaRegistry& registry, const std::string& topic);

// By the snapshot; null knows none.
TopicNameOf topicNamesOf(std::shared_ptr<const ClusterSnapshot> snapshot);

// What is read of a topic: a fetch that begins at once, the log of the quorum's leader, its files, or what a capture
// has of it. Workbench and registry must outlive it.
std::unique_ptr<TopicSource> topicSource(Workbench& workbench, const ReadingContext& context, const ListedTopic& topic,
                                         const ReadingStart& start, KeptResponses kept = KeptResponses::All);

// The size of a partition, or else of the topic; -1: not known.
std::int64_t bytesOf(const ListedTopic& topic, std::optional<std::int32_t> partition);
bool isKnownToBeSmall(const ListedTopic& topic, std::optional<std::int32_t> partition);  // by kMaxUnaskedBytes
bool isKnownToBeLarge(const ListedTopic& topic, std::optional<std::int32_t> partition);

// Where the records of a group are read: in a cluster its partition, and of a large one the newest records. Files may
// have some partitions only, so that the group's cannot be worked out.
ReadingStart groupStartOf(const ListedTopic& topic, const QString& group);

// The newest records, except for files and small internal topics.
FetchFrom firstStartOf(const ListedTopic& topic);

}  // namespace brokerscope
