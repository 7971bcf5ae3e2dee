#include "ui/inspector/json_pane.h"

#include "core/text/decode_answer.h"
#include "core/text/document_json.h"
#include "core/value/json_writer.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include "ui/style/palette.h"
#include "ui/widgets/json_colours.h"

#include <QScrollBar>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxBytesWrittenAtOnce = 32'768;
// These two bound the memory: JSON has about five characters for each byte of a message, and each takes two bytes.
constexpr std::size_t kMaxJsonMessageBytes = std::size_t{32} * 1024 * 1024;
constexpr std::size_t kMaxJsonTextBytes = std::size_t{256} * 1024 * 1024;

std::size_t bytesOfBuffers(const OpenDocument& document) {
    std::size_t bytes = 0;
    for (const DocumentPart* part : document.parts()) {
        if (part->tree != nullptr && (part->parent == nullptr || part->parent->buffer != part->buffer)) {
            bytes += part->tree->bytes != nullptr ? part->tree->bytes->size() : 0;
        }
    }
    return bytes;
}

// Empty: it is too large.
std::shared_ptr<const TextRows> jsonRowsOf(const OpenDocument& document) {
    if (document.message()->bytes->size() > kMaxJsonMessageBytes) {
        return std::make_shared<const TextRows>();
    }
    const NodeRef body = bodyNode(NodeRef::root(document.message()));
    const JsonOptions options = shownJson(document);
    std::string text = toOpenedJson(
        body, [&document](const NodeRef& node) { return document.openedAt(node); }, options);
    if (text.size() > kMaxJsonTextBytes && document.parts().size() > 1) {
        text = toJson(body, options);
    }
    return std::make_shared<const TextRows>(text.size() <= kMaxJsonTextBytes ? QString::fromStdString(text)
                                                                             : QString());
}

}  // namespace

JsonPane::JsonPane(QWidget* parent) : TextView(parent) {
    setAccessibleName(tr("Message as JSON"));
    m_writing.setSingleShot(true);
    connect(&m_writing, &QTimer::timeout, this, &JsonPane::write);
}

void JsonPane::setDocument(std::shared_ptr<OpenDocument> document) {
    if (m_document != nullptr) {
        disconnect(m_document.get(), nullptr, this, nullptr);
    }
    m_document = std::move(document);
    dropText();
    if (m_document != nullptr) {
        connect(m_document.get(), &OpenDocument::opened, this, &JsonPane::writeAgain);
        connect(m_document.get(), &OpenDocument::secretsShown, this, [this] {
            dropText();
            writeAgain();
        });
    }
    m_isWritten = false;
    if (isVisible()) {
        write();
    }
}

// Neither another message nor a secret that was just hidden may stay while the next text is written.
void JsonPane::dropText() {
    m_work.cancel();
    if (rows().length() > 0) {
        m_topRow = verticalScrollBar()->value();
        setRows(std::make_shared<const TextRows>());
    }
    setPlaceholder({});
}

void JsonPane::writeAgain() {
    m_isWritten = false;
    if (isVisible() && !m_writing.isActive()) {
        m_writing.start();
    }
}

void JsonPane::showEvent(QShowEvent* event) {
    TextView::showEvent(event);
    if (!m_isWritten) {
        write();
    }
}

void JsonPane::write() {
    m_writing.stop();
    if (m_work.isRunning()) {
        return;  // its end writes again
    }
    m_isWritten = true;
    if (m_document == nullptr) {
        return;
    }
    if (bytesOfBuffers(*m_document) <= kMaxBytesWrittenAtOnce) {
        showText(jsonRowsOf(*m_document));
        return;
    }
    setPlaceholder(tr("Loading…"));
    m_work.start(
        this,
        [document = m_document->scratchCopy({})](const CancelToken& cancel) {
            return cancel.isCancelled() ? nullptr : jsonRowsOf(*document);
        },
        [this](const std::shared_ptr<const TextRows>& text) {
            showText(text);
            if (!m_isWritten) {
                writeAgain();
            }
        });
}

void JsonPane::showText(std::shared_ptr<const TextRows> text) {
    if (text->length() == 0) {
        const QString message =
            tr("This message is too large to show as JSON (%1 bytes). Use Copy as JSON on a part of the tree.");
        text = std::make_shared<const TextRows>(
            message.arg(grouped(static_cast<std::int64_t>(m_document->message()->bytes->size()))));
    }
    const int top = rows().length() > 0 ? verticalScrollBar()->value() : m_topRow;
    setRows(std::move(text), top);
}

// Only a string is long enough for several rows.
QList<QTextLayout::FormatRange> JsonPane::formatsOf(int row) const {
    return jsonFormats(rows().row(row), Palette::of(palette()), rows().continuesLine(row));
}

}  // namespace brokerscope
