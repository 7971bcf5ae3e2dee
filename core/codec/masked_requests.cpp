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

std::vector<ByteSpan> placesOfSecrets(const std::vector<ByteBuffer>& secrets, ByteView bytes) {
    constexpr std::size_t kShortest = 4;
    const std::string_view all = asText(bytes);
    std::vector<ByteSpan> places;
    for (const ByteBuffer& secret : secrets) {
        const std::string_view text = asText(secret);
        if (text.size() < kShortest || text.find_first_not_of('*') == std::string_view::npos) {
            continue;
        }
        for (auto at = all.find(text); at != std::string_view::npos; at = all.find(text, at + text.size())) {
            places.push_back({BufferId::Main, at, text.size()});
        }
    }
    return places;
}

}  // namespace brokerscope
