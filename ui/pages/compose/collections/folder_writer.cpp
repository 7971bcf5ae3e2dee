#include "ui/pages/compose/collections/folder_writer.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/message_bar.h"

#include <QDateTime>
#include <QDir>
#include <QDirIterator>

namespace brokerscope {
namespace {

constexpr int kFolderProgressIntervalMs = 200;
constexpr std::size_t kStepsPerFile = 2;  // its text is made, then written

// How many more files the collection would read.
std::size_t roomInCollection(const QString& collection) {
    std::size_t room = CollectionLimits().files;
    QDirIterator files(collection, {QStringLiteral("*.request")}, QDir::Files, QDirIterator::Subdirectories);
    for (; room > 0 && files.hasNext(); files.next()) {
        --room;
    }
    return room;
}

QString unusedFolderName(const QDir& collection, const QString& origin) {
    const QString first = origin + QDateTime::currentDateTime().toString(u"-yyyyMMdd-HHmmss");
    QString name = first;
    for (int number = 2; collection.exists(name); ++number) {
        name = QStringLiteral("%1-%2").arg(first).arg(number);
    }
    return name;
}

}  // namespace

struct FolderWriter::Written {
    QString name;
    std::size_t count = 0;
    QStringList skipped;
    Result<std::string> firstFile;
};

FolderWriter::FolderWriter(CollectionPanel& panel, ReadingContext context)
    : QObject(&panel), m_panel(panel), m_context(std::move(context)) {
    m_ticking.setInterval(kFolderProgressIntervalMs);
    m_ticking.callOnTimeout(this, &FolderWriter::showProgress);
}

void FolderWriter::addTemplate(const CollectionTemplate& chain) {
    write(chain.files.size(),
          [chain](const QString& /*collection*/, const Progress& /*continues*/) { return RequestFolder{chain}; });
}

void FolderWriter::addExchanges(const ExchangeSelection& selection) {
    ExchangeSelection withVersions = selection;
    withVersions.versions = m_panel.cluster().versions;
    write(selection.count, [selection = std::move(withVersions),
                            context = m_context.frozen()](const QString& collection, const Progress& continues) {
        RequestFolder folder = requestFilesOf(selection, context, roomInCollection(collection), continues);
        folder.content.name = unusedFolderName(collection, selection.origin).toStdString();
        return folder;
    });
}

void FolderWriter::write(std::size_t count, MakeFolder make) {
    if (isWriting()) {
        m_panel.messages().showMessage(StatusKind::Warning, tr("Not saved: other requests are still being saved."));
        return;
    }
    const QString collection = m_panel.folderToSaveIn();
    if (collection.isEmpty()) {
        return;
    }
    m_panel.messages().clear();
    m_count = std::min(count, CollectionLimits().files);
    m_steps = std::make_shared<std::atomic<std::size_t>>(0);
    m_ticking.start();
    const auto work = [collection, make = std::move(make), steps = m_steps](const CancelToken& cancel) {
        const Progress continues = [&](std::size_t /*done*/) {
            ++*steps;
            return !cancel.isCancelled();
        };
        const RequestFolder folder = make(collection, continues);
        const CollectionTemplate& content = folder.content;
        return Written{QString::fromStdString(content.name), content.files.size(), folder.skipped,
                       content.files.empty() ? std::string()
                                             : writeTemplate(content, collection.toStdString(), continues)};
    };
    m_writing.start(this, work, [this, collection](const Written& written) { finish(collection, written); });
}

void FolderWriter::showProgress() {
    if (!isWriting()) {
        m_ticking.stop();
        tellJob(*this, {});
        return;
    }
    const auto done = static_cast<std::int64_t>(std::min(*m_steps / kStepsPerFile, m_count));
    tellJob(*this, tr("saving %1 of %2").arg(grouped(done), countText(m_count, tr("request"), tr("requests"))), [this] {
        m_writing.cancel();
        showProgress();
    });
}

void FolderWriter::finish(const QString& collection, const Written& written) {
    showProgress();
    if (!written.firstFile) {
        m_panel.showError(written.firstFile.error());
        return;
    }
    const QString skipped =
        written.skipped.isEmpty() ? QString() : tr("Skipped: %1.").arg(written.skipped.join(QStringLiteral(", ")));
    if (written.count == 0) {
        m_panel.messages().showMessage(StatusKind::Warning, tr("Nothing was saved."), skipped);
        return;
    }
    // The user may have opened another collection meanwhile.
    if (m_panel.path().isEmpty() || m_panel.folderToSaveIn() == collection) {
        m_panel.setPath(collection);
        m_panel.read(*written.firstFile);
    }
    m_panel.messages().showMessage(
        skipped.isEmpty() ? StatusKind::Info : StatusKind::Warning,
        tr("Saved %1 in %2.").arg(countText(written.count, tr("request"), tr("requests")), written.name), skipped);
}

}  // namespace brokerscope
