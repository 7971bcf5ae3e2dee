#include "core/workbench/topics/record_filter.h"

#include "core/workbench/topics/topic_scan.h"

namespace brokerscope {

RecordFilter::RecordFilter(Filter filter, const TopicRowContext& context, const SchemaChoice& choice, bool hasInfo)
    : m_filter(std::move(filter))
    , m_fields(context)
    , m_rows(*context.registry,
             {.decodedAs = context.decodedAs,
              .nameOf = context.nameOf,
              .choice = choice,
              .limits = context.limits,
              .topic = context.topic,
              .payloads = context.payloads,
              .hasInfo = hasInfo},
             notingScan()) {}

// A search that notes the matches and keeps no row.
TopicScan RecordFilter::notingScan() {
    TopicScan scan;
    scan.matches = [this](PendingRow& row) {
        m_fields.setRow(row);
        if (m_filter.matches(m_fields)) {
            m_matches.resize(m_fields.row().record);
            m_matches.push_back(true);
        }
        return false;
    };
    return scan;
}

bool RecordFilter::open(std::int32_t partition, const BatchEntry& entry) {
    m_matches.clear();
    m_rows.add(partition, entry, {});
    if (m_rows.waiting() > 0) {
        m_rows.take();  // a search keeps corrupt batches
    }
    return !m_matches.empty();
}

}  // namespace brokerscope
