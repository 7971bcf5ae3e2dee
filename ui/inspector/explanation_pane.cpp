#include "ui/inspector/explanation_pane.h"

#include "core/text/error_texts.h"
#include "core/text/explanation.h"
#include "core/value/node_lookup.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_field_texts.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QAbstractTextDocumentLayout>
#include <QEvent>
#include <QPainter>
#include <QTextBlock>

namespace brokerscope {
namespace {

constexpr std::size_t kReadBytes = 64;  // of a range; longer ones are not read as one value
constexpr int kExplanationMargin = 3;
constexpr int kParagraphGap = 2;

QString escaped(const std::string& text) {
    return QString::fromStdString(text).toHtmlEscaped();
}

QString coloured(const QString& html, const QColor& colour) {
    return QStringLiteral("<span style=\"color:%1\">%2</span>").arg(colour.name(), html);
}

QString mono(const QString& html) {
    return QStringLiteral("<span style=\"font-family:'%1'; font-weight:600\">%2</span>")
        .arg(monospaceFont().family(), html);
}

QString paragraph(const QString& html) {
    return QStringLiteral("<p style=\"margin:0 0 %1px %2px\">").arg(kParagraphGap).arg(Metrics::Spacing / 2) + html +
           QStringLiteral("</p>");
}

// What the field is called, how it is written and what it is for, before what its bytes say.
QString helpHtml(const SchemaRegistry& registry, const NodeRef& node, const Palette& palette) {
    const FieldTexts texts(registry);
    const QString help = node.isValid() ? texts.help(node) : QString();
    if (!node.isValid() || (node.field() == nullptr && help.isEmpty())) {
        return {};
    }
    const QString type = coloured(texts.type(node).toHtmlEscaped(), palette.muted);
    QString html = QStringLiteral("<b>%1</b>&nbsp; %2").arg(texts.name(node).toHtmlEscaped(), type);
    if (node.kind() == NodeKind::Scalar && node.field() != nullptr && texts.isErrorCode(*node.field()->spec) &&
        node.node().integer != 0) {
        const auto code = static_cast<int>(node.node().integer);
        const ErrorCodeInfo* info = registry.errorCode(code);
        html += info == nullptr
                    ? QString()
                    : QStringLiteral("&nbsp; <b>%1</b>: %2 %3")
                          .arg(escaped(info->name), escaped(errorText(code).text), escaped(errorText(code).hint));
    } else if (!help.isEmpty()) {
        html += QStringLiteral("&nbsp; ") + help.toHtmlEscaped();
    }
    return html;
}

QColor remarkColour(Severity severity, const Palette& palette) {
    return severity == Severity::Error ? palette.error : severity == Severity::Warning ? palette.warning : palette.text;
}

// Those on the message whose bytes reach into these.
QStringList messageRemarksHtml(const NodeRef& root, ByteSpan span, const Palette& palette) {
    QStringList html;
    for (const Diagnostic* remark : root.diagnostics()) {
        if (remark->span.length > 0 && remark->span.offset < span.end() && span.offset < remark->span.end()) {
            html.append(coloured(escaped(remark->text()), remarkColour(remark->severity, palette)));
        }
    }
    return html;
}

QString hiddenHtml(const Palette& palette) {
    return coloured(ExplanationPane::tr("These bytes are a secret, or are not decoded yet and may contain "
                                        "one. Use \u201cShow secrets\u201d to reveal them.")
                        .toHtmlEscaped(),
                    palette.muted);
}

// The parts of a field: prefix and value each have an explanation of their own.
std::vector<Explanation> partsOf(const NodeRef& root, ByteSpan span, const ReadableOptions& options) {
    std::vector<Explanation> parts;
    std::uint64_t at = span.offset;
    while (at < span.end() && parts.size() < 3) {
        Explanation part = explain(root, at, options);
        if (!part.node.isValid() || part.span.length == 0) {
            break;
        }
        at = part.span.end();
        parts.push_back(std::move(part));
    }
    return parts;
}

}  // namespace

ExplanationPane::ExplanationPane(const SchemaRegistry& registry, QWidget* parent)
    : QTextBrowser(parent), m_registry(registry) {
    setFrameShape(QFrame::NoFrame);
    setOpenLinks(false);
    setAccessibleName(tr("Explanation of the selected bytes"));
    document()->setDocumentMargin(kExplanationMargin);
}

void ExplanationPane::explainField(std::shared_ptr<const OpenDocument> document, const NodeRef& node) {
    m_document = std::move(document);
    m_node = node;
    m_prefix = nullptr;
    m_span = node.span();
    showAgain();
}

void ExplanationPane::explainRange(std::shared_ptr<const OpenDocument> document, ByteSpan span) {
    m_document = std::move(document);
    m_node = {};
    m_prefix = nullptr;
    m_span = span;
    showAgain();
}

void ExplanationPane::explainPrefix(std::shared_ptr<const OpenDocument> document, const NodeRef& owner,
                                    const StructurePrefix& prefix) {
    m_document = std::move(document);
    m_node = owner;
    m_prefix = &prefix;
    m_span = Document::span(*m_document->partOf(owner), owner);
    m_span.offset = prefix.span.offset;
    m_span.length = prefix.span.length;
    showAgain();
}

void ExplanationPane::clearExplanation() {
    m_document = nullptr;
    m_node = {};
    m_prefix = nullptr;
    m_span = {};
    showAgain();
}

void ExplanationPane::changeEvent(QEvent* event) {
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) {
        showAgain();
    }
}

