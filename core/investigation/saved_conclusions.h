#pragma once

#include "core/investigation/investigation_snapshot.h"
#include "core/investigation/saved_view.h"

namespace brokerscope {

// What a saved workspace concluded from evidence that its file may lack. It stands for each group that no other file
// of the source mentions; the others are concluded again from all files. The saved file is feed 0. Not thread safe.
class SavedConclusions {
public:
    explicit SavedConclusions(std::shared_ptr<const SavedView> view) : m_view(std::move(view)) {}

    const SavedView& view() const { return *m_view; }
    void noteOtherSources(std::span<const GroupEvent> events);

    // Each takes what was concluded from the files.
    std::vector<SharedTimeline> timelinesWith(const std::vector<SharedTimeline>& concluded) const;  // by name
    std::vector<GroupListing> groupsWith(const std::vector<GroupListing>& concluded) const;         // by name
    std::vector<Finding> findingsWith(std::vector<Finding> concluded) const;
    // Why saved timelines are not shown; empty: all are.
    std::string notice() const;

private:
    std::shared_ptr<const SavedView> m_view;
    std::set<std::string> m_otherGroups;
};

}  // namespace brokerscope
