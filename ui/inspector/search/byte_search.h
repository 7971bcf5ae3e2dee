#pragma once

#include "core/base/bytes.h"
#include "core/base/error.h"
#include "ui/inspector/search/search_walk.h"

namespace brokerscope {

// Bytes that are looked for, some of whose half bytes may be anything.
struct BytePattern {
    ByteBuffer bytes;
    ByteBuffer mask;  // bits that count, byte by byte; empty: all of them
};

// Hex digits as fromHex() takes them, with a "?" for a half byte that may be anything: "00 ?? 1?". Errors: as
// fromHex().
Result<BytePattern> hexPattern(std::string_view text);

// Looks for a pattern in the bytes of a message, and in what its compressed bytes decompress to. Text is not looked for
// in the compressed bytes themselves, unless they are damaged: a hit there would repeat one of a record.
class ByteSearch : public SearchWalk {
public:
    ByteSearch(BytePattern pattern, const SearchQuery& query, const CancelToken& cancel, SearchProgress* progress);

private:
    bool walkBuffer(OpenDocument& document, const DocumentPart& whole) override;
    bool visit(OpenDocument& document, const NodeRef& node) override;
    bool visitCompressed(OpenDocument& document, const NodeRef& node);
    bool scanTo(OpenDocument& document, std::uint64_t boundary);
    bool take(OpenDocument& document, std::uint64_t offset);
    bool isAt(std::size_t place) const;

    BytePattern m_pattern;
    bool m_isText;                          // ASCII letters are the same in both cases
    ByteView m_bytes;                       // of the buffer that is being walked
    std::uint64_t m_cursor = 0;             // the bytes before it, or from it on when going backwards, were scanned
    std::shared_ptr<OpenDocument> m_probe;  // a copy of the scanned document, in which the hits are opened
};

}  // namespace brokerscope
