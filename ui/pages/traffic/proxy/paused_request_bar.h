#pragma once

#include "core/proxy/proxy.h"
#include "ui/widgets/message_bar.h"

#include <functional>
#include <memory>

class QAction;
class QMenu;

namespace brokerscope {

// The first request that the proxy holds, with the ways to forward it: as a message, and as a menu for the proxy's bar.
// Borrows the registry. GUI thread.
class PausedRequestBar : public MessageBar {
    Q_OBJECT

public:
    PausedRequestBar(const SchemaRegistry& registry, QWidget* parent);

    void setPaused(const Exchange* paused);  // null: none is
    void setMenuInView(bool isInView);       // the message is then not shown
    // Gives the frame that Compose holds, for a paused request that was edited there.
    void setEditedFrameSource(std::function<ByteBuffer()> source) { m_editedFrame = std::move(source); }
    QMenu& menu() const { return *m_menu; }

Q_SIGNALS:
    void composeWanted(const std::shared_ptr<const brokerscope::Exchange>& exchange);
    void resumeWanted(const brokerscope::Exchange& paused, const brokerscope::FrameBytes& edited);

private:
    void showPaused();
    void forwardEdited();

    const SchemaRegistry& m_registry;
    std::shared_ptr<const Exchange> m_paused;
    std::function<ByteBuffer()> m_editedFrame;
    bool m_isMenuInView = false;
    QMenu* m_menu;
    QAction* m_title;
    QAction* m_edit;
    QAction* m_forwardEdited;
    QAction* m_forward;
};

}  // namespace brokerscope
