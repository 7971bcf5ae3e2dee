#pragma once

#include "core/schema/schema_registry.h"
#include "core/value/draft/value_draft.h"
#include "core/value/filter/filter_literal.h"
#include "core/value/filter/filter_path.h"
#include "core/value/value_tree.h"

#include <functional>
#include <map>
#include <memory>
#include <span>

namespace brokerscope {

// A whole frame, size prefix included.
using FrameBytes = std::shared_ptr<const ByteBuffer>;

// The highest version allowed, by API key.
using VersionCaps = std::map<std::int16_t, std::int16_t>;
// As a version: the API is not listed. As a key: every API without an entry; the broker's features are hidden too.
inline constexpr std::int16_t kHiddenApi = -1;
inline constexpr std::int16_t kOtherApis = -1;

// Encodes the frame again after `edit` has changed its body; all other bytes stay. Null where the frame is malformed,
// or `edit` returns false.
FrameBytes editFrame(const ValueTree& frame, const std::function<bool(DraftStruct& body)>& edit);

// Calls `visit` with each value at the path, and its field. Skips structures and arrays that are null or absent.
void visitDraftValues(DraftStruct& structure, std::span<const PathStep> path,
                      const std::function<void(DraftValue&, const FieldSpec&)>& visit);

// An ApiVersions response with lower max versions. Null where none is above its cap. `onCap` gets each API that was,
// and the version that the broker listed.
FrameBytes withVersionCaps(const ValueTree& response, const VersionCaps& caps,
                           const std::function<void(std::int16_t apiKey, std::int64_t listed)>& onCap = {});

}  // namespace brokerscope
