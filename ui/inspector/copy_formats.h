#pragma once

#include "core/value/node_ref.h"
#include "ui/models/base/pool_work.h"

#include <QString>
#include <QStringList>

#include <functional>

class QMenu;

namespace brokerscope {

class OpenDocument;
class ReadingContext;
struct Exchange;

// Texts that a field or a run of bytes is copied as.
enum class CopyFormat {
    Value,
    Path,
    Json,
    KafkaJson,
    Hex,
    HexDump,
    Base64,
    Go,  // the languages are in the order of SourceLanguage
    Java,
    Python,
    Rust,
    C,
    TestVector
};

// What a node can be copied as, in the order of a menu; bytes alone have neither value, path nor JSON. A test vector is
// of the whole message, and only offered where nothing in it is hidden.
QList<CopyFormat> nodeCopyFormats(bool isMasked = false);
QList<CopyFormat> byteCopyFormats();
// Adds these formats to a submenu "Copy as", and returns it. Value is an item "Copy" before it.
QMenu& addCopyMenu(QMenu& menu, const QList<CopyFormat>& formats, bool isMasked,
                   const std::function<void(CopyFormat)>& copy);
QString copyFormatName(CopyFormat format);  // "Hex dump", translated

// JSON has what Kafka's leaves out, unknown tags and overrides; Kafka's own has not. What a document hides is "***" in
// values and JSON, and "*" in the place of each byte. `value` is the node's own text.
QString copiedNode(const OpenDocument& document, const NodeRef& node, const QString& value, CopyFormat format);
// An empty text for a format that bytes alone do not have.
QString copiedBytes(const OpenDocument& document, ByteSpan span, CopyFormat format);

// Puts such texts on the clipboard, with copyText(). GUI thread.
class Copying {
public:
    explicit Copying(QObject* owner) : m_owner(owner) {}

    void copyNode(const OpenDocument& document, const NodeRef& node, const QString& value, CopyFormat format);
    void copyBytes(const OpenDocument& document, ByteSpan span, CopyFormat format);
    // As Markdown for a bug report, always with its secrets masked.
    void copyReport(const ReadingContext& context, std::shared_ptr<const Exchange> exchange);
    // Adds the submenus "Whole frame" and "Body" with the formats of bytes, if the document's message is a frame. This
    // object must outlive the menu's use.
    void addFrameMenus(QMenu& menu, const std::shared_ptr<const OpenDocument>& document);
    void addBodyMenu(QMenu& menu, const std::shared_ptr<const OpenDocument>& document);

private:
    void addSpanMenu(QMenu& menu, const QString& title, const std::shared_ptr<const OpenDocument>& document,
                     ByteSpan span);

    QObject* m_owner;
};

}  // namespace brokerscope
