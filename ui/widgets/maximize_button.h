#pragma once

#include <QPointer>
#include <QToolButton>

namespace brokerscope {

// Gives a pane the whole page, by hiding its neighbours in every splitter around it. They return when the button is
// unchecked or hidden, as by a change of page. GUI thread.
class MaximizeButton : public QToolButton {
    Q_OBJECT

public:
    explicit MaximizeButton(QWidget& pane);

    // Restores the maximized panes below `page`. False: there were none.
    static bool restoreAll(const QWidget& page);
    // Restores them, or else maximizes the innermost pane that has the focus.
    static void toggleFocused(const QWidget& page);

protected:
    void hideEvent(QHideEvent* event) override;

private:
    void setMaximized(bool isMaximized);

    QWidget& m_pane;
    QList<QPointer<QWidget>> m_hidden;
};

}  // namespace brokerscope
