#pragma once

#include "core/records/batch_iterator.h"
#include "core/text/topic_record_text.h"

#include <optional>
#include <string>

namespace brokerscope {

// Finds secrets in records fields, for JSON that has them as base64: there a secret cannot be masked byte by byte,
// since the batch may be compressed and its checksum would be wrong, so that the field is masked whole. Borrows the
// registry. Any thread.
class RecordSecrets {
public:
    RecordSecrets(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits);

    // Whether the field has batchesWithSecrets().
    bool areIn(const NodeRef& records) const;
    // For JsonOptions::inPlace.
    std::optional<std::string> inPlace(const NodeRef& bytes) const;

private:
    const SchemaRegistry& m_registry;
    Limits m_limits;
    TopicRecordReader m_topics;
};

}  // namespace brokerscope
