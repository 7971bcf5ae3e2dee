#pragma once

#include "core/value/filter/search_tally.h"
#include "core/workbench/topics/topic_row_builder.h"
#include "core/workbench/topics/topic_row_fields.h"

#include <vector>

namespace brokerscope {

// A filter of parseRowFilter() for readers that have batches and want no rows. Not thread safe.
class RecordFilter {
public:
    // `hasInfo`: see TopicRowOptions. A filter that names a member always has it.
    RecordFilter(Filter filter, const TopicRowContext& context, const SchemaChoice& choice = {}, bool hasInfo = false);

    // Tests the records of an entry; those of a partition come in their order. False: none matches.
    bool open(std::int32_t partition, const BatchEntry& entry, const WantedRows& wanted = {});
    // Whether the entry's record with this number, from 0, matches.
    bool matches(std::size_t number) const { return number < m_matches.size() && m_matches[number]; }
    // Whether the entry has no match, and nothing else to report either.
    bool canSkipEntry() const { return m_matches.empty() && m_rows.wasEntryClean(); }

    // Of all that the filter has looked at so far, also in records that do not match.
    const std::optional<Diagnostic>& schemaProblem() const { return m_rows.schemaProblem(); }
    const SearchTally& tally() const;
    // A record that fails this test is not counted as Unknown.
    void setScope(std::function<bool(const RecordView&)> isInScope) { m_isInScope = std::move(isInScope); }

private:
    TopicScan notingScan();

    Filter m_filter;
    TopicRowFields m_fields;
    std::function<bool(const RecordView&)> m_isInScope;
    std::vector<bool> m_matches;  // up to the last match
    TopicRowBuilder m_rows;
};

}  // namespace brokerscope
