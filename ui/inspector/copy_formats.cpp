#include "ui/inspector/copy_formats.h"

#include "core/base/hex.h"
#include "core/base/strings/base64.h"
#include "core/text/exchanges/exchange_report.h"
#include "core/text/field_literal.h"
#include "core/text/formats/hex_dump.h"
#include "core/text/test_vector.h"
#include "core/value/json_writer.h"
#include "ui/inspector/text/clipboard_text.h"
#include "ui/models/base/reading_context.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"

#include <QCoreApplication>

#include <QMenu>
#include <iterator>

namespace brokerscope {

QList<CopyFormat> nodeCopyFormats(bool isMasked) {
    QList<CopyFormat> formats{CopyFormat::Value, CopyFormat::Path, CopyFormat::Json, CopyFormat::KafkaJson};
    formats += byteCopyFormats();
    if (!isMasked) {
        formats.append(CopyFormat::TestVector);
    }
    return formats;
}

QList<CopyFormat> byteCopyFormats() {
    return {CopyFormat::Hex,  CopyFormat::HexDump, CopyFormat::Base64, CopyFormat::Go,
            CopyFormat::Java, CopyFormat::Python,  CopyFormat::Rust,   CopyFormat::C};
}

QString copyFormatName(CopyFormat format) {
    static constexpr const char* kNames[] = {QT_TRANSLATE_NOOP("CopyFormat", "Copy"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Path"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "JSON"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Kafka JSON"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Hex"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Hex dump"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Base64"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Go"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Java"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Python"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Rust"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "C"),
                                             QT_TRANSLATE_NOOP("CopyFormat", "Test vector of the message")};
    static_assert(std::size(kNames) == static_cast<std::size_t>(CopyFormat::TestVector) + 1);
    return QCoreApplication::translate("CopyFormat", kNames[static_cast<int>(format)]);
}

QMenu& addCopyMenu(QMenu& menu, const QList<CopyFormat>& formats, bool isMasked,
                   const std::function<void(CopyFormat)>& copy) {
    auto* copies = new QMenu(isMasked ? QCoreApplication::translate("CopyFormat", "Copy as (secrets masked)")
                                      : QCoreApplication::translate("CopyFormat", "Copy as"),
                             &menu);
    for (const CopyFormat format : formats) {
        QMenu& into = format == CopyFormat::Value ? menu : *copies;
        into.addAction(copyFormatName(format), &menu, [copy, format] { copy(format); });
    }
    menu.addMenu(copies);
    return *copies;
}

namespace {

JsonOptions jsonOptions(const OpenDocument& document, CopyFormat format) {
    JsonOptions options = shownJson(document);
    options.kafkaOnly = format == CopyFormat::KafkaJson;
    return options;
}

std::string vectorOf(const std::shared_ptr<const ValueTree>& message, const DocumentContext& context) {
    const SchemaRegistry& registry = context.registry != nullptr ? *context.registry : SchemaRegistry::embedded();
    return testVector(NodeRef::root(message), NestedOpener(registry, context.choice, context.limits), context.limits);
}

QString textOf(ByteView bytes, std::uint64_t offset, CopyFormat format) {
    switch (format) {
        case CopyFormat::Hex:
            return QString::fromStdString(toHex(bytes));
        case CopyFormat::HexDump:
            return QString::fromStdString(hexDump(bytes, offset));
        case CopyFormat::Base64:
            return QString::fromStdString(toBase64(bytes));
        default:
            return {};
    }
}

// The function may run on any thread: what is hidden is asked of the document here.
std::function<QString()> textMaker(const OpenDocument& document, ByteSpan span, CopyFormat format) {
    const DocumentPart* whole = document.wholeOf(span.buffer);
    if (format < CopyFormat::Go || format > CopyFormat::C || whole == nullptr) {
        return [bytes = shownBytes(document, span), span, format] { return textOf(bytes, span.offset, format); };
    }
    const auto language = static_cast<SourceLanguage>(static_cast<int>(format) - static_cast<int>(CopyFormat::Go));
    const MessageRange range{whole->tree, span, hiddenBytes(document, span.buffer, span.offset, span.end())};
    return [range, context = document.context(), language] {
        return QString::fromStdString(fieldLiteral(range, context, language));
    };
}

}  // namespace

QString copiedNode(const OpenDocument& document, const NodeRef& node, const QString& value, CopyFormat format) {
    const DocumentPart* part = document.partOf(node);
    if (part == nullptr) {
        return {};
    }
    switch (format) {
        case CopyFormat::Value:
            return value;
        case CopyFormat::Path:
            return QString::fromStdString(document.fullPath(node));
        case CopyFormat::Json:
        case CopyFormat::KafkaJson:
            return QString::fromStdString(toJson(node, jsonOptions(document, format)));
        case CopyFormat::TestVector:
            return QString::fromStdString(vectorOf(document.message(), document.context()));
        default:
            return copiedBytes(document, Document::span(*part, node), format);
    }
}

QString copiedBytes(const OpenDocument& document, ByteSpan span, CopyFormat format) {
    return textMaker(document, span, format)();
}

void Copying::copyNode(const OpenDocument& document, const NodeRef& node, const QString& value, CopyFormat format) {
    const DocumentPart* part = document.partOf(node);
    const bool isJson = format == CopyFormat::Json || format == CopyFormat::KafkaJson;
    if (format == CopyFormat::TestVector) {
        copyText(document.message()->bytes->size(), [message = document.message(), context = document.context()] {
            return QString::fromStdString(vectorOf(message, context));
        });
    } else if (part == nullptr || format == CopyFormat::Value || format == CopyFormat::Path) {
        copyText(0, [text = copiedNode(document, node, value, format)] { return text; });
    } else if (!isJson) {
        copyBytes(document, Document::span(*part, node), format);
    } else {
        copyText(node.span().length, [copy = document.scratchCopy({}), node, format] {
            return QString::fromStdString(toJson(node, jsonOptions(*copy, format)));
        });
    }
}

void Copying::copyBytes(const OpenDocument& document, ByteSpan span, CopyFormat format) {
    copyText(span.length, textMaker(document, span, format));
}

void Copying::copyReport(const ReadingContext& context, std::shared_ptr<const Exchange> exchange) {
    // The search for hints may take long for a frame of any size.
    copyText(UINT64_MAX, [context = context.frozen(), exchange = std::move(exchange)] {
        return QString::fromStdString(exchangeReport(context.registry(), *exchange, context.limits()));
    });
}

void Copying::addFrameMenus(QMenu& menu, const std::shared_ptr<const OpenDocument>& document) {
    if (NodeRef::root(document->message()).kind() == NodeKind::Frame) {
        addSpanMenu(menu, QCoreApplication::translate("CopyFormat", "Whole frame"), document,
                    {BufferId::Main, 0, document->message()->bytes->size()});
        addBodyMenu(menu, document);
    }
}

void Copying::addBodyMenu(QMenu& menu, const std::shared_ptr<const OpenDocument>& document) {
    if (const auto body = frameBodySpan(document->message()); body && body->length > 0) {
        addSpanMenu(menu, QCoreApplication::translate("CopyFormat", "Body"), document, *body);
    }
}

void Copying::addSpanMenu(QMenu& menu, const QString& title, const std::shared_ptr<const OpenDocument>& document,
                          ByteSpan span) {
    QMenu* formats = menu.addMenu(title);
    for (const CopyFormat format : byteCopyFormats()) {
        formats->addAction(copyFormatName(format), m_owner,
                           [this, document, span, format] { copyBytes(*document, span, format); });
    }
}

}  // namespace brokerscope
