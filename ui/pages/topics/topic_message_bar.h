#pragma once

#include "core/workbench/topics/topic_reading.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {

struct CapturedTopicsPiece;

// The messages of the Topics page: what went wrong while a topic or a capture was read.
class TopicMessageBar : public MessageBar {
    Q_OBJECT

public:
    using MessageBar::MessageBar;

    void showCapture(const QString& path, const CapturedTopicsPiece& piece, bool isCancelled);
    // Each problem is shown once until forgetProblems(), so that it can be dismissed.
    void showProblems(const TopicReadingStatus& status);
    void forgetProblems();
    // Unless the reading failed or was stopped, which proves nothing about the record.
    void showMissingRecord(const TopicReadingStatus& status, int partition, qint64 offset, bool hasNext);
    void showMissingOffsets(const QString& topic, const QString& files);        // no files: of the cluster
    void showDecoding(const std::string& topic, const std::string& decodedAs);  // only of a mirrored copy

Q_SIGNALS:
    void schemaRetryRequested();

private:
    void showDeletion(const QString& message);  // empty: the log has records
    void showSchemaProblem(const Diagnostic& problem);

    bool m_hasSchemaProblem = false;
    QStringList m_shownCaveats;
    QString m_shownDeletion;
    QString m_shownProblems;
};

}  // namespace brokerscope
