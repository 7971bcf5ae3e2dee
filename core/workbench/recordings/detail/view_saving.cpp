#include "core/workbench/recordings/detail/view_saving.h"

#include "core/groups/detail/stored_exchange.h"
#include "core/input/input_path.h"
#include "core/log_files/segment_scan.h"
#include "core/log_line_formats/detail/log_lines.h"
#include "core/log_line_formats/detail/log_secrets.h"
#include "core/records/batch_header.h"

namespace brokerscope {

namespace {

// `hashes`: by line number.
void addCitedLines(SavedView& view, const std::string& path, const std::map<std::uint64_t, std::size_t>& hashes) {
    const auto add = [&](std::string_view line, std::uint64_t number) {
        if (const auto cited = hashes.find(number);
            cited != hashes.end() && cited->second == std::hash<std::string_view>()(line)) {
            view.logLines[{path, number}] = maskedCredentials(line);
        }
        return number < hashes.rbegin()->first;
    };
    if (const auto file = reopenInput(path)) {
        std::ignore = readLogLines(**file, {add, [](std::uint64_t) { return true; }});
    }
}

void addCitedBatches(SavedView& view, const TopicSegment& segment, const std::set<RecordPlace>& records,
                     const Limits& limits) {
    const auto file = openInput(segment.path, limits);
    if (!file) {
        return;
    }
    SegmentScan scan(**file, limits);
    for (SegmentPart part; scan.next(part);) {
        const BatchEntry& entry = part.entry;
        const RecordPlace last{segment.partition, part.skipped == 0 && entry.kind == EntryKind::Batch
                                                      ? BatchHeader::read(entry.bytes).lastOffset()
                                                      : entry.offset};
        if (const auto cited = records.lower_bound({segment.partition, entry.offset});
            part.skipped == 0 && cited != records.end() && *cited <= last) {
            view.batches[last] = asText(entry.bytes);
        }
    }
}

}  // namespace

ByteBuffer viewPayloadWithEvidence(SavedView view, const ViewEvidence& evidence) {
    std::map<std::string, std::map<std::uint64_t, std::size_t>> lines;
    std::set<RecordPlace> records;
    savedViewPayload(view, [&](const EventEvidence& cited) {
        // The lines of a view that was saved before have no hash: their paths are of another machine.
        if (cited.line && cited.line->hash != 0) {
            lines[cited.line->file][cited.line->number] = cited.line->hash;
        } else if (cited.source == EventSource::Offsets) {
            records.insert(cited.record);
        }
    });
    for (const auto& [path, hashes] : lines) {
        addCitedLines(view, path, hashes);
    }
    for (const TopicSegment& segment : evidence.files ? evidence.files->segments() : std::vector<TopicSegment>()) {
        addCitedBatches(view, segment, records, evidence.limits);
    }
    // Ids of exchanges that are not saved stay distinct, beyond those of any file.
    constexpr std::uint64_t kNotSaved = 1'000'000'000;
    const auto renumbered = [&saved = evidence.exchanges](std::uint64_t id) {
        const auto found = std::ranges::lower_bound(saved, ExchangeId{id});
        const bool isSaved = found != saved.end() && *found == ExchangeId{id};
        return isSaved ? static_cast<std::uint64_t>(found - saved.begin()) + 1 : id + kNotSaved;
    };
    const auto renumber = [&renumbered](Finding& finding) {
        // The frames of a capture mean nothing in the saved file, which numbers its exchanges.
        std::set<std::uint64_t> ids;
        for (const Citation& citation : finding.citations) {
            ids.insert(static_cast<std::uint64_t>(storedExchangeId(citation.place.exchange)));
        }
        ids.erase(0);
        if (!ids.empty()) {
            finding.evidence.assign(ids.begin(), ids.end());
        }
        std::ranges::transform(finding.evidence, finding.evidence.begin(), renumbered);
    };
    std::ranges::for_each(view.trafficFindings, renumber);
    if (view.findings) {
        std::ranges::for_each(*view.findings, renumber, &StoredFinding::finding);
    }
    return savedViewPayload(view, [&](EventEvidence& cited) {
        if (const auto id = static_cast<std::uint64_t>(storedExchangeId(cited.exchange)); id != 0) {
            cited.exchange = ExchangeId{evidence.isLive && cited.feed > 0 ? id + kNotSaved : renumbered(id)};
        }
    });
}

}  // namespace brokerscope
