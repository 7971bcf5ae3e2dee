#include "core/workbench/topics/record_filter.h"

namespace brokerscope {

RecordFilter::RecordFilter(Filter filter, const TopicRowContext& context)
    : m_filter(std::move(filter))
    , m_rows(*context.registry, {.decodedAs = context.decodedAs,
                                 .limits = context.limits,
                                 .topic = context.topic,
                                 .payloads = context.payloads})
    , m_fields(context) {}

std::vector<std::uint32_t> RecordFilter::matches(std::int32_t partition, const BatchEntry& entry) {
    m_rows.add(partition, entry, {std::make_shared<const ByteBuffer>(entry.bytes.begin(), entry.bytes.end()), nullptr});
    const SharedTopicPiece chunk = m_rows.take();
    std::vector<std::uint32_t> numbers = matchingRows(m_filter, *chunk, m_fields);
    m_fields.forgetPieces();
    for (std::uint32_t& number : numbers) {
        number = chunk->rows[number].record;
    }
    return numbers;
}

}  // namespace brokerscope
