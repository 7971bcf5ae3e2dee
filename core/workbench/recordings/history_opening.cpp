#include "core/workbench/recordings/history_opening.h"

#include "core/workbench/recordings/run_recording.h"
#include "core/workbench/tasks/file_task.h"

#include <filesystem>

namespace brokerscope {

QFuture<OpenedHistory> openHistory(const std::string& path, const SchemaRegistry& registry, const Limits& limits,
                                   const HistoryLimits& kept) {
    return startFileTask<OpenedHistory>([path, &registry, limits, kept](QPromise<OpenedHistory>& promise) {
        // Where the folder cannot be made, opening the file says why.
        std::error_code code;
        std::filesystem::create_directories(std::filesystem::path(path).parent_path(), code);
        auto opened = ExchangeHistory::open(path, registry, {kept, limits, beginningRun({}, false)});
        promise.addResult(opened ? OpenedHistory(std::shared_ptr<ExchangeHistory>(std::move(*opened)))
                                 : OpenedHistory(tl::unexpected<Error>(opened.error())));
    });
}

}  // namespace brokerscope
