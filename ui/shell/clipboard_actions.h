#pragma once

#include <QKeySequence>
#include <QStackedWidget>

namespace brokerscope {

class Actions;

// Edit > Cut, Copy and Paste, which act on the focused widget as their standard keys do. Also makes every table, tree
// and list copy copiedText() instead of the displayed text. A child of `pages`. GUI thread.
class ClipboardActions : public QObject {
public:
    ClipboardActions(QStackedWidget& pages, Actions& actions);

    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void sendToFocus(const QKeySequence& keys);

    QStackedWidget& m_pages;
};

}  // namespace brokerscope
