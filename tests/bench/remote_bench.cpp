// remote_bench BOOTSTRAP GROUPS [CONFIG]: connects the window, prints the seconds until it has that many groups with
// their members and lag, and runs until it is ended.
#include "ui/parts/investigation_feed.h"
#include "ui/shell/main_window.h"
#include "ui/workspace/workspace.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>
#include <iostream>

int main(int argc, char** argv) {
    using namespace brokerscope;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    Profile profile;
    profile.name = QStringLiteral("remote");
    profile.bootstrap = arguments.value(1);
    profile.config = arguments.value(3);

    MainWindow window(nullptr, WindowSettings{});
    window.resize(1366, 768);
    window.show();
    QElapsedTimer elapsed;
    elapsed.start();
    window.connectAs(profile);
    window.showPage(Page::Groups);

    QTimer check;
    check.callOnTimeout([&] {
        const auto groups = window.workspace().feed(SourceId::Live)->snapshot().groupsWithLag();
        const auto isComplete = [](const GroupListing& group) { return group.row.members > 0 && group.lag >= 0; };
        if (std::ranges::count_if(groups, isComplete) >= arguments.value(2).toInt()) {
            std::cout << static_cast<double>(elapsed.elapsed()) / 1000 << '\n' << std::flush;
            check.stop();
        }
    });
    check.start(50);
    return QApplication::exec();
}
