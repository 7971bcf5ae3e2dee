#include "ui/inspector/search/byte_search.h"

#include "core/base/hex.h"

#include "core/base/strings/ascii.h"
#include "core/payloads/payload_decoder.h"
#include "core/records/compression/compression_type.h"
#include "core/records/record_formats.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"

#include <algorithm>
#include <cctype>
#include <functional>

namespace brokerscope {
namespace {

constexpr std::size_t kPlacesAtOnce = 1 << 18;  // between two looks at the token
constexpr std::size_t kMaxProbedParts = 128;

bool isCompressedEntry(const NodeRef& node) {
    const auto attributes = node.isValid() && node.findField("magic") ? node.findField("attributes") : std::nullopt;
    return attributes && (attributes->node().integer & kCompressionMask) != 0;
}

// Records are walked only for the sake of compressed payloads, whose framing begins with these bytes.
bool mayHoldCompressedPayload(ByteView records) {
    return asText(records).find("\x03\x05") != std::string_view::npos;
}

std::uint8_t folded(std::uint8_t byte) {
    return static_cast<std::uint8_t>(asciiLower(static_cast<char>(byte)));
}

}  // namespace

Result<BytePattern> hexPattern(std::string_view text) {
    if (text.find('?') == std::string_view::npos) {
        return fromHex(text).transform([](ByteBuffer&& bytes) { return BytePattern{std::move(bytes), {}}; });
    }
    // No digit that could be taken for a prefix.
    std::string digits(text);
    std::ranges::replace(digits, '?', 'f');
    auto bytes = fromHex(digits);
    if (!bytes) {
        return std::unexpected<Error>(bytes.error());
    }
    std::string counted;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool isPrefix = text[i] == '0' && i + 1 < text.size() && asciiLower(text[i + 1]) == 'x';
        const bool isDigit = !isPrefix && std::isxdigit(static_cast<unsigned char>(text[i])) != 0;
        counted += text[i] == '?' ? '0' : isDigit ? 'f' : text[i];
    }
    ByteBuffer mask = fromHex(counted).value_or(ByteBuffer());
    mask.resize(bytes->size(), 0xff);
    std::ranges::transform(*bytes, mask, bytes->begin(), std::bit_and<>());
    return BytePattern{std::move(*bytes), std::move(mask)};
}

ByteSearch::ByteSearch(BytePattern pattern, const SearchQuery& query, const CancelToken& cancel,
                       SearchProgress* progress)
    : SearchWalk(query, cancel, progress), m_pattern(std::move(pattern)), m_isText(query.mode == SearchMode::Text) {}

bool ByteSearch::walkBuffer(OpenDocument& document, const DocumentPart& whole) {
    const ByteView outerBytes = std::exchange(m_bytes, ByteView(*whole.tree->bytes));
    const std::uint64_t outerCursor = std::exchange(m_cursor, query().backwards ? m_bytes.size() : 0);
    const bool mayBeCompressed =
        whole.kind == PartKind::Records ? mayHoldCompressedPayload(m_bytes) : mayHoldRecords(*whole.tree);
    const bool stops = (mayBeCompressed && visit(document, NodeRef::root(whole.tree))) ||
                       scanTo(document, query().backwards ? 0 : m_bytes.size());
    m_bytes = outerBytes;
    m_cursor = outerCursor;
    return stops;
}

bool ByteSearch::visit(OpenDocument& document, const NodeRef& node) {
    const NodeKind kind = node.kind();
    if (kind == NodeKind::Gap && isCompressedEntry(node.parent())) {
        countSkipped(document, node);  // it was cut off
    }
    if (kind != NodeKind::Bytes && kind != NodeKind::Records) {
        return !isNumberArray(node) && visitChildren(document, node);
    }
    if (!codecOf(document, node).empty()) {
        return visitCompressed(document, node);
    }
    if (kind != NodeKind::Records || !document.mayOpen(node)) {
        return false;
    }
    const ByteSpan content = contentSpan(node);
    if (scanTo(document, query().backwards ? content.end() : content.offset)) {
        return true;
    }
    const bool isOfBatch = node.parent().field() == &RecordFormats::embedded().elementField(2);
    if (isOfBatch && !mayHoldCompressedPayload(node.content())) {
        return false;
    }
    const Opened opened = open(document, node, withoutLookups());
    const bool hasTree = opened.part != nullptr && opened.part->tree != nullptr;
    return (hasTree && visit(*opened.document, NodeRef::root(opened.part->tree))) ||
           scanTo(*opened.document, query().backwards ? content.offset : content.end());
}

