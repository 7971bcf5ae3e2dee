#pragma once

#include "core/value/node_ref.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

namespace group_setting {
inline constexpr std::string_view kMigrationPolicy = "group.consumer.migration.policy";
inline constexpr std::string_view kMaxSize = "group.consumer.max.size";
inline constexpr std::string_view kProtocols = "group.coordinator.rebalance.protocols";
inline constexpr std::string_view kDefaultDeliveryLimit = "group.share.delivery.count.limit";
inline constexpr std::string_view kDeliveryLimit = "share.delivery.count.limit";  // of a group, since Kafka 4.3
}  // namespace group_setting

// What responses have shown of the settings that decide whether a group can be converted, and when a share group drops
// a record. A value.
class GroupSettings {
public:
    static std::vector<std::string> names();  // of group_setting

    // The body of a response; those of other APIs than DescribeConfigs and ApiVersions are ignored.
    void take(std::int16_t apiKey, const NodeRef& response);

    // Nothing: no broker has reported it, or they differ.
    std::optional<std::string> ofBrokers(std::string_view name) const;
    std::optional<std::int64_t> numberOfBrokers(std::string_view name) const;
    std::optional<std::int64_t> deliveryLimit(const std::string& group) const;
    // Whether the broker lists ConsumerGroupHeartbeat, and the feature group.version does not disable it.
    std::optional<bool> hasConsumerProtocol() const { return m_hasConsumerProtocol; }
    // Kafka 3.9 has only version 0 of ConsumerGroupHeartbeat, and converts a group without looking at its user data.
    bool ignoresUserData() const { return m_ignoresUserData; }
    std::int16_t brokerError() const { return m_brokerError; }  // of the latest attempt to read a broker's settings

    bool operator==(const GroupSettings&) const = default;

private:
    void takeConfigs(const NodeRef& result);

    std::map<std::string, std::map<std::string, std::string>, std::less<>> m_ofBrokers;  // by name and broker
    std::map<std::string, std::int64_t> m_deliveryLimits;                                // by group
    std::optional<bool> m_hasConsumerProtocol;
    bool m_ignoresUserData = false;
    std::int16_t m_brokerError = 0;
};

}  // namespace brokerscope
