#include "core/requests/files/request_draft.h"

#include "core/base/strings/base64.h"
#include "core/records/writing/editable_body.h"
#include "core/records/writing/record_json.h"
#include "core/requests/files/variable_text.h"
#include "core/value/json_edits/json_merge.h"
#include "core/value/json_edits/text_place.h"
#include "core/value/json_text.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::string withLineEnds(std::string text, bool isCrLf) {
    for (std::size_t at = 0; isCrLf && (at = text.find('\n', at)) != std::string::npos; at += 2) {
        text.replace(at, 1, "\r\n");
    }
    return text;
}

using BodyReader = decltype(&bodyFromJson);

Result<DraftWithRemarks> readFileBody(const RequestFile& file, std::shared_ptr<const MessageSpec> spec,
                                      const VariableScope& scope, const Limits& limits, BodyReader read) {
    if (isBlankJson(file.body())) {
        return DraftWithRemarks{ValueDraft::fromDefaults(std::move(spec)), {}};
    }
    const std::size_t size = file.body().size();
    const auto json = CommentedJson::parse(std::string(file.body()), limits);
    const auto expanded = json ? expandJson(*json, lookUpIn(scope)) : std::unexpected(json.error());
    if (!expanded) {
        return std::unexpected(movedBy(expanded.error(), file.bodyBegin(), size));
    }
    auto draft = read(std::move(spec), expanded->text, limits);
    if (!draft) {
        draft.error().where = placeInBody(file, *json, draft.error().path);
    }
    return draft;
}

// Braces in a record would be read as a variable, which is right only where the file has that text already.
bool isLiteralInFile(const RequestFile& file, std::string_view text) {
    if (text.find("{{") == std::string_view::npos) {
        return true;
    }
    std::string quoted;
    appendJsonString(quoted, text);
    return file.body().find(quoted) != std::string_view::npos;
}

}  // namespace

Result<DraftWithRemarks> bodyDraft(const RequestFile& file, std::shared_ptr<const MessageSpec> spec,
                                   const VariableScope& scope, const Limits& limits, RequestUse use) {
    return readFileBody(file, std::move(spec), scope, limits,
                        use == RequestUse::Editing ? editableBodyFromJson : bodyFromJson);
}

std::vector<std::string> setBodyDraft(RequestFile& file, const ValueDraft& draft, const VariableScope& scope) {
    constexpr int kBodyIndent = 2;
    DraftJson written = draftToJson(draft, kBodyIndent, [&file](ByteView records) {
        const bool isUnedited = file.body().find('"' + toBase64(records) + '"') != std::string_view::npos;
        return isUnedited ? std::nullopt : recordListJson(records, std::bind_front(isLiteralInFile, std::cref(file)));
    });
    const bool isCrLf = file.text().find("\r\n") != std::string::npos;
    const auto old = CommentedJson::parse(std::string(file.body()));
    const auto fresh = CommentedJson::parse(written.text);
    if (!old || !fresh) {
        // Comments of a body without a value stay too.
        const bool isBlank = isBlankJson(file.body());
        std::string kept(isBlank ? file.body() : std::string_view());
        kept += kept.empty() || kept.ends_with('\n') ? "" : isCrLf ? "\r\n" : "\n";
        file.setBody(kept + withLineEnds(std::move(written.text) + "\n", isCrLf));
        return std::move(written.lost);
    }
    const VariableLookup lookUp = lookUpIn(scope);
    const auto meaning = [&](const JsonPart& string) -> std::optional<std::string> {
        const bool hasVariable = old->stringOf(string).find("{{") != std::string::npos;
        return hasVariable ? meaningOf(*old, string, lookUp) : std::nullopt;
    };
    file.setBody(mergeJson(*old, *fresh, meaning));
    return std::move(written.lost);
}

}  // namespace brokerscope
