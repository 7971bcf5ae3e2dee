#pragma once

#include "core/value/node_ref.h"
#include "ui/hexview/hex_options.h"
#include "ui/inspector/copy_formats.h"
#include "ui/models/message/part_opening.h"
#include "ui/selection/selection_link.h"

#include <QWidget>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

class QMenu;

namespace brokerscope {

class BufferTabs;
class ExplanationPane;
class ExplanationStrip;
class FindBar;
class HexView;
class OpenDocument;
class SchemaRegistry;
class TitleBar;
class VisibleParts;

// The annotated bytes of one message and their explanation, joined to other views by a SelectionLink: it frames
// what they select, and selects the deepest field of a byte, opening what that lies in. Also used without a tree beside
// it, as the live bytes of a form. GUI thread.
class BytesPane : public QWidget {
    Q_OBJECT

public:
    // The registry and the link must outlive it.
    BytesPane(const SchemaRegistry& registry, SelectionLink& link, QWidget* parent = nullptr);

    // Scroll position and selection survive where the new message has such bytes. Null: nothing.
    void setDocument(std::shared_ptr<OpenDocument> document);
    const std::shared_ptr<OpenDocument>& document() const { return m_document; }
    // The whole of the buffer that is shown; null: nothing is shown.
    std::shared_ptr<const ValueTree> tree() const;
    BufferId buffer() const { return m_buffer; }
    void setTitle(const QString& title);  // "Request bytes"; the size is added
    // For the owner to lay out, and hidden until it is shown there. The pane keeps it up to date.
    ExplanationStrip& strip() const { return *m_strip; }
    void hideTitle();  // it still appears while it has an open find bar
    // In the title, whose texts give way while it is open. The owner may move it into a title of its own.
    void addFindBar(FindBar& bar);
    HexView& hexView() { return *m_hex; }
    // Bytes of the message's own buffer that are other than in what it is compared with, ascending; empty: it is not
    // compared, or they are the same.
    void setChanged(std::vector<ByteSpan> changed);
    const std::vector<ByteSpan>& changed() const { return m_changed; }
    // These open the parts on the route first, so they may take effect later. The route of bytes leads to their buffer.
    void selectField(const NodeRoute& route);
    void selectBytes(const NodeRoute& route, std::uint64_t offset, std::uint64_t length);
    // Marks bytes of the message as an encoding mistake, until another message is shown.
    void markFault(const ByteSpan& span);
    void selectFault();      // those bytes, with their innermost field
    bool isOpening() const;  // for a selection, or for the highlights of what is in view
    // Asks where to, and writes these bytes there: as they are shown, so that secrets are masked. saved() follows.
    void saveBytes(const ByteSpan& span);
    void saveBytesTo(const ByteSpan& span, const QString& path);
    // Of the chosen range, else of the chosen field; nothing happens without either.
    void saveChosen() { saveBytes(chosen()); }
    void showMenuOfChosen();
    void goToOrigin();  // of decompressed bytes: selects the field that they came from
    // The byte that bookmarks and commands are about: where the cursor is, or where the chosen field begins; nothing
    // where nothing is shown.
    std::optional<std::uint64_t> place() const;
    // As wide as a row of bytes with its text.
    QSize sizeHint() const override;
    int narrowWidth() const;  // of the shortest row

Q_SIGNALS:
    void pathHovered(const QString& text);                       // "topics[0].name · offset 43, 7 bytes"; empty: none
    void bufferShown();                                          // another one
    void optionsChosen(const brokerscope::HexOptions& options);  // in the menu; the owner sets them, here too
    void saved(const QString& sentence);                         // or why it could not be

private:
    void setUpHex();
    void showBuffer(BufferId buffer);
    void showBytesOf(BufferId buffer);
    void updateTitle();
    void setCaption(const QString& caption);
    void showLooks();
    NodeRef nodeAt(std::uint64_t offset) const;
    // Calls `step` now and whenever a part was opened, until it returns true or something else is selected.
    void repeatUntilOpen(std::function<bool()> step);
    bool selectInnermost(std::uint64_t offset);
    void frame(const NodeRef& node, ByteSpan span);
    void showCovered(const NodeRef& hovered);
    void showSelection(const LinkedSelection& selection, const QObject* origin);
    void showHover(const LinkedSelection& selection, const QObject* origin);
    void selectByte(std::uint64_t offset);
    void hoverByte(qint64 offset);
    ByteSpan chosen() const;  // empty: nothing is
    void showMenu(const QPoint& position);
    void showRange(quint64 offset, quint64 length);
    void addLayoutMenu(QMenu& menu);

    SelectionLink& m_link;
    Copying m_copying;
    std::shared_ptr<OpenDocument> m_document;
    BufferId m_buffer = BufferId::Main;
    std::vector<ByteSpan> m_changed;
    ByteSpan m_fault;
    LatestWork m_saving;
    NodeRef m_framed;  // whose bytes are framed; invalid: none
    std::function<bool()> m_pendingSelection;
    QString m_title;
    QString m_caption;
    bool m_hasTitle = true;
    bool m_isFinding = false;  // in its own title
    TitleBar* m_bar;
    BufferTabs* m_tabs;
    HexView* m_hex;
    VisibleParts* m_visible;
    ExplanationStrip* m_strip;
    ExplanationPane* m_explanation;
};

// "topics[0].name · offset 43, 7 bytes"; the name where the node has no path; empty for an invalid node. The paths of
// nodes in opened parts begin with that of the field that they lie in.
QString placeText(const OpenDocument& document, const NodeRef& node);

}  // namespace brokerscope
