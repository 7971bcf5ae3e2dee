#pragma once

#include "ui/widgets/message_bar.h"
#include "ui/workspace/page_controller.h"

#include <QPushButton>

namespace brokerscope {

class ConnectionBar;

// Back, Forward, and the menu of the top bar's source button, which selects, connects, opens and closes sources.
// GUI thread.
class SourceSwitcher : public QObject {
    Q_OBJECT

public:
    // `hasUnsaved`: whether closing the current source would lose pins or notes.
    SourceSwitcher(PageContext& context, ConnectionBar& bar, std::function<bool()> hasUnsaved);

private:
    void addSourceActions();
    void unlessUnsaved(const std::function<void()>& action);
    void fillMenu(QMenu& menu);
    void showSource();
    QString nameOf(const Source& source) const;

    PageContext& m_context;
    std::function<bool()> m_hasUnsaved;
    ConnectionBar& m_bar;
    MessageBar* m_messages;
    SourceId m_shown = SourceId::Live;
};

}  // namespace brokerscope
