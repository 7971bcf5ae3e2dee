#include "ui/inspector/visible_parts.h"

#include "core/payloads/payload_decoder.h"
#include "ui/hexview/hex_view.h"
#include "ui/models/message/open_document.h"
#include "ui/style/metrics.h"

#include <QEvent>
#include <QPushButton>
#include <QScrollBar>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kScrollRestMs = 60;

}  // namespace

VisibleParts::VisibleParts(HexView& hex) : QObject(&hex), m_hex(hex) {
    m_rest.setSingleShot(true);
    connect(&m_rest, &QTimer::timeout, this, &VisibleParts::open);
    connect(hex.verticalScrollBar(), &QScrollBar::valueChanged, this, &VisibleParts::waitForRest);
    connect(hex.verticalScrollBar(), &QScrollBar::rangeChanged, this, &VisibleParts::waitForRest);
    hex.viewport()->installEventFilter(this);
}

void VisibleParts::setDocument(std::shared_ptr<OpenDocument> document, BufferId buffer) {
    m_document = std::move(document);
    m_buffer = buffer;
    m_scratch.reset();
    removeButtons();
    refresh();
}

void VisibleParts::refresh() {
    m_work.cancel();
    m_rest.start(0);
}

bool VisibleParts::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() == QEvent::Show || event->type() == QEvent::Resize) {
        waitForRest();
    }
    return false;
}

void VisibleParts::waitForRest() {
    removeButtons();
    m_work.cancel();
    m_rest.start(kScrollRestMs);
}

void VisibleParts::open() {
    if (m_document == nullptr || !m_hex.isVisible()) {
        return;
    }
    // A page more on both sides, so that small steps stay highlighted.
    const ByteSpan visible = m_hex.visibleBytes();
    const std::uint64_t from = visible.offset - std::min(visible.offset, visible.length);
    const std::uint64_t to = visible.end() + visible.length;
    const auto scratch = m_document->scratchCopy(withoutLookups());
    m_work.start(
        this,
        [scratch, buffer = m_buffer, from, to](const CancelToken& cancel) {
            return cancel.isCancelled() ? std::vector<NodeRef>() : openInPlace(*scratch, buffer, from, to);
        },
        [this, scratch](const std::vector<NodeRef>& compressed) {
            m_scratch = scratch;
            removeButtons();
            addButtons(compressed);
            Q_EMIT changed();
        });
}

void VisibleParts::removeButtons() {
    for (QWidget* button : std::exchange(m_buttons, {})) {
        button->hide();
        button->deleteLater();  // its click may be the cause
    }
}

// A button covers the right end of the first whole row of its bytes, where the text of compressed bytes says nothing.
void VisibleParts::addButtons(const std::vector<NodeRef>& compressed) {
    const ByteSpan visible = m_hex.visibleBytes();
    const auto columns = static_cast<std::uint64_t>(m_hex.columns());
    for (const NodeRef& node : compressed) {
        const ByteSpan content = contentSpan(node);
        const std::uint64_t from = std::max(content.offset, visible.offset);
        const std::uint64_t to = std::min(content.end(), visible.end());
        if (from >= to) {
            continue;
        }
        const std::uint64_t first = std::min(from + columns - 1, to - 1);
        const QString codec = QString::fromStdString(std::string(codecOf(*m_scratch, node)));
        auto* button = new QPushButton(tr("Decompress %1").arg(codec), m_hex.viewport());
        const DocumentPart* tried = m_scratch->openedAt(node);
        if (m_scratch->wasOpened(node) && (tried == nullptr || tried->tree == nullptr || tried->tree->bytes->empty())) {
            button->setText(tr("Cut off or damaged"));
        }
        button->setFont(m_hex.parentWidget()->font());
        button->setToolTip(tr("These bytes are compressed. Show what they contain."));
        button->setFocusPolicy(Qt::NoFocus);
        button->setCursor(Qt::ArrowCursor);
        connect(button, &QPushButton::clicked, this,
                [this, route = routeTo(*m_scratch, node)] { Q_EMIT decompressionRequested(route); });
        const QRect cell = m_hex.byteRect(first);
        const int width = button->sizeHint().width();
        button->setGeometry(m_hex.viewport()->width() - width - (Metrics::Spacing / 2), cell.top(), width,
                            cell.height());
        button->show();
        m_buttons.push_back(button);
    }
}

}  // namespace brokerscope
