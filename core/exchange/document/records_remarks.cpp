#include "core/exchange/document/records_remarks.h"

#include "core/exchange/document/fetch_limit.h"
#include "core/exchange/document/nested_opener.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"

namespace brokerscope {

namespace {

// The leader assigns them when it appends; a producer counts from 0, or leaves all 0 (message sets).
bool isBeforeAppend(const NodeRef& records) {
    const auto& layouts = records.tree().layouts;
    return !layouts.empty() && layouts.back()->spec->name == "ProduceRequest" && !records.content().empty();
}

// Only compaction leaves fewer records than offsets, and a producer's batch has not been compacted.
std::optional<Diagnostic> lastOffsetDeltaRemark(const NodeRef& records) {
    BatchIterator batches(records.content());
    for (BatchEntry entry; batches.next(entry);) {
        if (entry.kind != EntryKind::Batch || entry.bytes.size() < BatchHeader::kSize) {
            continue;
        }
        const BatchHeader header = BatchHeader::read(entry.bytes);
        if (header.recordsCount != header.lastOffsetDelta + 1LL) {
            const std::uint64_t at = contentSpan(records).offset + entry.position + BatchHeader::kAttributesAt + 2;
            return Diagnostic{Severity::Warning,
                              MessageId::LastOffsetDeltaDiffers,
                              {std::to_string(header.lastOffsetDelta), std::to_string(header.recordsCount)},
                              {BufferId::Main, at, 4},
                              records.path()};
        }
    }
    return std::nullopt;
}

}  // namespace

std::vector<Diagnostic> recordsRemarks(const NodeRef& request, const NodeRef& records) {
    std::vector<Diagnostic> remarks;
    if (auto limit = fetchLimitRemark(request, records)) {
        remarks.push_back(std::move(*limit));
    }
    if (isBeforeAppend(records)) {
        remarks.push_back({Severity::Note, MessageId::OffsetsNotAssigned, {}, contentSpan(records), records.path()});
        if (auto differs = lastOffsetDeltaRemark(records)) {
            remarks.push_back(std::move(*differs));
        }
    }
    return remarks;
}

}  // namespace brokerscope
