#include "app/gui/desktop.h"

#include "ui/shell/main_window.h"
#include "ui/shell/window_set.h"

#include <QFileOpenEvent>
#include <QTimer>

#include <algorithm>
#include <utility>

#ifdef _WIN32
#include <cstdio>
#include <io.h>
#include <windows.h>
#endif

namespace brokerscope {

void attachParentConsole() {
#ifdef _WIN32
    for (std::FILE* stream : {stdout, stderr}) {
        const bool isRedirected = _fileno(stream) >= 0 && _get_osfhandle(_fileno(stream)) >= 0;
        if (!isRedirected && (GetConsoleWindow() != nullptr || AttachConsole(ATTACH_PARENT_PROCESS) != 0)) {
            std::freopen("CONOUT$", "w", stream);
        }
    }
#endif
}

FileOpenFilter::FileOpenFilter(WindowSet& windows) : m_windows(windows) {}

// One event comes for each file; those of one selection are opened together.
bool FileOpenFilter::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() != QEvent::FileOpen) {
        return false;
    }
    m_pending.append(static_cast<QFileOpenEvent*>(event)->file());
    QTimer::singleShot(0, this, &FileOpenFilter::openPending);
    return true;
}

void FileOpenFilter::openPending() {
    const std::vector<MainWindow*>& windows = m_windows.windows();
    if (!m_pending.isEmpty() && !windows.empty()) {
        const auto active = std::ranges::find_if(windows, &QWidget::isActiveWindow);
        (active != windows.end() ? *active : windows.back())->openFiles(std::exchange(m_pending, {}));
    }
}

}  // namespace brokerscope
