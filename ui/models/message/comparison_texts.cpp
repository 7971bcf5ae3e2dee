#include "ui/models/message/comparison_texts.h"

#include "core/base/strings/text_scan.h"
#include "core/records/record_formats.h"
#include "core/value/element_key.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/copied_values.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_field_texts.h"

#include <QCoreApplication>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxShownBytes = 200;
constexpr std::size_t kContextBytes = 8;  // shown before the first that differs

struct ComparisonTexts {
    Q_DECLARE_TR_FUNCTIONS(ComparisonTexts)
};

// With the names of the topic IDs in and around the node.
FieldTexts textsAround(const OpenDocument& document, const NodeRef& node) {
    const DocumentContext& context = document.context();
    EntityNames names;
    const auto learn = [&](const NodeRef& field) {
        if (field.kind() != NodeKind::Uuid || field.isUnread()) {
            return;
        }
        const Uuid id = Uuid::fromBytes(field.content());
        if (const auto name = context.topicName(id)) {
            names.topicById.insert(QString::fromStdString(id.toString()), QString::fromStdString(*name));
        }
    };
    for (NodeRef at = node; context.topicName && at.isValid(); at = at.parent()) {
        learn(at);
        std::ranges::for_each(elementKey(at), learn);
    }
    FieldTexts texts(context.registry != nullptr ? *context.registry : SchemaRegistry::embedded(), std::move(names));
    texts.showSecrets(document.showsSecrets());
    return texts;
}

bool isBatchRecord(const NodeRef& node) {
    return node.isValid() && node.kind() == NodeKind::Struct &&
           node.field() == &RecordFormats::embedded().recordsField();
}

// The nodes on the way from the message to the value that have a name of their own, the value last.
std::vector<NodeRef> namedAncestry(const ComparedValue& value) {
    std::vector<NodeRef> nodes;
    NodeRef at = value.node.isValid() ? value.node : value.container;
    for (const DocumentPart* part = value.part; part != nullptr; part = part->parent) {
        for (; at.isValid(); at = at.parent()) {
            const bool isContainer = at.field() == nullptr || at.kind() == NodeKind::Array ||
                                     at.kind() == NodeKind::Records || at.kind() == NodeKind::Tags;
            if (nodes.empty() || !isContainer) {
                nodes.push_back(at);
            }
        }
        at = part->owner;
    }
    std::ranges::reverse(nodes);
    return nodes;
}

bool hasSeveralArrays(const NodeRef& structure) {
    std::size_t count = 0;
    for (std::size_t i = 0; structure.isValid() && i < structure.childCount(); ++i) {
        const NodeRef child = structure.child(i);
        count += child.kind() == NodeKind::Array && child.field()->structure != nullptr ? 1 : 0;
    }
    return count > 1;
}

QString fieldName(const NodeRef& node) {
    if (node.kind() == NodeKind::Size) {
        return ComparisonTexts::tr("Size");
    }
    if (node.kind() == NodeKind::Tags) {
        return ComparisonTexts::tr("Tagged fields");
    }
    if (node.kind() == NodeKind::Gap && node.field() == nullptr) {
        return ComparisonTexts::tr("Undecoded bytes");
    }
    if (node.elementIndex() < 0) {
        const bool isVersion = node.field() != nullptr && node.field()->spec->jsonName == "requestApiVersion";
        return isVersion ? ComparisonTexts::tr("Version") : QString::fromStdString(node.name());
    }
    if (isBatchRecord(node)) {
        return ComparisonTexts::tr("Record %1").arg(node.elementIndex());
    }
    return QString::fromStdString(node.parent().name() + node.name());
}

// "orders-3 › Records" for topics[0].partitions[3].records
class PlaceName {
public:
    explicit PlaceName(const OpenDocument& document) : m_document(document) {}

    // `namesArray`: "Protocols: range" even if the message has no other array.
    void append(const NodeRef& node, bool namesArray) {
        if (node.elementIndex() >= 0 && isBatchOrMessage(node) && !m_parts.isEmpty()) {
            m_parts.back() += node.parent().childCount() > 1
                                  ? ComparisonTexts::tr(", batch %1").arg(node.elementIndex())
                                  : ComparisonTexts::tr(", batch");
            return;
        }
        const bool mayHaveLabel = node.kind() == NodeKind::Struct && node.elementIndex() >= 0 && !isBatchRecord(node);
        const QString label = mayHaveLabel ? textsAround(m_document, node).label(node) : QString();
        if (label.isEmpty()) {
            m_parts.append(fieldName(node));
        } else if (!m_label.isEmpty() && label.startsWith(m_label + u'-')) {
            m_parts.back() += label.mid(m_label.size());  // a partition's label repeats its topic's
        } else if (namesArray || hasSeveralArrays(node.parent().parent())) {
            m_parts.append(QString::fromStdString(node.parent().name()) + QStringLiteral(": ") + label);
        } else {
            m_parts.append(label);
        }
        m_label = label;
    }
    QString take() {
        m_label.clear();
        return std::exchange(m_parts, {}).join(QStringLiteral(" › "));
    }

private:
    const OpenDocument& m_document;
    QStringList m_parts;
    QString m_label;  // of the last part
};

