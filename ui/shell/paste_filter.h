#pragma once

#include <QObject>

class QLineEdit;
class QWidget;

namespace brokerscope {

class Workspace;

// A combo box without a text field takes Ctrl+V for a keyboard search, and the address field, which has the first
// focus, would take a log or an error for an address. With this, the key reaches `window`, which owns the filter.
// A client configuration that is pasted or dropped into the address or search field is imported, and never shown there.
class PasteFilter : public QObject {
public:
    PasteFilter(QWidget& window, Workspace& workspace, QLineEdit& search);

    bool eventFilter(QObject* watched, QEvent* event) override;
};

}  // namespace brokerscope
