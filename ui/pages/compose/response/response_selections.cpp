#include "ui/pages/compose/response/response_selections.h"

#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/inspector.h"
#include "ui/models/message/open_document.h"

#include <QTimer>

#include <utility>

namespace brokerscope {

ResponseSelections::ResponseSelections(Inspector& inspector) : QObject(&inspector), m_inspector(inspector) {
    connect(&inspector, &Inspector::shownChanged, this, &ResponseSelections::followDocument);
    connect(inspector.link(), &SelectionLink::selectionChanged, this, &ResponseSelections::remember);
}

// What is selected while a document is being set was carried over from another one.
void ResponseSelections::remember() {
    const std::shared_ptr<OpenDocument>& document = m_inspector.document();
    if (document == nullptr || document != m_shown.lock()) {
        return;
    }
    if (const NodeRef node = document->nodeOf(m_inspector.link()->selection()); node.isValid()) {
        m_routes[document->message()] = routeTo(*document, node);
    }
}

void ResponseSelections::followDocument() {
    const std::shared_ptr<OpenDocument> document = m_inspector.document();
    const bool wasEmpty = std::exchange(m_wasEmpty, document == nullptr);
    const bool isSame = document == m_shown.lock();
    m_shown = document;
    if (document == nullptr || isSame) {
        return;
    }
    std::erase_if(m_routes, [](const auto& entry) { return entry.first.expired(); });
    const auto known = m_routes.find(document->message());
    if (!wasEmpty || known == m_routes.end()) {
        remember();
        return;
    }
    // Once the page has set up the tab, so that the selection decides whose bytes are shown.
    QTimer::singleShot(0, this, [this, shown = m_shown, route = known->second] {
        if (const auto still = shown.lock(); still != nullptr && still == m_inspector.document()) {
            m_inspector.bytesPane().selectField(route);
        }
    });
}

}  // namespace brokerscope
