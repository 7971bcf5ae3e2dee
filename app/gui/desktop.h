#pragma once

#include <QObject>

namespace brokerscope {

class WindowSet;

// On Windows the program has no console of its own: lets --help and messages reach that of the shell that started it.
void attachParentConsole();

// As an event filter of the application, opens the files that the Finder sends in the active window. Other desktops
// pass them as arguments. GUI thread; `windows` must outlive it.
class FileOpenFilter : public QObject {
public:
    explicit FileOpenFilter(WindowSet& windows);

    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void openPending();

    WindowSet& m_windows;
    QStringList m_pending;
};

}  // namespace brokerscope
