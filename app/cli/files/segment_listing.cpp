#include "app/cli/files/segment_listing.h"

#include "app/cli/streams/ordered_work.h"
#include "core/base/files/input_path.h"
#include "core/base/strings/control_characters.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/utf8.h"
#include "core/storage/files/log_check.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/hex_dump.h"
#include "core/value/json_object.h"

#include <algorithm>
#include <fmt/format.h>
#include <ostream>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kPartitionsPerJob = 64;

std::string shown(const std::string& name) {
    return displayUtf8(asBytes(name));
}

std::optional<std::int64_t> asNumber(const std::optional<std::uint64_t>& number) {
    return number ? std::optional(static_cast<std::int64_t>(*number)) : std::nullopt;
}

void appendListingLine(std::string& out, std::string_view line) {
    out += escapedControls(line, LineBreaks::Kept);
    out += '\n';
}

// Segments of a partition follow each other; what is about to go, or to come, may overlap with them.
void addOverlap(const ListedFile& file, FileSummary& summary, std::optional<std::int64_t>& lastOffset) {
    if (summary.kind != LogFileKind::Log || !summary.baseOffset || !readLogFileName(file.name).suffix.empty()) {
        return;
    }
    if (lastOffset && *summary.baseOffset <= *lastOffset) {
        summary.remarks.push_back({Severity::Error,
                                   MessageId::EntryOrder,
                                   {"baseOffset", std::to_string(*summary.baseOffset), std::to_string(*lastOffset)},
                                   {BufferId::Main, 0, 8},
                                   "baseOffset"});
    }
    lastOffset = std::max(lastOffset.value_or(*summary.lastOffset), *summary.lastOffset);
}

void appendFileText(std::string& out, const ListedFile& file, const FileSummary& summary) {
    std::string line =
        fmt::format("  {}: {}, {}", shown(file.name), logFileKindName(summary.kind), counted(summary.size, "byte"));
    if (summary.batches) {
        line += ", " + counted(*summary.batches, "batch", "batches");
    }
    if (summary.records) {
        line += ", " + counted(*summary.records, "record");
    }
    if (summary.baseOffset) {
        line += fmt::format(", offsets {} to {}", *summary.baseOffset, *summary.lastOffset);
    }
    if (summary.entries) {
        line += ", " + counted(*summary.entries, "entry", "entries");
    }
    appendListingLine(out, line);
    for (const Diagnostic& remark : summary.remarks) {
        appendListingLine(out, "    ! " + diagnosticLine(remark));
    }
}

void appendFileJson(std::string& out, const LogFolder& folder, const ListedFile& file, const FileSummary& summary) {
    {
        JsonObject object(out);
        object.add("file", shown(file.path));
        if (folder.partition) {
            object.add("topic", folder.partition->topic);
            object.add("partition", folder.partition->partition);
        } else {
            object.addNull("topic");
            object.addNull("partition");
        }
        object.add("kind", logFileKindName(summary.kind));
        object.add("size", summary.size);
        object.add("batches", asNumber(summary.batches));
        object.add("records", asNumber(summary.records));
        object.add("baseOffset", summary.baseOffset);
        object.add("lastOffset", summary.lastOffset);
        object.add("maxTimestamp", summary.maxTimestamp);
        object.add("entries", asNumber(summary.entries));
        object.addKey("diagnostics");
        appendDiagnosticsJson(out, summary.remarks);
    }
    out += '\n';
}

}  // namespace

Result<void> SegmentListing::list(const std::string& path) {
    const auto folder = readLogFolder(path, m_context.limits);
    if (!folder) {
        return std::unexpected<Error>(folder.error());
    }
    const auto isPartition = [this](const std::string& below) {
        const auto partition = readLogFolder(below, m_context.limits);
        return partition && partition->isKnown();
    };
    if (!folder->isKnown() && std::none_of(folder->partitions.begin(), folder->partitions.end(), isPartition)) {
        return failure(MessageId::FileUnreadable, {path, "it contains no broker files and no partitions"});
    }
    if (!folder->files.empty()) {
        std::string out;
        listFolder(*folder, out);
        m_context.streams.out << out;
    }
    listPartitions(folder->partitions);
    return {};
}

// Side by side, unless logs are printed in between.
void SegmentListing::listPartitions(const std::vector<std::string>& partitions) {
    std::vector<std::optional<Error>> errors(partitions.size());
    const auto listFrom = [&](std::size_t first, std::string& out) {
        for (std::size_t i = first; i < std::min(first + kPartitionsPerJob, partitions.size()); ++i) {
            if (const auto folder = readLogFolder(partitions[i], m_context.limits)) {
                listFolder(*folder, out);
            } else {
                errors[i] = folder.error();
            }
        }
    };
    std::optional<OrderedWork> work;
    if (!m_printLog && partitions.size() > kPartitionsPerJob) {
        work.emplace(m_context.streams.out, OrderedWork::workersOfMachine());
    }
    for (std::size_t first = 0; first < partitions.size(); first += kPartitionsPerJob) {
        if (work) {
            work->give(
                [&listFrom, first](std::size_t, std::string& out, const OrderedWork::Print&) { listFrom(first, out); });
        } else {
            std::string out;
            listFrom(first, out);
            m_context.streams.out << out;
        }
    }
    work.reset();
    for (const auto& error : errors) {
        if (error) {
            m_context.fail(*error);
            m_hasError = true;
        }
    }
}

void SegmentListing::listFolder(const LogFolder& folder, std::string& out) {
    if (!m_isJson) {
        std::uint64_t size = 0;
        for (const ListedFile& file : folder.files) {
            size += file.size;
        }
        appendListingLine(
            out, fmt::format("{}: {}, {} bytes", shown(folder.path), counted(folder.files.size(), "file"), size));
    }
    FolderText text{out};
    for (const ListedFile& file : folder.files) {
        listFile(folder, file, text);
    }
}

Result<FileSummary> SegmentListing::summarize(const ListedFile& file) const {
    const auto source = openInput(file.path, m_context.limits);
    if (!source) {
        return std::unexpected<Error>(source.error());
    }
    const auto recognized = recognizeFile(file.name, **source, m_context.limits);
    if (!recognized) {
        return std::unexpected<Error>(recognized.error());
    }
    const auto log = LogCheck::isFor(recognized->kind)
                         ? openInput(logBeside(file.path), m_context.limits).value_or(nullptr)
                         : nullptr;
    auto summary = summarizeFile(*recognized, **source, log.get(), m_context.limits);
    if (summary && summary->kind == LogFileKind::Unknown) {
        summary->remarks.push_back({Severity::Note, MessageId::FileNotKnown, {spacedHex(recognized->first)}, {}, {}});
    }
    return summary;
}

void SegmentListing::listFile(const LogFolder& folder, const ListedFile& file, FolderText& text) {
    auto summary = summarize(file);
    if (!summary) {
        const Error& error = summary.error();
        summary = FileSummary();
        summary->size = file.size;
        summary->remarks.push_back({Severity::Error, error.id, error.arguments, {}, {}});
    }
    addOverlap(file, *summary, text.lastOffset);
    if (std::ranges::find(summary->remarks, Severity::Error, &Diagnostic::severity) != summary->remarks.end()) {
        m_hasError = true;
    }
    if (m_isJson) {
        appendFileJson(text.out, folder, file, *summary);
    } else {
        appendFileText(text.out, file, *summary);
    }
    if (m_printLog && summary->kind == LogFileKind::Log) {
        m_context.streams.out << std::exchange(text.out, {});
        m_printLog(file.path);
    }
}

}  // namespace brokerscope
