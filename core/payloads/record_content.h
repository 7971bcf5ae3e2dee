#pragma once

#include "core/payloads/payload_settings.h"
#include "core/records/record_view.h"
#include "core/value/filter/filter.h"

namespace brokerscope {

class PayloadDecoder;

inline constexpr std::string_view kMaskedAsSecret = "masked as secret";

// The key, value and headers of a record, for the filters of records and of exchanges. The value of Kafka Connect's
// session key is never visited. Each function returns whether the visitor has enough. Borrows its arguments.
class RecordContent {
public:
    // Null `record`: it cannot be read. Null `payloads`: key and value are plain bytes.
    RecordContent(const RecordView* record, PayloadDecoder* payloads) : m_record(record), m_payloads(payloads) {}

    bool visitKey(const FieldVisitor& visit) const;
    bool visitValue(const FieldVisitor& visit) const;
    bool visitHeaders(const FieldVisitor& visit) const;  // as name:value, and as name:number (headerNumber)
    bool visitText(const FieldVisitor& visit) const;     // all three
    // False: no text of visitHeaders() contains the word, in any case.
    bool headersMayContain(const FilterLiteral& word) const;
    // The values at a path that begins with key or value.
    bool visitPath(const FilterPath& path, const FieldVisitor& visit) const;
    // As FieldSource::mayPass(), for such a path.
    bool mayPass(const FilterTest& test) const;
    // Why nothing of this side can be visited; empty: it can.
    std::string_view unreadableReason(RecordSide side) const;

private:
    bool visitSide(RecordSide side, const FieldVisitor& visit) const;

    const RecordView* m_record;
    PayloadDecoder* m_payloads;
};

}  // namespace brokerscope
