#include "core/findings/detail/client_libraries.h"

#include "core/schema/api_keys.h"
#include "core/schema/embedded_text.h"
#include "core/topology/node_values.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

const nlohmann::json& libraryTable() {
    static const auto kTable = nlohmann::json::parse(*embeddedText("resources/client_settings.json"));
    return kTable;
}

// By the software name in ApiVersions, a default client id, or the name of an assignor.
std::string libraryOf(const ObservedExchange& seen) {
    std::string signs = seen.exchange.clientSoftware ? *seen.exchange.clientSoftware : seen.clientId.value_or("");
    for (const NodeRef& protocol : elementsField(seen.request, "protocols")) {
        signs += ' ' + textField(protocol, "name").value_or("");
    }
    for (const auto& [library, entry] : libraryTable().items()) {
        for (const auto& sign : entry.at("signs")) {
            if ((' ' + signs).find(' ' + sign.get<std::string>()) != std::string::npos) {
                return library;
            }
        }
    }
    return {};
}

}  // namespace

void ClientLibraries::observe(const ObservedExchange& seen) {
    const std::int16_t api = *seen.exchange.apiKey;
    if (api != api_key::kMetadata && api != api_key::kJoinGroup && api != api_key::kConsumerGroupHeartbeat) {
        return;
    }
    const std::string library = libraryOf(seen);
    if (!library.empty()) {
        boundedEntry(m_libraries, {seen.clientId}) = library;
    }
    if (const FindingSubject group{{}, textField(seen.request, "groupId")}; group.group) {
        const bool isNew = !m_libraries.contains(group);
        std::string& known = boundedEntry(m_libraries, group);
        known = isNew || known == library ? library : "";
    }
}

void ClientLibraries::translate(Finding& finding) const {
    const FindingSubject& subject = finding.subject;
    const auto known = m_libraries.find({subject.clientId, subject.clientId ? std::nullopt : subject.group});
    if (known == m_libraries.end() || known->second.empty()) {
        return;
    }
    std::string& advice = finding.advice;
    for (const auto& [setting, own] : libraryTable().at(known->second).at("settings").items()) {
        if (const std::size_t at = (' ' + advice).find(' ' + setting); at != std::string::npos) {
            // After "=value", if there is one, and before the punctuation.
            const std::size_t end = advice.find_last_not_of(" .,:;", advice.find(' ', at)) + 1;
            advice.insert(end, fmt::format(" ({}: {})", known->second,
                                           own.is_null() ? "no such setting" : own.get<std::string>()));
        }
    }
}

}  // namespace brokerscope
