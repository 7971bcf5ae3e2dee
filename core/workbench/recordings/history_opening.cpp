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

// What cannot be moved stays in its file for the next time.
void absorbHistory(ExchangeHistory& history, const std::string& path, const SchemaRegistry& registry,
                   const Limits& limits) {
    std::error_code code;
    auto side =
        std::filesystem::exists(path, code) ? openHistoryFile(path, registry, limits) : failure(MessageId::Other);
    if (!side) {
        return;
    }
    const ExchangeHistory::List list = (*side)->list();
    std::vector<HistoryId> moved;
    for (const HistorySummary& summary : *list) {
        if (const auto loaded = (*side)->load(summary.id); loaded && history.add(loaded->exchange)) {
            moved.push_back(summary.id);
        }
    }
    if ((*side)->remove(moved) && moved.size() == list->size() && (*side)->diagnostics().empty()) {
        side->reset();
        std::filesystem::remove(path, code);
    }
}

}  // namespace

QFuture<OpenedHistory> openHistory(const std::string& path, const SchemaRegistry& registry, const Limits& limits) {
    return startFileTask<OpenedHistory>([path, &registry, limits](QPromise<OpenedHistory>& promise) {
        OpenedHistory opened = openHistoryFile(path, registry, limits);
        const bool isFirst = opened.has_value();
        for (int number = 2; number <= kMaxHistoryFiles; ++number) {
            if (isFirst) {
                absorbHistory(**opened, sideHistoryPath(path, number), registry, limits);
            } else if (!opened && isRecordingLocked(opened.error())) {
                opened = openHistoryFile(sideHistoryPath(path, number), registry, limits);
            }
        }
        promise.addResult(std::move(opened));
    });
}

}  // namespace brokerscope
