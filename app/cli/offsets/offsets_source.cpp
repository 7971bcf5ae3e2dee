#include "app/cli/offsets/offsets_source.h"

#include "app/cli/live/group_names.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/reading_progress.h"
#include "core/investigation/topic_files/file_metadata.h"
#include "core/investigation/topic_files/topic_file_reader.h"
#include "core/records/record_reader.h"
#include "core/storage/layouts/group_key.h"
#include "core/value/filter/search_tally.h"
#include "core/workbench/groups/group_location.h"
#include "core/workbench/topics/metadata_log_reading.h"

#include <algorithm>
#include <set>

namespace brokerscope {
namespace {

// Answers are read once: those that failed are looked at, and no others.
constexpr ExchangeStoreLimits kFewKept{1000, 16 * 1024 * 1024};

}  // namespace

OffsetsSource::OffsetsSource(const CommandContext& context, const OffsetsOptions& options, FetchOptions fetch)
    : m_context(context), m_options(options), m_fetch(std::move(fetch)) {}

int OffsetsSource::open(bool isAlsoAsked) {
    if (isOfFiles() && !isAlsoAsked) {
        return kDone;
    }
    m_cluster.emplace(kFewKept);
    return m_cluster->connect(m_context);
}

// One partition where the groups that are asked for are found in the one that they hash to.
void OffsetsSource::choosePartition() {
    const auto& snapshot = m_cluster->view().snapshot;
    const TopicInfo* topic = snapshot == nullptr ? nullptr : snapshot->topic(m_fetch.topic);
    if (m_fetch.topic != kOffsetsTopic || m_fetch.partition || m_options.groups.empty() || topic == nullptr) {
        return;
    }
    std::set<std::int32_t> partitions;
    for (const std::string& group : m_options.groups) {
        partitions.insert(groupPartition(group, static_cast<std::int32_t>(topic->partitions.size())));
    }
    const auto isElsewhere = [&](const std::string& group) {
        return locateGroup(m_cluster->workbench(), {group, *partitions.begin(), {}}).isAbsent;
    };
    if (partitions.size() == 1 && *partitions.begin() >= 0 && std::ranges::none_of(m_options.groups, isElsewhere)) {
        m_fetch.partition = *partitions.begin();
    }
}

TakeTopicEntry OffsetsSource::ofPartition(const TakeTopicEntry& take) const {
    return [this, &take](const TopicEntry& entry) {
        return (m_fetch.partition && entry.partition != *m_fetch.partition) || take(entry);
    };
}

int OffsetsSource::read(const TakeTopicEntry& take, const std::function<void()>& idle) {
    if (isOfFiles()) {
        return readTopicFiles(m_context, {m_fetch.topic, m_options.files, {}, keepTopicNames()}, ofPartition(take));
    }
    choosePartition();
    return readTopicOfBroker(m_context, *m_cluster, m_fetch, take, idle);
}

void OffsetsSource::suggestGroups(const std::set<std::string>& groups) {
    if (groups.empty() || m_fetch.topic != kOffsetsTopic) {
        return;
    }
    std::set<std::string> known;
    RecordReader reader(m_context.limits);
    const auto takeEntry = [&](const TopicEntry& entry) {
        for (reader.open(entry.entry); !reader.header().isControl() && reader.next();) {
            known.emplace(groupOfKey(reader.record().key.bytes));
        }
        return true;
    };
    if (isOfFiles()) {
        FileTopicSource(m_context.registry(), {m_fetch.topic, m_options.files, {}, {}}, captureFilesOptions(m_context),
                        {})
            .read({[&](const TopicChunk& chunk) { return forEachEntry(chunk, takeEntry); }});
    } else if (const auto listed = listedGroupNames(*m_cluster)) {
        known.insert(listed->begin(), listed->end());
    }
    for (const std::string& group : groups) {
        if (const std::string question = didYouMean(group, {known.begin(), known.end()}); !question.empty()) {
            m_context.remark(question);
        }
    }
}

std::vector<TopicSegment> OffsetsSource::segmentsOf(const FileTopic& files, const StateMoment& moment,
                                                    StateBeginning beginning) const {
    std::vector<TopicSegment> segments = segmentsOfState(files, moment, m_context.limits, beginning);
    std::erase_if(segments, [this, &files](const TopicSegment& one) {
        return m_fetch.partition && !files.isItself && one.partition != *m_fetch.partition;
    });
    return segments;
}

std::uint64_t OffsetsSource::bytesOfState(const StateMoment& moment, StateBeginning beginning) const {
    std::uint64_t bytes = 0;
    for (const std::string& path : m_options.files) {
        const auto listing = listFileTopics(path, {}, m_context.limits);
        bool isTaken = false;
        const FileTopic* topic = listing ? topicOfListing(*listing, m_fetch.topic, isTaken) : nullptr;
        for (const TopicSegment& one :
             topic != nullptr ? segmentsOf(*topic, moment, beginning) : std::vector<TopicSegment>()) {
            bytes += one.size;
        }
    }
    return bytes;
}

int OffsetsSource::readState(const StateMoment& moment, StateBeginning beginning, const TakeTopicEntry& take) {
    m_fetch.partition = moment.partition ? moment.partition : m_fetch.partition;
    ReadingProgress progress(m_context, m_fetch.topic);
    const TakeTopicEntry takeCounted = [&](const TopicEntry& entry) {
        progress.take(entry.entry);
        return take(entry);
    };
    if (!isOfFiles()) {
        choosePartition();
        // The newest snapshot may be of later than the moment.
        return readTopicOfBroker(
            m_context, *m_cluster, m_fetch, takeCounted, [] {},
            [&progress](std::int64_t done, std::int64_t wanted) { progress.setOffsets(done, wanted); },
            moment.isNow() ? beginning : StateBeginning::WholeLog);
    }
    if (progress.isShown()) {
        progress.setWantedBytes(bytesOfState(moment, beginning));
    }
    const auto choose = [&](const FileTopic& files) { return segmentsOf(files, moment, beginning); };
    return readTopicFiles(
        m_context, {m_fetch.topic, inOrderOfOffsets(m_options.files, m_context.limits), choose, keepTopicNames()},
        ofPartition(takeCounted));
}

const MetadataImage* OffsetsSource::fileMetadata() {
    std::call_once(m_isMetadataRead, [this] {
        m_reader.emplace(m_context.registry(), m_context.choice());
        m_metadata = metadataOfFiles(*m_reader, m_options.files, m_context.limits);
    });
    return m_metadata == nullptr ? nullptr : &m_metadata->image();
}

TakeTopicNames OffsetsSource::keepTopicNames() {
    return [this](const std::shared_ptr<const TopicNames>& names) {
        const std::scoped_lock lock(m_namesMutex);
        m_recordedNames = names;
    };
}

TopicNameOf OffsetsSource::topicNames() {
    return [this](const Uuid& id) -> std::optional<std::string> {
        if (m_cluster) {
            const auto& snapshot = m_cluster->view().snapshot;
            const TopicInfo* topic = snapshot == nullptr ? nullptr : snapshot->topic(id);
            return topic == nullptr ? std::nullopt : std::optional(topic->name);
        }
        if (const std::scoped_lock lock(m_namesMutex); m_recordedNames != nullptr) {
            if (auto name = m_recordedNames->name(id)) {
                return name;
            }
        }
        const MetadataImage* image = fileMetadata();
        const auto topic = image == nullptr ? std::map<Uuid, TopicImage>::const_iterator() : image->topics.find(id);
        return image == nullptr || topic == image->topics.end() ? std::nullopt : std::optional(topic->second.name);
    };
}

bool OffsetsSource::knowsTopics() {
    return m_cluster ? m_cluster->view().snapshot != nullptr && !m_cluster->view().snapshot->fromController
                     : fileMetadata() != nullptr;
}

bool OffsetsSource::isTopicThere(std::string_view name, const Uuid& id) {
    if (m_cluster) {
        if (!m_existence) {
            m_existence.emplace(m_cluster->workbench(), m_cluster->view().snapshot);
        }
        return m_existence->mayExist(name, id);
    }
    const MetadataImage* image = fileMetadata();
    const auto known = image->topicIds.find(name);
    return known != image->topicIds.end() && mayBeSameTopic(id, known->second);
}

}  // namespace brokerscope
