#include "core/codec/masked_requests.h"

#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/value/overlay_values.h"

#include <algorithm>

namespace brokerscope {

ByteBuffer maskedRequests(const SchemaRegistry& registry, ByteView frames) {
    ByteBuffer masked(frames.begin(), frames.end());
    for (std::size_t at = 0; at + kLeastRequestBytes <= frames.size();) {
        const auto size = static_cast<std::uint32_t>(readInteger(FieldType::Int32, &frames[at]));
        const ByteView frame =
            frames.subspan(at, std::min<std::uint64_t>(kFrameSizeBytes + std::uint64_t{size}, frames.size() - at));
        const auto tree = decodeRequestFrame(registry, std::make_shared<const ByteBuffer>(frame.begin(), frame.end()));
        for (const ByteSpan& secret : hiddenSpans(NodeRef::root(tree))) {
            std::fill_n(masked.begin() + static_cast<std::ptrdiff_t>(at + secret.offset), secret.length, '*');
        }
        at += frame.size();
    }
    return masked;
}

}  // namespace brokerscope
