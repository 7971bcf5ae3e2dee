// brokerscope: the window.
#include "app/gui/command_line.h"
#include "app/gui/desktop.h"
#include "app/gui/first_paint.h"
#include "app/gui/platform_remarks.h"
#include "app/gui/stored_settings.h"
#include "app/gui/termination.h"
#include "core/workbench/connecting/config_import.h"
#include "ui/pages/groups/stars/group_notifier.h"
#include "ui/pictures/tour_runner.h"
#include "ui/shell/first_steps.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_messages.h"
#include "ui/shell/window_set.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QStandardPaths>
#include <QTextStream>

#include <optional>

namespace {

using namespace brokerscope;

QStringList argumentsOf(int argc, char** argv) {
    QStringList arguments;
    for (int i = 0; i < argc; ++i) {
        arguments.append(QString::fromLocal8Bit(argv[i]));
    }
    return arguments;
}

// Makes `run` end the program with its own status.
template <typename Run>
void begin(Run& run, QApplication& application) {
    QObject::connect(
        &run, &Run::finished, &application, [](int status) { QCoreApplication::exit(status); }, Qt::QueuedConnection);
    run.begin();
}

// --config stands for a profile that is not saved.
Result<Profile> profileOf(const CommandLine& line) {
    if (line.config.isEmpty()) {
        return line.profile.isEmpty() ? Profile() : loadProfile(profilesPath(), line.profile);
    }
    ConfigAnswers answers;
    for (const auto& [key, value] :
         {std::pair{"bootstrap.servers", line.bootstrap}, {kConfigProfileKey, line.configProfile}}) {
        if (!value.isEmpty()) {
            answers[key] = value.toStdString();
        }
    }
    return importConfig({}, {.path = line.config}, answers).transform([&line](ImportedProfile imported) {
        const QFileInfo file(line.config);
        imported.profile.name = file.completeBaseName().isEmpty() ? file.fileName() : file.completeBaseName();
        return imported.profile;
    });
}

int runTour(QApplication& application, const CommandLine& line) {
    auto profile = profileOf(line);
    if (!profile) {
        QTextStream(stderr) << QStringLiteral("brokerscope: ") << QString::fromStdString(profile.error().text())
                            << '\n';
        return 1;
    }
    if (profile->name.isEmpty()) {
        profile->bootstrap = line.bootstrap;
    }
    QApplication::setQuitOnLastWindowClosed(false);
    TourRunner tour({line.pictures, line.pictureSize, line.files, line.schemas, *profile});
    begin(tour, application);
    return QApplication::exec();
}

int runWindow(QApplication& application, const CommandLine& line, QElapsedTimer sinceStart) {
    WindowSettings settings = line.isUnattended() ? WindowSettings{} : readStoredSettings();
    WindowSettings stored = settings;
    settings.theme = line.theme.value_or(settings.theme);
    settings.page = line.page ? pageName(*line.page) : settings.page;  // the stored page might start a watch
    settings.starsStartWatch = line.page != Page::Compose;
    if (!line.isUnattended()) {
        settings.dataFolder = QStandardPaths::writableLocation(QStandardPaths::AppDataLocation);
        settings.localDataFolder = QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
    }
    WindowSet windows(std::move(settings), line.schemas, profilesPath());
    if (!line.isUnattended()) {
        QObject::connect(&windows, &WindowSet::settingsTold, &windows, [&windows, &stored](const WindowSettings& now) {
            const QString problem = storeChangedSettings(stored, now);
            stored = problem.isEmpty() ? now : stored;
            windows.setUnsavedSettings(problem);
        });
    }
    const auto profile = profileOf(line);
    const bool namesCluster = !line.profile.isEmpty() || !line.config.isEmpty() || !line.bootstrap.isEmpty();
    const auto opened = profile.and_then(
        [&](const Profile& chosen) { return namesCluster ? windows.open(chosen) : windows.openLast(); });
    if (!opened) {
        QTextStream(stderr) << QStringLiteral("brokerscope: ") << QString::fromStdString(opened.error().text()) << '\n';
        return 1;
    }
    MainWindow& window = **opened;
    FileOpenFilter finder(windows);
#ifdef Q_OS_MACOS
    application.installEventFilter(&finder);
#endif
    std::optional<FirstSteps> firstSteps;
    if (line.firstSteps) {
        window.resize(line.pictureSize);
        begin(firstSteps.emplace(window, line.picture), application);
    }
    if (line.timing) {
        new FirstPaint(window, sinceStart);
    }
    if (line.page) {
        window.showPage(*line.page);
    }
    window.show();
    if (!line.bootstrap.isEmpty() && line.config.isEmpty()) {
        window.connectTo(line.bootstrap);
    }
    if (!line.files.isEmpty()) {
        window.openFiles(line.files);
    }
    return QApplication::exec();
}

}  // namespace

int main(int argc, char** argv) {
    QElapsedTimer sinceStart;
    sinceStart.start();
    attachParentConsole();
#ifdef Q_OS_WIN
    // The C runtime misreads a value such as Europe/Berlin, and QTimeZone ignores it, so pages would disagree.
    qunsetenv("TZ");
#endif
    const CommandLine line = parseCommandLine(argumentsOf(argc, argv));
    if (!line.answer.isEmpty()) {
        QTextStream(line.exitStatus == 0 ? stdout : stderr) << line.answer;
        return line.exitStatus;
    }
#ifdef Q_OS_LINUX  // elsewhere there is always a desktop, and the offscreen platform has no fonts
    if (line.isUnattended() && !qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
    }
#endif
    QGuiApplication::setDesktopFileName(QStringLiteral("org.brokerscope.Brokerscope"));
    QCoreApplication::setOrganizationName(QStringLiteral("brokerscope"));
    QCoreApplication::setApplicationName(QStringLiteral("brokerscope"));
    QCoreApplication::setApplicationVersion(QStringLiteral(BROKERSCOPE_VERSION));
    if (line.isUnattended()) {
        leaveOutPlatformRemarks();
    }
    QApplication application(argc, argv);
    installWindowMessages();
    if (!line.isUnattended()) {
        quitOnSignals();
        GroupNotifier::connectToDesktop();
    }
    const int status = line.firstSteps || line.pictures.isEmpty() ? runWindow(application, line, sinceStart)
                                                                  : runTour(application, line);
    endByReceivedSignal();
    return status;
}
