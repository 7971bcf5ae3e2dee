#pragma once

#include "tests/unit/ui/models/reading.h"
#include "ui/parts/investigation_feed.h"

#include <filesystem>

namespace brokerscope::testing {

// The investigation of files, as a workspace makes it.
class FileFeed : public InvestigationFeed {
public:
    explicit FileFeed(const std::vector<std::string>& paths)
        : InvestigationFeed(reading(), QString::fromStdString(std::filesystem::path(paths.front()).filename().string()),
                            {classifyFiles(paths, {})}) {}
};

}  // namespace brokerscope::testing
