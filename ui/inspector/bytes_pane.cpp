#include "ui/inspector/bytes_pane.h"

#include "ui/hexview/hex_view.h"
#include "ui/inspector/buffer_tabs.h"
#include "ui/inspector/explanation_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/hex_looks.h"
#include "ui/inspector/save_bytes.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/inspector/visible_parts.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_field_texts.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/title_bar.h"

#include <QFileDialog>
#include <QMenu>
#include <QShortcut>
#include <QSignalBlocker>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

QString prefixPlaceText(const OpenDocument& document, const NodeRef& owner, const StructurePrefix& prefix) {
    return BytesPane::tr("%1 · byte %2, %3")
        .arg(QString::fromStdString(document.fullPath(owner) + '.' + prefix.name), QString::number(prefix.span.offset),
             countText(prefix.span.length, BytesPane::tr("byte"), BytesPane::tr("bytes")));
}

}  // namespace

QString placeText(const OpenDocument& document, const NodeRef& node) {
    if (!node.isValid()) {
        return {};
    }
    const ByteSpan span = node.span();
    const std::string path = document.fullPath(node);
    const QString name = QString::fromStdString(path.empty() || node.kind() == NodeKind::Tags ? node.name() : path);
    return BytesPane::tr("%1 · byte %2, %3")
        .arg(name)
        .arg(span.offset)
        .arg(countText(span.length, BytesPane::tr("byte"), BytesPane::tr("bytes")));
}

BytesPane::BytesPane(const SchemaRegistry& registry, SelectionLink& link, QWidget* parent)
    : QWidget(parent)
    , m_link(link)
    , m_copying(this)
    , m_title(tr("Message"))
    , m_bar(new TitleBar({}, TitleBar::Height::Header))
    , m_tabs(new BufferTabs)
    , m_hex(new HexView)
    , m_visible(new VisibleParts(*m_hex))
    , m_strip(new ExplanationStrip(registry, this))
    , m_explanation(&m_strip->explanation()) {
    m_strip->hide();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_tabs);
    layout->addWidget(m_hex, 1);
    m_bar->addAfter(new MaximizeButton(*this));
    setUpHex();
    connect(m_tabs, &BufferTabs::bufferChosen, this, &BytesPane::showBuffer);
    connect(m_tabs, &BufferTabs::originWanted, this, &BytesPane::goToOrigin);
    connect(&m_link, &SelectionLink::selectionChanged, this, &BytesPane::showSelection);
    connect(&m_link, &SelectionLink::hoverChanged, this, &BytesPane::showHover);
    setDocument(nullptr);
}

void BytesPane::hideTitle() {
    m_hasTitle = false;
    m_bar->hide();
}

void BytesPane::addFindBar(FindBar& bar) {
    m_bar->addAfterHeading(&bar);
    auto* noteRow = new QHBoxLayout;
    noteRow->setContentsMargins(Metrics::Margin, 0, Metrics::Margin, 0);
    noteRow->addWidget(&bar.note());
    bar.note().setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);  // it must not widen the pane
    auto* rows = static_cast<QVBoxLayout*>(layout());
    rows->insertLayout(rows->indexOf(m_bar) + 1, noteRow);
    const auto follow = [this, &bar] {
        m_isFinding = bar.isOpen() && m_bar->isAncestorOf(&bar);
        m_bar->setVisible(m_hasTitle || m_isFinding);
        updateTitle();
    };
    connect(&bar, &FindBar::opened, this, follow);
    connect(&bar, &FindBar::closed, this, follow);
}

