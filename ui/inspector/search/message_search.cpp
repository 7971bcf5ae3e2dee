#include "ui/inspector/search/message_search.h"

#include "core/payloads/payload_decoder.h"
#include "core/schema/definitions/default_value.h"
#include "ui/inspector/search/byte_search.h"
#include "ui/inspector/search/field_search.h"
#include "ui/models/message/open_document.h"

#include <algorithm>

namespace brokerscope {
namespace {

Result<std::unique_ptr<SearchWalk>> searchWalkFor(const SearchQuery& query, const CancelToken& cancel,
                                                  SearchProgress* progress) {
    if (query.mode == SearchMode::Field || query.mode == SearchMode::Value) {
        return std::make_unique<FieldSearch>(query, cancel, progress);
    }
    const std::string text = query.text.toStdString();
    auto pattern = query.mode == SearchMode::Hex ? hexPattern(text) : BytePattern{{text.begin(), text.end()}, {}};
    if (!pattern) {
        return std::unexpected<Error>(pattern.error());
    }
    return std::make_unique<ByteSearch>(std::move(*pattern), query, cancel, progress);
}

}  // namespace

SearchPlace searchPlaceOf(const OpenDocument& document, BufferId buffer, std::uint64_t offset) {
    SearchPlace place{offset};
    const DocumentPart* whole = document.wholeOf(buffer);
    for (; whole != nullptr && whole->parent != nullptr; whole = document.wholeOf(whole->parent->buffer)) {
        place.push_back(contentSpan(whole->owner).offset);
    }
    std::ranges::reverse(place);
    return place;
}

std::shared_ptr<OpenDocument> searchableCopy(const OpenDocument& document) {
    OpenDocument unopened(document.message(), document.context());
    unopened.hideAlso(document.alsoHidden());
    unopened.showSecrets(document.showsSecrets());
    return unopened.scratchCopy(withoutLookups());
}

Result<SearchResult> searchMessage(OpenDocument& searchable, const SearchQuery& query, const CancelToken& cancel,
                                   SearchProgress* progress) {
    if (query.text.isEmpty()) {
        return SearchResult();
    }
    return searchWalkFor(query, cancel, progress).transform([&](const auto& walk) { return walk->run(searchable); });
}

Result<SearchMatches> countMatches(OpenDocument& searchable, SearchQuery query, const CancelToken& cancel,
                                   SearchProgress* progress) {
    if (query.text.isEmpty()) {
        return SearchMatches();
    }
    query.from.clear();
    query.backwards = false;
    return searchWalkFor(query, cancel, progress).transform([&](const auto& walk) { return walk->count(searchable); });
}

Result<SearchResult> searchOffset(const OpenDocument& document, BufferId buffer, const QString& text) {
    const auto offset = parseInteger(text.trimmed().toStdString());
    if (!offset) {
        return failure(MessageId::InvalidValue, {"offset", text.toStdString(), "a decimal or 0x-prefixed hex number"});
    }
    const std::shared_ptr<const ValueTree>& whole = document.wholeOf(buffer)->tree;
    const auto size = static_cast<std::int64_t>(whole->bytes->size());
    if (*offset < 0 || *offset >= size) {
        return failure(MessageId::ValueOutOfRange,
                       {"offset", text.toStdString(), "0", std::to_string(std::max<std::int64_t>(size - 1, 0))});
    }
    const SearchPlace place = searchPlaceOf(document, buffer, static_cast<std::uint64_t>(*offset));
    return SearchResult{SearchHit{place, 1, routeTo(document, NodeRef::root(whole)), {}}, 0};
}

}  // namespace brokerscope
