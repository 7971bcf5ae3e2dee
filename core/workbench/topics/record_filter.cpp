#include "core/workbench/topics/record_filter.h"

#include "core/workbench/topics/pending_row.h"
#include "core/workbench/topics/topic_scan.h"

namespace brokerscope {
namespace {

bool namesMember(const FilterTest* test) {
    return test->name == "member";
}

}  // namespace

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
              .hasInfo = hasInfo || std::ranges::any_of(m_filter.tests(), namesMember)},
             notingScan()) {}

// A search that notes the matches and keeps no row.
TopicScan RecordFilter::notingScan() {
    TopicScan scan;
    scan.matches = [this](PendingRow& row, SearchTally& tally) {
        m_fields.setRow(row);
        FilterResult result = tally.evaluate(m_filter, m_fields);
        if (result.outcome == FilterOutcome::Unknown && m_isInScope && !m_isInScope(row.record())) {
            result.outcome = FilterOutcome::Miss;
        }
        if (tally.count(result, m_fields.place())) {
            m_matches.resize(m_fields.row().record);
            m_matches.push_back(true);
        }
        return false;
    };
    return scan;
}

const SearchTally& RecordFilter::tally() const {
    return m_rows.scanner().tally();
}

bool RecordFilter::open(std::int32_t partition, const BatchEntry& entry, const WantedRows& wanted) {
    m_matches.clear();
    m_rows.add(partition, entry, {}, wanted);
    if (m_rows.waiting() > 0) {
        m_rows.take();  // a search keeps corrupt batches
    }
    return !m_matches.empty();
}

}  // namespace brokerscope
