#include "core/workbench/groups/detail/lag_poller.h"

#include "core/workbench/workbench.h"

#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kGroupsPerTurn = 20;  // beside the selected one
// With more groups, those on the screen would wait too long for their turn: only they are asked about.
constexpr std::size_t kMaxGroupsWithLag = 200;

}  // namespace

std::vector<GroupOffsets> LagPoller::poll(const std::vector<GroupListing>& groups, const GroupAttention& attention) {
    std::vector<GroupOffsets> offsets = takeResponse();
    const bool isVisibleOnly = groups.size() > kMaxGroupsWithLag;
    const bool hasScrolled = isVisibleOnly && attention.visible != m_attention.visible && !attention.visible.empty();
    const bool isDue = Clock::now() >= m_due || attention.selected != m_attention.selected || hasScrolled;
    if (isDue && m_asked.empty()) {
        m_attention = attention;
        m_due = Clock::now() + kInterval;
        if (isVisibleOnly) {
            dropHidden(offsets);
        }
        ask(groups);
    }
    return offsets;
}

std::vector<GroupOffsets> LagPoller::takeResponse() {
    if (m_asked.empty() || !m_response.isFinished()) {
        return {};
    }
    const std::vector<std::string> asked = std::exchange(m_asked, {});
    if (m_response.resultCount() == 0) {
        return {};
    }
    auto response = m_response.result();
    if (response) {
        m_known.insert(asked.begin(), asked.end());
        return std::move(*response);
    }
    std::vector<GroupOffsets> gaps;
    gaps.reserve(asked.size());
    for (const std::string& group : asked) {
        gaps.push_back({group, 0, response.error().text(), {}});
    }
    return gaps;
}

// A lag that is no longer polled would look current when its group is scrolled back to.
void LagPoller::dropHidden(std::vector<GroupOffsets>& gaps) {
    std::erase_if(m_known, [&](const std::string& group) {
        const bool isHidden = group != m_attention.selected && !m_attention.visible.contains(group);
        if (isHidden) {
            gaps.push_back({group, 0, "The group was off the screen.", {}});
        }
        return isHidden;
    });
}

void LagPoller::ask(const std::vector<GroupListing>& groups) {
    if (!m_attention.selected.empty()) {
        m_asked.push_back(m_attention.selected);
    }
    for (std::size_t count = 0; count < groups.size() && m_asked.size() <= kGroupsPerTurn; ++count) {
        const GroupListing& listing = groups[m_turn++ % groups.size()];
        const bool isWanted = groups.size() <= kMaxGroupsWithLag || m_attention.visible.contains(listing.group);
        if (isWanted && listing.row.state != kDeletedGroup && listing.group != m_attention.selected) {
            m_asked.push_back(listing.group);
        }
    }
    if (m_asked.empty()) {
        return;
    }
    GroupOffsetsOptions options;
    options.groups = m_asked;
    options.isReadingCommitted = true;
    for (const GroupListing& listing : groups) {
        if (listing.row.type == GroupType::Share && std::ranges::count(m_asked, listing.group) > 0) {
            options.shareGroups.insert(listing.group);
        }
    }
    m_response = m_workbench.groupOffsets(std::move(options));
}

std::vector<GroupOffsets> LagPoller::stop() {
    m_asked.clear();
    m_due = {};
    std::vector<GroupOffsets> gaps;
    for (const std::string& group : std::exchange(m_known, {})) {
        gaps.push_back({group, 0, "Watching is stopped.", {}});
    }
    return gaps;
}

}  // namespace brokerscope
