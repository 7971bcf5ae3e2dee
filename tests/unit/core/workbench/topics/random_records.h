#pragma once

#include "core/base/cancel_token.h"
#include "core/payloads/schema_text.h"
#include "tests/unit/core/workbench/topics/written_topic.h"

#include <initializer_list>
#include <random>

namespace brokerscope::testing {

// Seeded batches whose records have every format, with the spellings and faults that a shortcut could miss.
class RandomRecords {
public:
    explicit RandomRecords(std::uint32_t seed) : m_random(seed) {}

    std::size_t below(std::size_t count) { return m_random() % count; }
    template <typename Value>
    Value pick(std::initializer_list<Value> values) {
        return std::data(values)[below(values.size())];
    }

    std::vector<ByteBuffer> batches(bool areOffsets);
    // The SchemaSource of those records.
    static Result<SchemaText> schemaOf(const SchemaKey& key, const CancelToken& cancel);

private:
    std::string word();
    std::string json(int depth);
    std::string content();
    WrittenRecord ordinaryRecord();
    WrittenRecord offsetsRecord();
    void damage(ByteBuffer& bytes);

    std::mt19937 m_random;
};

}  // namespace brokerscope::testing
