#include "ui/pages/groups/stars/star_folder.h"

#include "core/base/files/output_file.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QLockFile>

namespace brokerscope {
namespace {

struct StarFolderTexts {
    Q_DECLARE_TR_FUNCTIONS(StarFolderTexts)
};

constexpr std::chrono::milliseconds kStarLockTimeout{2'000};
constexpr int kUnstarredDays = 1;  // a star that was removed by mistake gets its events back

QString starFolderIn(const QString& dataFolder) {
    return dataFolder.isEmpty() ? QString() : dataFolder + QStringLiteral("/stars");
}

// Errors: as parseStarFile().
Result<StarFile> readStarFile(const QString& path) {
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) {
        return failure(MessageId::Other, {"cannot be read"});
    }
    return parseStarFile(file.read(kMaxStarFileBytes + 1).toStdString());
}

QString unreadableText(const QString& path, const Error& error) {
    return StarFolderTexts::tr("%1 %2. It is left as it is, and its group's star and events are not stored.")
        .arg(QDir::toNativeSeparators(path), QString::fromStdString(error.text()));
}

}  // namespace

StarFolder::StarFolder(const QString& dataFolder, std::string address)
    : m_folder(starFolderIn(dataFolder)), m_address(std::move(address)) {}

void StarFolder::removeAll(const QString& dataFolder) {
    if (!dataFolder.isEmpty()) {
        QDir(starFolderIn(dataFolder)).removeRecursively();
    }
}

// A group's name may be too long for a file's, or differ from another only in case.
QString StarFolder::pathOf(const std::string& group) const {
    constexpr int kNameDigits = 32;
    const QByteArray hash =
        QCryptographicHash::hash(QByteArray::fromStdString(m_address + '\n' + group), QCryptographicHash::Sha256);
    return m_folder + u'/' + QString::fromLatin1(hash.toHex().left(kNameDigits)) + QStringLiteral(".json");
}

void StarFolder::load() {
    if (m_folder.isEmpty()) {
        return;
    }
    const QDateTime expired = QDateTime::currentDateTimeUtc().addDays(-kUnstarredDays);
    for (const QFileInfo& entry : QDir(m_folder).entryInfoList({QStringLiteral("*.json")}, QDir::Files)) {
        const QString path = entry.filePath();
        Result<StarFile> file = readStarFile(path);
        if (!file) {
            report(path, unreadableText(path, file.error()));
        } else if (!file->isStarred && entry.lastModified() < expired) {
            QFile::remove(path);
        } else if (file->isStarred && entry == QFileInfo(pathOf(file->group))) {
            m_starred[file->group].events = std::move(file->events);
        }
    }
}

void StarFolder::setStarred(const std::string& group, bool isStarred) {
    m_unsavedStars[group] = isStarred;
    change(group, [](StarFile&) {});
}

void StarFolder::record(const std::string& group, const std::vector<InvestigationEvent>& live,
                        std::int64_t lastSeenMs) {
    const auto known = m_starred.find(group);
    std::vector<InvestigationEvent> recorded = storedForm(live, lastSeenMs);
    if (known == m_starred.end() || (recorded == known->second.recorded && !m_unsavedStars.contains(group))) {
        return;
    }
    const std::vector<InvestigationEvent> before = std::exchange(known->second.recorded, std::move(recorded));
    change(group, [&](StarFile& file) {
        file.events = storedForm(withStoredEvents(live, {.events = file.events, .recorded = before}), lastSeenMs);
    });
}

void StarFolder::endWatch() {
    for (auto& [group, stored] : m_starred) {
        stored.recorded.clear();
    }
}

void StarFolder::change(const std::string& group, const std::function<void(StarFile&)>& edit) {
    const QString path = pathOf(group);
    const auto unsaved = m_unsavedStars.find(group);
    const bool isUnsaved = unsaved != m_unsavedStars.end();
    StarFile file{.address = m_address, .group = group, .events = m_starred[group].events};
    QString problem;
    QLockFile lock(path + QStringLiteral(".lock"));
    if (!m_folder.isEmpty() && isUnsaved) {
        QDir().mkpath(m_folder);
    }
    if (!m_folder.isEmpty() && !lock.tryLock(kStarLockTimeout) && lock.error() == QLockFile::LockFailedError) {
        problem = StarFolderTexts::tr("%1 is locked by another program.").arg(QDir::toNativeSeparators(path));
    } else if (!m_folder.isEmpty() && QFileInfo::exists(path)) {
        const Result<StarFile> stored = readStarFile(path);
        problem = stored ? QString() : unreadableText(path, stored.error());
        file = stored.value_or(file);
    }
    // Otherwise the file decides: another program may have removed the star, or deleted the profile.
    if (isUnsaved || !problem.isEmpty()) {
        file.isStarred = !isUnsaved || unsaved->second;
    }
    edit(file);
    if (!m_folder.isEmpty() && problem.isEmpty() && (file.isStarred || isUnsaved)) {
        if (const auto saved = saveFile(path.toStdString(), asBytes(starFileText(file)), FileAccess::OwnerOnly);
            !saved) {
            problem = StarFolderTexts::tr("A star or its events were not stored: %1")
                          .arg(QString::fromStdString(saved.error().text()));
        }
    }
    report(path, problem);
    if (m_folder.isEmpty() || !problem.isEmpty()) {
        m_unsavedStars[group] = file.isStarred;  // the next recording tries again
    } else {
        m_unsavedStars.erase(group);
    }
    m_starred[group].events = std::move(file.events);
    if (!file.isStarred) {
        m_starred.erase(group);
    }
}

void StarFolder::report(const QString& path, const QString& problem) {
    if (std::exchange(m_reported[path], problem) != problem && !problem.isEmpty()) {
        m_problems.append(problem);
    }
}

}  // namespace brokerscope
