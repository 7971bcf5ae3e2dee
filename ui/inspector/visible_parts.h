#pragma once

#include <QWidget>

#include "ui/models/base/pool_work.h"
#include "ui/models/message/part_opening.h"

#include <QTimer>

#include <memory>
#include <vector>

namespace brokerscope {

class HexView;

// Opens what a hex view shows, down to its fields, once scrolling rests. The work is done on the pool, in a scratch
// copy of the document that replaces the previous one, so memory does not grow with scrolling. It never decompresses
// and fetches no schema: compressed bytes get a button instead. Belongs to the view. GUI thread.
class VisibleParts : public QObject {
    Q_OBJECT

public:
    explicit VisibleParts(HexView& hex);

    // Null: nothing. Forgets what was opened.
    void setDocument(std::shared_ptr<OpenDocument> document, BufferId buffer);
    void refresh();  // opens again, because the document has changed
    // The document with the visible parts opened, or the document itself until they are. Null: there is none.
    const OpenDocument* document() const { return m_scratch != nullptr ? m_scratch.get() : m_document.get(); }
    bool isOpening() const { return m_rest.isActive() || m_work.isRunning(); }

Q_SIGNALS:
    void changed();
    void decompressionRequested(const brokerscope::NodeRoute& compressed);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void waitForRest();
    void open();
    void removeButtons();
    void addButtons(const std::vector<NodeRef>& compressed);

    HexView& m_hex;
    std::shared_ptr<OpenDocument> m_document;
    std::shared_ptr<OpenDocument> m_scratch;
    BufferId m_buffer = BufferId::Main;
    QTimer m_rest;
    LatestWork m_work;
    std::vector<QWidget*> m_buttons;
};

}  // namespace brokerscope
