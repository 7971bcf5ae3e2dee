#include "core/text/field_literal.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/text_scan.h"
#include "core/exchange/brokers/node_values.h"
#include "core/text/readable_value.h"
#include "core/value/node_lookup.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxCommentValueBytes = 80;
constexpr std::int64_t kCodecBits = 0x07;

std::string quotedStart(std::string_view text) {
    if (text.size() <= kMaxCommentValueBytes) {
        return fmt::format("\"{}\"", text);
    }
    return fmt::format("\"{}...\" ({})", leadingCharacters(text, kMaxCommentValueBytes), counted(text.size(), "byte"));
}

// The records of a batch, or the value of a legacy message.
bool isCompressedContent(const NodeRef& node) {
    const NodeRef entry = node.parent();
    if (!entry.isValid() || !entry.findField("magic") || node.name() == "Key") {
        return false;
    }
    const auto attributes = entry.findField("attributes");
    return attributes && (attributes->node().integer & kCodecBits) != 0;
}

std::string joinedFieldPath(const std::string& outer, const std::string& inner) {
    return outer.empty() || inner.empty() ? outer + inner : outer + '.' + inner;
}

// Divides a range into runs. Each run starts where the one before it ends, so no tree can repeat or omit a byte.
class FieldRuns {
public:
    FieldRuns(const MessageRange& range, const DocumentContext& context)
        : m_range(range)
        , m_document(range.tree, context)
        , m_readable{.registry = context.registry != nullptr ? context.registry : &SchemaRegistry::embedded()}
        , m_at(range.span.offset) {}

    std::vector<CommentedBytes> take() {
        visit(m_document.root(), NodeRef::root(m_range.tree), {});
        return std::move(m_runs);
    }

private:
    void addUpTo(std::uint64_t end, std::string comment) {
        end = std::min(end, m_range.span.end());
        if (end > m_at) {
            m_runs.push_back({end - m_at, std::move(comment)});
            m_at = end;
        }
    }

    // The value is left out where some of its bytes are.
    void addField(std::uint64_t begin, std::uint64_t end, const std::string& path, const std::string& value) {
        const bool isWhole = begin >= m_range.span.offset && end <= m_range.span.end();
        const std::string shown = isWhole ? value : "in part";
        addUpTo(end, path.empty() || shown.empty() ? path + shown : fmt::format("{}: {}", path, shown));
    }

    bool holdsHidden(const ByteSpan& span) const {
        const auto first = std::ranges::upper_bound(m_range.hidden, span.offset, {}, &ByteSpan::end);
        return first != m_range.hidden.end() && first->offset < span.end();
    }

    void visit(const DocumentPart& part, const NodeRef& node, const std::string& outer) {
        const ByteSpan span = node.span();
        const std::string path = joinedFieldPath(outer, node.path());
        const NodeKind kind = node.kind();
        if (kind != NodeKind::Frame && kind != NodeKind::Struct && kind != NodeKind::Array && kind != NodeKind::Tags) {
            if (holdsHidden(span)) {
                addField(span.offset, span.end(), path, "***");
            } else if (!visitContent(part, node, path)) {
                addField(span.offset, span.end(), path, valueOf(node));
            }
            return;
        }
        const bool isPrefixHidden = holdsHidden(node.prefixSpan());
        addField(span.offset, node.prefixSpan().end(), path, isPrefixHidden ? "***" : valueOf(node));
        const std::size_t count = node.childCount();
        for (std::size_t i = firstChildEndingAfter(node, m_at); i < count && m_at < m_range.span.end(); ++i) {
            const NodeRef child = node.child(i);
            if (!child.isValid()) {
                break;
            }
            addUpTo(child.span().offset, path);
            visit(part, child, outer);
        }
        addUpTo(span.end(), path);
    }

