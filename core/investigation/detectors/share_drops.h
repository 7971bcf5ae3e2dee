#pragma once

#include "core/exchange/exchange.h"
#include "core/exchange/topic_names.h"
#include "core/groups/assignors/group_settings.h"
#include "core/groups/lag/lag_status.h"
#include "core/investigation/findings/finding_tallies.h"
#include "core/records/record_reader.h"
#include "core/storage/coordinators/share_drafts.h"

namespace brokerscope {

// Finds the records that share groups dropped at their delivery limit, in the Fetch responses of __share_group_state. A
// record that the application rejected is archived too, but after fewer deliveries. Its memory is bounded. Borrows the
// registry and the settings. Not thread safe.
class ShareDrops {
public:
    ShareDrops(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits,
               const GroupSettings& settings);

    // `number` names it in the evidence.
    void observeFetch(const Exchange& exchange, std::uint64_t number);
    // A live fetch has its own connections, which know the name of no other topic.
    void setClusterNames(std::shared_ptr<const TopicNames> names) { m_clusterNames = std::move(names); }

    // A share group's reading with what is known of its drops: it is not Ok while they happen, or cannot be seen.
    // `problem` is why the topic is not read at present; it is empty if it is, or for a file.
    void addToVerdicts(GroupLag& lag, const std::string& problem);
    void report(FindingTallies& tallies) const;

private:
    // Records of one share partition that were archived at about one time, after equally many deliveries.
    struct Archived {
        std::int64_t timeMs = 0;  // this and the next two are of the last one
        std::int64_t offset = -1;
        RecordPlace record = {};
        std::uint64_t exchange = 0;
        std::int16_t deliveries = 0;
        std::int64_t count = 0;
    };
    struct Partition {
        std::vector<ShareBatch> counted;  // from the start offset on, because a snapshot repeats them
        std::vector<Archived> archived;
    };

    void takeBatch(std::int32_t partition, const BatchEntry& entry, std::uint64_t exchange);
    void takeRecord(const ShareDraft& draft, const Archived& place);
    std::string topicName(const Uuid& id) const;
    bool isDropped(const std::string& group, const Archived& archived) const;
    void reportArchived(const SharePartitionKey& key, const Archived& archived, bool isLatestOfTopic,
                        FindingTallies& tallies) const;

    const SchemaRegistry& m_registry;
    SchemaChoice m_choice;
    Limits m_limits;
    const GroupSettings& m_settings;
    TopicRecordReader m_reader;
    std::optional<RecordDrafts<ShareDraft>> m_drafts;  // once it is needed
    RecordReader m_records;
    std::shared_ptr<const TopicNames> m_fetchedNames;
    std::shared_ptr<const TopicNames> m_clusterNames;

    std::map<SharePartitionKey, Partition> m_partitions;
    std::map<std::int32_t, std::int64_t> m_lastOffsets;  // by partition of the topic
    std::map<std::string, Occurrence> m_unseenGroups;
    std::int64_t m_nowMs = -1;  // of the latest response about the topic, or reading after it; -1: there was none
    bool m_hasGaps = false;
};

}  // namespace brokerscope
