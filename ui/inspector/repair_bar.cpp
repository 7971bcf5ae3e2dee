#include "ui/inspector/repair_bar.h"

#include "core/capture/identify/hints.h"
#include "ui/inspector/inspector.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"
#include "ui/selection/selection_link.h"
#include <QPushButton>

namespace brokerscope {

RepairBar::RepairBar(const SchemaRegistry& registry, Inspector& inspector)
    : MessageBar(&inspector), m_registry(registry), m_inspector(inspector) {
    hideCloseButton();
    setNarrow();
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
    clear();
    if (document == nullptr || (!document->message()->hasErrors() && !mayHoldRecords(*document->message()))) {
        return;
    }
    const auto search = [&registry = m_registry, message = document->message(),
                         request = document->context().nested.request](const CancelToken& cancel) {
        return cancel.isCancelled()
                   ? EncodingRepairs()
                   : findHints({registry}, message,
                               responseLayoutFor(registry, request.isValid() ? &request.tree() : nullptr));
    };
    m_search.start(this, search, [this](const EncodingRepairs& repairs) {
        m_repairs = repairs;
        if (!m_repairs.empty()) {
            showHint();
        }
    });
}

void RepairBar::showHint() {
    const EncodingRepair& repair = m_repairs.at(m_current);
    const QString title =
        m_repairs.size() > 1 ? tr("Hint %1 of %2").arg(m_current + 1).arg(m_repairs.size()) : tr("Hint");
    showMessage(StatusKind::Info, QStringLiteral("%1: %2").arg(title, QString::fromStdString(repair.message)));
    // Where bytes are missing, the one that stands in their place is marked, or else the last.
    const std::uint64_t size = m_original->message()->bytes->size();
    LinkedSelection bytes;
    bytes.span = {BufferId::Main, std::min(repair.span.offset, size - 1),
                  std::max<std::uint64_t>(repair.span.length, 1)};
    if (size > 0 && repair.kind != kSearchLimitHint) {
        m_inspector.link()->select(bytes, this);
    }
    // A repair moves the bytes that are hidden by their position.
    if (repair.repaired != nullptr && m_original->alsoHidden().empty()) {
        connect(addAction(repair.changesBytes ? tr("Show repaired") : tr("Show this reading")), &QPushButton::clicked,
                this, &RepairBar::showRepaired);
    }
    if (m_repairs.size() > 1) {
        connect(addLink(tr("Next hint")), &QPushButton::clicked, this, [this] {
            m_current = (m_current + 1) % m_repairs.size();
            showHint();
        });
    }
}

void RepairBar::showRepaired() {
    const EncodingRepair& repair = m_repairs.at(m_current);
    m_repaired = std::make_shared<OpenDocument>(repair.repaired, m_original->context());
    m_inspector.setDocument(m_repaired);
    m_inspector.goToPath(QString::fromStdString(repair.path));
    showMessage(StatusKind::Warning,
                repair.changesBytes ? tr("Repaired message: these are not the original bytes.")
                                    : tr("Another reading of the same bytes."),
                QString::fromStdString(repair.message));
    connect(addAction(tr("Show original")), &QPushButton::clicked, this,
            [this] { m_inspector.setDocument(m_original); });
}

}  // namespace brokerscope
