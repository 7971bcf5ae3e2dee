#include "app/cli/files/file_dump.h"

#include "app/cli/support/input_files.h"
#include "core/base/files/file_signature.h"
#include "core/base/files/input_path.h"
#include "core/storage/files/log_folder.h"
#include "core/storage/files/segment_scan.h"
#include "core/storage/files/snapshot_frame.h"
#include "core/text/formats/hex_dump.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

// Hands the parts of one record set to the printer, and finds out whether it is one at all.
class PartOutput {
public:
    explicit PartOutput(SegmentPrinter& printer) : m_printer(printer) {}

    // False once enough is printed.
    bool take(const SegmentPart& part, bool isAtEnd) {
        const bool isDamage = part.skipped > 0 && part.remark->severity == Severity::Error;
        const bool isHead = part.entry.kind == EntryKind::Partial && part.entry.wholeSize == 0;
        // Damage up to the end, with nothing before it.
        m_isUnknown = !m_hasFound && (isDamage || isHead) && isAtEnd;
        if (m_isUnknown) {
            return true;
        }
        m_hasFound = true;
        return m_printer.print(part);
    }
    // It has bytes, and none of them look like a record set.
    bool isUnknown() const { return m_isUnknown; }

private:
    SegmentPrinter& m_printer;
    bool m_hasFound = false;
    bool m_isUnknown = false;
};

// A pipe has no name to go by. Nothing: its first bytes may be those of a segment.
std::optional<Diagnostic> whyNoSegment(ByteView first, const Limits& limits) {
    const auto file = recognizeFile("pipe.log", MemoryByteSource(ByteBuffer(first.begin(), first.end())), limits);
    return file && file->kind == LogFileKind::Unknown ? file->remark : std::nullopt;
}

}  // namespace

FileOutcome FileDump::unreadable(const Error& error) const {
    m_context.fail(error);
    return FileOutcome::Unreadable;
}

FileOutcome FileDump::notKnown(const std::string& name, MessageId id, ByteView first) const {
    return unreadable({MessageId::FileUnreadable, {name, messageText(id, {spacedHex(first)})}, std::nullopt, {}});
}

FileOutcome FileDump::dump(const std::string& path) {
    if (isPipePath(path)) {
        return dumpStream(path);
    }
    const auto source = openInput(path, m_context.limits);
    if (!source) {
        return unreadable(source.error());
    }
    const auto file = recognizeFile(std::filesystem::path(path).filename().string(), **source, m_context.limits);
    if (!file) {
        return unreadable(file.error());
    }
    const PrintedFile printed{path, file->kind};
    const InputInfo input = inspectInput(path, m_context.limits).value_or(InputInfo());
    if (const auto& damage = input.damage) {
        m_entries.printFile(printed, {}, {{Severity::Error, damage->id, damage->arguments, {}, {}}});
    }
    if (file->remark && file->kind == LogFileKind::Unknown) {
        return unreadable({MessageId::FileUnreadable,
                           {path, file->remark->text() + "; the file starts with " + spacedHex(file->first)},
                           std::nullopt,
                           {}});
    }
    // The name of an archive or pipe says nothing about what is in it.
    if (file->remark && !(input.isUnpacked && file->name.kind == LogFileKind::Unknown)) {
        m_entries.printFile(printed, {}, {*file->remark});
    }
    switch (file->kind) {
        case LogFileKind::Unknown: {
            if (file->isCapture) {
                return notKnown(path, MessageId::FileIsCapture, {});
            }
            const bool isEmpty = file->first.empty();
            return isEmpty ? FileOutcome::Read : notKnown(path, MessageId::FileNotKnown, file->first);
        }
        case LogFileKind::Lock:
            return FileOutcome::Read;
        case LogFileKind::Log:
        case LogFileKind::MetadataSnapshot:
            return dumpLog(printed, *file, **source);
        default:
            return dumpEntries(printed, *file, **source);
    }
}