void BytesPane::setUpHex() {
    m_hex->setFrameShape(QFrame::NoFrame);
    m_hex->setContextMenuPolicy(Qt::CustomContextMenu);
    m_hex->setFieldNames([this](std::uint64_t offset) {
        const NodeRef node = m_document != nullptr ? m_visible->document()->nodeAt(m_buffer, offset) : NodeRef();
        return node.isValid() ? QString::fromStdString(node.name()) : QString();
    });
    connect(m_visible, &VisibleParts::changed, this, &BytesPane::showLooks);
    connect(m_visible, &VisibleParts::decompressionRequested, this, [this](NodeRoute route) {
        route.push_back({0, 0});  // the first record
        selectField(route);
    });
    connect(m_hex, &HexView::byteSelected, this, &BytesPane::selectByte);
    connect(m_hex, &HexView::byteHovered, this, &BytesPane::hoverByte);
    connect(m_hex, &HexView::rangeSelected, this, &BytesPane::showRange);
    connect(m_hex, &QWidget::customContextMenuRequested, this, &BytesPane::showMenu);
    const auto copy = [this] {
        if (const ByteSpan copied = chosen(); copied.length > 0) {
            m_copying.copyBytes(*m_document, copied, CopyFormat::Hex);
        }
    };
    new QShortcut(QKeySequence::Copy, m_hex, this, copy, Qt::WidgetShortcut);
}

void BytesPane::setDocument(std::shared_ptr<OpenDocument> document) {
    if (m_document != nullptr) {
        disconnect(m_document.get(), nullptr, this, nullptr);
        hoverByte(-1);
    }
    m_pendingSelection = nullptr;
    m_fault = {};
    m_document = std::move(document);
    if (m_document != nullptr) {
        connect(m_document.get(), &OpenDocument::opened, this, [this] {
            m_tabs->setDocument(m_document, m_buffer);
            m_visible->refresh();
            showLooks();
            if (m_pendingSelection) {
                repeatUntilOpen(m_pendingSelection);
            }
        });
        connect(m_document.get(), &OpenDocument::secretsShown, this, [this] {
            m_visible->setDocument(m_document, m_buffer);
            showLooks();
            m_explanation->showAgain();
        });
    }
    showBytesOf(BufferId::Main);
    showSelection(m_link.selection(), nullptr);
}

std::shared_ptr<const ValueTree> BytesPane::tree() const {
    const DocumentPart* whole = m_document != nullptr ? m_document->wholeOf(m_buffer) : nullptr;
    return whole != nullptr ? whole->tree : nullptr;
}

void BytesPane::showBuffer(BufferId buffer) {
    m_pendingSelection = nullptr;
    m_explanation->clearExplanation();
    showBytesOf(buffer);
}

// The explanation is left to the caller, who may have a new one: laying it out takes longer than all of this.
void BytesPane::showBytesOf(BufferId buffer) {
    m_buffer = buffer;
    m_framed = {};
    showCovered({});
    const std::shared_ptr<const ValueTree> whole = tree();
    m_hex->setBytes(whole != nullptr ? whole->bytes : nullptr);
    m_hex->setFramed({});
    m_hex->setFaulty(buffer == BufferId::Main ? m_fault : ByteSpan());
    m_visible->setDocument(m_document, m_buffer);
    showLooks();
    m_tabs->setDocument(m_document, m_buffer);
    setCaption({});
    Q_EMIT bufferShown();
}

void BytesPane::updateTitle() {
    const QString heading = m_buffer == BufferId::Main ? m_title : tr("Decompressed");
    const std::shared_ptr<const ValueTree> whole = tree();
    const QString size = whole == nullptr ? QString() : countText(whole->bytes->size(), tr("byte"), tr("bytes"));
    m_bar->setHeading(m_isFinding ? QString() : heading);
    m_bar->setStatus(m_isFinding ? QString() : size);
    m_bar->setFacts(m_isFinding ? QString() : m_caption);
}

void BytesPane::setCaption(const QString& caption) {
    m_caption = caption;
    updateTitle();
}

void BytesPane::showLooks() {
    m_hex->setHighlightSource([this](std::uint64_t from, std::uint64_t to) {
        static const std::vector<ByteSpan> kNone;
        return m_document != nullptr ? hexLooks(*m_visible->document(), m_buffer, from, to,
                                                m_buffer == BufferId::Main ? m_changed : kNone)
                                     : HexHighlights();
    });
}

void BytesPane::setChanged(std::vector<ByteSpan> changed) {
    m_changed = std::move(changed);
    showLooks();
}

