#include "core/storage/consumer_offsets/group_fact_reader.h"

#include "core/storage/consumer_offsets/fact_draft.h"
#include "core/storage/consumer_offsets/fact_slot.h"

#include <map>
#include <memory>
#include <utility>

namespace brokerscope {

// The bound tables of the versions met so far.
struct GroupFactReader::Tables {
    const TopicRecordReader& reader;
    const InternalTopicFacts* topic;
    Limits limits;
    std::map<const MessageLayout*, RecordFields<FactDraft>> fields;  // which keep their layouts alive

    // Null: nobody knows the version.
    const RecordFields<FactDraft>* find(const GroupRecord& record) {
        auto layout =
            topic == nullptr ? nullptr : reader.layoutOf(*topic, record.key.type, record.version, record.value, 0);
        if (layout == nullptr) {
            return nullptr;
        }
        auto found = fields.find(layout.get());
        if (found == fields.end()) {
            const MessageLayout* key = layout.get();
            found = fields.emplace(key, RecordFields<FactDraft>(std::move(layout), factRows())).first;
        }
        return &found->second;
    }
};

GroupFactReader::GroupFactReader(const TopicRecordReader& reader, const Limits& limits)
    : m_tables(new Tables{reader, reader.topicByWord("offsets"), limits, {}}) {}

GroupFactReader::~GroupFactReader() = default;

GroupFact GroupFactReader::read(const GroupRecord& record, const ClassicGroupFact* before, bool& isDoubtful) {
    const FactSlot slot = factSlotOf(record.key.type);
    if (record.isTombstone || slot == FactSlot::None) {
        return {};
    }
    if (slot == FactSlot::Raw) {
        return std::make_shared<const RawFact>(RawFact{record.place, record.key.type, record.version,
                                                       ByteBuffer(record.value.begin(), record.value.end())});
    }
    FactDraft draft;
    const RecordFields<FactDraft>* fields = m_tables->find(record);
    const bool mayGoOn = fields != nullptr && fields->layout().version != record.version;
    if (record.isDoubtful || fields == nullptr || !fields->read(record.value, 0, mayGoOn, draft, m_tables->limits)) {
        isDoubtful = true;
        draft = {};
        draft.cut = std::make_shared<const FieldsRead>();
    }
    return draft.take(slot, record.place, before);
}

}  // namespace brokerscope
