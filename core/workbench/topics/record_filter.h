#pragma once

#include "core/workbench/topics/topic_row_builder.h"
#include "core/workbench/topics/topic_row_fields.h"

namespace brokerscope {

// A filter of parseRowFilter() for readers that have batches and no rows. Not thread safe.
class RecordFilter {
public:
    RecordFilter(Filter filter, const TopicRowContext& context);

    // The numbers, from 0 and ascending, of the entry's records that match.
    std::vector<std::uint32_t> matches(std::int32_t partition, const BatchEntry& entry);
    // Of all records so far, also those that do not match.
    const std::optional<Diagnostic>& schemaProblem() const { return m_rows.schemaProblem(); }
    std::uint64_t faults() const { return m_rows.faults(); }
    bool lackedSchema() const { return m_fields.lackedSchema(); }  // so it may have missed records

private:
    Filter m_filter;
    TopicRowBuilder m_rows;
    TopicRowFields m_fields;
};

}  // namespace brokerscope
