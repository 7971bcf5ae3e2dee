#include "core/groups/assignors/group_settings.h"

#include "core/base/strings/parse_integer.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/config_resources.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxSettingOwners = 100'000;
constexpr std::array kBrokerSettings{group_setting::kMigrationPolicy, group_setting::kMaxSize,
                                     group_setting::kProtocols, group_setting::kDefaultDeliveryLimit};

std::optional<std::int64_t> settingNumber(const std::string& text) {
    const auto number = parseInteger<std::int64_t>(text);
    if (number.value_or(0) <= 0) {
        return std::nullopt;
    }
    return number;
}

// A feature that is supported but not finalized is at level 0.
bool offersConsumerProtocol(const NodeRef& versions) {
    const auto isHeartbeat = [](const NodeRef& api) {
        return integerField(api, "apiKey", -1) == api_key::kConsumerGroupHeartbeat;
    };
    const auto isGroupVersion = [](const NodeRef& feature) { return textField(feature, "name") == "group.version"; };
    const auto isEnabled = [&](const NodeRef& feature) {
        return isGroupVersion(feature) && integerField(feature, "maxVersionLevel", 0) > 0;
    };
    const bool isDisabled = integerField(versions, "finalizedFeaturesEpoch", -1) >= 0 &&
                            std::ranges::any_of(elementsField(versions, "supportedFeatures"), isGroupVersion) &&
                            std::ranges::none_of(elementsField(versions, "finalizedFeatures"), isEnabled);
    return std::ranges::any_of(elementsField(versions, "apiKeys"), isHeartbeat) && !isDisabled;
}

}  // namespace

std::vector<std::string> GroupSettings::names() {
    std::vector<std::string> all(kBrokerSettings.begin(), kBrokerSettings.end());
    all.emplace_back(group_setting::kDeliveryLimit);
    return all;
}

void GroupSettings::take(std::int16_t apiKey, const NodeRef& response) {
    if (apiKey == api_key::kApiVersions && response.isValid() && integerField(response, "errorCode", 0) == 0) {
        m_hasConsumerProtocol = offersConsumerProtocol(response);
        m_ignoresUserData = std::ranges::any_of(elementsField(response, "apiKeys"), [](const NodeRef& api) {
            return integerField(api, "apiKey", -1) == api_key::kConsumerGroupHeartbeat &&
                   integerField(api, "maxVersion", -1) == 0;
        });
    } else if (apiKey == api_key::kDescribeConfigs) {
        std::ranges::for_each(elementsField(response, "results"), [this](const NodeRef& one) { takeConfigs(one); });
    }
}

void GroupSettings::takeConfigs(const NodeRef& result) {
    const std::int64_t type = integerField(result, "resourceType", 0);
    const std::string owner = textField(result, "resourceName").value_or("");
    if (type == config_resource::kBroker) {
        m_brokerError = static_cast<std::int16_t>(integerField(result, "errorCode", 0));
    }
    for (const NodeRef& config : elementsField(result, "configs")) {
        const std::string name = textField(config, "name").value_or("");
        const std::string value = textField(config, "value").value_or("");
        if (type == config_resource::kBroker && !owner.empty() && std::ranges::count(kBrokerSettings, name) > 0) {
            if (auto& byBroker = m_ofBrokers[name]; byBroker.size() < kMaxSettingOwners) {
                byBroker[owner] = value;
            }
        } else if (type == config_resource::kGroup && name == group_setting::kDeliveryLimit) {
            if (const auto limit = settingNumber(value); limit && m_deliveryLimits.size() < kMaxSettingOwners) {
                m_deliveryLimits[owner] = *limit;
            }
        }
    }
}

std::optional<std::string> GroupSettings::ofBrokers(std::string_view name) const {
    const auto found = m_ofBrokers.find(name);
    if (found == m_ofBrokers.end()) {
        return std::nullopt;
    }
    const std::string& first = found->second.begin()->second;
    const bool agree = std::ranges::all_of(found->second, [&first](const auto& one) { return one.second == first; });
    return agree ? std::optional(first) : std::nullopt;
}

std::optional<std::int64_t> GroupSettings::numberOfBrokers(std::string_view name) const {
    return settingNumber(ofBrokers(name).value_or(""));
}

std::optional<std::int64_t> GroupSettings::deliveryLimit(const std::string& group) const {
    const auto own = m_deliveryLimits.find(group);
    return own != m_deliveryLimits.end() ? own->second : numberOfBrokers(group_setting::kDefaultDeliveryLimit);
}

}  // namespace brokerscope
