#pragma once

#include "core/capture/identify/identification.h"
#include "core/payloads/payload_settings.h"

namespace brokerscope {

// The bytes as a record's value, or as its key if only that has a format in `settings`, which may be null. Blocks for
// a schema. Nothing: they are no payload.
std::optional<Candidate> payloadCandidate(const Limits& limits, const std::shared_ptr<const PayloadSettings>& settings,
                                          ByteView bytes);

// Bytes that nothing fits, as a tree without fields.
Candidate unknownBytes(ByteView bytes);

// An error message about a frame's size, or the bare number, as the four bytes that were taken for the size. Nothing:
// the text is neither. A bare number counts only if its bytes start another protocol.
std::optional<NotationReading> sizeInErrorText(std::string_view text);

// Whether more speaks for a payload than registry framing, which every frame and batch imitates: a known schema, or a
// body that decodes.
bool hasOwnEvidence(const Candidate& payload);

}  // namespace brokerscope
