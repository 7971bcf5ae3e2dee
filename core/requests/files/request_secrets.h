#pragma once

#include "core/requests/files/composed_request.h"
#include "core/schema/schema_registry.h"

#include <string_view>
#include <vector>

namespace brokerscope {

// What would be masked of a request (isHidden), in its body at its version and in its raw bytes; none is empty. Any
// thread.
std::vector<ByteBuffer> secretsOf(const ComposedRequest& request, const SchemaRegistry& registry);

// Where `secrets` stand in request frames and are not masked, since damage has moved them or renamed their API.
std::vector<ByteSpan> straySecrets(const std::vector<ByteBuffer>& secrets, ByteView frames,
                                   const SchemaRegistry& registry);

// Whether `text`, a request file that says `request`, has one of them itself, and not a variable in its place.
bool revealsSecret(std::string_view text, const ComposedRequest& request, const SchemaRegistry& registry);

}  // namespace brokerscope
