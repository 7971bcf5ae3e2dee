#include "core/investigation/findings/known_errors.h"
#include "core/investigation/findings/client_libraries.h"

#include "core/investigation/findings/finding_catalog.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/schema/schema_registry.h"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

const nlohmann::json& errorAdviceTable() {
    static const auto kTable = nlohmann::json::parse(embeddedText("resources/error_advice.json").value_or(""));
    return kTable;
}

const nlohmann::json& logErrorTable() {
    static const auto kTable = nlohmann::json::parse(embeddedText("resources/log_errors.json").value_or(""));
    return kTable;
}

KnownError readKnownError(const nlohmann::json& entry) {
    KnownError known{.finding = entry.at("finding"),
                     .error = entry.value("error", ""),
                     .meaning = entry.at("meaning"),
                     .advice = entry.at("advice"),
                     .next = entry.value("next", ""),
                     .minCount = entry.value("minCount", 1U),
                     .mustPersist = entry.value("persistent", false),
                     .isRoutine = entry.value("routine", false),
                     .yieldsTo = entry.value("yieldsTo", std::vector<std::string>()),
                     .repeatsAs = entry.value("repeatsAs", ""),
                     .persistsAs = entry.value("persistsAs", ""),
                     .afterSuccess = entry.value("afterSuccess", ""),
                     .isOfAddress = entry.value("about", "") == "address",
                     .isOfConnection = entry.contains("about") && entry.at("about") != "record",
                     .isOfRecord = entry.value("about", "") == "record",
                     .endsOnConnect = entry.value("endsOnConnect", false)};
    const nlohmann::json wordings = entry.value("wordings", nlohmann::json::object());
    for (const auto& [client, patterns] : wordings.items()) {
        for (const auto& pattern : patterns) {
            known.wordings.push_back({pattern.get<std::string>(), client == "generic", libraryOfLogText(client)});
        }
    }
    return known;
}

KnownError readProtocolError(const ErrorCodeInfo& info, const nlohmann::json& texts) {
    const std::string sentence = texts.at("text");
    const nlohmann::json entry = errorAdviceTable().value(info.name, nlohmann::json::object());
    const std::string report = entry.value("report", info.retriable ? "persistent" : "always");
    // A line seldom names the API, and the errors of a commit occur in other group requests too.
    const auto own = std::ranges::find_if(findingCatalog(), [&info](const auto& kind) {
        return kind.first != "COMMIT_REJECTED" && std::ranges::count(kind.second.errors, info.name) > 0;
    });
    const std::string code = own != findingCatalog().end() ? own->first : "REQUEST_FAILING";
    KnownError known{.finding = code + '/' + std::string(kLoggedErrorCause),
                     .error = info.name,
                     .errorCode = info.code,
                     .isProtocolError = true,
                     .meaning = fmt::format("{} ({}): {}", info.name, info.code,
                                            sentence.substr(0, sentence.find_last_not_of('.') + 1)),
                     .advice = entry.value("advice", texts.value("hint", "")),
                     .next = entry.value("next", ""),
                     .mustPersist = report == "persistent",
                     .isRoutine = report == "never",
                     .wordings = {{info.name, true}}};
    for (const std::string& text : entry.value("texts", std::vector<std::string>())) {
        const bool isOfKafkaGo = text.starts_with(fmt::format("[{}] ", info.code));
        known.wordings.push_back({text, false, isOfKafkaGo ? "kafka-go" : ""});
    }
    return known;
}

// Specific entries outrank protocol errors, and those outrank fallbacks.
std::vector<KnownError> readKnownErrors() {
    const nlohmann::json& entries = logErrorTable().at("entries");
    const std::size_t protocolRank = entries.size();
    std::vector<KnownError> all;
    for (const auto& entry : entries) {
        const std::size_t rank = all.size() + (entry.value("fallback", false) ? protocolRank + 1 : 0);
        all.emplace_back(readKnownError(entry)).rank = rank;
    }
    for (const auto& texts : nlohmann::json::parse(embeddedText("resources/error_texts/errors.json").value_or(""))) {
        const ErrorCodeInfo* info = SchemaRegistry::embedded().errorCode(texts.at("code").get<int>());
        if (info != nullptr && info->code != 0) {
            all.emplace_back(readProtocolError(*info, texts)).rank = protocolRank;
        }
    }
    return all;
}

}  // namespace

std::span<const KnownError> knownErrors() {
    static const std::vector<KnownError> kErrors = readKnownErrors();
    return kErrors;
}

const KnownError& knownErrorNamed(std::string_view finding) {
    return *std::ranges::find(knownErrors(), finding, &KnownError::finding);
}

const KnownError* knownErrorOf(const Finding& finding) {
    if (finding.lines.empty()) {
        return nullptr;
    }
    const std::string kind = finding.code + '/' + finding.cause.substr(0, finding.cause.find('/'));
    const auto known = std::ranges::find_if(knownErrors(), [&](const KnownError& one) {
        return one.finding == kind && (!one.isProtocolError || finding.cause.ends_with('/' + one.error));
    });
    return known != knownErrors().end() ? &*known : nullptr;
}

std::vector<std::string> knownErrorContext() {
    return logErrorTable().at("context").get<std::vector<std::string>>();
}

std::string errorProperty(const std::string& api, const std::string& error, const char* key) {
    const nlohmann::json& table = errorAdviceTable();
    for (const std::string& name : {api + '/' + error, error}) {
        if (const auto entry = table.find(name); entry != table.end() && entry->contains(key)) {
            return entry->at(key);
        }
    }
    return {};
}

}  // namespace brokerscope