void BytesPane::showRange(quint64 offset, quint64 length) {
    if (m_document == nullptr || length < 2) {
        return;
    }
    m_explanation->explainRange(m_document, {m_buffer, offset, length});
    const quint64 last = offset + length - 1;
    setCaption(tr("%1 to %2 (0x%3 to 0x%4), %5")
                   .arg(offset)
                   .arg(last)
                   .arg(offset, 0, 16)
                   .arg(last, 0, 16)
                   .arg(countText(length, tr("byte"), tr("bytes"))));
}

std::optional<std::uint64_t> BytesPane::place() const {
    if (m_document == nullptr || m_hex->selection().isEmpty()) {
        return std::nullopt;
    }
    const bool isFramed = m_framed.isValid() && m_hex->framed().length > 0;
    return isFramed && !m_hex->hasFocus() ? m_hex->framed().offset : m_hex->selection().cursor();
}

void BytesPane::saveBytes(const ByteSpan& span) {
    if (m_document == nullptr || span.length == 0) {
        return;
    }
    const QString path = QFileDialog::getSaveFileName(this, tr("Save bytes"), QStringLiteral("bytes.bin"));
    if (!path.isEmpty()) {
        saveBytesTo(span, path);
    }
}

void BytesPane::saveBytesTo(const ByteSpan& span, const QString& path) {
    const bool isMasked = !hiddenBytes(*m_document, span.buffer, span.offset, span.end()).empty();
    m_saving.start(
        this, [bytes = shownBytes(*m_document, span), path](const CancelToken&) { return saveToFile(bytes, path); },
        [this, isMasked](const QString& sentence) {
            Q_EMIT saved(isMasked ? tr("%1 Secrets are masked.").arg(sentence) : sentence);
        });
}

void BytesPane::addLayoutMenu(QMenu& menu) {
    const auto add = [this](QMenu& to, const QString& name, const HexOptions& options) {
        QAction* action = to.addAction(name, this, [this, options] { Q_EMIT optionsChosen(options); });
        action->setCheckable(true);
        action->setChecked(m_hex->options() == options);
    };
    const HexOptions now = m_hex->options();
    QMenu* columns = menu.addMenu(tr("Bytes per row"));
    for (const int count : kHexRowLengths) {
        add(*columns, QString::number(count), {count, now.offsets});
    }
    add(*columns, tr("Fit to width"), {0, now.offsets});
    QMenu* offsets = menu.addMenu(tr("Offsets"));
    add(*offsets, tr("Hexadecimal"), {now.columns, HexOffsets::Hex});
    add(*offsets, tr("Decimal"), {now.columns, HexOffsets::Decimal});
}

void BytesPane::goToOrigin() {
    const DocumentPart* whole = m_document != nullptr ? m_document->wholeOf(m_buffer) : nullptr;
    if (whole != nullptr && whole->owner.isValid()) {
        m_link.select(m_document->linkedTo(whole->owner), nullptr);
    }
}

NodeRef BytesPane::nodeAt(std::uint64_t offset) const {
    return m_document != nullptr ? m_document->nodeAt(m_buffer, offset) : NodeRef();
}

void BytesPane::frame(const NodeRef& node, ByteSpan span) {
    m_hex->setFramed(span);
    m_framed = node;
    showCovered({});
    const StructurePrefix* prefix = prefixAt(*m_document, node, span.offset);
    if (prefix != nullptr && prefix->span.length == span.length) {
        m_explanation->explainPrefix(m_document, node, *prefix);
        setCaption(prefixPlaceText(*m_document, node, *prefix));
    } else {
        m_explanation->explainField(m_document, node);
        setCaption(placeText(*m_document, node));
    }
}

// What the field under the mouse covers, else the chosen one. Both lie in the buffer that is shown.
void BytesPane::showCovered(const NodeRef& hovered) {
    const auto covered = coveredBytes(hovered);
    m_hex->setCovered(covered ? *covered : coveredBytes(m_framed).value_or(ByteSpan{}));
}