FileOutcome FileDump::dumpStream(const std::string& path) {
    auto pieces = PieceReader::open(path, m_context.streams.in);
    if (!pieces) {
        return unreadable(pieces.error());
    }
    const ByteView start = pieces->next();
    if (wrappingOf(start) != Wrapping::None) {
        PipeCopies copies(m_context);
        const auto copy = copies.copy(path, *pieces, start);
        return !copy ? unreadable(copy.error()) : m_unpacked ? m_unpacked(*copy) : dump(*copy);
    }
    if (const auto why = whyNoSegment(start, m_context.limits)) {
        return unreadable({MessageId::FileUnreadable, {pipeName(path), why->text()}, std::nullopt, {}});
    }
    m_printer.begin(path);
    SegmentReader reader(m_context.limits);
    PartOutput output(m_printer);
    ByteBuffer first;
    const auto drain = [&] {
        bool isMore = true;
        for (SegmentPart part; isMore && reader.next(part);) {
            isMore = output.take(part, reader.isAtEnd());
        }
        m_printer.flush();
        return isMore;
    };
    for (ByteView piece = start; !piece.empty(); piece = pieces->next()) {
        const std::size_t more = std::min(piece.size(), RecognizedFile::kFirstShown - first.size());
        first.insert(first.end(), piece.begin(), piece.begin() + static_cast<std::ptrdiff_t>(more));
        reader.feed(piece);
        if (!drain()) {
            return FileOutcome::Enough;
        }
    }
    reader.finish();
    const bool isMore = drain();
    const std::string name = pipeName(path);
    if (pieces->hasFailed()) {
        return unreadable({MessageId::FileUnreadable, {name, "read error"}, std::nullopt, {}});
    }
    if (output.isUnknown()) {
        return notKnown(name, MessageId::SegmentNotKnown, first);
    }
    return isMore ? FileOutcome::Read : FileOutcome::Enough;
}

FileOutcome FileDump::dumpLog(const PrintedFile& printed, const RecognizedFile& file, const ByteSource& source) {
    m_printer.begin(printed.path);
    SegmentScan scan(source, m_context.limits);
    PartOutput output(m_printer);
    SnapshotFrame frame(m_context.limits);
    const bool isSnapshot = file.kind == LogFileKind::MetadataSnapshot;
    std::vector<Diagnostic> remarks;
    std::uint64_t end = 0;
    bool isFirst = true;
    bool isMore = true;
    for (SegmentPart part; isMore && scan.next(part);) {
        const bool isEntry = part.skipped == 0 && part.crc;
        if (isEntry && !isSnapshot && std::exchange(isFirst, false)) {
            if (auto odd = firstOffsetRemark(file.name, part.entry.offset)) {
                remarks.push_back(std::move(*odd));
            }
        }
        if (isEntry && isSnapshot) {
            frame.add(part.entry);
        }
        end = part.entry.position + std::max<std::uint64_t>(part.skipped, part.entry.bytes.size());
        isMore = output.take(part, scan.isAtEnd());
    }
    m_printer.flush();
    if (const auto& error = scan.failure()) {
        if (error->id != MessageId::FileShrank) {
            return unreadable(*error);
        }
        remarks.push_back({Severity::Error, error->id, error->arguments, {}, {}});
    }
    if (output.isUnknown()) {
        return notKnown(printed.path, MessageId::SegmentNotKnown, file.first);
    }
    if (isSnapshot && isMore) {
        const auto missing = frame.finish(end);
        remarks.insert(remarks.end(), missing.begin(), missing.end());
    }
    m_entries.printFile(printed, {}, remarks);
    return isMore ? FileOutcome::Read : FileOutcome::Enough;
}

FileOutcome FileDump::dumpEntries(const PrintedFile& printed, const RecognizedFile& file, const ByteSource& source) {
    auto reader = openEntryReader(file.kind, file.name, source, m_context.limits);
    if (!reader) {
        return unreadable(reader.error());
    }
    if (!LogCheck::isFor(file.kind)) {
        return m_entries.print(printed, **reader, nullptr) ? FileOutcome::Read : FileOutcome::Enough;
    }
    const std::string beside = logBeside(printed.path);
    const auto log = openInput(beside, m_context.limits);
    std::optional<LogCheck> check;
    if (log) {
        check.emplace(file.kind, **log, m_context.limits);
    } else {
        const std::string reason = fmt::format("{} is missing", std::filesystem::path(beside).filename().string());
        m_entries.printFile(printed, {}, {{Severity::Note, MessageId::LogNotChecked, {reason}, {}, {}}});
    }
    const bool isMore = m_entries.print(printed, **reader, check ? &*check : nullptr);
    return isMore ? FileOutcome::Read : FileOutcome::Enough;
}

}  // namespace brokerscope
