#pragma once

#include "core/requests/files/composed_request.h"
#include "core/schema/schema_registry.h"
#include "core/value/value_tree.h"

#include <string_view>
#include <vector>

namespace brokerscope {

// What would be masked of a request (isHidden), in its body at its version and in its raw bytes; none is empty. Any
// thread.
std::vector<ByteBuffer> secretsOf(const ComposedRequest& request, const SchemaRegistry& registry);

// Decodes bytes that stand in the place of a form for `message`. Only a response takes its API and version from there.
std::shared_ptr<const ValueTree> decodeEditedFrame(const SchemaRegistry& registry, const MessageSpec& message,
                                                   int version, ByteBuffer frame, const Limits& limits = {});
// Such bytes with '*' in the place of their secrets. Other secrets that placesOfSecrets() still finds in the result are
// astray: damage has moved them, or renamed their API.
ByteBuffer maskedEditedFrames(const SchemaRegistry& registry, const MessageSpec& message, int version, ByteView frames);

// Whether `text`, a request file that says `request`, has one of them itself, and not a variable in its place.
bool revealsSecret(std::string_view text, const ComposedRequest& request, const SchemaRegistry& registry);

}  // namespace brokerscope