QSize BytesPane::sizeHint() const {
    return {m_hex->sizeHint().width(), QWidget::sizeHint().height()};
}

int BytesPane::narrowWidth() const {
    return m_hex->narrowWidth();
}

void BytesPane::setTitle(const QString& title) {
    m_title = title;
    updateTitle();
}

void BytesPane::repeatUntilOpen(std::function<bool()> step) {
    m_pendingSelection = nullptr;
    if (m_document != nullptr && !step()) {
        m_pendingSelection = std::move(step);
    }
}

bool BytesPane::isOpening() const {
    return m_pendingSelection != nullptr || m_visible->isOpening();
}

void BytesPane::selectField(const NodeRoute& route) {
    repeatUntilOpen([this, route] {
        const auto node = followRoute(*m_document, route);
        if (node) {
            const LinkedSelection selection = m_document->linkedTo(*node);
            showSelection(selection, nullptr);
            m_link.select(selection, this);
        }
        return node.has_value();
    });
}

void BytesPane::selectBytes(const NodeRoute& route, std::uint64_t offset, std::uint64_t length) {
    repeatUntilOpen([this, route, offset, length] {
        const auto root = followRoute(*m_document, route);
        if (!root) {
            return false;
        }
        if (const BufferId buffer = m_document->partOf(*root)->buffer; buffer != m_buffer) {
            showBytesOf(buffer);
        }
        {
            const QSignalBlocker blocker(m_hex);  // it would report the last byte
            m_hex->selectRange(offset, length);
        }
        return selectInnermost(offset);
    });
}

void BytesPane::markFault(const ByteSpan& span) {
    m_fault = span;
    m_hex->setFaulty(m_buffer == BufferId::Main ? m_fault : ByteSpan());
}

void BytesPane::selectFault() {
    repeatUntilOpen([this, span = m_fault] {
        const NodeRef node = m_document->nodeAt(BufferId::Main, span.offset);
        if (node.isValid() && node.kind() == NodeKind::Records && m_document->mayOpen(node) &&
            !m_document->wasOpened(node) && contentSpan(node).contains(span.offset)) {
            m_document->open(node);
            return false;
        }
        // The same bytes may be selected already, from before their field was opened.
        m_link.clear(this);
        m_link.select({span, std::nullopt}, this);
        showSelection(m_link.selection(), nullptr);
        return true;
    });
}

void BytesPane::selectByte(std::uint64_t offset) {
    repeatUntilOpen([this, offset] {
        const bool isDone = selectInnermost(offset);
        showRange(m_hex->selection().first(), m_hex->selection().length());  // of a drag
        return isDone;
    });
}

// False: a part is being opened, which may have a field further in.
bool BytesPane::selectInnermost(std::uint64_t offset) {
    const NodeRef node = nodeAt(offset);
    if (!node.isValid()) {
        return true;
    }
    const bool opens = m_document->mayOpen(node) && !m_document->wasOpened(node) &&
                       contentSpan(node).contains(offset) && codecOf(*m_document, node).empty();
    if (opens) {
        m_document->open(node);
    }
    // Records open at once, while a payload may wait for its schema.
    if (!opens || node.kind() != NodeKind::Records) {
        LinkedSelection selection = m_document->linkedTo(node);
        ByteSpan span = node.span();
        if (const StructurePrefix* prefix = prefixAt(*m_document, node, offset)) {
            span = {.buffer = m_buffer, .offset = prefix->span.offset, .length = prefix->span.length};
            selection = {.span = span, .node = std::nullopt};
        }
        frame(node, span);
        m_link.select(selection, this);
    }
    return !opens;
}

