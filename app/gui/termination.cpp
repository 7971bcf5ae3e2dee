#include "app/gui/termination.h"

#include "core/workbench/client/write_outcome.h"
#include "ui/shell/main_window.h"

#include <QApplication>
#include <QSocketNotifier>
#include <QTextStream>

#include <array>
#include <csignal>
#include <tuple>

#ifndef _WIN32
#include <fcntl.h>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

volatile std::sig_atomic_t g_receivedSignal = 0;

#ifndef _WIN32
std::array<int, 2> g_signalPipe{};

void wakeEventLoop(int number) {
    g_receivedSignal = number;
    std::signal(SIGINT, SIG_DFL);
    std::signal(SIGTERM, SIG_DFL);
    std::ignore = ::write(g_signalPipe[1], "!", 1);
}

void disconnectAndQuit() {
    for (QWidget* widget : QApplication::topLevelWidgets()) {
        auto* window = qobject_cast<MainWindow*>(widget);
        if (window == nullptr) {
            continue;
        }
        for (const std::string& write : disconnectAndListUnknownWrites(window->workbench(), window->registry())) {
            QTextStream(stderr) << QString::fromStdString("brokerscope: interrupted: " + write + '\n');
        }
    }
    QCoreApplication::exit();
}
#endif

}  // namespace

void quitOnSignals() {
#ifndef _WIN32
    if (::pipe(g_signalPipe.data()) != 0) {
        return;
    }
    for (const int end : g_signalPipe) {
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    }
    auto* notifier = new QSocketNotifier(g_signalPipe[0], QSocketNotifier::Read, qApp);
    QObject::connect(notifier, &QSocketNotifier::activated, notifier, [notifier] {
        notifier->setEnabled(false);
        disconnectAndQuit();
    });
    for (const int number : {SIGINT, SIGTERM}) {
        // A shell makes its background jobs ignore Ctrl+C.
        if (std::signal(number, wakeEventLoop) == SIG_IGN) {
            std::signal(number, SIG_IGN);
        }
    }
#endif
}

void endByReceivedSignal() {
    if (g_receivedSignal != 0) {
        std::raise(g_receivedSignal);
    }
}

}  // namespace brokerscope
