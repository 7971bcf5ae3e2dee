#include "core/records/masked_batch.h"

#include "core/records/batch_iterator.h"

#include <algorithm>

namespace brokerscope {

void maskRecordSet(std::span<std::uint8_t> set) {
    BatchIterator entries(set);
    std::size_t end = 0;
    for (BatchEntry entry; entries.next(entry) && entry.kind != EntryKind::Invalid;) {
        const auto bytes = set.subspan(entry.position, entry.bytes.size());
        end = entry.position + bytes.size();
        if (entry.magic != 2 || bytes.size() < BatchHeader::kSize) {
            std::ranges::fill(bytes.subspan(std::min<std::size_t>(bytes.size(), BatchHeader::kMagicAt + 1)), '*');
        } else if (!BatchHeader::read(bytes).isControl()) {
            std::ranges::fill(bytes.subspan(BatchHeader::kCrcAt, 4), '*');
            std::ranges::fill(bytes.subspan(BatchHeader::kSize), '*');
        }
    }
    std::ranges::fill(set.subspan(end), '*');
}

std::optional<Diagnostic> maskedBatchNote(ByteView batch, std::uint64_t position) {
    constexpr std::size_t kAfterMagic = BatchHeader::kMagicAt + 1;
    const bool isLegacy = batch.size() > kAfterMagic && batch[BatchHeader::kMagicAt] < 2;
    const bool hasMaskedCrc =
        batch.size() >= BatchHeader::kSize && asText(batch.subspan(BatchHeader::kCrcAt, 4)) == "****";
    if ((!isLegacy && !hasMaskedCrc) ||
        asText(batch).find_first_not_of('*', isLegacy ? kAfterMagic : BatchHeader::kSize) != std::string_view::npos) {
        return std::nullopt;
    }
    return Diagnostic{Severity::Note, MessageId::RecordsLeftOut, {}, {BufferId::Main, position, batch.size()}, {}};
}

}  // namespace brokerscope
