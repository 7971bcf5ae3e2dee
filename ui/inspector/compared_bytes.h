#pragma once

#include "core/base/bytes.h"
#include "ui/hexview/hex_highlights.h"
#include "ui/inspector/copy_formats.h"

#include <QWidget>

#include <memory>
#include <vector>

namespace brokerscope {

class HexView;
class OpenDocument;
class TitleBar;

// The bytes of one side of a comparison. Those that differ have the colour of text, all others are dimmed, and one
// difference is marked. Secrets that the document hides are masked. GUI thread.
class ComparedBytes : public QWidget {
    Q_OBJECT

public:
    explicit ComparedBytes(QWidget* parent = nullptr);

    void setTitle(const QString& title);
    // Null: nothing. `different` may lie in any of the document's buffers.
    void setDocument(std::shared_ptr<OpenDocument> document, std::vector<ByteSpan> different);
    // Shows its buffer and scrolls to it. Empty: nothing is marked.
    void mark(const ByteSpan& span);
    ByteSpan marked() const { return m_marked; }
    HexView& hexView() const { return *m_hex; }

Q_SIGNALS:
    void byteSelected(brokerscope::BufferId buffer, quint64 offset);
    void pathHovered(const QString& text);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showBuffer(BufferId buffer);
    void scrollToMark();
    HexHighlights looks(std::uint64_t from, std::uint64_t to) const;
    ByteSpan spanToCopy() const;
    void showMenu(const QPoint& position);

    TitleBar* m_bar;
    HexView* m_hex;
    Copying m_copying;
    std::shared_ptr<OpenDocument> m_document;
    std::vector<ByteSpan> m_different;
    BufferId m_buffer = BufferId::Main;
    ByteSpan m_marked;
};

}  // namespace brokerscope
