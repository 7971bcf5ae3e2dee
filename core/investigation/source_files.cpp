#include "core/investigation/source_files.h"

#include "core/base/files/input_path.h"
#include "core/capture/capture_paths.h"
#include "core/investigation/text_logs/text_logs.h"
#include "core/investigation/topic_files/file_topics.h"

#include <algorithm>
#include <filesystem>

namespace brokerscope {
namespace {

constexpr int kMaxFolderDepth = 6;
constexpr std::size_t kSegmentNameDigits = 20;
constexpr std::uint64_t kComparedChunkBytes = 65'536;

// A broker's data files are many, and their records may hold log lines.
bool isWorthOpening(const InputFile& file) {
    return file.name.find_first_not_of("0123456789") != kSegmentNameDigits && !file.name.ends_with(".properties") &&
           !file.name.ends_with("checkpoint") && !file.name.ends_with(".md") && file.size > 0;
}

ByteBuffer chunkAt(const ByteSource& file, std::uint64_t position) {
    return file.bytes(position, kComparedChunkBytes).value_or(ByteBuffer());
}

bool haveSameBytes(const ByteSource& one, const ByteSource& other, std::uint64_t size) {
    for (std::uint64_t position = 0; position < size; position += kComparedChunkBytes) {
        if (chunkAt(one, position) != chunkAt(other, position)) {
            return false;
        }
    }
    return true;
}

// Ends with a separator, so that it is a prefix of exactly the paths within it.
std::string canonicalPlace(const std::string& path) {
    std::error_code error;
    const std::filesystem::path place = std::filesystem::weakly_canonical(path, error);
    return ((error ? std::filesystem::path(path) : place) / "").generic_string();
}

// Of paths that are equal, the first stays.
void dropContainedPaths(std::vector<std::string>& paths) {
    std::map<std::string, std::size_t> positions;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        positions.try_emplace(canonicalPlace(paths[i]), i);
    }
    std::map<std::size_t, std::string> outermost;
    std::string container;
    for (const auto& [place, position] : positions) {
        if (container.empty() || !place.starts_with(container)) {
            container = place;
            outermost[position] = paths[position];
        }
    }
    paths.clear();
    for (auto& [position, path] : outermost) {
        paths.push_back(std::move(path));
    }
}

class FileClassifier {
public:
    FileClassifier(const Limits& limits, const CancelToken& cancel) : m_limits(limits), m_cancel(cancel) {}

    void add(const std::string& path) {
        m_hasLogOrCapture = false;
        m_dataFolders.clear();
        search(path, 0);
        const auto topics = listFileTopics(path, m_cancel, m_limits).value_or(std::vector<FileTopic>());
        const bool hasOffsets = std::ranges::count(topics, kOffsetsTopic, &FileTopic::topic) > 0;
        const bool isFolder = isInputFolder(path, m_limits, m_cancel);
        if (!topics.empty() && (isFolder || !m_hasLogOrCapture)) {
            m_files.segments.push_back(path);
        }
        m_files.hasOffsets = m_files.hasOffsets || hasOffsets || !m_dataFolders.empty();
        if (!hasOffsets && !m_dataFolders.empty()) {
            std::ranges::copy(m_dataFolders, std::back_inserter(m_files.offsets));
        } else if (hasOffsets || (!topics.empty() && !m_hasLogOrCapture)) {
            m_files.offsets.push_back(path);
        } else if (!m_hasLogOrCapture) {
            m_files.unknown.push_back(path);
            m_files.hasUnreadable = m_files.hasUnreadable || !openInput(path, m_limits, m_cancel);
        }
    }

