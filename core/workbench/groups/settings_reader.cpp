#include "core/workbench/groups/settings_reader.h"

#include "core/groups/assignors/group_settings.h"
#include "core/groups/timeline_set.h"
#include "core/schema/definitions/config_resources.h"
#include "core/workbench/client/cluster_client.h"

namespace brokerscope {
namespace {

constexpr std::chrono::minutes kSettingsInterval{5};  // also between two denials
constexpr std::chrono::seconds kSettingsTimeout{3};

}  // namespace

void SettingsReader::step(const std::function<bool(const std::string& group)>& wantsClassic, ClusterNews& news) {
    for (const GroupEvent& event : news.events) {
        const auto* coordinator = std::get_if<CoordinatorSeen>(&event.said);
        auto& groups = event.type == GroupType::Share ? m_shareGroups : m_classicGroups;
        if (coordinator != nullptr && coordinator->brokerId >= 0 && groups.size() < TimelineSet::kMost &&
            (event.type == GroupType::Share || event.type == GroupType::Classic)) {
            groups[event.group] = coordinator->brokerId;
        } else if (std::holds_alternative<GroupGone>(event.said)) {
            groups.erase(event.group);
        }
    }
    takeResponses(news);
    if (Clock::now() - m_began >= kSettingsInterval) {
        m_began = Clock::now();
        m_asked.clear();
    }
    std::vector<ResourceKey> resources;
    const auto want = [&](const std::string& name, std::int32_t type) {
        if (m_asked.emplace(name, type).second) {
            resources.push_back({name, type});
        }
    };
    const bool isFirst = m_asked.empty();
    for (const auto& [group, coordinator] : m_shareGroups) {
        want(group, config_resource::kGroup);
        want(std::to_string(coordinator), config_resource::kBroker);
    }
    for (const auto& [group, coordinator] : m_classicGroups) {
        if (wantsClassic(group)) {
            want(std::to_string(coordinator), config_resource::kBroker);
        }
    }
    if (resources.empty()) {
        return;
    }
    const ClusterClient client(m_workbench,
                               {.retryPeriod = kBriefRetryPeriod, .timeout = kSettingsTimeout, .isBackground = true});
    m_reads.push_back(client.settings(resources, {}, GroupSettings::names()).future);
    if (isFirst) {
        m_reads.push_back(client.featureLevels().future);
    }
}

void SettingsReader::takeResponses(ClusterNews& news) {
    std::erase_if(m_reads, [&news](const QFuture<Result<ReadParts>>& read) {
        if (!read.isFinished()) {
            return false;
        }
        for (const ReadResult<ReadPart>& part :
             read.resultCount() > 0 ? read.result().value_or(ReadParts()) : ReadParts()) {
            const auto& sent = part ? part->sent : part.error().sent;
            if (sent != nullptr && (news.ownReads.empty() || news.ownReads.back() != sent->exchange)) {
                news.ownReads.push_back(sent->exchange);
            }
        }
        return true;
    });
}

}  // namespace brokerscope
