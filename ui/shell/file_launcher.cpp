#include "ui/shell/file_launcher.h"

#include "ui/pages/cluster/cluster_page.h"
#include "ui/pages/cluster/start_page.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/file_groups_feed.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/shell/actions.h"
#include "ui/shell/groups_link.h"
#include "ui/shell/main_window.h"
#include "ui/shell/status_line.h"

#include <QFileInfo>
#include <QMenu>

#include <array>

namespace brokerscope {

// scripts/make_samples.sh generates the files.
struct FileLauncher::Sample {
    const char* title = "";
    const char* detail = "";
    const char* file = "";  // below resources/samples
    Page page = Page::Files;
    const char* secondFile = nullptr;
};

FileLauncher::FileLauncher(MainWindow& window, const Actions& actions)
    : QObject(&window), m_window(window), m_actions(actions) {
    connect(actions.action(ActionId::ClearRecentFiles), &QAction::triggered, this, [this] { setRecentFiles({}); });
    connect(&window.files(), &FilesPage::opened, this, &FileLauncher::addRecentFile);
    connect(&window.topics(), &TopicsPage::opened, this, &FileLauncher::addRecentFile);
    connect(&window.groupsLink(), &GroupsLink::opened, this, &FileLauncher::addRecentFile);
    connect(&window.traffic().sources(), &TrafficSources::opened, this, &FileLauncher::addRecentFile);
    connect(&window.files(), &FilesPage::logsWanted, this, [this](const QStringList& paths) {
        GroupsLink& groups = m_window.groupsLink();
        const FileGroupsFeed* shown = groups.file();
        const bool adds = shown != nullptr && !shown->logs().empty() && !isSample(shown->paths().value(0)) &&
                          !shown->paths().contains(paths.value(0));
        adds ? groups.add(paths) : groups.open(paths);
        m_window.showPage(Page::Groups);
    });
    // A sample must not be mistaken for the cluster that was just connected.
    connect(&window, &MainWindow::connected, this, [this] {
        if (isSample(m_window.traffic().sources().path())) {
            m_window.traffic().sources().showLive();
            m_window.traffic().setFilterText({});
        }
        if (const ListedTopic* topic = m_window.topics().picker().chosen();
            topic != nullptr && isSample(topic->path())) {
            m_window.topics().chooseTopic(QString(topic->name));
        }
        if (const FileGroupsFeed* file = m_window.groupsLink().file();
            file != nullptr && isSample(file->paths().value(0))) {
            m_window.groupsLink().showLive();
        }
    });
    offerSamples(actions.menuOf(ActionId::OpenFiles), actions.menuOf(ActionId::ClearRecentFiles));
}

void FileLauncher::offerSamples(QMenu& fileMenu, QMenu& recentMenu) {
    static constexpr std::array kSamples{
        Sample{QT_TR_NOOP("Rolling restart"), QT_TR_NOOP("Six consumers restart; another is killed"),
               "rolling-restart.bsrec", Page::Groups},
        Sample{QT_TR_NOOP("Client capture"), QT_TR_NOOP("A producer and a consumer, byte by byte"),
               "client-capture.pcap", Page::Traffic},
        Sample{QT_TR_NOOP("Offsets log"), QT_TR_NOOP("A segment of __consumer_offsets"),
               "__consumer_offsets-0/00000000000000000000.log", Page::Topics},
        Sample{QT_TR_NOOP("Broker and client logs"), QT_TR_NOOP("A consumer exceeds its poll interval"), "broker.log",
               Page::Groups, "consumer.log"},
    };
    auto* menu = new QMenu(tr("Open sample"), &fileMenu);
    const QList<QAction*> siblings = fileMenu.actions();
    fileMenu.insertMenu(siblings.value(siblings.indexOf(recentMenu.menuAction()) + 1), menu);
    std::vector<StartPage::Entry> entries;
    for (const Sample& sample : kSamples) {
        const auto open = [this, &sample] { openSample(sample); };
        menu->addAction(tr(sample.title), this, open);
        entries.push_back({pageIcon(sample.page), tr(sample.title), tr(sample.detail), open});
    }
    m_window.cluster().start().setEntries(StartPage::Section::Samples, entries);
}

QString FileLauncher::extract(const QString& name) {
    if (!m_sampleFolder) {
        m_sampleFolder.emplace();
    }
    const QFileInfo copy(m_sampleFolder->filePath(name));
    const bool isThere = m_sampleFolder->isValid() &&
                         (copy.exists() || (QDir().mkpath(copy.path()) &&
                                            QFile::copy(QStringLiteral(":/samples/") + name, copy.filePath())));
    return isThere ? copy.filePath() : QString();
}

void FileLauncher::openSample(const Sample& sample) {
    const QString path = extract(QLatin1String(sample.file));
    if (path.isEmpty()) {
        m_window.statusLine().setPath(tr("Cannot write the sample to %1.").arg(QDir::tempPath()));
        return;
    }
    if (sample.page == Page::Topics) {
        m_window.topics().open(QFileInfo(path).path());
    } else if (sample.secondFile != nullptr) {
        m_window.groupsLink().open({path, extract(QLatin1String(sample.secondFile))});
    } else {
        m_window.traffic().openCapture(path);
        m_window.groupsLink().open(path);
    }
    m_window.showPage(sample.page);
}

bool FileLauncher::isSample(const QString& path) const {
    return m_sampleFolder && path.startsWith(m_sampleFolder->path() + u'/');
}

void FileLauncher::addRecentFile(const QString& path) {
    m_hasOpenedFile = true;
    const QString absolute = QFileInfo(path).absoluteFilePath();
    if (!QFileInfo::exists(absolute) || isSample(absolute)) {
        return;
    }
    QStringList paths = m_recentFiles;
    paths.prepend(QDir::cleanPath(absolute));
    paths.removeDuplicates();
    setRecentFiles(paths);
}

void FileLauncher::setRecentFiles(const QStringList& paths) {
    m_recentFiles = paths.mid(0, kMaxRecentFiles);
    QMenu& menu = m_actions.menuOf(ActionId::ClearRecentFiles);
    QAction* const clear = m_actions.action(ActionId::ClearRecentFiles);
    clear->setEnabled(!m_recentFiles.isEmpty());
    for (QAction* action : menu.actions()) {
        if (action != clear) {
            menu.removeAction(action);
            action->deleteLater();
        }
    }
    std::vector<StartPage::Entry> entries{{QStringLiteral("open"), tr("Open file…"),
                                           tr("Text log, capture, recording or segment"),
                                           [this] { m_actions.action(ActionId::OpenFiles)->trigger(); }}};
    for (const QString& path : std::as_const(m_recentFiles)) {
        const auto open = [this, path] { m_window.openFiles({path}); };
        auto* action = new QAction(QDir::toNativeSeparators(path).replace(u'&', QStringLiteral("&&")), &menu);
        connect(action, &QAction::triggered, this, open);
        menu.insertAction(clear, action);
        const QFileInfo file(path);
        entries.push_back({QStringLiteral("history"), file.fileName(), QDir::toNativeSeparators(file.path()), open});
    }
    menu.insertSeparator(clear);
    m_window.cluster().start().setEntries(StartPage::Section::RecentFiles, entries);
}

}  // namespace brokerscope
