#include "core/workbench/recordings/history_opening.h"

#include "core/exchange/recording/recording_file.h"
#include "core/workbench/files/file_task.h"
#include "core/workbench/recordings/run_recording.h"

#include <filesystem>

namespace brokerscope {
namespace {

constexpr int kMaxHistoryFiles = 9;

OpenedHistory openHistoryFile(const std::string& path, const SchemaRegistry& registry, const Limits& limits) {
    // Where the folder cannot be made, opening the file says why.
    std::error_code code;
    std::filesystem::create_directories(std::filesystem::path(path).parent_path(), code);
    return ExchangeHistory::open(path, registry, {{}, limits, beginningRun({}, false)})
        .transform([](std::unique_ptr<ExchangeHistory> opened) { return std::shared_ptr(std::move(opened)); });
}

std::string sideHistoryPath(const std::string& path, int number) {
    std::filesystem::path side(path);
    return side.replace_filename(side.stem().string() + '-' + std::to_string(number) + side.extension().string())
        .string();
}

void absorbHistories(ExchangeHistory& history, const std::string& path) {
    history.absorb(path);
    for (int number = 2; number <= kMaxHistoryFiles; ++number) {
        history.absorb(sideHistoryPath(path, number));
    }
}

}  // namespace

QFuture<OpenedHistory> openHistory(const std::string& path, const SchemaRegistry& registry, const Limits& limits,
                                   const std::string& formerPath) {
    return startFileTask<OpenedHistory>([path, formerPath, &registry, limits](QPromise<OpenedHistory>& promise) {
        OpenedHistory opened = openHistoryFile(path, registry, limits);
        if (opened) {
            if (!formerPath.empty()) {
                absorbHistories(**opened, formerPath);
            }
            absorbHistories(**opened, path);
        }
        for (int number = 2; number <= kMaxHistoryFiles && !opened && isRecordingLocked(opened.error()); ++number) {
            opened = openHistoryFile(sideHistoryPath(path, number), registry, limits);
        }
        promise.addResult(std::move(opened));
    });
}

}  // namespace brokerscope
