#include "ui/shell/file_launcher.h"

#include "ui/pages/cluster/start_page.h"
#include "ui/workspace/actions.h"
#include "ui/workspace/page_controller.h"
#include "ui/workspace/status_line.h"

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

FileLauncher::FileLauncher(PageContext& context, StartPage& start)
    : QObject(&context.window), m_context(context), m_start(start), m_actions(context.actions) {
    const Actions& actions = context.actions;
    connect(actions.action(ActionId::ClearRecentFiles), &QAction::triggered, this, [this] { setRecentFiles({}); });
    connect(&context.workspace, &Workspace::opened, this, &FileLauncher::addRecentFile);
    offerSamples(actions.menuOf(ActionId::OpenFiles), actions.menuOf(ActionId::ClearRecentFiles));
}

void FileLauncher::offerSamples(QMenu& fileMenu, QMenu& recentMenu) {
    static constexpr std::array kSamples{
        Sample{QT_TR_NOOP("Two deployments"), QT_TR_NOOP("One is clean, and one has timeouts"), "deployments.bsrec.xz",
               Page::Groups},
        Sample{QT_TR_NOOP("Faulty client"), QT_TR_NOOP("Two encoding mistakes, fixed in turn"), "faulty-client.bsrec",
               Page::Traffic},
        Sample{QT_TR_NOOP("Rolling restart"), QT_TR_NOOP("Six consumers restart; another is killed"),
               "rolling-restart.bsrec", Page::Groups},
        Sample{QT_TR_NOOP("Client capture"), QT_TR_NOOP("A producer and a consumer, byte by byte"),
               "client-capture.pcap", Page::Traffic},
        Sample{QT_TR_NOOP("Offsets log"), QT_TR_NOOP("A segment of __consumer_offsets"),
               "__consumer_offsets-0/00000000000000000000.log", Page::Topics},
        Sample{QT_TR_NOOP("Broker and client logs"), QT_TR_NOOP("A consumer exceeds its poll interval"), "broker.log",
               Page::Groups, "consumer.log"},
        Sample{QT_TR_NOOP("Avro records"), QT_TR_NOOP("Orders, with their schema in _schemas"),
               "shop-orders-0/00000000000000000000.log", Page::Topics, "_schemas-0/00000000000000000000.log"},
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
    m_start.setEntries(StartPage::Section::Samples, entries);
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
        m_context.status.setPath(tr("Cannot write the sample to %1.").arg(QDir::tempPath()));
        return;
    }
    QStringList paths{sample.page == Page::Topics ? QFileInfo(path).path() : path};
    if (sample.secondFile != nullptr) {
        paths.append(extract(QLatin1String(sample.secondFile)));
    }
    // A partition finds the schemas beside it.
    m_context.workspace.open(sample.page == Page::Topics ? paths.first(1) : paths, sample.page);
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
    std::vector<StartPage::Entry> entries{{QStringLiteral("files"), tr("Open file…"),
                                           tr("Text log, capture, recording or segment"),
                                           [this] { m_actions.action(ActionId::OpenFiles)->trigger(); }}};
    for (const QString& path : std::as_const(m_recentFiles)) {
        const auto open = [this, path] { m_context.workspace.open({path}); };
        auto* action = new QAction(QDir::toNativeSeparators(path).replace(u'&', QStringLiteral("&&")), &menu);
        connect(action, &QAction::triggered, this, open);
        menu.insertAction(clear, action);
        const QFileInfo file(path);
        entries.push_back({QStringLiteral("history"), file.fileName(), QDir::toNativeSeparators(file.path()), open});
    }
    menu.insertSeparator(clear);
    m_start.setEntries(StartPage::Section::RecentFiles, entries);
}

}  // namespace brokerscope
