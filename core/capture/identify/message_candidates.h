#pragma once

#include "core/capture/identify/candidate.h"

#include <optional>

namespace brokerscope {

// The plausible readings of bytes that hold one message or one record set, best first: every definition at every
// version in every framing is tried. A reading with errors is listed only if it beats all without. With `name`, only
// readings as that definition are tried. `isTruncated`: the end of the bytes is known to be missing. Any thread.
std::vector<Candidate> messageCandidates(const IdentifyContext& context, const std::shared_ptr<const ByteBuffer>& bytes,
                                         std::string_view name = {}, bool isTruncated = false);

// Whether the bytes of that definition start with their version or record type: the payloads of group members, and the
// keys and values of the coordinators' topics.
bool hasVersionPrefix(const MessageSpec& spec);

// Decodes such bytes by their prefix. Errors: TruncatedValue, UnknownVersion, InvalidValue for the key of another type.
Result<Candidate> decodeVersioned(const IdentifyContext& context, std::string_view name,
                                  const std::shared_ptr<const ByteBuffer>& bytes);

}  // namespace brokerscope
