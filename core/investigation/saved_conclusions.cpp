#include "core/investigation/saved_conclusions.h"

#include "core/investigation/saved_findings.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

bool isOfOtherFile(const EventEvidence& evidence) {
    return evidence.feed > 0 || isTextLog(evidence.source);
}

template <typename Item, typename GroupOf>
std::vector<Item> withSavedItems(const std::vector<Item>& concluded, const std::vector<Item>& saved,
                                 const std::set<std::string>& otherGroups, GroupOf groupOf) {
    std::map<std::string, Item> byGroup;
    for (const Item& item : concluded) {
        byGroup.emplace(std::invoke(groupOf, item), item);
    }
    for (const Item& item : saved) {
        if (const std::string& group = std::invoke(groupOf, item); !otherGroups.contains(group)) {
            byGroup.insert_or_assign(group, item);
        }
    }
    std::vector<Item> all;
    all.reserve(byGroup.size());
    for (auto& [group, item] : byGroup) {
        all.push_back(std::move(item));
    }
    return all;
}

}  // namespace

void SavedConclusions::noteOtherSources(std::span<const GroupEvent> events) {
    for (const GroupEvent& event : events) {
        if (isOfOtherFile(event.evidence)) {
            m_otherGroups.insert(event.group);
        }
    }
}

std::vector<SharedTimeline> SavedConclusions::timelinesWith(const std::vector<SharedTimeline>& concluded) const {
    return withSavedItems(concluded, m_view->timelines, m_otherGroups, &TimelineSnapshot::group);
}

std::vector<GroupListing> SavedConclusions::groupsWith(const std::vector<GroupListing>& concluded) const {
    return withSavedItems(concluded, m_view->groups, m_otherGroups, &GroupListing::group);
}

std::vector<Finding> SavedConclusions::findingsWith(std::vector<Finding> concluded) const {
    const auto isOfOtherGroup = [this](const Finding& finding) {
        return finding.subject.group && m_otherGroups.contains(*finding.subject.group);
    };
    std::vector<Finding> all = savedFindings(*m_view);
    std::erase_if(all, isOfOtherGroup);
    for (Finding& finding : concluded) {
        const bool citesOnlyOthers =
            !finding.citations.empty() && std::ranges::all_of(finding.citations, isOfOtherFile, &Citation::place);
        if (isOfOtherGroup(finding) || citesOnlyOthers) {
            all.push_back(std::move(finding));
        }
    }
    sortFindings(all);
    return all;
}

std::string SavedConclusions::notice() const {
    const auto replaced = std::ranges::count_if(
        m_view->timelines, [this](const SharedTimeline& timeline) { return m_otherGroups.contains(timeline->group); });
    if (replaced == 0) {
        return {};
    }
    return fmt::format("saved timelines that were rebuilt, because other files have their groups: {}. Open the saved "
                       "file alone to see them as they were",
                       replaced);
}

}  // namespace brokerscope
