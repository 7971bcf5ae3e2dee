#pragma once

#include "app/cli/support/command_context.h"
#include "core/storage/files/file_summary.h"
#include "core/storage/files/log_folder.h"

#include <atomic>
#include <functional>
#include <string>
#include <vector>

namespace brokerscope {

// Lists the partitions and files of a folder with their sizes, numbers of batches, records and entries, and what is
// wrong with them; indexes are checked against the logs beside them, and logs against those before them. Text: a line a
// folder, a line a file below it. JSON: one object a file,
// {"file","topic","partition","kind","size","batches","records","baseOffset","lastOffset",
// "maxTimestamp","entries","diagnostics"}; what a kind lacks is null. Not thread safe.
class SegmentListing {
public:
    // Called behind each log: prints its batches.
    using PrintLog = std::function<void(const std::string& path)>;

    SegmentListing(const CommandContext& context, bool isJson, PrintLog printLog)
        : m_context(context), m_isJson(isJson), m_printLog(std::move(printLog)) {}

    // A partition's folder, or a log directory with its own files first. Errors: FileUnreadable; also where nothing in
    // it has a name that is known.
    Result<void> list(const std::string& path);
    bool hasError() const { return m_hasError; }

private:
    // The output for one folder.
    struct FolderText {
        std::string& out;
        std::optional<std::int64_t> lastOffset = {};  // of its logs so far
    };

    void listPartitions(const std::vector<std::string>& partitions);
    void listFolder(const LogFolder& folder, std::string& out);
    void listFile(const LogFolder& folder, const ListedFile& file, FolderText& text);
    Result<FileSummary> summarize(const ListedFile& file) const;

    const CommandContext& m_context;
    bool m_isJson;
    PrintLog m_printLog;
    std::atomic<bool> m_hasError = false;
};

}  // namespace brokerscope
