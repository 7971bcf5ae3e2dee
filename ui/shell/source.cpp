#include "ui/shell/source.h"

#include "core/capture/capture_paths.h"
#include "core/exchange/recording_format.h"
#include "core/input/input_path.h"
#include "core/topic_files/file_listing.h"
#include "ui/pages/files/log_detection.h"

#include <QDir>
#include <QFileInfo>

namespace brokerscope {

QString Source::fileNames() const {
    QStringList names;
    for (const QString& path : paths) {
        names.append(QFileInfo(QDir::cleanPath(path)).fileName());
    }
    return names.size() > 2 ? QObject::tr("%1 + %2 more").arg(names.front(), QString::number(names.size() - 1))
                            : names.join(QStringLiteral(" + "));
}

Page Source::firstPage(Page shown) const {
    if (const auto stored = parseLocations(QByteArray::fromStdString(saved ? saved->selection : "")); !stored.empty()) {
        return stored.front().page;
    }
    if (hasProblems || hasLogs) {
        return hasProblems ? Page::Files : Page::Groups;
    }
    const bool hasCaptures = !captures.isEmpty();
    if ((shown == Page::Groups && (hasCaptures || hasOffsets)) ||
        (shown == Page::Topics && (hasCaptures || !segmentPaths.isEmpty()))) {
        return shown;
    }
    return hasCaptures && segmentPaths.isEmpty() ? Page::Traffic : Page::Files;
}

Source inspectSource(const ReadingContext& context, const QStringList& paths, const CancelToken& cancel) {
    Source source;
    source.paths = paths;
    std::map<std::string, qsizetype> streams;
    for (const QString& path : paths) {
        const auto files = listFiles(path.toStdString(), cancel, context.limits()).value_or(std::vector<FileEntry>());
        const bool hasLogs = !files.empty() && opensAsTextLogs(context, path.toStdString(), files, cancel);
        source.hasLogs = source.hasLogs || hasLogs;
        source.hasProblems = source.hasProblems || files.empty();
        for (const FileEntry& file : files) {
            if (file.content == FileContent::Capture) {
                const qsizetype at =
                    streams.try_emplace(isRecording(file.first) ? file.path : rotationKey(file.path), streams.size())
                        .first->second;
                source.captures.resize(std::ssize(streams));
                source.captures[at].append(QString::fromStdString(file.path));
            } else if (file.content == FileContent::Batches) {
                source.segmentPaths.append(path);
                source.hasOffsets = source.hasOffsets || file.path.find("__consumer_offsets") != std::string::npos;
            }
        }
    }
    source.segmentPaths.removeDuplicates();
    std::ranges::for_each(source.captures, [](QStringList& stream) { stream.sort(); });
    if (paths.size() == 1 && source.captures.size() == 1 && !source.hasLogs && source.segmentPaths.isEmpty()) {
        source.saved = openInput(source.captures.front().front().toStdString(), context.limits(), cancel)
                           .and_then(savedViewOf)
                           .value_or(nullptr);
    }
    return source;
}

}  // namespace brokerscope
