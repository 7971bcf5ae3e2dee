#pragma once

#include "core/records/record_view.h"
#include "core/value/filter/filter.h"

namespace brokerscope {

class PayloadDecoder;

// The key, value and headers of a record, for the filters of records and of exchanges. The value of Kafka Connect's
// session key is never visited. Each function returns whether the visitor has enough. Borrows its arguments.
class RecordContent {
public:
    // Null `record`: it has no fields. Null `payloads`: key and value are plain bytes.
    RecordContent(const RecordView* record, PayloadDecoder* payloads) : m_record(record), m_payloads(payloads) {}

    bool visitKey(const FieldVisitor& visit) const;
    bool visitValue(const FieldVisitor& visit) const;
    bool visitHeaders(const FieldVisitor& visit) const;  // as name:value, and as name:number (headerNumber)
    bool visitText(const FieldVisitor& visit) const;     // all three
    // False: no text of visitHeaders() contains the word, in any case.
    bool headersMayContain(std::string_view word) const;
    // The values at a path that begins with key or value.
    bool visitPath(const FilterPath& path, const FieldVisitor& visit) const;
    // As FieldSource::mayPass(), for such a path.
    bool mayPass(const FilterTest& test) const;

private:
    bool visitSide(bool isKey, const FieldVisitor& visit) const;
    // Nothing: it is plain bytes.
    std::optional<bool> visitPayload(bool isKey, std::span<const PathStep> steps, const FieldVisitor& visit) const;

    const RecordView* m_record;
    PayloadDecoder* m_payloads;
};

}  // namespace brokerscope
