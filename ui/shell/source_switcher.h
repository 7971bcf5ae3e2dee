#pragma once

#include "ui/widgets/message_bar.h"
#include "ui/workspace/page_controller.h"

#include <QPushButton>

namespace brokerscope {

class ConnectionBar;

void quitAllWindows();  // stops at the first one that has a question

// Back, Forward, and the menu of the top bar's source button, which selects, connects, opens and closes sources.
// GUI thread.
class SourceSwitcher : public QObject {
    Q_OBJECT

public:
    using UnsavedCheck = std::function<bool(const Source&)>;  // whether closing it would lose pins or notes
    SourceSwitcher(PageContext& context, ConnectionBar& bar, UnsavedCheck hasUnsaved);

    // False: closing the window would lose pins, notes or those rebalances, and the user is asked. After Discard it
    // closes, and the other windows follow if the user was quitting.
    // `failedSave`: as PageController::saveBeforeClosing().
    bool mayClose(std::uint64_t unsavedRebalances, const QString& failedSave);

Q_SIGNALS:
    void profilesWanted(QMenu& menu);  // their items are to be added to it

private:
    void addSourceActions();
    void unlessUnsaved(const std::function<void()>& action);
    void ask(const QString& question, const QString& discard, const std::function<void()>& action);
    void fillMenu(QMenu& menu);
    void showSource();
    QString nameOf(const Source& source) const;

    PageContext& m_context;
    UnsavedCheck m_hasUnsaved;
    bool m_mayDiscard = false;
    ConnectionBar& m_bar;
    MessageBar* m_messages;
    SourceId m_shown = SourceId::Live;
};

}  // namespace brokerscope
