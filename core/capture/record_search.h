#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/exchange.h"
#include "core/value/filter/field_source.h"
#include "core/value/filter/filter_vocabulary.h"

#include <array>
#include <atomic>
#include <bitset>

namespace brokerscope {

// Why records of an exchange were not searched.
enum class SearchGap : std::uint8_t { NotStored, Unreadable, OverLimit, Secret, NoSchema };
inline constexpr std::size_t kSearchGapCount = 5;
using SearchGaps = std::bitset<kSearchGapCount>;

struct RecordHit {
    bool isInResponse = false;
    std::string setPath;       // of the records field, as NodeRef::path()
    std::uint32_t entry = 0;   // the number of the batch or message in that field, from 0
    std::uint32_t record = 0;  // the number within it
};

struct RecordSearchResult {
    std::optional<RecordHit> hit;  // the first
    SearchGaps gaps;               // before the hit
};

// The columns key, value, header and text, which the records of searchRecords() have.
std::vector<FilterColumn> recordColumns();

// Streams the records of an exchange, decompressing them, until one passes. Batches with secrets and control batches
// are skipped. The result of a cancelled search means nothing. Any thread.
RecordSearchResult searchRecords(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& schemas,
                                 const Limits& limits, const FieldSource::RecordTest& passes,
                                 const CancelToken& cancel = {});

// Counts the exchanges whose records a filter could not search completely. Thread safe.
class UnsearchedExchanges {
public:
    void add(const SearchGaps& gaps);
    // "records were not searched in 2 exchanges: not stored (1), over a limit (1)"; empty: all were.
    std::string text() const;

private:
    std::atomic<std::uint64_t> m_total = 0;
    std::array<std::atomic<std::uint64_t>, kSearchGapCount> m_counts = {};
};

}  // namespace brokerscope
