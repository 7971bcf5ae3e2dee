#include "ui/inspector/search/search_walk.h"

#include "core/value/node_lookup.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"

#include <QCoreApplication>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint64_t kWholePerMille = 1000;

QString recordNameOf(const OpenDocument& document, const NodeRef& field) {
    const auto place = recordAround(document, field);
    if (!place) {
        return {};
    }
    const QString offset = QCoreApplication::translate("FindBar", "offset %1").arg(place->offset);
    const std::string partition = document.recordsName(place->set);
    return partition.empty() ? offset
                             : QStringLiteral("%1, %2").arg(visibleText(QString::fromStdString(partition)), offset);
}

}  // namespace

bool isNumberArray(const NodeRef& node) {
    return node.kind() == NodeKind::Array && node.field() != nullptr && fixedSize(node.field()->type) > 0;
}

bool isDecompressedWhole(const DocumentPart* part) {
    return part != nullptr && part->tree != nullptr && part->buffer != part->parent->buffer &&
           std::ranges::none_of(part->remarks, [](const Diagnostic& it) { return it.severity == Severity::Error; });
}

SearchWalk::SearchWalk(const SearchQuery& query, const CancelToken& cancel, SearchProgress* progress)
    : m_query(query), m_cancel(cancel), m_progress(progress) {}

SearchResult SearchWalk::run(OpenDocument& searchable) {
    const DocumentPart& message = *searchable.parts().front();
    m_messageSize = message.tree->bytes->size();
    searchable.mayHide(message);  // scans the message once, for all scratch copies
    if (!m_cancel.isCancelled() && !enterBuffer(searchable, message)) {
        m_hasWrapped = true;
        enterBuffer(searchable, message);
    }
    return {m_hit, m_skipped.size()};
}

SearchMatches SearchWalk::count(OpenDocument& searchable) {
    m_isCounting = true;
    const std::size_t skipped = run(searchable).skippedParts;
    SearchMatches matches{.places = {m_counted.begin(), m_counted.end()},
                          .isCut = m_counted.size() > SearchMatches::kMax,
                          .skippedParts = skipped};
    matches.places.resize(std::min(matches.places.size(), SearchMatches::kMax));
    return matches;
}

bool SearchWalk::enterBuffer(OpenDocument& document, const DocumentPart& whole) {
    Buffer inner{whole.buffer, {}, 0, whole.tree->bytes->size()};
    if (whole.parent != nullptr) {
        inner.origin = placeAt(contentSpan(whole.owner).offset);
    }
    const Buffer outer = std::exchange(m_buffer, std::move(inner));
    const SearchPlace& start = m_query.from;
    const std::size_t depth = m_buffer.origin.size();
    const bool holdsStart =
        start.size() > depth &&
        std::equal(start.begin(), start.begin() + std::ssize(m_buffer.origin), m_buffer.origin.begin());
    if (!holdsStart) {
        m_buffer.to = isInPass(0) ? m_buffer.to : 0;
    } else if (m_query.backwards == m_hasWrapped) {
        m_buffer.from = std::min(start[depth], m_buffer.to);
    } else {
        m_buffer.to = std::min(start[depth] + 1, m_buffer.to);
    }
    const bool stops = m_buffer.from < m_buffer.to && walkBuffer(document, whole);
    m_buffer = outer;
    return stops;
}

SearchPlace SearchWalk::placeAt(std::uint64_t offset) const {
    SearchPlace place = m_buffer.origin;
    place.push_back(offset);
    return place;
}

bool SearchWalk::isInPass(std::uint64_t offset) const {
    const SearchPlace place = placeAt(offset);
    const bool isAhead = m_query.backwards ? place < m_query.from : place > m_query.from;
    return (isAhead || (m_query.includesFrom && place == m_query.from)) != m_hasWrapped;
}

bool SearchWalk::visitChildren(OpenDocument& document, const NodeRef& node) {
    const ByteSpan span = node.span();
    const std::size_t count = node.childCount();
    const std::size_t first = m_buffer.from > span.offset ? firstChildEndingAfter(node, m_buffer.from) : 0;
    const std::size_t end =
        m_buffer.to < span.end() ? std::min(count, firstChildEndingAfter(node, m_buffer.to - 1) + 1) : count;
    for (std::size_t step = first; step < end; ++step) {
        const NodeRef child = node.child(m_query.backwards ? end - 1 - (step - first) : step);
        if (child.isValid() && (reportProgress(child.span().offset) || visit(document, child))) {
            return true;
        }
    }
    return false;
}

SearchWalk::Opened SearchWalk::open(OpenDocument& document, const NodeRef& node, const CancelToken& lookups) const {
    const PartKind kind = document.partOf(node)->kind;
    Opened opened{nullptr, &document, nullptr};
    if (m_buffer.origin.empty() && (kind == PartKind::Message || kind == PartKind::RecordSet)) {
        opened.copy = document.scratchCopy(lookups);
        opened.document = opened.copy.get();
    }
    opened.part = opened.document->openNow(node);
    return opened;
}

void SearchWalk::countSkipped(const OpenDocument& document, const NodeRef& owner) {
    const DocumentPart* part = document.partOf(owner);
    m_skipped.insert(part != nullptr ? searchPlaceOf(document, part->buffer, owner.span().offset) : SearchPlace());
}

bool SearchWalk::addHit(const OpenDocument& document, ByteSpan span, const NodeRef& field, const NodeRef& target) {
    if (m_isCounting) {
        m_counted.insert(placeAt(span.offset));
        return m_counted.size() > SearchMatches::kMax || m_cancel.isCancelled();
    }
    m_hit = SearchHit{placeAt(span.offset), span.length, routeTo(document, target), recordNameOf(document, field)};
    return true;
}

bool SearchWalk::reportProgress(std::uint64_t offset) {
    if (m_progress != nullptr && m_buffer.origin.empty() && m_messageSize > 0) {
        const std::uint64_t start = m_query.from.empty() ? 0 : m_query.from.front();
        const std::uint64_t ahead =
            m_query.backwards ? start - std::min(start, offset) : offset - std::min(start, offset);
        const std::uint64_t wrapped =
            m_query.backwards ? m_messageSize + start - offset : m_messageSize - start + offset;
        const std::uint64_t passed = std::min(m_hasWrapped ? wrapped : ahead, m_messageSize - 1);
        m_progress->store(static_cast<int>(kWholePerMille * passed / m_messageSize), std::memory_order_relaxed);
    }
    return m_cancel.isCancelled();
}

}  // namespace brokerscope