// The decompressed bytes have their place just after the first compressed one.
bool ByteSearch::visitCompressed(OpenDocument& document, const NodeRef& node) {
    const ByteSpan content = contentSpan(node);
    if (scanTo(document, query().backwards ? content.end() : content.offset)) {
        return true;
    }
    const Opened opened = open(document, node, withoutLookups());
    const bool isWhole = isDecompressedWhole(opened.part);
    if (!isWhole) {
        countSkipped(document, node);
    }
    if (m_isText && isWhole) {
        m_cursor = query().backwards ? content.offset : content.end();
    } else if (scanTo(document, content.offset + 1)) {
        return true;
    }
    const bool hasBuffer = opened.part != nullptr && opened.part->tree != nullptr && opened.part->buffer != buffer().id;
    return hasBuffer && enterBuffer(*opened.document, *opened.part);
}

// Tries the places between the cursor and the boundary.
bool ByteSearch::scanTo(OpenDocument& document, std::uint64_t boundary) {
    const std::size_t length = m_pattern.bytes.size();
    const std::uint64_t places = length == 0 || length > m_bytes.size() ? 0 : m_bytes.size() - length + 1;
    const bool isBackwards = query().backwards;
    const std::uint64_t from = std::max(isBackwards ? boundary : m_cursor, buffer().from);
    const std::uint64_t to = std::min({isBackwards ? m_cursor : boundary, buffer().to, places});
    m_cursor = boundary;
    m_probe = nullptr;
    for (std::uint64_t step = 0; from + step < to; ++step) {
        const std::uint64_t at = isBackwards ? to - 1 - step : from + step;
        if ((step % kPlacesAtOnce == 0 && reportProgress(at)) || (isAt(at) && take(document, at))) {
            return true;
        }
    }
    return false;
}

// A hit in a secret would reveal it, letter by letter.
bool ByteSearch::take(OpenDocument& document, std::uint64_t offset) {
    const ByteSpan span{buffer().id, offset, m_pattern.bytes.size()};
    if (!isInPass(offset)) {
        return false;
    }
    // Bytes that may hold a secret are hidden until they are opened, so the others need no opening to be counted.
    if (isCounting() && hiddenBytes(document, span.buffer, span.offset, span.end()).empty()) {
        return addHit(document, span, {}, {});
    }
    // Each hit opens parts, and hiddenBytes() looks at all that are open: a fresh copy keeps a count linear.
    if (m_probe == nullptr || m_probe->parts().size() > document.parts().size() + kMaxProbedParts) {
        m_probe = document.scratchCopy(withoutLookups());
    }
    openInPlace(*m_probe, span.buffer, span.offset, span.end());
    if (!hiddenBytes(*m_probe, span.buffer, span.offset, span.end()).empty()) {
        return false;
    }
    return addHit(*m_probe, span, m_probe->nodeAt(span.buffer, offset),
                  NodeRef::root(m_probe->wholeOf(span.buffer)->tree));
}

bool ByteSearch::isAt(std::size_t place) const {
    const std::uint8_t* at = m_bytes.data() + place;
    const ByteBuffer& pattern = m_pattern.bytes;
    if (!m_pattern.mask.empty()) {
        for (std::size_t i = 0; i < pattern.size(); ++i) {
            if ((at[i] & m_pattern.mask[i]) != pattern[i]) {
                return false;
            }
        }
        return true;
    }
    if (!m_isText) {
        return at[0] == pattern[0] && std::equal(pattern.begin(), pattern.end(), at);
    }
    return folded(at[0]) == folded(pattern[0]) &&
           std::equal(pattern.begin(), pattern.end(), at,
                      [](auto left, auto right) { return folded(left) == folded(right); });
}

}  // namespace brokerscope
