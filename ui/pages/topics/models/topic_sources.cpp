#include "ui/pages/topics/models/topic_sources.h"

#include "core/storage/consumer_offsets/group_type.h"
#include "core/storage/files/topic_of_file.h"
#include "core/storage/layouts/topic_record_reader.h"
#include "core/workbench/sources/captured_topic_source.h"
#include "core/workbench/sources/cluster_topic_source.h"
#include "core/workbench/sources/file_topic_source.h"
#include "core/workbench/sources/narrowed_source.h"
#include "core/workbench/workbench.h"
#include "ui/pages/topics/models/topic_list_model.h"

namespace brokerscope {

std::string internalTopicOf(const SchemaRegistry& registry, const std::string& topic) {
    const TopicRecordReader reader(registry);
    const InternalTopicFacts* known = reader.topic(topic);
    const std::size_t dot = topic.rfind('.');
    if (known == nullptr && dot != std::string::npos) {
        known = reader.topic(std::string_view(topic).substr(dot + 1));
    }
    return known != nullptr ? known->topic : std::string();
}

TopicNameOf topicNamesOf(std::shared_ptr<const ClusterSnapshot> snapshot) {
    return [snapshot = std::move(snapshot)](const Uuid& id) -> std::optional<std::string> {
        const TopicInfo* topic = snapshot != nullptr ? snapshot->topic(id) : nullptr;
        return topic != nullptr ? std::optional(topic->name) : std::nullopt;
    };
}

namespace {

std::unique_ptr<TopicSource> wholeSource(Workbench& workbench, const ReadingContext& context, const ListedTopic& topic,
                                         const ReadingStart& start, KeptResponses kept) {
    WantedRows wanted;
    wanted.first = start.from == FetchFrom::Offset ? start.value : 0;
    wanted.fromTimestamp = start.from == FetchFrom::Timestamp ? start.value : wanted.fromTimestamp;
    if (topic.origin() == TopicOrigin::Capture) {
        return std::make_unique<CapturedTopicSource>(topic.captured, start.partition, wanted);
    }
    if (topic.origin() == TopicOrigin::Files) {
        std::vector<TopicSegment> segments = topic.segments;
        std::erase_if(segments,
                      [&](const TopicSegment& one) { return start.partition && one.partition != *start.partition; });
        return std::make_unique<FileTopicSource>(context.registry(), std::move(segments), wanted, context.limits());
    }
    FetchOptions options;
    options.topic = topic.name.toStdString();
    options.partition = start.partition;
    options.from = start.from;
    constexpr int kNewestRecords = 500;
    constexpr int kMinNewestOfPartition = 20;
    const bool isNewest = start.from == FetchFrom::BeforeEnd;
    options.value = isNewest
                        ? std::max(kMinNewestOfPartition, (topic.isInternal ? kNewestInternalRecords : kNewestRecords) /
                                                              (start.partition ? 1 : std::max(topic.partitions, 1)))
                        : start.value;
    options.follow = start.follow;
    options.startOffsets = start.startOffsets;
    options.isInternal = true;
    options.keepsLargeResponses = kept == KeptResponses::All && !start.isLatest;
    // The state of an internal topic includes its open transactions.
    if (internalTopicOf(context.registry(), options.topic).empty()) {
        options.isolation = workbench.settings().isolation;
    } else if (!start.isLatest) {
        options.endOffset = start.until.offset();  // markers beyond it are not read
    }
    return clusterTopicSource(workbench, context.registry(), std::move(options), start.from == FetchFrom::Beginning,
                              context.limits());
}

}  // namespace

std::unique_ptr<TopicSource> topicSource(Workbench& workbench, const ReadingContext& context, const ListedTopic& topic,
                                         const ReadingStart& start, KeptResponses kept) {
    return narrowedSource(wholeSource(workbench, context, topic, start, kept), start.until, start.isLatest,
                          context.limits());
}

std::int64_t bytesOf(const ListedTopic& topic, std::optional<std::int32_t> partition) {
    if (!partition) {
        return topic.bytes;
    }
    const auto sizes = topic.bytesByPartition();
    const auto found = sizes.find(*partition);
    return found != sizes.end() ? found->second : -1;
}

bool isKnownToBeSmall(const ListedTopic& topic, std::optional<std::int32_t> partition) {
    const std::int64_t bytes = bytesOf(topic, partition);
    return bytes >= 0 && bytes <= kMaxUnaskedBytes;
}

bool isKnownToBeLarge(const ListedTopic& topic, std::optional<std::int32_t> partition) {
    return bytesOf(topic, partition) > kMaxUnaskedBytes;
}

ReadingStart groupStartOf(const ListedTopic& topic, const QString& group) {
    ReadingStart start;
    if (!topic.isOfCluster()) {
        return start;
    }
    if (topic.name.toStdString() == kOffsetsTopic && topic.partitions > 0) {
        start.partition = groupPartition(group.toStdString(), topic.partitions);
    }
    if (isKnownToBeLarge(topic, start.partition)) {
        start.from = FetchFrom::BeforeEnd;
    }
    return start;
}

FetchFrom firstStartOf(const ListedTopic& topic) {
    const bool isSmallState = topic.isInternal && isKnownToBeSmall(topic, std::nullopt);
    return topic.isOfCluster() && !isSmallState && topic.name.toStdString() != kMetadataTopic ? FetchFrom::BeforeEnd
                                                                                              : FetchFrom::Beginning;
}

}  // namespace brokerscope