// A compact line that is too long ends in an ellipsis.
void ExplanationPane::paintEvent(QPaintEvent* event) {
    QTextBrowser::paintEvent(event);
    QPainter painter(viewport());
    const int left = viewport()->width() - fontMetrics().horizontalAdvance(QStringLiteral(" … "));
    for (QTextBlock block = document()->begin(); m_isCompact && block.isValid(); block = block.next()) {
        const QTextLayout& line = *block.layout();
        if (line.lineCount() > 0 &&
            line.lineAt(0).naturalTextRect().right() + kExplanationMargin > viewport()->width()) {
            QRectF end = document()->documentLayout()->blockBoundingRect(block);
            end.setLeft(left);
            end.setRight(viewport()->width());
            painter.fillRect(end, palette().base());
            painter.drawText(end, Qt::AlignVCenter, QStringLiteral("…"));
        }
    }
}

void ExplanationPane::setCompact(bool isCompact) {
    if (std::exchange(m_isCompact, isCompact) != isCompact) {
        setLineWrapMode(isCompact ? NoWrap : WidgetWidth);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        setVerticalScrollBarPolicy(isCompact ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
        showAgain();
    }
}

int ExplanationPane::heightOfLines(int lines) const {
    const int line = std::max(fontMetrics().lineSpacing(), QFontMetrics(monospaceFont()).lineSpacing()) + 1;
    return (lines * (line + kParagraphGap)) + (2 * kExplanationMargin);
}

void ExplanationPane::showAgain() {
    const Palette& palette = Palette::of(this->palette());
    if (m_document == nullptr || m_span.length == 0) {
        setHtml(paragraph(
            coloured(tr("Select a field or a byte to see how it is decoded.").toHtmlEscaped(), palette.muted)));
        return;
    }
    QStringList lines;
    if (m_prefix != nullptr) {
        lines = prefixLines(palette);
    } else {
        lines = m_node.isValid() ? fieldLines(palette) : rangeLines(palette);
    }
    lines.removeAll(QString());
    if (m_isCompact && lines.size() > 2) {
        lines = {lines.front(), lines.mid(1).join(QStringLiteral("&nbsp; &nbsp; &nbsp;"))};
    }
    QString html;
    for (const QString& line : lines) {
        html += paragraph(line);
    }
    setHtml(html);
}

QStringList ExplanationPane::rangeLines(const Palette& palette) const {
    QStringList lines{tr("%1 selected at offset %2")
                          .arg(countText(m_span.length, tr("byte"), tr("bytes")))
                          .arg(m_span.offset)
                          .toHtmlEscaped()};
    if (!hiddenBytes(*m_document, m_span.buffer, m_span.offset, m_span.end()).empty()) {
        return lines << hiddenHtml(palette);
    }
    const ByteBuffer& buffer = *m_document->wholeOf(m_span.buffer)->tree->bytes;
    const ByteView bytes = ByteView(buffer).subspan(m_span.offset, m_span.length);
    for (const ByteReading& reading : byteReadings(bytes.first(std::min(bytes.size(), kReadBytes)))) {
        lines.append(coloured(escaped(reading.label), palette.muted) + u' ' + escaped(reading.value));
    }
    return lines;
}

QStringList ExplanationPane::prefixLines(const Palette& palette) const {
    const QString about =
        tr("Precedes the structure in %1, and decides how it is decoded.").arg(FieldTexts(m_registry).name(m_node));
    const QStringList heading{QStringLiteral("<b>%1</b>&nbsp; %2").arg(escaped(m_prefix->name), about.toHtmlEscaped())};
    if (!hiddenBytes(*m_document, m_span.buffer, m_span.offset, m_span.end()).empty()) {
        return heading + QStringList{hiddenHtml(palette)};
    }
    const QString bytes = mono(hexText(shownBytes(*m_document, m_span), kReadBytes));
    return heading + QStringList{bytes + QStringLiteral("&nbsp; ") + QString::number(m_prefix->value)};
}

QStringList ExplanationPane::fieldLines(const Palette& palette) const {
    const DocumentPart* part = m_document->partOf(m_node);
    if (part == nullptr) {
        return {};
    }
    // What is hidden is asked of the document.
    const ReadableOptions options{&m_registry, false};
    const NodeRef root = NodeRef::root(part->tree);
    std::vector<Explanation> parts = partsOf(root, m_span, options);
    const bool isStruct = m_node.kind() == NodeKind::Struct;
    QStringList lines{helpHtml(m_registry, isStruct ? m_node : deepestNodeAt(root, m_span.offset), palette)};
    if (isStruct) {
        // Its own byte is at most the marker that says whether it is null.
        std::erase_if(parts, [this](const Explanation& explained) { return explained.node != m_node; });
    }
    // Problems come first, where a compact line has room for them.
    if (!parts.empty()) {
        for (const std::string& remark : parts.front().remarks) {
            lines.append(coloured(escaped(remark), palette.error));
        }
    }
    if (m_node.parent().isValid()) {
        lines += messageRemarksHtml(root, m_span, palette);
    }
    if (isStruct) {
        lines.append(tr("A structure of %1 at offset %2. Select a field to see how it is decoded.")
                         .arg(countText(m_span.length, tr("byte"), tr("bytes")))
                         .arg(m_span.offset)
                         .toHtmlEscaped());
    }
    for (const QString& line : recordFieldLines(*part, m_node)) {
        lines.append(line.toHtmlEscaped());
    }
    for (const Explanation& explained : parts) {
        const bool isPrefix = explained.part != AnnotationPart::Value && explained.part != AnnotationPart::Gap;
        if (!isPrefix && m_document->hides(explained.node)) {
            lines.append(hiddenHtml(palette));
            continue;
        }
        for (const ExplanationLine& line : explained.lines) {
            lines.append(mono(escaped(line.bytes)) + QStringLiteral("&nbsp; ") + escaped(line.text));
        }
    }
    return lines;
}

}  // namespace brokerscope
