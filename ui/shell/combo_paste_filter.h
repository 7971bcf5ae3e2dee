#pragma once

#include <QObject>

class QWidget;

namespace brokerscope {

// A combo box without a text field takes Ctrl+V for a keyboard search. With this, the key reaches `window`, which owns
// the filter.
class ComboPasteFilter : public QObject {
public:
    explicit ComboPasteFilter(QWidget& window);

    bool eventFilter(QObject* watched, QEvent* event) override;
};

}  // namespace brokerscope
