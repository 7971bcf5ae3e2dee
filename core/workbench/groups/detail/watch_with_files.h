#pragma once

#include "core/investigation/kept_groups.h"

namespace brokerscope {

// Adds files to a live watch. A timeline takes events only in order, so the watch's history is held back until it is
// complete, and then combined with the files as they are at that time. For the watch's reading thread.
class WatchWithFiles {
public:
    // `files` must outlive it. Without paths, events pass unchanged.
    WatchWithFiles(KeptGroups& files, std::vector<std::string> paths) : m_files(files), m_paths(std::move(paths)) {}

    // Calls `take` at least once.
    void add(std::vector<GroupEvent> events, bool isCatchingUp, const KeptGroups::Take& take,
             const CancelToken& cancel = {});

private:
    KeptGroups& m_files;
    std::vector<std::string> m_paths;  // until they are read
    std::vector<GroupEvent> m_held;
};

}  // namespace brokerscope
