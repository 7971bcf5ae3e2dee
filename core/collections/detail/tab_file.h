#pragma once

#include "core/collections/draft_file.h"

#include <chrono>
#include <memory>

namespace brokerscope {

// The tabs of Compose between two runs. JSON lines: a header, then one line for each tab.
//   {"format":1,"current":0}
//   {"subject":"","target":"auto","pieces":"","skipApiVersions":false,"timeoutMs":0,"example":false,"preview":false,…}
// The remaining keys of a tab are those of a draft (draft_file.h).

struct StoredTab {
    std::shared_ptr<const ComposedRequest> request;  // with header and body
    std::string subject;                             // for its title
    std::chrono::milliseconds timeout{0};            // 0: the default
    bool isExample = false;                          // the unedited example, which is generated again
    bool isPreview = false;                          // the next request may replace it
};

struct StoredTabs {
    std::vector<StoredTab> tabs;
    std::size_t current = 0;            // may be out of range
    std::vector<std::string> problems;  // "FILE:2: why"
};

// One window's view of that file. For one thread at a time; the caller locks the file. The registry must outlive it.
class TabFile {
public:
    TabFile(std::string path, const SchemaRegistry& registry) : m_path(std::move(path)), m_registry(registry) {}

    // If the file does not exist, each draft in `draftsPath` becomes a tab. That file is never changed.
    StoredTabs load(const std::string& draftsPath);
    // Writes what changed since the last load or save, so that other windows' tabs and unreadable lines stay. Tabs with
    // a secret are left out. Errors: FileUnwritable; Other if the file has a newer format.
    Result<void> save(const StoredTabs& tabs);

private:
    struct KnownLine {
        std::string inFile;
        std::string asWritten;  // by this program, whose definitions may differ from those of the line's writer
    };

    std::string m_path;
    const SchemaRegistry& m_registry;
    std::vector<KnownLine> m_known;
};

}  // namespace brokerscope
