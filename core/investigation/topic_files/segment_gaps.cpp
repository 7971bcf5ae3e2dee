#include "core/investigation/topic_files/segment_gaps.h"

#include "core/base/files/input_path.h"
#include "core/investigation/topic_files/offset_distance.h"
#include "core/records/batch_header.h"
#include "core/storage/files/log_file.h"
#include "core/storage/files/log_file_name.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr const char* kCleanerCheckpoint = "cleaner-offset-checkpoint";

struct SegmentExtent {
    std::int64_t last = 0;
    bool isThinned = false;
};

SegmentExtent segmentExtentOf(const BatchEntry& entry) {
    if (entry.kind != EntryKind::Batch) {
        return {entry.offset, false};
    }
    const BatchHeader header = BatchHeader::read(entry.bytes);
    const bool isWhole = header.recordsCount == std::int64_t{header.lastOffsetDelta} + 1;
    return {header.lastOffset(), !isWhole || header.hasDeleteHorizon()};
}

bool isOf(const LogFileEntry& entry, const PartitionName& partition) {
    const auto topic = std::ranges::find(entry.fields, "topic", &EntryField::name);
    const std::string* name = topic == entry.fields.end() ? nullptr : std::get_if<std::string>(&topic->value);
    return name != nullptr && *name == partition.topic && entry.number("partition") == partition.partition;
}

}  // namespace

std::string missingText(const MissingRecords& missing) {
    return fmt::format("records {} to {} are missing from the segments", missing.first, missing.last);
}

std::optional<MissingRecords> SegmentGaps::take(const TopicSegment& segment, const BatchEntry& entry) {
    Segments& segments = m_partitions[segment.partition];
    const SegmentExtent extent = segmentExtentOf(entry);
    const bool isNew = segments.empty() || segments.back().path != segment.path;
    if (isNew) {
        segments.push_back({segment.path, segment.offset, segment.offset, false});
    }
    Segment& present = segments.back();
    present.isCleaned = present.isCleaned || extent.isThinned || entry.offset > present.end;
    present.end = std::max(present.end, offsetAfter(extent.last));
    return isNew ? before(segment.partition, segments, segments.size() - 1) : std::nullopt;
}

std::vector<MissingRecords> SegmentGaps::missing() const {
    std::vector<MissingRecords> all;
    for (const auto& [partition, segments] : m_partitions) {
        for (std::size_t i = 0; i < segments.size(); ++i) {
            if (const auto found = before(partition, segments, i)) {
                all.push_back(*found);
            }
        }
    }
    return all;
}

std::optional<MissingRecords> SegmentGaps::before(std::int32_t partition, const Segments& segments,
                                                  std::size_t position) const {
    const std::int64_t base = segments[position].base;
    const std::int64_t end = position == 0 ? 0 : segments[position - 1].end;
    if (base <= end) {
        return std::nullopt;
    }
    const MissingRecords missing{partition, end, base - 1};
    if (position == 0) {
        return missing;
    }
    const auto dirty = firstDirtyOffset(segments[position].path);
    const bool isCleaned = dirty
                               ? *dirty >= base
                               : std::any_of(segments.begin() + static_cast<std::ptrdiff_t>(position) - 1,
                                             segments.end(), [](const Segment& segment) { return segment.isCleaned; });
    return isCleaned ? std::nullopt : std::optional(missing);
}

// Nothing: nobody says. A partition that the file does not list was never cleaned.
std::optional<std::int64_t> SegmentGaps::firstDirtyOffset(const std::string& segment) const {
    std::error_code code;
    const std::filesystem::path folder = std::filesystem::weakly_canonical(segment, code).parent_path();
    const auto partition = readPartitionName(folder.filename().string());
    const auto file = openInput((folder.parent_path() / kCleanerCheckpoint).string(), m_limits);
    if (!partition || !file) {
        return std::nullopt;
    }
    const auto reader = openEntryReader(LogFileKind::OffsetCheckpoint, {}, **file, m_limits);
    if (!reader || *reader == nullptr) {
        return std::nullopt;
    }
    for (LogFileEntry entry; (*reader)->next(entry);) {
        if (isOf(entry, *partition)) {
            return entry.number("offset");
        }
    }
    return 0;
}

}  // namespace brokerscope
