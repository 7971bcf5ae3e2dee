#include "core/storage/coordinators/share_state_replay.h"

#include "core/storage/consumer_offsets/fact_list.h"
#include "core/storage/coordinators/share_drafts.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

// apiKey of the keys' definitions.
constexpr std::int32_t kShareSnapshot = 0;

StateObjectId shareObject(const SharePartitionKey& key) {
    return {StateObjectKind::SharePartition, key.toString()};
}

// Of a record that is all there is of its partition.
void setOrigins(SharePartitionState& state, const RecordPlace& place) {
    state.startOffsetFrom = place;
    state.batchesFrom = place;
    state.leaderEpochFrom = place;
}

void takeSnapshot(SharePartitionState& known, SharePartitionState&& snapshot, const RecordPlace& place) {
    snapshot.doubtfulFacts += known.doubtfulFacts;
    known = std::move(snapshot);
    known.snapshot = place;
    setOrigins(known, place);
}

void noteUpdate(SharePartitionState& state, const RecordPlace& place) {
    ++state.updateCount;
    if (state.updates.size() == SharePartitionState::kUpdatesKept) {
        state.updates.erase(state.updates.begin());
    }
    state.updates.push_back(place);
}

void mergeUpdate(SharePartitionState& known, const SharePartitionState& update, const RecordPlace& place) {
    if (update.startOffset != -1) {
        known.startOffset = update.startOffset;
        known.startOffsetFrom = place;
    }
    if (update.leaderEpoch != -1) {
        known.leaderEpoch = update.leaderEpoch;
        known.leaderEpochFrom = place;
    }
    known.deliveryCompleteCount = update.deliveryCompleteCount;
    known.doubtfulFacts += update.doubtfulFacts;
    known.undecoded = update.undecoded ? update.undecoded : known.undecoded;
    std::vector<ShareBatch> merged = mergedShareBatches(known.batches, update.batches, known.startOffset);
    if (merged != known.batches) {
        known.batches = std::move(merged);
        known.batchesFrom = place;
    }
}

void takeUpdate(SharePartitionState& known, SharePartitionState&& update, const RecordPlace& place) {
    const bool isFirst = known.snapshot.offset < 0 && known.updateCount == 0;
    if (isFirst) {
        known = std::move(update);
        setOrigins(known, place);
    } else {
        mergeUpdate(known, update, place);
    }
    noteUpdate(known, place);
}

void writeBatches(FactJson& json, const std::vector<ShareBatch>& batches) {
    json.array(batches, [&](const ShareBatch& batch) {
        json.object([&] {
            json.key("firstOffset").number(batch.firstOffset);
            json.key("lastOffset").number(batch.lastOffset);
            json.key("deliveryState").text(labelOf("deliveryState", batch.deliveryState));
            json.key("deliveryCount").number(batch.deliveryCount);
        });
    });
}

std::vector<StateFact> shareFacts(const SharePartitionKey& key, const SharePartitionState& state) {
    FactList list;
    const RecordPlace whole = state.snapshot.offset < 0 ? state.lastRecord() : state.snapshot;
    list.text({"groupId"}, whole, key.group);
    list.text({"topicId"}, whole, key.topicId.toString());
    list.number({"topicPartition"}, whole, key.partition);
    list.number({"snapshotEpoch"}, whole, state.snapshotEpoch);
    list.number({"stateEpoch"}, whole, state.stateEpoch);
    list.number({"leaderEpoch"}, state.leaderEpochFrom, state.leaderEpoch);
    list.number({"startOffset"}, state.startOffsetFrom, state.startOffset);
    list.number({"deliveryCompleteCount"}, state.lastRecord(), state.deliveryCompleteCount);
    list.add({"batches"}, state.batchesFrom, [&](FactJson& json) { writeBatches(json, state.batches); });
    list.number({"updates"}, state.lastRecord(), static_cast<std::int64_t>(state.updateCount));
    list.number({"createTimestampMs"}, whole, state.createTimestampMs);
    list.number({"writeTimestampMs"}, whole, state.writeTimestampMs);
    return list.take();
}

// Defaults are left out, and what the record may have changed is doubtful until a later one sets it.
void markUndecoded(StateObject& object, const SharePartitionState& state) {
    std::erase_if(object.facts, [](const StateFact& fact) { return fact.json == "-1" || fact.json == "[]"; });
    for (const auto& [name, from] : {std::pair{"leaderEpoch", state.leaderEpochFrom},
                                     {"startOffset", state.startOffsetFrom},
                                     {"batches", state.snapshot}}) {
        if (from.offset <= state.undecoded->offset) {
            object.doubtful.push_back({.name = name, .record = *state.undecoded});
        }
    }
}

}  // namespace

std::string SharePartitionKey::toString() const {
    return fmt::format("{}:{}:{}", group, topicId.toString(), partition);
}

struct ShareStateReplay::Reading {
    RecordDrafts<ShareDraft> drafts;
};

ShareStateReplay::ShareStateReplay(const TopicRecordReader& reader, std::int32_t partition, const Limits& limits)
    : CountedState(partition), m_reading(new Reading{shareDrafts(reader, limits)}) {}

ShareStateReplay::~ShareStateReplay() = default;

void ShareStateReplay::data(const RecordView& view) {
    DraftedRecord<ShareDraft> made = m_reading->drafts.read(view);
    if (!isUsable(made.outcome, made.record, view)) {
        return;
    }
    const SharePartitionKey& key = made.draft.key;
    const bool isSnapshot = made.record.type == kShareSnapshot;
    if (!made.record.isTombstone) {
        noteThere(shareObject(key));
        m_keys.emplace(key.toString(), key);
        if (made.outcome == RecordOutcome::Doubtful) {
            made.draft.state = {};
            made.draft.state.doubtfulFacts = 1;
            made.draft.state.undecoded = placeOf(view);
        }
        isSnapshot ? takeSnapshot(m_partitions[key], std::move(made.draft.state), placeOf(view))
                   : takeUpdate(m_partitions[key], std::move(made.draft.state), placeOf(view));
    } else if (isSnapshot) {
        m_partitions.erase(key);
        m_keys.erase(key.toString());
        noteRemoved(shareObject(key), placeOf(view));
    }
}

std::uint64_t ShareStateReplay::stateBytes() const {
    std::uint64_t bytes = 0;
    for (const auto& [key, state] : m_partitions) {
        bytes += sizeof(key) + 2 * key.group.size() + sizeof(state) + state.batches.size() * sizeof(ShareBatch) +
                 state.updates.size() * sizeof(RecordPlace);
    }
    return bytes;
}

std::vector<StateObjectId> ShareStateReplay::objects() const {
    std::vector<StateObjectId> all;
    for (const auto& [text, key] : m_keys) {
        all.push_back({StateObjectKind::SharePartition, text});
    }
    return all;
}

std::optional<StateObject> ShareStateReplay::object(const StateObjectId& id) const {
    const auto key = id.kind == StateObjectKind::SharePartition ? m_keys.find(id.id) : m_keys.end();
    if (key == m_keys.end()) {
        return std::nullopt;
    }
    const SharePartitionState& state = m_partitions.at(key->second);
    StateObject object{id, shareFacts(key->second, state), state.doubtfulFacts};
    if (state.undecoded) {
        markUndecoded(object, state);
    }
    return object;
}

void ShareStateReplay::clear() {
    CountedState::clear();
    m_partitions.clear();
    m_keys.clear();
}

}  // namespace brokerscope
