#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/message/part_opening.h"

#include <QString>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace brokerscope {

enum class SearchMode : int { Text, Hex, Field, Value, Offset };

// An offset in the message, then one in each buffer that was decompressed from the bytes there. Places compare in the
// order in which they are searched. The empty one is before all others.
using SearchPlace = std::vector<std::uint64_t>;
SearchPlace searchPlaceOf(const OpenDocument& document, BufferId buffer, std::uint64_t offset);

struct SearchQuery {
    SearchMode mode = SearchMode::Text;
    QString text;
    SearchPlace from;  // the hit does not begin there, unless it is the only one
    bool backwards = false;
    std::optional<FieldTexts> texts = {};  // what values are called, for Value
    bool includesFrom = false;             // a hit that begins at `from` comes first
};

struct SearchHit {
    SearchPlace place;
    std::uint64_t length = 0;  // of a byte pattern; 0: a field was looked for
    NodeRoute route;           // to the field, or to the root of the pattern's buffer
    QString record;            // "orders-0, offset 17"; empty: the hit lies in no record
};

struct SearchResult {
    std::optional<SearchHit> hit;
    std::size_t skippedParts = 0;  // on the way to the hit: those that could not be decompressed or decoded whole
};

// All places at which searchMessage() has a hit.
struct SearchMatches {
    static constexpr std::size_t kMax = 10'000;

    std::vector<SearchPlace> places;  // ascending
    bool isCut = false;               // there are more than kMax, and these are the first
    std::size_t skippedParts = 0;
};

// How far a search is, told to whoever waits. Any thread.
using SearchProgress = std::atomic<int>;  // per mille

// What searchMessage() takes: the message with the secrets that the document hides, and nothing opened.
std::shared_ptr<OpenDocument> searchableCopy(const OpenDocument& document);

// The next place after `from` that has the text (UTF-8, ignoring ASCII case) or the hex pattern ("?" is any half byte),
// or the next field whose name contains the text, or whose value is that number, or reads so that it contains the text.
// It wraps around at the end, and `backwards` looks for the one before. It covers all of the message, decompresses one
// batch at a time, and never matches hidden bytes. There is no hit where it was cancelled; an error says why the text
// cannot be looked for. Large messages take a while: work for a thread of the pool.
Result<SearchResult> searchMessage(OpenDocument& searchable, const SearchQuery& query, const CancelToken& cancel = {},
                                   SearchProgress* progress = nullptr);

// The same search from the start of the message, to its end or to the limit. It ignores where the query begins and its
// direction. A cancelled count is incomplete.
Result<SearchMatches> countMatches(OpenDocument& searchable, SearchQuery query, const CancelToken& cancel = {},
                                   SearchProgress* progress = nullptr);

// The byte of a buffer at an offset that is decimal or begins with 0x. Errors: InvalidValue, ValueOutOfRange.
Result<SearchResult> searchOffset(const OpenDocument& document, BufferId buffer, const QString& text);

}  // namespace brokerscope
