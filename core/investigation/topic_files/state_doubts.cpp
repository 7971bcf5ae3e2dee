#include "core/investigation/topic_files/state_doubts.h"

#include "core/records/batch_header.h"

#include <algorithm>
#include <set>

namespace brokerscope {

void StateDoubts::noteDamage(std::int32_t partition, const BatchEntry& entry, bool isUnread) {
    constexpr std::size_t kMost = 10'000;
    if (m_damaged.size() >= kMost) {
        return;
    }
    const std::int64_t last =
        entry.kind == EntryKind::Batch ? BatchHeader::read(entry.bytes).lastOffset() : entry.offset;
    m_damaged[{partition, entry.offset}] = last;
    if (isUnread) {
        m_unread.push_back({partition, entry.offset, last});
    }
}

std::optional<DoubtfulFact> StateDoubts::doubtOf(std::int32_t partition, std::int64_t offset,
                                                 std::int64_t moment) const {
    if (const auto behind = m_damaged.upper_bound({partition, offset}); behind != m_damaged.begin()) {
        const auto& [first, last] = *std::prev(behind);
        if (first.first == partition && last >= offset) {
            return DoubtfulFact{{}, {partition, first.second, -1}, last, DoubtfulFact::Reason::Damaged};
        }
    }
    for (const auto* lacking : {&m_missing, &m_unread}) {
        const auto later = std::ranges::find_if(*lacking, [&](const MissingRecords& records) {
            return records.partition == partition && records.first > offset && records.first <= moment;
        });
        if (later != lacking->end()) {
            return DoubtfulFact{{}, {partition, later->first, -1}, later->last, DoubtfulFact::Reason::Missing};
        }
    }
    return std::nullopt;
}

void StateDoubts::addTo(StateObject& object, std::int32_t partition, std::int64_t moment) const {
    std::set<std::string> named;
    for (const DoubtfulFact& known : object.doubtful) {
        named.insert(known.name);
    }
    for (const StateFact& fact : object.facts) {
        auto doubt = fact.from.offset < 0 ? std::nullopt : doubtOf(partition, fact.from.offset, moment);
        if (doubt && !named.contains(factName(fact.path))) {
            doubt->name = factName(fact.path);
            object.doubtful.push_back(std::move(*doubt));
        }
    }
}

}  // namespace brokerscope
