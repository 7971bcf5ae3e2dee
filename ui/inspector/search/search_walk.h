#pragma once

#include "core/exchange/document/document_part.h"
#include "ui/inspector/search/message_search.h"

#include <set>

namespace brokerscope {

// What the searches for bytes and for fields share: the walk through a message from a place, around its end, and back
// to that place. Parts are opened in scratch copies, which are released one batch later. The walk's functions return
// true to stop it: there is a hit, or it was cancelled. Borrows what it is given. One thread.
class SearchWalk {
public:
    SearchWalk(const SearchQuery& query, const CancelToken& cancel, SearchProgress* progress);
    SearchWalk(const SearchWalk&) = delete;
    SearchWalk& operator=(const SearchWalk&) = delete;
    virtual ~SearchWalk() = default;

    // One of these, once.
    SearchResult run(OpenDocument& searchable);
    SearchMatches count(OpenDocument& searchable);  // goes on after a hit

protected:
    // The buffer that is being walked.
    struct Buffer {
        BufferId id = BufferId::Main;
        SearchPlace origin;      // of the bytes that it was decompressed from
        std::uint64_t from = 0;  // this pass has no hits outside [from, to)
        std::uint64_t to = 0;
    };
    struct Opened {
        std::shared_ptr<OpenDocument> copy;  // null: it was opened in the given document
        OpenDocument* document = nullptr;
        const DocumentPart* part = nullptr;  // null: nothing lies there
    };

    virtual bool walkBuffer(OpenDocument& document, const DocumentPart& whole) = 0;
    virtual bool visit(OpenDocument& document, const NodeRef& node) = 0;

    // Calls visit() for the children that may have a hit, in the direction of the search.
    bool visitChildren(OpenDocument& document, const NodeRef& node);
    Opened open(OpenDocument& document, const NodeRef& node, const CancelToken& lookups) const;
    // Calls walkBuffer() for a part that was decompressed.
    bool enterBuffer(OpenDocument& document, const DocumentPart& whole);
    // `owner` is the node in whose bytes the part lies; invalid: the part is the message.
    void countSkipped(const OpenDocument& document, const NodeRef& owner);
    bool isInPass(std::uint64_t offset) const;
    // `field` is the innermost node of the hit; `target` is where its route leads. A count needs neither.
    // Returns whether to stop.
    bool addHit(const OpenDocument& document, ByteSpan span, const NodeRef& field, const NodeRef& target);
    bool reportProgress(std::uint64_t offset);  // true: cancelled

    const SearchQuery& query() const { return m_query; }
    bool isCounting() const { return m_isCounting; }
    const CancelToken& cancel() const { return m_cancel; }
    const Buffer& buffer() const { return m_buffer; }

private:
    SearchPlace placeAt(std::uint64_t offset) const;

    const SearchQuery& m_query;
    const CancelToken& m_cancel;
    SearchProgress* m_progress;
    std::uint64_t m_messageSize = 0;
    bool m_hasWrapped = false;
    Buffer m_buffer;
    std::set<SearchPlace> m_skipped;
    std::optional<SearchHit> m_hit;
    bool m_isCounting = false;
    std::set<SearchPlace> m_counted;  // fields that begin at the same byte are one match
};

bool isNumberArray(const NodeRef& node);
// Whether a compressed node gave all of its bytes.
bool isDecompressedWhole(const DocumentPart* part);

}  // namespace brokerscope
