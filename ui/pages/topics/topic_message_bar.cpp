#include "ui/pages/topics/topic_message_bar.h"

#include "core/workbench/topics/captured_topics.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/topic_words.h"

#include <QFileInfo>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace brokerscope {

void TopicMessageBar::showCapture(const QString& path, const CapturedTopicsPiece& piece, bool isCancelled) {
    const QString name = QFileInfo(path).fileName();
    if (piece.progress.failure) {
        showMessage(StatusKind::Error, QString::fromStdString(piece.progress.failure->text()),
                    piece.topics.empty() ? tr("Open a packet capture or a recording.")
                                         : tr("Topics found before the error are listed."));
    } else if (piece.topics.empty()) {
        showMessage(StatusKind::Warning, tr("%1 contains no records.").arg(name),
                    tr("Only Fetch, ShareFetch and Produce carry records. See Traffic for the file's %1.")
                        .arg(countText(piece.exchanges, tr("exchange"), tr("exchanges"))));
    } else if (isCancelled || piece.dropped > 0) {
        showMessage(StatusKind::Warning,
                    isCancelled ? tr("Read %1 % of %2.").arg(piece.progress.percent()).arg(name)
                                : tr("%1 exceeds the record limit: records from %2 were skipped.")
                                      .arg(name, countText(piece.dropped, tr("exchange"), tr("exchanges"))),
                    isCancelled ? tr("Open it again to read all of it.") : tr("Capture for a shorter time."));
    }
}

void TopicMessageBar::showProblems(const TopicReadingStatus& status) {
    if (status.schemaProblem && !std::exchange(m_hasSchemaProblem, true)) {
        showSchemaProblem(*status.schemaProblem);
    }
    const QString problems = problemsText(status);
    QStringList caveats;
    for (const std::string& caveat : status.caveats) {
        caveats.append(QString::fromStdString(caveat) + u'.');
    }
    const QString shown = std::exchange(m_shownProblems, problems);
    if (std::exchange(m_shownCaveats, caveats) != caveats && !caveats.isEmpty()) {
        showMessage(StatusKind::Warning, caveats.join(u' '), problems);
    } else if (shown != problems && status.latest && status.problem && status.problem->id == MessageId::LimitExceeded) {
        showMessage(StatusKind::Error, problems, tr("Select one partition, or raise the limit in Settings."));
    } else if (shown != problems && !problems.isEmpty()) {
        const bool isFinal = status.problem || std::ranges::any_of(status.partitions, [](const auto& partition) {
                                 return partition.problem && partition.problem->isFinal;
                             });
        showMessage(isFinal ? StatusKind::Error : StatusKind::Warning, problems,
                    isFinal ? tr("Loaded records are retained. Fix the cause, then consume again.")
                            : tr("Reading continues where possible."));
        markAsEffect();
    } else if (problems.isEmpty() && !shown.isEmpty() && cause() == shown) {
        clear();
    }
    showDeletion(status.deleted.empty() ? QString() : QString::fromStdString(status.deleted) + u'.');
}

void TopicMessageBar::showDeletion(const QString& message) {
    const QString shown = std::exchange(m_shownDeletion, message);
    if (shown != message && !message.isEmpty()) {
        showMessage(
            StatusKind::Info, message,
            tr("Retention or DeleteRecords removed them. The size includes segments that are not deleted yet."));
    } else if (message.isEmpty() && !shown.isEmpty() && cause() == shown) {
        clear();
    }
}

void TopicMessageBar::forgetProblems() {
    m_shownProblems.clear();
    m_shownCaveats.clear();
    m_shownDeletion.clear();
    m_hasSchemaProblem = false;
}

void TopicMessageBar::showMissingRecord(const TopicReadingStatus& status, int partition, qint64 offset, bool hasNext) {
    if (!status.isCancelled && problemsText(status).isEmpty()) {
        showMessage(StatusKind::Info,
                    tr("Partition %1 has no readable record at offset %2.").arg(partition).arg(offset),
                    hasNext ? tr("The next record is selected.") : tr("There is no later record either."));
    }
}

void TopicMessageBar::showMissingOffsets(const QString& topic, const QString& files) {
    if (files.isEmpty()) {
        showMessage(StatusKind::Warning, tr("The cluster has groups, but hides %1.").arg(topic),
                    tr("Some hosted services do not offer it. Otherwise this user lacks READ on that topic."));
    } else {
        showMessage(StatusKind::Warning, tr("%1 has no records of %2.").arg(files, topic));
    }
}

void TopicMessageBar::showDecoding(const std::string& topic, const std::string& decodedAs) {
    if (!decodedAs.empty() && decodedAs != topic) {
        showMessage(StatusKind::Info,
                    tr("Decoded as a copy of %1, based on its name.").arg(QString::fromStdString(decodedAs)));
    }
}

void TopicMessageBar::showSchemaProblem(const Diagnostic& problem) {
    if (problem.severity == Severity::Note) {
        showMessage(StatusKind::Info, tr("Some records seem to have a schema ID."),
                    tr("To decode them, enter a registry under Decode as, or under Schema registry in the profile."));
        return;
    }
    showMessage(StatusKind::Warning, QString::fromStdString(problem.text()),
                tr("Records that need this schema are shown as bytes."));
    connect(addAction(tr("Retry")), &QPushButton::clicked, this, &TopicMessageBar::schemaRetryRequested,
            Qt::QueuedConnection);
}

}  // namespace brokerscope
