#include "core/investigation/topic_files/file_listing.h"

#include "core/base/files/input_path.h"
#include "core/capture/capture_paths.h"
#include "core/exchange/recording/recording_format.h"
#include "core/storage/files/log_file.h"
#include "core/storage/files/log_folder.h"

#include <filesystem>

namespace brokerscope {
namespace {

FileContent contentOf(LogFileKind kind) {
    switch (kind) {
        case LogFileKind::Log:
        case LogFileKind::MetadataSnapshot:
            return FileContent::Batches;
        case LogFileKind::Unknown:
        case LogFileKind::Lock:
            return FileContent::Nothing;
        default:
            return FileContent::Entries;
    }
}

Result<FileEntry> describe(const std::string& path, const Limits& limits) {
    auto source = openInput(path, limits);
    if (!source) {
        return std::unexpected<Error>(source.error());
    }
    const std::filesystem::path place(path);
    FileEntry entry;
    entry.path = path;
    entry.name = place.filename().string();
    entry.partition = readPartitionName(std::filesystem::absolute(place).parent_path().filename().string());
    const auto size = (*source)->size();
    auto recognized = recognizeFile(entry.name, **source, limits);
    if (!size || !recognized) {
        return std::unexpected<Error>(size ? recognized.error() : size.error());
    }
    entry.size = *size;
    entry.kind = recognized->kind;
    entry.logName = std::move(recognized->name);
    entry.remark = std::move(recognized->remark);
    entry.first = std::move(recognized->first);
    const bool isCapture = isRecording(entry.first) || (entry.kind == LogFileKind::Unknown &&
                                                        exchangeFormatOf(path, limits) != ExchangeFormat::None);
    entry.content = isCapture ? FileContent::Capture : contentOf(entry.kind);
    return entry;
}

template <class Files>
void addFiles(std::vector<FileEntry>& entries, const Files& files, const CancelToken& cancel, const Limits& limits) {
    for (const auto& file : files) {
        if (cancel.isCancelled()) {
            return;
        }
        if (auto entry = describe(file.path, limits)) {
            entries.push_back(std::move(*entry));
        }
    }
}

Result<void> addLogFolder(std::vector<FileEntry>& entries, const std::string& path, const CancelToken& cancel,
                          const Limits& limits) {
    return readLogFolder(path, limits).transform([&](const LogFolder& folder) {
        addFiles(entries, folder.files, cancel, limits);
        for (const std::string& partition : folder.partitions) {
            if (const auto inner = readLogFolder(partition, limits); inner && !cancel.isCancelled()) {
                addFiles(entries, inner->files, cancel, limits);
            }
        }
    });
}

}  // namespace

std::string FileEntry::phrase() const {
    if (content == FileContent::Capture) {
        return isRecording(first) ? "a recording" : "a packet capture";
    }
    return kind == LogFileKind::Unknown ? "an unknown file type" : std::string(logFileKindPhrase(kind));
}

Result<std::vector<FileEntry>> listFiles(const std::string& path, const CancelToken& cancel, const Limits& limits) {
    std::vector<FileEntry> entries;
    const auto info = inspectInput(path, limits, cancel);
    const auto listed = info.and_then([&](const InputInfo& input) {
        if (!input.isFolder) {
            return describe(path, limits).transform([&entries](FileEntry entry) {
                entries.push_back(std::move(entry));
            });
        }
        return input.isUnpacked ? listArchive(path, limits).transform([&](const auto& files) {
            addFiles(entries, files, cancel, limits);
        })
                                : addLogFolder(entries, path, cancel, limits);
    });
    if (!listed) {
        return std::unexpected<Error>(listed.error());
    }
    if (info->damage && !entries.empty()) {
        entries.back().remark = Diagnostic{Severity::Error, info->damage->id, info->damage->arguments, {}, {}};
    }
    return entries;
}

}  // namespace brokerscope
