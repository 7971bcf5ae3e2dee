#include "core/text/exchanges/request_commands.h"

#include "core/base/hex.h"
#include "core/base/strings/shell_word.h"
#include "core/base/strings/text_template.h"
#include "core/codec/encoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/schema/definitions/header_versions.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_reader.h"
#include "core/value/json_writer.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>

namespace brokerscope {
namespace {

bool isWellFormedRequest(const std::shared_ptr<const ValueTree>& frame) {
    const auto draft = frame->hasErrors() || frame->unread > 0 ? std::nullopt : frameDraftFromTree(*frame);
    return draft && !draft->size && draft->header.root.unknownTags.empty() && draft->header.root.overrides.empty();
}

// Whether API, version, client id and the body as JSON give these bytes again, by the built-in definitions.
bool isSaidByJson(const std::shared_ptr<const ValueTree>& frame) {
    const FrameFacts facts = frameFacts(*frame->bytes);
    if (!isWellFormedRequest(frame) || !facts.apiKey || !facts.apiVersion || !facts.correlationId) {
        return false;
    }
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const auto body = registry.request(*facts.apiKey, *facts.apiVersion);
    const auto header = body.and_then([&](const auto& layout) {
        return registry.layout("RequestHeader", requestHeaderVersion(*layout->spec, layout->version));
    });
    if (!header) {
        return false;
    }
    const nlohmann::json said{{"requestApiKey", *facts.apiKey},
                              {"requestApiVersion", *facts.apiVersion},
                              {"correlationId", *facts.correlationId},
                              {"clientId", textField(*NodeRef::root(frame).find("header"), "clientId").value_or("")}};
    const auto headerDraft =
        draftFromJson((*header)->spec, said.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
    const auto bodyDraft = draftFromJson((*body)->spec, toJson(bodyOf(frame)));
    return headerDraft && bodyDraft &&
           *encodeFrame(*header, headerDraft->draft, *body, bodyDraft->draft)->bytes == *frame->bytes;
}

// Null where the body has nothing at that JSON pointer.
nlohmann::json pointedAt(const nlohmann::json& body, const std::string& pointer) {
    const nlohmann::json::json_pointer place(pointer);
    return body.contains(place) ? body.at(place) : nlohmann::json();
}

// Nothing: the body lacks a value that the command needs.
std::optional<std::string> filledCommand(std::string_view pattern, const nlohmann::json& body) {
    return fillTemplate(pattern, [&body](std::string_view pointer) -> std::optional<std::string> {
        const nlohmann::json value = pointedAt(body, std::string(pointer));
        if (value.is_null()) {
            return std::nullopt;
        }
        return shellWord(value.is_string() ? value.get<std::string>() : value.dump());
    });
}

bool isRowFor(const nlohmann::json& row, const nlohmann::json& body) {
    const auto isUnsaid = [&body](const nlohmann::json& pointer) {
        const nlohmann::json value = pointedAt(body, pointer.get<std::string>());
        return value.is_null() || value == false;
    };
    const auto holds = [&body](const auto& wanted) { return pointedAt(body, wanted.first) == wanted.second; };
    return std::ranges::all_of(row.value("without", nlohmann::json::array_t()), isUnsaid) &&
           std::ranges::all_of(row.value("with", nlohmann::json::object_t()), holds);
}

}  // namespace

std::string bscopeCommand(const std::shared_ptr<const ValueTree>& frame, const CommandPlace& place,
                          const std::string& typedBody) {
    const NodeRef root = NodeRef::root(frame);
    std::string program = "bscope --bootstrap " + shellWord(place.bootstrap);
    for (const std::string& option : place.options) {
        program += ' ' + shellWord(option);
    }
    std::string route = place.target == "auto" ? std::string() : " --target " + shellWord(place.target);
    if (place.delivery.pace.pieceBytes > 0) {
        route += " --pieces " + shellWord(place.delivery.pace.toString());
    }
    if (place.delivery.skipsApiVersions) {
        route += " --no-negotiation";
    }
    const auto clientId = isSaidByJson(frame) ? textField(*root.find("header"), "clientId") : std::nullopt;
    if (!clientId || place.keepsCorrelationId || clientId->find('\0') != std::string::npos) {
        ByteBuffer bytes = *frame->bytes;
        for (const ByteSpan& secret : hiddenSpans(root)) {
            std::fill_n(bytes.begin() + static_cast<std::ptrdiff_t>(secret.offset), secret.length, '*');
        }
        return fmt::format("{} send{} --raw {}", program, route, toHex(bytes));
    }
    const MessageLayout& layout = *frame->layouts.back();
    return fmt::format("{} --client-id {} send {} --version {}{} --body {}", program, shellWord(*clientId),
                       layout.spec->name, layout.version, route,
                       shellWord(typedBody.empty() ? toJson(bodyOf(frame), {.mask = true}) : typedBody));
}

std::vector<std::string> toolCommands(const std::shared_ptr<const ValueTree>& frame, const CommandPlace& place) {
    static const nlohmann::json kTable =
        nlohmann::json::parse(*embeddedText("resources/tool_commands.json")).at("requests");
    const auto rows = frame->layouts.empty() ? kTable.end() : kTable.find(frame->layouts.back()->spec->name);
    if (rows == kTable.end() || !isWellFormedRequest(frame)) {
        return {};
    }
    nlohmann::json body = nlohmann::json::parse(toJson(bodyOf(frame), {.mask = true}), nullptr, false);
    if (!body.is_object()) {
        return {};
    }
    body["bootstrap"] = place.bootstrap;
    std::vector<std::string> commands;
    for (const nlohmann::json& row : *rows) {
        if (auto command =
                isRowFor(row, body) ? filledCommand(row.at("command").get<std::string>(), body) : std::nullopt) {
            commands.push_back(std::move(*command));
        }
    }
    return commands;
}

}  // namespace brokerscope
