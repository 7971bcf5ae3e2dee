#include "core/requests/tabs/draft_file.h"

#include "core/base/files/output_file.h"
#include "core/base/hex.h"
#include "core/records/writing/editable_body.h"
#include "core/requests/files/request_secrets.h"
#include "core/requests/tabs/draft_line.h"
#include "core/value/draft_json.h"
#include "core/value/json_edits/commented_json.h"
#include "core/value/json_reader.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fstream>

namespace brokerscope {
std::string lineOfDraft(const ComposedRequest& draft) {
    return fmt::format(R"({{"apiKey":{},"version":{},"headerVersion":{},"header":{},"body":{}{}}})", draft.apiKey,
                       draft.version, draft.header->headerVersion.value_or(-1), draftToJson(*draft.header, -1).text,
                       editableBodyToJson(*draft.body, -1).text,
                       draft.raw ? fmt::format(R"(,"raw":"{}")", toHex(*draft.raw)) : std::string()) +
           '\n';
}

Result<ComposedRequest> draftOfLine(const CommentedJson& line, const SchemaRegistry& registry) {
    const auto member = [&line](std::string_view name) { return line.textOf(line.nearestPart(name)); };
    ComposedRequest draft;
    std::int16_t headerVersion = -1;
    for (const auto& [digits, number] : {std::pair{member("apiKey"), &draft.apiKey},
                                         {member("version"), &draft.version},
                                         {member("headerVersion"), &headerVersion}}) {
        std::from_chars(digits.data(), digits.data() + digits.size(), *number);
    }
    const auto headerBy = [&](const SchemaChoice& choice) {
        return registry.spec("RequestHeader", choice).and_then([&](const auto& spec) {
            return draftFromJson(spec, member("header"));
        });
    };
    const SchemaChoice withPreviews{{}, true};
    auto header = headerBy({}).or_else([&](const Error&) { return headerBy(withPreviews); });
    auto body = registry.request(draft.apiKey, draft.version, withPreviews).and_then([&](const auto& layout) {
        return editableBodyFromJson(layout->spec, member("body"));
    });
    if (!header || !body) {
        return tl::unexpected(body ? header.error() : body.error());
    }
    draft.header = std::move(header->draft);
    draft.header->headerVersion = headerVersion >= 0 ? std::optional(headerVersion) : std::nullopt;
    draft.body = std::move(body->draft);
    if (const JsonPart& raw = line.nearestPart("raw"); raw.kind == JsonPart::Kind::String) {
        auto bytes = fromHex(line.stringOf(raw));
        if (!bytes) {
            return tl::unexpected(bytes.error());
        }
        draft.raw = std::move(*bytes);
    }
    return draft;
}

Result<void> saveDrafts(const std::string& path, const std::vector<ComposedRequest>& drafts,
                        const SchemaRegistry& registry, const std::string& unread) {
    std::string text = unread;
    for (const ComposedRequest& draft : drafts) {
        text += secretsOf(draft, registry).empty() ? lineOfDraft(draft) : std::string();
    }
    auto file = OutputFile::toFile(path);
    if (!file) {
        return tl::unexpected(file.error());
    }
    file->makePrivate();
    return file->write(text).and_then([&file] { return file->finish(); });
}

DraftLines draftLines(const std::vector<ComposedRequest>& drafts, const SchemaRegistry& registry) {
    DraftLines lines;
    for (const ComposedRequest& draft : drafts) {
        if (secretsOf(draft, registry).empty()) {
            lines.try_emplace(draft.apiKey, lineOfDraft(draft));
        }
    }
    return lines;
}

Result<void> mergeDrafts(const std::string& path, const std::vector<ComposedRequest>& drafts,
                         const SchemaRegistry& registry, DraftLines& base) {
    DraftLines own = draftLines(drafts, registry);
    const auto lineIn = [](const DraftLines& lines, int apiKey) {
        const auto found = lines.find(apiKey);
        return found != lines.end() ? std::string_view(found->second) : std::string_view();
    };
    const auto isChanged = [&](const ComposedRequest& draft) {
        return lineIn(own, draft.apiKey) != lineIn(base, draft.apiKey);
    };
    LoadedDrafts stored = loadDrafts(path, registry);
    std::erase_if(stored.drafts, isChanged);
    for (const ComposedRequest& draft : drafts) {
        if (isChanged(draft)) {
            stored.drafts.push_back(draft.clone());
        }
    }
    // The last one is opened at the next start.
    std::ranges::stable_partition(stored.drafts, [&drafts](const ComposedRequest& draft) {
        return drafts.empty() || draft.apiKey != drafts.back().apiKey;
    });
    return saveDrafts(path, stored.drafts, registry, stored.unread).map([&] { base = std::move(own); });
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
            loaded.unread += line + '\n';
        }
    }
    return loaded;
}

}  // namespace brokerscope
