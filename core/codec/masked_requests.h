#pragma once

#include "core/base/bytes.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

// Request frames that follow each other, with '*' in the place of every byte that isHidden() in its own frame. What is
// no whole frame is the last one. Any thread.
ByteBuffer maskedRequests(const SchemaRegistry& registry, ByteView frames);

// Where `secrets` stand in `bytes`. Those of less than four bytes are not looked for: any frame may have them by
// chance.
std::vector<ByteSpan> placesOfSecrets(const std::vector<ByteBuffer>& secrets, ByteView bytes);

}  // namespace brokerscope
