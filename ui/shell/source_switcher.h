#pragma once

#include "ui/shell/page_controller.h"
#include "ui/widgets/message_bar.h"

#include <QPushButton>

namespace brokerscope {

// Back, Forward, and the button that selects the source of all pages and opens, extends and closes sources. GUI thread.
class SourceSwitcher : public QWidget {
    Q_OBJECT

public:
    // `hasUnsaved`: whether closing the current source would lose pins or notes.
    SourceSwitcher(PageContext& context, std::function<bool()> hasUnsaved);

private:
    void addSourceActions();
    void unlessUnsaved(const std::function<void()>& action);
    void fillMenu(QMenu& menu);
    void showSource();
    QString nameOf(const Source& source) const;

    PageContext& m_context;
    std::function<bool()> m_hasUnsaved;
    QPushButton* m_button;
    MessageBar* m_messages;
    SourceId m_shown = SourceId::Live;
};

}  // namespace brokerscope
