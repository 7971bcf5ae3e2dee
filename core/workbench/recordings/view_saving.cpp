#include "core/workbench/recordings/view_saving.h"

#include "core/base/files/input_path.h"
#include "core/capture/log_lines/log_lines.h"
#include "core/capture/log_lines/log_secrets.h"
#include "core/groups/events/event_evidence.h"
#include "core/records/batch_header.h"
#include "core/storage/files/segment_scan.h"

#include <utility>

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

// Its file name, with as many folders as tell it from the other paths.
std::string shortLogName(const std::string& path, const std::set<std::string>& paths) {
    for (std::size_t at = path.find_last_of("/\\"); at != std::string::npos && at > 0;
         at = path.find_last_of("/\\", at - 1)) {
        const auto isAlike = [&](const std::string& other) {
            return other != path && (other.ends_with(path.substr(at)) || other == path.substr(at + 1));
        };
        if (std::ranges::none_of(paths, isAlike)) {
            return path.substr(at + 1);
        }
    }
    return path;
}

// The folders of the sender's machine are not handed on. Returns the new name of each path.
std::map<std::string, std::string> shortenLogNames(SavedView& view, std::set<std::string> paths) {
    std::vector<LogPlace*> places;
    const auto addPlaces = [&](Finding& finding) {
        for (LogPlace& place : finding.lines) {
            places.push_back(&place);
            paths.insert(place.file);
        }
    };
    std::ranges::for_each(view.trafficFindings, addPlaces);
    if (view.findings) {
        std::ranges::for_each(*view.findings, addPlaces, &StoredFinding::finding);
    }
    std::map<std::string, std::string> names;
    for (const std::string& path : paths) {
        names[path] = shortLogName(path, paths);
    }
    for (LogPlace* place : places) {
        place->file = names.at(place->file);
    }
    for (auto& [place, text] : std::exchange(view.logLines, {})) {
        if (const auto name = names.find(place.first); name != names.end()) {
            view.logLines[{name->second, place.second}] = std::move(text);
        }
    }
    return names;
}

}  // namespace

ByteBuffer viewPayloadWithEvidence(SavedView view, const ViewEvidence& evidence) {
    std::map<std::string, std::map<std::uint64_t, std::size_t>> lines;
    std::set<RecordPlace> records;
    std::set<std::string> logPaths;
    savedViewPayload(view, [&](const EventEvidence& cited) {
        if (cited.line) {
            logPaths.insert(cited.line->file);
        }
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
    const auto logNames = shortenLogNames(view, std::move(logPaths));
    // The writer tells shared values apart by their address, so each place gets one lasting copy.
    std::map<const LogPlace*, std::shared_ptr<const LogPlace>> renamed;
    return savedViewPayload(view, [&](EventEvidence& cited) {
        if (cited.line) {
            auto& copy = renamed[cited.line.get()];
            copy =
                copy ? copy : std::make_shared<LogPlace>(LogPlace{logNames.at(cited.line->file), cited.line->number});
            cited.line = copy;
        }
        if (const auto id = static_cast<std::uint64_t>(storedExchangeId(cited.exchange)); id != 0) {
            cited.exchange = ExchangeId{evidence.isLive && cited.feed > 0 ? id + kNotSaved : renumbered(id)};
        }
    });
}

}  // namespace brokerscope