QString contentText(const ComparedValue& value) {
    constexpr std::uint8_t kUtf8TailMask = 0xc0;
    constexpr std::uint8_t kUtf8Tail = 0x80;
    const ByteView content = value.node.content();
    const std::uint64_t begin = contentSpan(value.node).offset;
    std::size_t skipped = value.bytes.offset > begin + kContextBytes ? value.bytes.offset - begin - kContextBytes : 0;
    for (std::size_t back = 0; back < 3 && skipped > 0 && (content[skipped] & kUtf8TailMask) == kUtf8Tail; ++back) {
        --skipped;
    }
    const ByteView shown = asBytes(leadingCharacters(asText(content.subspan(skipped)), kMaxShownBytes));
    const QString ellipsis = QStringLiteral("…");
    return (skipped > 0 ? ellipsis : QString()) + shownText(copiedContent(shown)) +
           (skipped + shown.size() < content.size() ? ellipsis : QString());
}

QString elementSummaryText(const OpenDocument& document, const ComparedValue& value) {
    if (auto summary = recordSummary(*value.part, value.node)) {
        return *summary;
    }
    const NodeRef summary = isBatchRecord(value.node.parent().parent())
                                ? value.node.findField("value").value_or(NodeRef())  // of a header
                                : elementValue(value.node);
    return summary.isValid() ? comparedText(document, {.part = value.part, .node = summary})
                             : ComparisonTexts::tr("present");
}

}  // namespace

ComparedPlace comparedPlace(const OpenDocument& document, const ComparedValue& value) {
    const std::vector<NodeRef> nodes = namedAncestry(value);
    // The group is the innermost element around the value, but not a record or anything within one.
    std::size_t groupEnd = 0;
    const std::size_t around = value.node.isValid() ? nodes.size() - 1 : nodes.size();
    for (std::size_t i = 0; i < around && !isBatchRecord(nodes[i]); ++i) {
        if (nodes[i].elementIndex() >= 0) {
            groupEnd = i + 1;
        }
    }
    PlaceName name(document);
    ComparedPlace place;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        name.append(nodes[i], around == 0);
        if (i + 1 == groupEnd) {
            place.group = name.take();
        }
    }
    place.name = name.take();
    if (value.prefix != nullptr) {
        const QString prefix = QString::fromStdString(value.prefix->name);
        place.name += QStringLiteral(" › ") + prefix.left(1).toUpper() + prefix.mid(1);
    }
    return place;
}

QString comparedText(const OpenDocument& document, const ComparedValue& value) {
    const NodeRef& node = value.node;
    if (!node.isValid()) {
        return value.isUnread ? ComparisonTexts::tr("not read") : ComparisonTexts::tr("absent");
    }
    if (value.prefix != nullptr) {
        return QString::number(value.prefix->value);
    }
    const bool hasValue = !node.isNull() && !node.isUnread();
    if (hasValue && (document.hides(node) || (node.kind() == NodeKind::Bytes && holdsHidden(document, node)))) {
        return FieldTexts::hiddenText();
    }
    if (hasValue && node.kind() == NodeKind::Struct) {
        return elementSummaryText(document, value);
    }
    if (hasValue && node.kind() == NodeKind::Records) {
        return countText(node.content().size(), ComparisonTexts::tr("byte"), ComparisonTexts::tr("bytes"));
    }
    const QString text = entryFieldMeaning(node).value_or(textsAround(document, node).value(node));
    const bool isInRecord = value.part->kind == PartKind::Records || value.part->kind == PartKind::RecordSet;
    const bool isNarrowed = value.bytes.offset > contentSpan(node).offset + kContextBytes;
    if (hasValue && text != FieldTexts::hiddenText() &&
        (isNarrowed || (isInRecord && node.kind() == NodeKind::Bytes))) {
        return contentText(value);
    }
    return withMeaning(text, isMismatch(node) ? ComparisonTexts::tr("mismatch") : QString());
}

QString comparedEncoding(const OpenDocument& document, const ComparedValue& value) {
    return value.node.isValid() ? textsAround(document, {}).type(value.node) : comparedText(document, value);
}

QString comparedCopy(const OpenDocument& document, const ComparedValue& value) {
    if (!value.node.isValid()) {
        return {};
    }
    return value.prefix != nullptr ? comparedText(document, value)
                                   : copiedField(document, textsAround(document, {}), value.node);
}

bool isRecordValue(const ComparedValue& value) {
    return isBatchRecord(value.node);
}

}  // namespace brokerscope