    // False: nothing lies in the node's own bytes, and no run was added.
    bool visitContent(const DocumentPart& part, const NodeRef& node, const std::string& path) {
        if (!m_document.mayOpen(part, node) || isCompressedContent(node)) {
            return false;
        }
        const DocumentPart* inner = m_document.open(part, node);
        if (inner == nullptr || inner->tree == nullptr || inner->buffer != part.buffer) {
            return false;
        }
        addField(node.span().offset, node.prefixSpan().end(), path, counted(node.content().size(), "byte"));
        for (const StructurePrefix& prefix : inner->prefixes) {
            addField(prefix.span.offset, prefix.span.end(), joinedFieldPath(path, prefix.name),
                     std::to_string(prefix.value));
        }
        // The list of a batch's records has the name of the field that it lies in.
        const std::string outer = inner->kind == PartKind::Records ? path.substr(0, path.rfind('.')) : path;
        visit(*inner, NodeRef::root(inner->tree), outer);
        addUpTo(node.span().end(), path);
        return true;
    }

    std::string valueOf(const NodeRef& node) const {
        if (node.kind() == NodeKind::Gap || node.isUnread()) {
            return "not decoded";
        }
        if (node.isNull()) {
            return readableValue(node, m_readable);
        }
        switch (node.kind()) {
            case NodeKind::Tags:
                return counted(node.childCount(), "tagged field");
            case NodeKind::String:
                return quotedStart(node.text());
            case NodeKind::Bytes:
            case NodeKind::Records:
            case NodeKind::UnknownTag:
                return contentOf(node);
            default:
                return readableValue(node, m_readable);
        }
    }

    static std::string contentOf(const NodeRef& node) {
        const ByteView content = node.content();
        if (isCompressedContent(node)) {
            return counted(content.size(), "byte") + ", compressed";
        }
        return !content.empty() && isPlainText(content) ? quotedStart(asText(content))
                                                        : counted(content.size(), "byte");
    }

    const MessageRange& m_range;
    Document m_document;
    ReadableOptions m_readable;
    std::uint64_t m_at;
    std::vector<CommentedBytes> m_runs;
};

std::string rangeHeading(const MessageRange& range) {
    const ByteSpan& span = range.span;
    std::string extent = counted(span.length, "byte");
    const auto body = frameBodySpan(range.tree);
    if (body && body->offset == span.offset && body->length == span.length) {
        extent = "body, " + extent;
    } else if (span.length < range.tree->bytes->size()) {
        extent += fmt::format(" from offset {}", span.offset);
    }
    if (!body || range.tree->layouts.empty()) {
        return extent;
    }
    const MessageLayout& layout = *range.tree->layouts.back();
    return fmt::format("{} v{}: {}", layout.spec->name, layout.version, extent);
}

}  // namespace

std::string fieldLiteral(const MessageRange& range, DocumentContext context, SourceLanguage language) {
    constexpr std::uint8_t kMaskByte = '*';
    const ByteView original = ByteView(*range.tree->bytes).subspan(range.span.offset, range.span.length);
    ByteBuffer bytes(original.begin(), original.end());
    for (const ByteSpan& secret : range.hidden) {
        std::ranges::fill(std::span(bytes).subspan(secret.offset - range.span.offset, secret.length), kMaskByte);
    }
    std::vector<std::string> headings{rangeHeading(range)};
    if (!range.hidden.empty()) {
        headings.emplace_back("Secrets are masked: each of their bytes is 0x2a.");
    }
    // A record's value stays one field, and no schema registry is asked.
    context.payloads = nullptr;
    return byteLiteral(bytes, FieldRuns(range, context).take(), language, headings);
}

std::optional<ByteSpan> frameBodySpan(const std::shared_ptr<const ValueTree>& tree) {
    const NodeRef body = NodeRef::root(tree).kind() == NodeKind::Frame ? bodyOf(tree) : NodeRef();
    if (!body.isValid()) {
        return std::nullopt;
    }
    return ByteSpan{BufferId::Main, body.span().offset, tree->bytes->size() - body.span().offset};
}

}  // namespace brokerscope
