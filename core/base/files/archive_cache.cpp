#include "core/base/files/archive_cache.h"

#include <algorithm>
#include <deque>
#include <mutex>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxCachedArchives = 8;

struct ArchiveSlot {
    std::mutex mutex;
    Limits limits;  // of the result
    std::optional<Result<std::shared_ptr<const UnpackedArchive>>> result;
};

std::shared_ptr<ArchiveSlot> slotOf(const std::string& identity) {
    using Entry = std::pair<std::string, std::shared_ptr<ArchiveSlot>>;
    static std::mutex mutex;
    static std::deque<Entry> recent;
    const std::lock_guard lock(mutex);
    const auto found = std::ranges::find(recent, identity, &Entry::first);
    if (found != recent.end()) {
        std::rotate(recent.begin(), found, found + 1);
    } else {
        recent.emplace_front(identity, std::make_shared<ArchiveSlot>());
        recent.resize(std::min(recent.size(), kMaxCachedArchives));
    }
    return recent.front().second;
}

bool areSameArchiveLimits(const Limits& a, const Limits& b) {
    return a.archiveSize == b.archiveSize && a.archiveRatio == b.archiveRatio && a.archiveEntries == b.archiveEntries &&
           a.archiveDepth == b.archiveDepth;
}

}  // namespace

Result<std::shared_ptr<const UnpackedArchive>> unpackCached(const std::string& identity, const ByteSource& source,
                                                            const std::string& name, const Limits* limits,
                                                            const CancelToken& cancel) {
    const std::shared_ptr<ArchiveSlot> slot = slotOf(identity);
    const std::lock_guard lock(slot->mutex);
    if (slot->result && (limits == nullptr || areSameArchiveLimits(*limits, slot->limits))) {
        return *slot->result;
    }
    const Limits used = limits != nullptr ? *limits : Limits();
    auto result = unpackArchive(source, name, used, cancel).transform([](UnpackedArchive archive) {
        return std::make_shared<const UnpackedArchive>(std::move(archive));
    });
    // A cancelled run or a full disk says nothing about the next attempt.
    if (result || result.error().id == MessageId::FileUnreadable) {
        slot->limits = used;
        slot->result = result;
    }
    return result;
}

}  // namespace brokerscope
