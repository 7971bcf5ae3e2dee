#include "core/exchange/shared_frames.h"

#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <mutex>
#include <unordered_map>

namespace brokerscope {
namespace {

constexpr std::size_t kMinSharedFrameBytes = 512;  // an entry takes about 100
// They have the correlation id and the first batch's checksum.
constexpr std::size_t kHashedFrameBytes = 512;
constexpr std::size_t kMinFramesBeforeSweep = 1024;

class FramesInUse {
public:
    std::shared_ptr<const ByteBuffer> share(const std::shared_ptr<const ByteBuffer>& frame) {
        if (frame == nullptr || frame->size() < kMinSharedFrameBytes) {
            return frame;
        }
        const std::size_t key = std::hash<std::string_view>()(asText(*frame).substr(0, kHashedFrameBytes));
        const std::scoped_lock lock(m_mutex);
        if (m_frames.size() >= m_sweepAt) {
            std::erase_if(m_frames, [](const auto& entry) { return entry.second.expired(); });
            m_sweepAt = std::max(kMinFramesBeforeSweep, 2 * m_frames.size());
        }
        std::weak_ptr<const ByteBuffer>& entry = m_frames[key];
        auto known = entry.lock();
        if (known == nullptr) {
            entry = frame;
            return frame;
        }
        return *known == *frame ? known : frame;
    }

private:
    std::mutex m_mutex;
    std::unordered_map<std::size_t, std::weak_ptr<const ByteBuffer>> m_frames;
    std::size_t m_sweepAt = kMinFramesBeforeSweep;
};

}  // namespace

void shareRecordFrames(Exchange& exchange) {
    static FramesInUse frames;
    if (exchange.apiKey == api_key::kProduce) {
        exchange.request = frames.share(exchange.request);
    } else if (exchange.apiKey == api_key::kFetch || exchange.apiKey == api_key::kShareFetch) {
        exchange.response = frames.share(exchange.response);
    }
}

}  // namespace brokerscope
