#include "core/investigation/findings/finding_catalog.h"
#include "core/investigation/findings/episode_relations.h"
#include <numeric>

#include "core/investigation/findings/known_errors.h"
#include "core/schema/definitions/embedded_text.h"

#include <limits>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

FindingKind readFindingKind(const nlohmann::json& entry) {
    const std::string severity = entry.at("severity");
    FindingKind kind;
    kind.severity = severity == "note" ? Severity::Note : severity == "error" ? Severity::Error : Severity::Warning;
    kind.minCount = entry.value("minCount", kind.minCount);
    kind.withinMs = entry.value("withinMs", kind.withinMs);
    kind.minShare = entry.value("minShare", kind.minShare);
    kind.minValue = entry.value("minValue", kind.minValue);
    kind.maxValue = entry.value("maxValue", std::numeric_limits<double>::max());
    kind.errors = entry.value("errors", kind.errors);
    kind.apis = entry.value("apis", kind.apis);
    kind.message = entry.at("message");
    const nlohmann::json& advice = entry.at("advice");
    kind.adviceClauses.assign(advice.begin(), advice.end());  // a string is a range of one
    kind.advice = std::accumulate(kind.adviceClauses.begin(), kind.adviceClauses.end(), std::string());
    kind.isInferred = entry.value("inferred", false);
    kind.isState = entry.value("state", false);
    kind.isRetried = entry.value("retried", false);
    kind.isSharedCause = entry.value("sharedCause", false);
    kind.title = entry.value("title", "");
    kind.field = entry.value("field", "");
    kind.adviceForSeveral = entry.value("adviceForSeveral", "");
    return kind;
}

using FindingKinds = std::map<std::string, FindingKind, std::less<>>;

void addLoggedKinds(FindingKinds& catalog) {
    const auto add = [&catalog](const std::string& name, const std::string& severity, const std::string& title) {
        FindingKind kind =
            readFindingKind({{"severity", severity}, {"title", title}, {"message", "{detail}{span}"}, {"advice", ""}});
        kind.isLoggedError = true;
        const FindingKind& ofCode = catalog.try_emplace(name.substr(0, name.find('/')), kind).first->second;
        kind.title = title.empty() ? ofCode.title : title;
        return &catalog.try_emplace(name, std::move(kind)).first->second;
    };
    for (const auto& [code, kind] : FindingKinds(catalog)) {
        if (code.find('/') == std::string::npos && (!kind.errors.empty() || code == "REQUEST_FAILING")) {
            add(code + '/' + std::string(kLoggedErrorCause), std::string(severityName(kind.severity)), kind.title);
        }
    }
    const auto file = nlohmann::json::parse(*embeddedText("resources/log_errors.json"));
    for (const auto& entry : file.at("entries")) {
        add(entry.at("finding"), entry.at("severity"), entry.value("title", ""))->isInferred =
            entry.value("inferred", false);
    }
}

}  // namespace

const std::map<std::string, FindingKind, std::less<>>& findingKinds() {
    static const auto kCatalog = [] {
        std::map<std::string, FindingKind, std::less<>> catalog;
        const auto file = nlohmann::json::parse(*embeddedText("resources/findings.json"));
        for (const auto& [code, entry] : file.items()) {
            FindingKind& kind = catalog[code] = readFindingKind(entry);
            kind.explains = explainedCodes(code);
            if (kind.title.empty()) {
                kind.title = file.at(code.substr(0, code.find('/'))).at("title");
            }
        }
        addLoggedKinds(catalog);
        return catalog;
    }();
    return kCatalog;
}

const std::map<std::string, FindingKind, std::less<>>& findingCatalog() {
    static const auto kCodes = [] {
        auto codes = findingKinds();
        std::erase_if(codes, [](const auto& entry) { return entry.first.find('/') != std::string::npos; });
        return codes;
    }();
    return kCodes;
}

}  // namespace brokerscope
