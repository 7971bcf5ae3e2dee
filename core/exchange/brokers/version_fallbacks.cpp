#include "core/exchange/brokers/version_fallbacks.h"

#include "core/exchange/brokers/own_versions.h"

#include <algorithm>

namespace brokerscope {

bool VersionFallbacks::lower(const ApiUsability& api, std::int16_t version, std::int16_t oldest, const Error& why) {
    const std::lock_guard lock(m_mutex);
    const Diagnostic first{
        Severity::Warning, MessageId::VersionFallback, {why.text(), api.name, std::to_string(version), {}}, {}, {}};
    Fallback& fallback = m_fallbacks.try_emplace(api.key, Fallback{version, first}).first->second;
    fallback.max = version > oldest ? std::min(fallback.max, static_cast<std::int16_t>(version - 1)) : std::int16_t{-1};
    fallback.warning.arguments.back() = std::to_string(fallback.max);
    return fallback.max >= 0;
}

void VersionFallbacks::forget(std::int16_t apiKey) {
    const std::lock_guard lock(m_mutex);
    m_fallbacks.erase(apiKey);
}

std::int16_t VersionFallbacks::capped(std::int16_t apiKey, std::int16_t version) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_fallbacks.find(apiKey);
    return found != m_fallbacks.end() && found->second.max >= 0 ? std::min(version, found->second.max) : version;
}

std::vector<Diagnostic> VersionFallbacks::warnings() const {
    const std::lock_guard lock(m_mutex);
    std::vector<Diagnostic> all;
    for (const auto& [apiKey, fallback] : m_fallbacks) {
        if (fallback.max >= 0) {
            all.push_back(fallback.warning);
        }
    }
    return all;
}

std::int16_t ownRequestVersion(const SchemaRegistry& registry, const BrokerVersions* versions, int apiKey,
                               const SchemaChoice& choice) {
    if (versions == nullptr) {
        return ownVersions(registry, apiKey, choice).latestStable;
    }
    const ApiUsability api = apiUsability(registry, *versions, apiKey, choice);
    if (api.highest < 0 || versions->fallbacks == nullptr) {
        return api.highest;
    }
    return std::max(api.usable.min, versions->fallbacks->capped(api.key, api.highest));
}

}  // namespace brokerscope
