#include "ui/pages/groups/source_texts.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/investigation_feed.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <map>

namespace brokerscope {
namespace {

struct SourceTexts {
    Q_DECLARE_TR_FUNCTIONS(SourceTexts)
};

QString logSourcesText(const std::vector<TextLogReport>& logs) {
    constexpr qsizetype kMaxNamed = 3;
    constexpr qsizetype kMaxSentences = 7;
    if (logs.empty()) {
        return {};
    }
    qulonglong lines = 0;
    qulonglong used = 0;
    std::map<std::string, QStringList> files;  // by note
    for (const TextLogReport& log : logs) {
        lines += log.lines;
        used += log.usedLines;
        for (const std::string& note : log.notes) {
            files[note].append(QFileInfo(QString::fromStdString(log.file)).fileName());
        }
    }
    QStringList sentences{SourceTexts::tr("Lines used: %L1 of %L2").arg(used).arg(lines)};
    for (const auto& [note, names] : files) {
        const QString who =
            names.size() > kMaxNamed ? SourceTexts::tr("%1 logs").arg(names.size()) : names.join(QStringLiteral(", "));
        sentences.append(who + QStringLiteral(": ") + QString::fromStdString(note));
    }
    if (sentences.size() > kMaxSentences) {
        sentences.resize(kMaxSentences);
        sentences.last() = SourceTexts::tr("bscope groups watch --file lists more");
    }
    return sentences.join(QStringLiteral(". ")) + u'.';
}

QString noticeSentence(const std::string& message) {
    const QString text = QString::fromStdString(message);
    return text.left(1).toUpper() + text.mid(1) + (text.endsWith(u'.') ? QString() : QStringLiteral("."));
}

}  // namespace

QString sourceActivityText(const InvestigationFeed& feed) {
    const InvestigationSnapshot& snapshot = feed.snapshot();
    QStringList parts;
    if (feed.isLive()) {
        std::ranges::transform(snapshot.cluster.activity, std::back_inserter(parts), &QString::fromStdString);
        return parts.join(u'\n');
    }
    const FilesStatus& files = snapshot.files;
    parts.append(feed.name());
    if (const auto& saved = feed.sources().files.saved; saved != nullptr && saved->hasConclusions()) {
        parts.append(SourceTexts::tr("saved from %1").arg(QString::fromStdString(saved->origin)));
    }
    if (files.exchanges > 0) {
        parts.append(countText(files.exchanges, SourceTexts::tr("exchange"), SourceTexts::tr("exchanges")));
    }
    if (files.batches > 0) {
        parts.append(countText(files.batches, SourceTexts::tr("batch"), SourceTexts::tr("batches")));
    }
    if (!files.logs.empty()) {
        parts.append(logSourcesText(files.logs));
    } else if (files.isFollowing) {
        parts.append(SourceTexts::tr("following"));
    } else if (files.isReading) {
        parts.append(QStringLiteral("%1 %").arg(files.progress.percent()));
    }
    return parts.join(QStringLiteral(" · "));
}

QString sourceNoticesText(const InvestigationFeed& feed) {
    const InvestigationSnapshot& snapshot = feed.snapshot();
    QStringList sentences;
    if (snapshot.cluster.isCatchingUp) {
        sentences.append(SourceTexts::tr("Loading history…"));
    }
    std::ranges::transform(snapshot.cluster.notices, std::back_inserter(sentences), noticeSentence);
    std::ranges::transform(snapshot.files.notices, std::back_inserter(sentences), noticeSentence);
    std::ranges::transform(snapshot.exceededLimits(), std::back_inserter(sentences), noticeSentence);
    if (feed.isLive()) {
        const std::optional<Error>& failure = snapshot.files.progress.failure;
        sentences.append(logSourcesText(snapshot.files.logs));
        sentences.append(failure ? QString::fromStdString(failure->text()) : QString());
    }
    return sentences.join(u' ').trimmed();
}

QString noGroupsText(const InvestigationFeed& feed, bool isListed, const QString& sources) {
    if (const std::string& problem = feed.snapshot().cluster.listProblem; !problem.empty()) {
        return SourceTexts::tr("The groups cannot be listed: %1").arg(visibleText(QString::fromStdString(problem)));
    }
    if (!isListed) {
        return feed.isLive() ? SourceTexts::tr("Listing groups…") : SourceTexts::tr("Reading %1…").arg(sources);
    }
    if (feed.isLive()) {
        return SourceTexts::tr("No groups found on %1. A group appears here as soon as a consumer joins it.")
            .arg(feed.name());
    }
    return SourceTexts::tr("%1 contains no group data.").arg(feed.name()) +
           sources.mid(feed.name().size()).replace(QStringLiteral(" · "), QStringLiteral("\n"));
}

}  // namespace brokerscope
