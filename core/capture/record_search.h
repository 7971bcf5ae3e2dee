#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/exchange.h"
#include "core/value/filter/field_source.h"
#include "core/value/filter/filter_vocabulary.h"

namespace brokerscope {

struct RecordHit {
    bool isInResponse = false;
    std::string setPath;       // of the records field, as NodeRef::path()
    std::uint32_t entry = 0;   // the number of the batch or message in that field, from 0
    std::uint32_t record = 0;  // the number within it
};

struct RecordSearchResult {
    std::optional<RecordHit> hit;  // the first
    std::string gap;               // the first reason why records were not searched; empty: all were
};

// The columns key, value, header and text, which the records of searchRecords() have.
std::vector<FilterColumn> recordColumns();

// Streams the records of an exchange, decompressing them, until one passes. Batches with secrets and control batches
// are skipped. The result of a cancelled search means nothing. Any thread.
RecordSearchResult searchRecords(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& schemas,
                                 const Limits& limits, const FieldSource::RecordTest& passes,
                                 const CancelToken& cancel = {});

}  // namespace brokerscope