void BytesPane::hoverByte(qint64 offset) {
    const OpenDocument* visible = offset >= 0 ? m_visible->document() : nullptr;
    const auto byte = static_cast<std::uint64_t>(offset);
    const NodeRef node = visible != nullptr ? visible->nodeAt(m_buffer, byte) : NodeRef();
    const StructurePrefix* prefix = node.isValid() ? prefixAt(*visible, node, byte) : nullptr;
    if (prefix != nullptr) {
        m_hex->setHovered(prefix->span);
        showCovered({});
        m_link.hover({.span = {m_buffer, prefix->span.offset, prefix->span.length}, .node = std::nullopt}, this);
        Q_EMIT pathHovered(prefixPlaceText(*visible, node, *prefix));
        return;
    }
    m_hex->setHovered(node.isValid() ? node.span() : ByteSpan{});
    showCovered(node);
    // The other views know only the parts of the document itself.
    m_link.hover(node.isValid() ? m_document->linkedTo(nodeAt(byte)) : LinkedSelection{}, this);
    Q_EMIT pathHovered(node.isValid() ? placeText(*visible, node) : QString());
}

void BytesPane::showSelection(const LinkedSelection& selection, const QObject* origin) {
    if (origin == this) {
        return;
    }
    m_pendingSelection = nullptr;
    const NodeRef node = m_document != nullptr ? m_document->nodeOf(selection) : NodeRef();
    if (!node.isValid()) {
        m_framed = {};
        m_hex->setFramed({});
        showCovered({});
        setCaption({});
        m_explanation->clearExplanation();
        return;
    }
    // A buffer that somebody looks at stays until a field of another one is chosen.
    const BufferId buffer = m_document->partOf(node)->buffer;
    if (buffer != m_buffer) {
        showBytesOf(buffer);
    }
    frame(node, selection.node ? node.span() : selection.span);
}

void BytesPane::showHover(const LinkedSelection& selection, const QObject* origin) {
    if (origin == this) {
        return;
    }
    const NodeRef node = m_document != nullptr ? m_document->nodeOf(selection) : NodeRef();
    const bool isHere = node.isValid() && m_document->partOf(node)->buffer == m_buffer;
    m_hex->setHovered(isHere ? node.span() : ByteSpan{});
    showCovered(isHere ? node : NodeRef());
    Q_EMIT pathHovered(node.isValid() ? placeText(*m_document, node) : QString());
}

// One byte stands for the field that is framed around it.
ByteSpan BytesPane::chosen() const {
    const HexSelection& selected = m_hex->selection();
    const ByteSpan framed = m_hex->framed();
    if (tree() == nullptr || selected.isEmpty()) {
        return {};
    }
    return selected.length() > 1 || framed.length == 0 ? ByteSpan{m_buffer, selected.first(), selected.length()}
                                                       : ByteSpan{m_buffer, framed.offset, framed.length};
}

void BytesPane::showMenuOfChosen() {
    m_hex->ensureVisible(chosen().offset);
    showMenu(m_hex->byteRect(chosen().offset).bottomLeft());
}

void BytesPane::showMenu(const QPoint& position) {
    const ByteSpan copied = chosen();
    if (copied.length == 0) {
        return;
    }
    const bool isMasked = !hiddenBytes(*m_document, m_buffer, copied.offset, copied.end()).empty();
    QMenu menu(this);
    const bool isField = m_framed.isValid() && Document::span(*m_document->partOf(m_framed), m_framed) == copied;
    QList<CopyFormat> formats = byteCopyFormats();
    if (isField) {
        formats = nodeCopyFormats(holdsHidden(*m_document, NodeRef::root(m_document->message())));
        formats.removeOne(CopyFormat::Value);
    }
    const auto copy = [this, document = m_document, field = isField ? m_framed : NodeRef(), copied](CopyFormat format) {
        field.isValid() ? m_copying.copyNode(*document, field, {}, format)
                        : m_copying.copyBytes(*document, copied, format);
    };
    QMenu& copies = addCopyMenu(menu, formats, isMasked, copy);
    copies.addSeparator();
    m_copying.addFrameMenus(copies, m_document);
    copies.addAction(tr("File…"), this, [this, copied] { saveBytes(copied); });
    menu.addSeparator();
    addLayoutMenu(menu);
    menu.addSeparator();
    menu.addActions(actions());
    menu.exec(m_hex->viewport()->mapToGlobal(position));
}

}  // namespace brokerscope
