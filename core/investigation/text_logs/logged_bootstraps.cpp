#include "core/investigation/text_logs/logged_bootstraps.h"

#include <algorithm>

namespace brokerscope {
namespace {

// "a,b" or "[a, b]"
std::vector<std::string_view> settingItems(std::string_view list) {
    if (list.starts_with('[') && list.ends_with(']')) {
        list = list.substr(1, list.size() - 2);
    }
    std::vector<std::string_view> items;
    for (std::size_t at = 0; (at = list.find_first_not_of(", ")) != std::string_view::npos;) {
        items.push_back(list.substr(at, list.find_first_of(", ", at) - at));
        list.remove_prefix(at + items.back().size());
    }
    return items;
}

// Empty: none has a host, and is not a controller's.
std::string clientListener(std::string_view advertised, std::string_view controllerNames) {
    constexpr std::string_view kSeparator = "://";
    const std::vector<std::string_view> excluded =
        settingItems(controllerNames.empty() ? "CONTROLLER" : controllerNames);
    for (const std::string_view listener : settingItems(advertised)) {
        const std::size_t at = listener.find(kSeparator);
        if (at != std::string_view::npos && std::ranges::count(excluded, listener.substr(0, at)) == 0 &&
            !listener.substr(at + kSeparator.size()).starts_with(':')) {
            return std::string(listener.substr(at + kSeparator.size()));
        }
    }
    return {};
}

}  // namespace

LoggedBootstraps::LoggedBootstraps(const std::vector<LogEntry>& entries) {
    std::map<std::uint32_t, LogEntry> settings;  // by clock
    for (const LogEntry& entry : entries) {
        const bool hasListeners = !entry.text(LogField::Listeners).empty();
        if (hasListeners || !entry.text(LogField::ControllerListeners).empty()) {
            settings[entry.clock].fill(LogField::Listeners, entry.text(LogField::Listeners));
            settings[entry.clock].fill(LogField::ControllerListeners, entry.text(LogField::ControllerListeners));
        }
        if (hasListeners || (entry.fact != LogFact::Error && entry.isOfBroker()) ||
            entry.text(LogField::Type) == kControllerLinkType) {
            m_brokers.insert(entry.clock);
        }
    }
    for (const auto& [clock, broker] : settings) {
        std::string address =
            clientListener(broker.text(LogField::Listeners), broker.text(LogField::ControllerListeners));
        if (!address.empty()) {
            m_addresses[clock] = std::move(address);
        }
    }
    for (const LogEntry& entry : entries) {
        if (isUsable(entry)) {
            m_addresses.try_emplace(entry.clock, entry.text(LogField::Address));
        }
    }
}

// A client that shares a broker's log names its client id, or lists its settings.
bool LoggedBootstraps::isUsable(const LogEntry& entry) const {
    const KnownError* known = entry.statement->known;
    const bool isOfClient =
        !m_brokers.contains(entry.clock) || entry.fact == LogFact::Context || !entry.text(LogField::Client).empty();
    return isOfClient && entry.text(LogField::Address).find(':') != std::string::npos &&
           (known == nullptr || !known->finding.starts_with("BROKER_FAILED"));
}

std::string LoggedBootstraps::of(const LogEntry& error) const {
    if (isUsable(error)) {
        return error.text(LogField::Address);
    }
    const auto address = m_addresses.find(error.clock);
    return address != m_addresses.end() ? address->second : std::string();
}

}  // namespace brokerscope
