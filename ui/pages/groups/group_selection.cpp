#include "ui/pages/groups/group_selection.h"

namespace brokerscope {

bool GroupSelection::select(const std::string& group) {
    if (group == m_group && m_isAllGroups == group.empty()) {
        return false;
    }
    m_group = group;
    m_isAllGroups = group.empty();
    markExplicit();
    return true;
}

void GroupSelection::clear() {
    m_group.clear();
    m_isAllGroups = false;
}

void GroupSelection::request(const std::string& group, bool isListed) {
    m_requested = group;
    if (isListed) {
        m_requested.clear();
        markExplicit();
    }
}

bool GroupSelection::needsAutomatic(Listing listing, std::int64_t nowMs) const {
    if (listing.isLive && !m_requested.empty()) {
        return false;  // the group may still appear
    }
    return (m_group.empty() && !m_isAllGroups) || (listing.hasMembers && nowMs < m_provisionalUntilMs);
}

void GroupSelection::markAutomatic(Listing listing, std::int64_t nowMs) {
    m_isAutomatic = true;
    m_provisionalUntilMs = listing.isLive && !listing.hasMembers ? nowMs + kProvisionalMs : 0;
}

void GroupSelection::markExplicit() {
    m_isAutomatic = false;
    m_provisionalUntilMs = 0;
}

}  // namespace brokerscope
