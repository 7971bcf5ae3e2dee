#include "core/requests/tabs/draft_file.h"

#include "core/base/hex.h"
#include "core/base/strings/parse_integer.h"
#include "core/records/writing/editable_body.h"
#include "core/schema/message_side.h"
#include "core/value/draft_json.h"
#include "core/value/json_reader.h"

#include <fmt/format.h>
#include <fstream>

namespace brokerscope {
namespace {

std::string_view bodyKeyOf(MessageType type) {
    return type == MessageType::Response ? "response" : "body";
}

}  // namespace

std::string lineOfDraft(const ComposedRequest& draft) {
    return fmt::format(R"({{"apiKey":{},"version":{},"headerVersion":{},"header":{},"{}":{}{}}})", draft.apiKey,
                       draft.version, draft.header->headerVersion.value_or(-1), draftToJson(*draft.header, -1).text,
                       bodyKeyOf(draft.body->spec->type), editableBodyToJson(*draft.body, -1).text,
                       draft.raw ? fmt::format(R"(,"raw":"{}")", toHex(*draft.raw)) : std::string()) +
           '\n';
}

Result<ComposedRequest> draftOfLine(const CommentedJson& line, const SchemaRegistry& registry) {
    const auto member = [&line](std::string_view name) { return line.textOf(line.nearestPart(name)); };
    ComposedRequest draft;
    draft.apiKey = leadingInteger<std::int16_t>(member("apiKey")).value_or(draft.apiKey);
    draft.version = leadingInteger<std::int16_t>(member("version")).value_or(draft.version);
    const auto headerVersion = leadingInteger<std::int16_t>(member("headerVersion")).value_or(-1);
    const bool isResponse = &line.nearestPart("response") != &line.nearestPart("");
    const MessageType type = isResponse ? MessageType::Response : MessageType::Request;
    const MessageSide side(registry, type);
    const auto headerBy = [&](const SchemaChoice& choice) {
        return registry.spec(side.headerName(), choice).and_then([&](const auto& spec) {
            return draftFromJson(spec, member("header"));
        });
    };
    const SchemaChoice withPreviews{{}, true};
    auto header = headerBy({}).or_else([&](const Error&) { return headerBy(withPreviews); });
    auto body = side.body(draft.apiKey, draft.version).and_then([&](const auto& layout) {
        return editableBodyFromJson(layout->spec, member(bodyKeyOf(type)));
    });
    if (!header || !body) {
        return std::unexpected(body ? header.error() : body.error());
    }
    draft.header = std::move(header->draft);
    draft.header->headerVersion = headerVersion >= 0 ? std::optional(headerVersion) : std::nullopt;
    draft.body = std::move(body->draft);
    if (const JsonPart& raw = line.nearestPart("raw"); raw.kind == JsonPart::Kind::String) {
        auto bytes = fromHex(line.stringOf(raw));
        if (!bytes) {
            return std::unexpected(bytes.error());
        }
        draft.raw = std::move(*bytes);
    }
    return draft;
}

LoadedDrafts loadDrafts(const std::string& path, const SchemaRegistry& registry) {
    LoadedDrafts loaded;
    std::ifstream file(path, std::ios::binary);
    std::string line;
    for (std::size_t number = 1; std::getline(file, line); ++number) {
        auto draft =
            CommentedJson::parse(line).and_then([&](const CommentedJson& json) { return draftOfLine(json, registry); });
        if (draft) {
            loaded.drafts.push_back(std::move(*draft));
        } else {
            loaded.problems.push_back(fmt::format("{}:{}: {}", path, number, draft.error().text()));
        }
    }
    return loaded;
}

}  // namespace brokerscope