    SourceFiles finish() {
        dropContainedPaths(m_files.segments);
        dropContainedPaths(m_files.offsets);
        for (auto path = m_files.recordings.begin(); path != m_files.recordings.end(); ++path) {
            auto view = openInput(*path, m_limits, m_cancel).and_then(savedViewOf).value_or(nullptr);
            if (view != nullptr && m_files.firstSaved == nullptr) {
                m_files.firstSaved = std::move(view);
                std::rotate(m_files.recordings.begin(), path, std::next(path));
            } else if (view != nullptr && view->hasConclusions()) {
                m_files.notes.push_back(*path + ": only its exchanges are used. Open it alone for its saved timelines");
            }
        }
        if (m_files.exchangeFiles().size() == 1 && m_files.logs.empty() && m_files.segments.empty()) {
            m_files.saved = m_files.firstSaved;
        }
        return std::move(m_files);
    }

private:
    void search(const std::string& path, int depth) {
        if (m_cancel.isCancelled() || depth > kMaxFolderDepth) {
            return;
        }
        if (!isInputFolder(path, m_limits, m_cancel)) {
            addFile(path);
            return;
        }
        const InputFolder folder = listInput(path, m_limits, m_cancel).value_or(InputFolder());
        for (const InputFile& file : folder.files) {
            if (isWorthOpening(file)) {
                search(file.path, depth + 1);
            }
        }
        if (std::ranges::any_of(folder.folders, [](const std::string& inner) {
                return std::filesystem::path(inner).filename().string().starts_with(kOffsetsTopic);
            })) {
            m_dataFolders.push_back(path);
        }
        for (const std::string& inner : folder.folders) {
            search(inner, depth + 1);
        }
    }

    void addFile(const std::string& path) {
        const auto file = openInput(path, m_limits, m_cancel);
        if (!file) {
            return;
        }
        const ExchangeFormat format = exchangeFormatOf(path, m_limits);
        if (format == ExchangeFormat::None && (isSegmentFile(path, m_limits).value_or(true) || !isTextLog(**file))) {
            return;
        }
        m_hasLogOrCapture = true;
        const std::uint64_t size = (*file)->size().value_or(0);
        if (isRepeated(path, **file, size)) {
            return;
        }
        if (format == ExchangeFormat::ProtocolLog) {
            m_files.protocolLogs.push_back(path);
        }
        if (format == ExchangeFormat::None || format == ExchangeFormat::ProtocolLog) {
            m_files.logs.push_back(path);
            m_files.logBytes += size;
        } else {
            (format == ExchangeFormat::Recording ? m_files.recordings : m_files.captures).push_back(path);
        }
    }

    // Under another name too: a link, a copy, or the same file compressed.
    bool isRepeated(const std::string& path, const ByteSource& file, std::uint64_t size) {
        const ByteBuffer head = chunkAt(file, 0);
        std::vector<std::string>& similar = m_bySizeAndHead[{size, std::hash<std::string_view>()(asText(head))}];
        for (const std::string& earlier : similar) {
            if (canonicalPlace(earlier) == canonicalPlace(path)) {
                return true;
            }
            if (const auto other = reopenInput(earlier); other && haveSameBytes(file, **other, size)) {
                m_files.notes.push_back(path + ": skipped, because it has the same content as " + earlier);
                return true;
            }
        }
        similar.push_back(path);
        return false;
    }

    const Limits& m_limits;
    const CancelToken& m_cancel;
    SourceFiles m_files;
    std::map<std::pair<std::uint64_t, std::size_t>, std::vector<std::string>> m_bySizeAndHead;
    // Of the path that is being added.
    bool m_hasLogOrCapture = false;
    std::vector<std::string> m_dataFolders;  // with partitions of __consumer_offsets
};

}  // namespace

std::vector<std::string> SourceFiles::exchangeFiles() const {
    std::vector<std::string> all = captures;
    all.insert(all.end(), recordings.begin(), recordings.end());
    all.insert(all.end(), protocolLogs.begin(), protocolLogs.end());
    return all;
}

SourceFiles classifyFiles(const std::vector<std::string>& paths, const Limits& limits, const CancelToken& cancel) {
    FileClassifier classifier(limits, cancel);
    for (const std::string& path : paths) {
        classifier.add(path);
    }
    return classifier.finish();
}

}  // namespace brokerscope
