#include "core/requests/collections/request_writing.h"

#include "core/base/hex.h"
#include "core/base/strings/ascii.h"
#include "core/requests/files/request_draft.h"
#include "core/value/draft_json.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr std::string_view kClientIdKey = "client-id";
constexpr std::string_view kFieldKeys = "header.";

struct HeaderField {
    std::string value;  // as a header line has it
    bool isText = false;

    // A line loses blanks at its ends and line ends, and "null" on it is no text.
    bool isReadAsItself() const {
        constexpr std::string_view kBlanksAround = " \t";
        const bool isBare = value.empty() || (kBlanksAround.find(value.front()) == std::string_view::npos &&
                                              kBlanksAround.find(value.back()) == std::string_view::npos);
        return !isText || (isBare && value != "null" && value.find_first_of("\r\n") == std::string::npos);
    }
    bool operator==(const HeaderField&) const = default;
};
using HeaderFields = std::map<std::string, HeaderField>;  // by header key

// Fields of the request header that were written, by the keys of request files.
HeaderFields headerFields(const std::optional<ValueDraft>& header, std::vector<std::string>& lost) {
    HeaderFields fields;
    if (!header) {
        return fields;
    }
    if (header->headerVersion) {
        fields[std::string(kFieldKeys) + "version"] = {std::to_string(*header->headerVersion)};
    }
    const auto written = nlohmann::json::parse(draftToJson(*header, -1).text, nullptr, false);
    for (const auto& [name, value] : written.items()) {
        if (value.is_structured() || name.starts_with('_')) {
            lost.push_back(std::string(kFieldKeys) + name);
            continue;
        }
        const std::string key = name == "clientId" ? std::string(kClientIdKey) : std::string(kFieldKeys) + name;
        fields[key] = {value.is_string() ? value.get<std::string>() : value.dump(), value.is_string()};
    }
    return fields;
}

void writeHeaderFields(RequestFile& file, const ComposedRequest& request, const RequestBefore& before,
                       std::vector<std::string>& lost) {
    std::vector<std::string> ignored;
    const HeaderFields now = headerFields(request.header, lost);
    const HeaderFields then =
        before.request != nullptr ? headerFields(before.request->header, ignored) : HeaderFields();
    for (const auto& [key, value] : now) {
        const auto old = then.find(key);
        if (old != then.end() && old->second == value) {
            continue;
        }
        file.setHeader(key, value.value);
        if (!value.isReadAsItself()) {
            lost.push_back(key);
        }
    }
    for (const auto& [key, value] : then) {
        if (!now.contains(key)) {
            file.setHeaders(key, {});
        }
    }
}

void removeHeaderFields(RequestFile& file) {
    std::vector<std::string> keys;
    for (const HeaderLine& line : file.headers()) {
        const bool isField = equalIgnoringCase(line.key, kClientIdKey) ||
                             equalIgnoringCase(line.key.substr(0, kFieldKeys.size()), kFieldKeys);
        if (isField) {
            keys.emplace_back(line.key);
        }
    }
    for (const std::string& key : keys) {
        file.setHeaders(key, {});
    }
}

std::string apiName(const SchemaRegistry& registry, std::int16_t key) {
    const ApiInfo* api = registry.api(key);
    return api != nullptr ? api->name : std::to_string(key);
}

void writeTarget(RequestFile& file, const ComposedRequest& request, const RequestBefore& before) {
    const std::string then = before.request != nullptr ? before.request->target : "auto";
    if (request.target != then) {
        file.setHeader("target", request.target);
    }
}

void writeDelivery(RequestFile& file, const Delivery& now, const RequestBefore& before) {
    using Values = std::vector<std::string>;
    const Delivery then = before.request != nullptr ? before.request->delivery : Delivery();
    if (now.pace != then.pace) {
        file.setHeaders("pieces", now.pace.pieceBytes > 0 ? Values{now.pace.toString()} : Values());
    }
    if (now.skipsApiVersions != then.skipsApiVersions) {
        file.setHeaders("negotiation", now.skipsApiVersions ? Values{"no"} : Values());
    }
}

}  // namespace

std::vector<std::string> writeRequest(RequestFile& file, const ComposedRequest& request, const RequestBefore& before,
                                      const SchemaRegistry& registry) {
    std::vector<std::string> lost;
    const ComposedRequest* then = before.request;
    if (request.raw) {
        if (then == nullptr || then->raw != request.raw) {
            file.setHeader("raw", toHex(*request.raw));
        }
        file.setHeaders("api", {});
        file.setHeaders("version", {});
        removeHeaderFields(file);
        writeTarget(file, request, before);
        writeDelivery(file, request.delivery, before);
        if (then == nullptr || !then->raw) {
            file.setBody({});
        }
        return lost;
    }
    if (then == nullptr || then->raw || then->apiKey != request.apiKey) {
        file.setHeader("api", apiName(registry, request.apiKey));
    }
    file.setHeaders("raw", {});
    if (then == nullptr || then->raw || then->version != request.version) {
        file.setHeader("version", std::to_string(request.version));
    }
    writeTarget(file, request, before);
    writeHeaderFields(file, request, before, lost);
    writeDelivery(file, request.delivery, before);
    if (request.body) {
        const VariableScope none;
        const auto unsaid = setBodyDraft(file, *request.body, before.scope != nullptr ? *before.scope : none);
        lost.insert(lost.end(), unsaid.begin(), unsaid.end());
    }
    return lost;
}

NewRequestFile newRequestFile(const ComposedRequest& request, const SchemaRegistry& registry) {
    const std::string first = request.raw ? "raw: " + toHex(*request.raw) : "api: " + apiName(registry, request.apiKey);
    NewRequestFile made{*RequestFile::parse(first + "\n"), {}};
    made.lost = writeRequest(made.file, request, {}, registry);
    return made;
}

}  // namespace brokerscope
