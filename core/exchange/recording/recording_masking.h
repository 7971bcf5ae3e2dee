#pragma once

#include "core/base/limits.h"
#include "core/exchange/recording/recording_format.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

// The exchange with '*' in place of every byte of a secret, as many as there were, so that it decodes as before.
// Secrets are what the overlays call so; raw SASL tokens as a whole; and in messages that may hold secrets whatever
// nobody described (isHidden). A record batch with a secret is masked whole. What is not known to have secrets stays:
// bytes of unknown APIs, answers that nobody asked for, other records. Frames without secrets are shared, not copied.
// What was masked before stays so.
RecordedExchange withoutSecrets(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                                const Limits& limits);

// The exchange with '*' in place of its records' keys, values and headers, and of undecoded bytes that may be such.
// Fetched records of __consumer_offsets stay.
Exchange withoutRecordContents(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits);

}  // namespace brokerscope
