#include "ui/workspace/source.h"
#include "core/capture/capture_paths.h"
#include <QThread>

#include "core/base/files/input_path.h"
#include "core/investigation/text_logs/text_logs.h"
#include "ui/parts/pasted_bytes.h"

#include <QDir>
#include <QFileInfo>

namespace brokerscope {
namespace {

constexpr unsigned long kPipePollMs = 50;

bool beginsCapture(const PipeSpool& pipe) {
    constexpr std::uint64_t kProbedBytes = 4096;
    const ExchangeFormat format = exchangeFormatOf(pipe.firstBytes(kProbedBytes));
    return format != ExchangeFormat::None && format != ExchangeFormat::Recording &&
           format != ExchangeFormat::ProtocolLog;
}

}  // namespace

QString Source::fileNames() const {
    QStringList names;
    for (const QString& path : paths) {
        names.append(QFileInfo(QDir::cleanPath(path)).fileName());
    }
    return names.size() > 2 ? QObject::tr("%1 + %2 more").arg(names.front(), QString::number(names.size() - 1))
                            : names.join(QStringLiteral(" + "));
}

Page Source::firstPage(Page shown) const {
    if (const auto stored = parseLocations(QByteArray::fromStdString(files.saved ? files.saved->selection : ""));
        !stored.empty()) {
        return stored.front().page;
    }
    if (files.hasUnreadable || (hasLogs && files.logs.size() > files.protocolLogs.size())) {
        return files.hasUnreadable ? Page::Files : Page::Groups;
    }
    const bool hasCaptures = files.hasExchanges();
    if ((shown == Page::Groups && (hasCaptures || files.hasOffsets)) ||
        (shown == Page::Topics && (hasCaptures || !files.segments.empty()))) {
        return shown;
    }
    return hasCaptures && files.segments.empty() ? Page::Traffic : Page::Files;
}

Source sourceOf(const ReadingContext& context, const QStringList& paths, const CancelToken& cancel,
                const std::vector<std::shared_ptr<PipeSpool>>& pipes) {
    for (const auto& pipe : pipes) {
        while (pipe->isOpen() && !cancel.isCancelled() && !beginsCapture(*pipe)) {
            QThread::msleep(kPipePollMs);
        }
    }

    std::vector<std::string> names;
    std::ranges::transform(paths, std::back_inserter(names), &QString::toStdString);
    Source source{.paths = paths, .files = classifyFiles(names, context.limits(), cancel)};
    const SourceFiles& files = source.files;
    source.hasLogs = std::ranges::any_of(files.logs, [](const std::string& log) {
        const auto file = reopenInput(log);
        return file && hasGroupStatements(**file);
    });
    // Another log may be a dump of a message, which the Files page shows.
    if (!source.hasLogs && !files.logs.empty() && !files.hasExchanges() && files.segments.empty()) {
        const auto message = readMessageFile(context, files.logs.front());
        const auto file = reopenInput(files.logs.front());
        source.hasLogs =
            !message || !*message ||
            (std::ranges::none_of((*message)->candidates, &Candidate::isComplete) && file && hasKnownErrors(**file));
    }
    // So it does with an index or a key log: beside a capture they are no mistake.
    if (files.hasExchanges() && !files.hasUnreadable) {
        source.files.unknown.clear();
    }
    source.pipes = pipes;
    if (names.size() == 1 && files.captures == names &&
        !inspectInput(names.front(), context.limits()).value_or(InputInfo()).isUnpacked) {
        if (pipes.empty()) {
            source.captureBytes = QFileInfo(paths.front()).size();
        } else {
            source.files.mayGrow = [pipe = pipes.front()] { return pipe->isOpen(); };
        }
    }
    return source;
}

}  // namespace brokerscope
