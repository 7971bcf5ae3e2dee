#include "core/investigation/detail/log_inputs.h"

#include "core/capture/capture_paths.h"
#include "core/input/input_path.h"
#include "core/topic_files/file_topics.h"

#include <algorithm>
#include <filesystem>

namespace brokerscope {
namespace {

constexpr int kMaxLogFolderDepth = 6;

class LogFinder {
public:
    LogFinder(const Limits& limits, const CancelToken& cancel) : m_limits(limits), m_cancel(cancel) {}

    void add(const std::string& path) {
        const std::size_t logs = found.logs.size();
        const std::size_t others = found.others.size();
        search(path, 0);
        if (found.logs.size() == logs) {
            found.others.resize(others);
            found.others.push_back(path);
        }
    }

    LogInputs found;

private:
    void search(const std::string& path, int depth) {
        if (m_cancel.isCancelled() || depth > kMaxLogFolderDepth) {
            return;
        }
        if (!isInputFolder(path, m_limits, m_cancel)) {
            addFile(path);
            return;
        }
        const InputFolder folder = listInput(path, m_limits, m_cancel).value_or(InputFolder());
        for (const InputFile& file : folder.files) {
            // A broker's data files are many, and their records may hold log lines.
            const bool isNumbered = file.name.find_first_not_of("0123456789") == 20;
            if (!isNumbered && !file.name.ends_with(".properties") && !file.name.ends_with("checkpoint") &&
                !file.name.ends_with(".md") && file.size > 0) {
                search(file.path, depth + 1);
            }
        }
        if (std::ranges::any_of(folder.folders, [](const std::string& inner) {
                return std::filesystem::path(inner).filename().string().starts_with(kOffsetsTopic);
            })) {
            found.others.push_back(path);
        }
        for (const std::string& inner : folder.folders) {
            search(inner, depth + 1);
        }
    }

    void addFile(const std::string& path) {
        const auto file = openInput(path, m_limits, m_cancel);
        if (exchangeFormatOf(path, m_limits) != ExchangeFormat::None) {
            found.others.push_back(path);
        } else if (file && !isSegmentFile(path, m_limits).value_or(true) && isTextLog(**file)) {
            found.logs.push_back(path);
            found.logBytes += (*file)->size().value_or(0);
        }
    }

    const Limits& m_limits;
    const CancelToken& m_cancel;
};

}  // namespace

LogInputs findTextLogs(const std::vector<std::string>& paths, const Limits& limits, const CancelToken& cancel) {
    LogFinder finder(limits, cancel);
    for (const std::string& path : paths) {
        finder.add(path);
    }
    return std::move(finder.found);
}

}  // namespace brokerscope
