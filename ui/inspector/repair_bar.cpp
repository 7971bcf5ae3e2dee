#include "ui/inspector/repair_bar.h"

#include "core/capture/identify/exchange_cause.h"
#include "core/capture/identify/hints.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"
#include "ui/style/metrics.h"

#include <QLayout>
#include <QPushButton>

namespace brokerscope {
namespace {

constexpr int kHintMargin = 2;  // pixels

// The hints, or else the fault itself in their place.
EncodingRepairs hintsOrFault(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& message,
                             const NodeRef& request, const Limits& limits) {
    EncodingRepairs hints =
        findHints({registry}, message, responseLayoutFor(registry, request.isValid() ? &request.tree() : nullptr));
    if (!hints.empty() && hints.front().kind != kSearchLimitHint) {
        return hints;
    }
    const auto fault = firstFault(message, limits);
    if (!fault || !blamesEncoder(*fault)) {
        return hints;
    }
    const std::string limit = hints.empty() ? "" : "; " + hints.front().message;
    return {{.span = fault->span, .path = fault->path, .message = faultText(*fault, *message) + limit}};
}

// A field's name keeps its spelling.
QString hintSentence(const EncodingRepair& hint) {
    const std::string_view text = withoutStrength(hint);
    QString sentence = QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
    if (!sentence.isEmpty() && !sentence.section(u' ', 0, 0).endsWith(u':')) {
        sentence.front() = sentence.front().toUpper();
    }
    return sentence + u'.';
}

}  // namespace

RepairBar::RepairBar(const SchemaRegistry& registry, Inspector& inspector)
    : MessageBar(&inspector), m_registry(registry), m_inspector(inspector) {
    hideCloseButton();
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);                     // a hint wraps, and widens no pane
    layout()->setContentsMargins(Metrics::Margin, kHintMargin, 0, kHintMargin);  // the fields need the room
    const auto noteSelection = [this] { m_hasUserSelected = true; };
    connect(&inspector.navigator().bytes().hexView(), &HexView::byteSelected, this, noteSelection);
    connect(&inspector.fieldTree(), &QAbstractItemView::pressed, this, noteSelection);
}

void RepairBar::followDocument() {
    const std::shared_ptr<OpenDocument>& document = m_inspector.document();
    if (document != nullptr && document == m_repaired) {
        return;
    }
    if (document == m_original && !m_repairs.empty()) {
        showHint();
        return;
    }
    m_search.cancel();
    m_original = document;
    m_repaired = nullptr;
    m_repairs.clear();
    m_current = 0;
    m_hasUserSelected = false;
    clear();
    if (document == nullptr || (!document->message()->hasErrors() && !mayHoldRecords(*document->message()))) {
        return;
    }
    const auto search = [&registry = m_registry, message = document->message(), limits = document->context().limits,
                         request = document->context().nested.request](const CancelToken& cancel) {
        return cancel.isCancelled() ? EncodingRepairs() : hintsOrFault(registry, message, request, limits);
    };
    m_search.start(this, search, [this](const EncodingRepairs& repairs) {
        m_repairs = repairs;
        if (!m_repairs.empty()) {
            showHint(!m_hasUserSelected);
        }
    });
}

bool RepairBar::hasFault() const {
    return !m_repairs.empty() && m_inspector.document() == m_original &&
           m_repairs.at(m_current).kind != kSearchLimitHint && !m_original->message()->bytes->empty();
}

void RepairBar::selectFault() {
    if (hasFault()) {
        m_inspector.navigator().bytes().selectFault();
    }
}

void RepairBar::markFault() {
    constexpr std::uint64_t kMaxMarkedBytes = 16;
    if (!hasFault()) {
        return;
    }
    // Where bytes are missing, the one that stands in their place is marked, or else the last.
    const ByteSpan& span = m_repairs.at(m_current).span;
    const std::uint64_t size = m_original->message()->bytes->size();
    const std::uint64_t offset = std::min(span.offset, size - 1);
    const std::uint64_t length = std::clamp<std::uint64_t>(span.length, 1, std::min(kMaxMarkedBytes, size - offset));
    m_inspector.navigator().bytes().markFault({BufferId::Main, offset, length});
}

QPushButton* RepairBar::addFlatAction(const QString& text) {
    QPushButton* button = addAction(text);
    button->setFlat(true);
    button->show();
    return button;
}

void RepairBar::showHint(bool selects) {
    const EncodingRepair& repair = m_repairs.at(m_current);
    const QString sentence = hintSentence(repair);
    showMessage(repair.kind == kSearchLimitHint || repair.kind == kCutHint ? StatusKind::Warning : StatusKind::Error,
                m_repairs.size() > 1
                    ? tr("Possible cause %1 of %2 · %3").arg(m_current + 1).arg(m_repairs.size()).arg(sentence)
                    : sentence);
    if (m_repairs.size() > 1) {
        connect(addFlatAction(tr("Next hint")), &QPushButton::clicked, this, [this] {
            m_current = (m_current + 1) % m_repairs.size();
            showHint();
        });
    }
    // A repair moves the bytes that are hidden by their position.
    if (repair.repaired != nullptr && m_original->alsoHidden().empty()) {
        connect(addFlatAction(repair.changesBytes ? tr("Show repaired") : tr("Show this reading")),
                &QPushButton::clicked, this, &RepairBar::showRepaired);
    }
    m_inspector.layout()->activate();  // the views scroll within the room that the bar leaves them
    markFault();
    if (selects) {
        selectFault();
    }
    Q_EMIT faultShown();
}

void RepairBar::showRepaired() {
    const EncodingRepair& repair = m_repairs.at(m_current);
    m_repaired = std::make_shared<OpenDocument>(repair.repaired, m_original->context());
    m_inspector.setDocument(m_repaired);
    m_inspector.goToPath(QString::fromStdString(repair.path));
    showMessage(StatusKind::Warning, repair.changesBytes ? tr("Repaired message: these are not the original bytes.")
                                                         : tr("Another reading of the same bytes."));
    connect(addFlatAction(tr("Show original")), &QPushButton::clicked, this,
            [this] { m_inspector.setDocument(m_original); });
}

}  // namespace brokerscope
