#include "ui/inspector/compared_bytes.h"

#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include "ui/widgets/title_bar.h"

#include <QMenu>
#include <QShortcut>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope {

ComparedBytes::ComparedBytes(QWidget* parent)
    : QWidget(parent), m_bar(new TitleBar({}, TitleBar::Height::Header)), m_hex(new HexView), m_copying(this) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_hex, 1);
    m_hex->setFrameShape(QFrame::NoFrame);
    m_hex->setContextMenuPolicy(Qt::CustomContextMenu);
    m_hex->setFieldNames([this](std::uint64_t offset) {
        const NodeRef node = m_document != nullptr ? m_document->nodeAt(m_buffer, offset) : NodeRef();
        return node.isValid() ? QString::fromStdString(node.name()) : QString();
    });
    connect(m_hex, &HexView::byteSelected, this, [this](quint64 offset) { Q_EMIT byteSelected(m_buffer, offset); });
    connect(m_hex, &HexView::byteHovered, this, [this](qint64 offset) {
        const bool isOnByte = m_document != nullptr && offset >= 0;
        const NodeRef node = isOnByte ? m_document->nodeAt(m_buffer, static_cast<std::uint64_t>(offset)) : NodeRef();
        m_hex->setHovered(node.isValid() ? node.span() : ByteSpan());
        Q_EMIT pathHovered(node.isValid() ? placeText(*m_document, node) : QString());
    });
    connect(m_hex, &QWidget::customContextMenuRequested, this, &ComparedBytes::showMenu);
    const auto copy = [this] {
        if (const ByteSpan span = spanToCopy(); span.length > 0) {
            m_copying.copyBytes(*m_document, span, CopyFormat::Hex);
        }
    };
    new QShortcut(QKeySequence::Copy, m_hex, this, copy, Qt::WidgetShortcut);
}

void ComparedBytes::setTitle(const QString& title) {
    m_bar->setHeading(title);
    m_hex->setAccessibleName(tr("Bytes of %1").arg(title));
}

void ComparedBytes::setDocument(std::shared_ptr<OpenDocument> document, std::vector<ByteSpan> different) {
    m_document = std::move(document);
    m_different = std::move(different);
    m_marked = {};
    showBuffer(BufferId::Main);
}

void ComparedBytes::mark(const ByteSpan& span) {
    m_marked = span;
    showBuffer(span.length > 0 ? span.buffer : BufferId::Main);
    scrollToMark();
}

void ComparedBytes::showBuffer(BufferId buffer) {
    m_buffer = buffer;
    const DocumentPart* whole = m_document != nullptr ? m_document->wholeOf(buffer) : nullptr;
    if (const HexView::Bytes bytes = whole != nullptr ? whole->tree->bytes : nullptr; bytes != m_hex->bytes()) {
        m_hex->setBytes(bytes);
    }
    m_hex->setHighlightSource([this](std::uint64_t from, std::uint64_t to) { return looks(from, to); });
    const QString size = whole != nullptr ? countText(whole->tree->bytes->size(), tr("byte"), tr("bytes")) : QString();
    m_bar->setFacts(buffer == BufferId::Main ? size : tr("decompressed records, %1").arg(size));
}

// With a row before and after it, where there is room.
void ComparedBytes::scrollToMark() {
    if (m_marked.length == 0 || m_hex->bytes() == nullptr) {
        return;
    }
    const auto row = static_cast<std::uint64_t>(m_hex->columns());
    m_hex->ensureVisible(std::min<std::uint64_t>(m_marked.end() + row, m_hex->bytes()->size()) - 1);
    m_hex->ensureVisible(m_marked.offset - std::min(m_marked.offset, row));
    m_hex->ensureVisible(m_marked.offset);
}

void ComparedBytes::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    scrollToMark();
}

HexHighlights ComparedBytes::looks(std::uint64_t from, std::uint64_t to) const {
    if (m_document == nullptr) {
        return {};
    }
    std::vector<HexHighlight> runs{{.offset = from, .size = to - from, .kind = HexKind::Dimmed}};
    const auto addPlain = [&](const ByteSpan& span) {
        const std::uint64_t first = std::max(span.offset, from);
        const std::uint64_t end = std::min(span.end(), to);
        if (span.buffer == m_buffer && first < end) {
            runs.push_back({.offset = first, .size = end - first, .kind = HexKind::Plain});
        }
    };
    std::ranges::for_each(m_different, addPlain);
    addPlain(m_marked);
    return HexHighlights(std::move(runs),
                         {{.offset = m_marked.offset, .size = m_marked.length, .severity = HexMark::Severity::Changed}},
                         hiddenBytes(*m_document, m_buffer, from, to));
}

ByteSpan ComparedBytes::spanToCopy() const {
    const HexSelection& selected = m_hex->selection();
    if (m_document == nullptr || selected.isEmpty() || (selected.length() == 1 && m_marked.length > 0)) {
        return m_marked;
    }
    return {.buffer = m_buffer, .offset = selected.first(), .length = selected.length()};
}

void ComparedBytes::showMenu(const QPoint& position) {
    const ByteSpan span = spanToCopy();
    if (span.length == 0) {
        return;
    }
    QMenu menu(this);
    addCopyMenu(
        menu, byteCopyFormats(), !hiddenBytes(*m_document, m_buffer, span.offset, span.end()).empty(),
        [this, document = m_document, span](CopyFormat format) { m_copying.copyBytes(*document, span, format); });
    menu.exec(m_hex->viewport()->mapToGlobal(position));
}

}  // namespace brokerscope
