#include "core/storage/files/log_folder.h"

#include "core/base/files/file_signature.h"
#include "core/base/files/input_path.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <set>
#include <tuple>

namespace brokerscope {
namespace {

namespace fs = std::filesystem;

// The last part of a path, whether or not a separator stands behind it.
std::string lastPart(const std::string& path) {
    if (std::string name = fs::path(path).filename().string(); !name.empty() && name != "." && name != "..") {
        return name;
    }
    const fs::path normal = fs::absolute(fs::path(path)).lexically_normal();
    return (normal.has_filename() ? normal : normal.parent_path()).filename().string();
}

// People archive a log directory with the folders above it. A folder's name decides nothing: "kafka-1" may be either.
Result<std::string> logFolderIn(const std::string& path, const Limits& limits) {
    std::set<std::string> folders;
    std::set<std::string> directories;
    for (const InputFile& file : listArchive(path, limits).value_or(std::vector<InputFile>())) {
        const LogFileName name = readLogFileName(file.name);
        const bool isOfDirectory =
            name.kind == LogFileKind::OffsetCheckpoint || name.kind == LogFileKind::MetaProperties;
        if (!name.offset && !isOfDirectory) {
            continue;
        }
        const fs::path folder = fs::path(file.path).parent_path();
        const bool isPartition =
            !isOfDirectory && folder.string().size() > path.size() && readPartitionName(folder.filename().string());
        folders.insert(folder.string());
        directories.insert((isPartition ? folder.parent_path() : folder).string());
    }
    if (directories.size() > 1) {
        return failure(MessageId::FileUnreadable,
                       {path, fmt::format("it contains {} log directories; name one, such as {}", directories.size(),
                                          *directories.begin())});
    }
    return folders.empty() ? path : folders.size() == 1 ? *folders.begin() : *directories.begin();
}

}  // namespace

bool LogFolder::isKnown() const {
    return std::any_of(files.begin(), files.end(),
                       [](const ListedFile& file) { return readLogFileName(file.name).kind != LogFileKind::Unknown; });
}

Result<LogFolder> readLogFolder(const std::string& path, const Limits& limits) {
    const auto found = logFolderIn(path, limits);
    auto listed = found.and_then([&limits](const std::string& inner) { return listInput(inner, limits); });
    if (!listed) {
        return std::unexpected<Error>(listed.error());
    }
    LogFolder folder;
    folder.path = *found;
    folder.name = lastPart(folder.path);
    folder.partition = readPartitionName(folder.name);
    for (InputFile& file : listed->files) {
        folder.files.push_back({std::move(file.name), std::move(file.path), file.size});
    }
    std::set<std::tuple<std::string, std::int32_t, std::string>> partitions;
    for (const std::string& below : listed->folders) {
        if (const auto name = readPartitionName(lastPart(below))) {
            partitions.emplace(name->topic, name->partition, below);
        }
    }
    for (const auto& [topic, partition, below] : partitions) {
        folder.partitions.push_back(below);
    }
    return folder;
}

std::string logBeside(const std::string& path) {
    const std::string_view plain = withoutCompressionSuffix(path);
    fs::path log(plain);
    const LogFileName name = readLogFileName(log.filename().string());
    if (!name.suffix.empty()) {
        log.replace_extension();
    }
    log.replace_extension("log");
    return log.string() + (name.suffix.empty() ? "" : '.' + name.suffix) + path.substr(plain.size());
}

}  // namespace brokerscope
