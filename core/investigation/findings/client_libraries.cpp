#include "core/investigation/findings/client_libraries.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/embedded_text.h"

#include <cctype>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

const nlohmann::json& settingsTable() {
    static const auto kTable = nlohmann::json::parse(*embeddedText("resources/client_settings.json"));
    return kTable;
}

std::string libraryOfSigns(const std::string& text, const char* key = "signs") {
    const std::string words = ' ' + text;
    for (const auto& [library, entry] : settingsTable().at("libraries").items()) {
        for (const auto& sign : entry.at(key)) {
            if (words.find(sign.get_ref<const std::string&>()) != std::string::npos) {
                return library;
            }
        }
    }
    return {};
}

// By the software name in ApiVersions, a default client id, or the name of an assignor.
std::string libraryOf(const ObservedExchange& seen) {
    std::string signs = seen.exchange.clientSoftware ? *seen.exchange.clientSoftware : seen.clientId.value_or("");
    for (const NodeRef& protocol : elementsField(seen.request, "protocols")) {
        signs += ' ' + textField(protocol, "name").value_or("");
    }
    return libraryOfSigns(signs);
}

// What the library and the group's type call a setting of the Java client. Nothing: they lack it.
std::optional<std::string> ownSettingName(const std::string& setting, const std::string& library,
                                          const TimelineSnapshot* group) {
    if (group != nullptr) {
        const bool isConnect = group->protocolType == "connect";
        const bool isStreams = !group->lanes.states.empty() && group->lanes.states.back().assignor == "stream";
        if ((setting == "group.protocol" && (isConnect || isStreams)) ||
            (setting == "group.instance.id" && (isConnect || group->type == GroupType::Share))) {
            return std::nullopt;
        }
        if (setting == "session.timeout.ms" && group->type != GroupType::Classic && group->type != GroupType::Unknown) {
            return fmt::format("the group's {}.{}", groupTypeName(group->type), setting);
        }
    }
    if (library.empty() || !settingsTable().at("libraries").at(library).at("settings").contains(setting)) {
        return setting;
    }
    const nlohmann::json& own = settingsTable().at("libraries").at(library).at("settings").at(setting);
    if (own.is_null()) {
        return std::nullopt;
    }
    return fmt::format("{} ({}: {})", settingsTable().at("meanings").value(setting, ""), library,
                       own.get<std::string>());
}

// Empty: it `isOptional`, and about a setting that the client lacks.
std::string translatedClause(const std::string& clause, bool isOptional, const std::string& library,
                             const TimelineSnapshot* group) {
    std::string text;
    for (std::size_t at = 0; at < clause.size();) {
        const std::size_t end = std::min(clause.find_first_of(" ,;:()=", at), clause.size());
        const std::size_t length =
            end > at + 1 && clause[end - 1] == '.' ? end - at - 1 : std::max<std::size_t>(end - at, 1);
        const std::string word = clause.substr(at, length);
        const auto own = settingsTable().at("meanings").contains(word) ? ownSettingName(word, library, group) : word;
        if (!own && isOptional) {
            return {};
        }
        text += own ? *own : settingsTable().at("meanings").value(word, "") + " (not in this client)";
        at += length;
        if (own != word && clause[at] == '=') {
            text += " to ";
            ++at;
        }
    }
    return text;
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

// Records and logs have only the client ids.
std::string ClientLibraries::libraryFor(const FindingSubject& subject, const TimelineSnapshot* group) const {
    const auto known = m_libraries.find({subject.clientId, subject.clientId ? std::nullopt : subject.group});
    if (known != m_libraries.end()) {
        return known->second;
    }
    if (subject.clientId || group == nullptr || group->lanes.members.empty()) {
        return libraryOfSigns(subject.clientId.value_or(""));
    }
    return libraryOfSigns(group->lanes.members.back().clientId);
}

std::string ClientLibraries::advice(const EpisodePart& part, const std::vector<std::string>& clauses,
                                    const TimelineSnapshot* group) const {
    const std::string& stated = part.latest.values.library;
    const std::string library = stated.empty() ? libraryFor(part.subject, group) : stated;
    if (!library.empty()) {
        const nlohmann::json& entry = settingsTable().at("libraries").at(library);
        if (entry.contains("advice") && entry.at("advice").contains(part.name)) {
            return entry.at("advice").at(std::string(part.name));
        }
    }
    std::string text;
    for (const std::string& clause : clauses) {
        // A refused request names its own settings.
        text += translatedClause(clause, &clause != &clauses.front(), library,
                                 part.code() == "REQUEST_FAILING" ? nullptr : group);
    }
    return text;
}

std::string libraryOfLogText(const std::string& text) {
    return libraryOfSigns(text, "logSigns");
}

}  // namespace brokerscope
