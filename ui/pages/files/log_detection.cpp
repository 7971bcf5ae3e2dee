#include "ui/pages/files/log_detection.h"

#include "core/input/input_path.h"
#include "core/investigation/detail/log_inputs.h"
#include "ui/pages/files/pasted_bytes.h"

#include <algorithm>

namespace brokerscope {

bool opensAsTextLogs(const ReadingContext& context, const std::string& path, const std::vector<FileEntry>& files,
                     const CancelToken& cancel) {
    const std::vector<std::string> logs = findTextLogs({path}, context.limits(), cancel).logs;
    const auto isAboutGroups = [](const std::string& log) {
        const auto file = reopenInput(log);
        return file && hasGroupStatements(**file);
    };
    if (logs.empty() || std::ranges::any_of(logs, isAboutGroups)) {
        return !logs.empty();
    }
    const auto message = readMessageFile(context, logs.front());
    return !(message && *message) &&
           std::ranges::count(files, FileContent::Nothing, &FileEntry::content) == std::ssize(files);
}

}  // namespace brokerscope
