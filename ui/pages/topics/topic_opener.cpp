#include "ui/pages/topics/topic_opener.h"

#include "ui/pages/topics/models/topic_directory.h"
#include "ui/pages/topics/topic_message_bar.h"
#include "ui/pages/topics/topic_picker.h"

#include <QFileInfo>

namespace brokerscope {

TopicOpener::TopicOpener(TopicDirectory& directory, TopicPicker& picker, TopicMessageBar& messages)
    : QObject(&directory), m_directory(directory), m_picker(picker) {
    connect(&picker, &TopicPicker::cancelWanted, &directory, &TopicDirectory::cancelCapture);
    connect(&directory, &TopicDirectory::filesListed, this,
            [this](const QString& path, const std::vector<FileTopic>& topics) {
                m_picker.addFiles(path, topics);
                openNext();
            });
    connect(&directory, &TopicDirectory::filesFailed, this, [this, &messages](const QString& message) {
        messages.showMessage(StatusKind::Error, message, tr("Open a segment, a partition folder or a log directory."));
        openNext();
    });
    connect(&directory, &TopicDirectory::archiveDamaged, this, [&messages](const QString& message) {
        messages.showMessage(StatusKind::Error, message, tr("Records after the damage are missing."));
    });
    connect(&directory, &TopicDirectory::captureGrew, this,
            [this](const QString& path, const CapturedTopicsPiece& piece) {
                m_picker.showReading(QFileInfo(path).fileName(), piece.progress.percent());
                Q_EMIT progressed();
            });
    connect(&directory, &TopicDirectory::captureRead, this,
            [this, &messages](const QString& path, const CapturedTopicsPiece& piece, bool isCancelled) {
                if (!m_directory.isReadingCapture()) {
                    m_picker.showReading({});
                }
                m_picker.addCaptured(piece.topics);
                if (isCancelled) {
                    m_unopened.clear();
                }
                openNext();
                messages.showCapture(path, piece, isCancelled);
                Q_EMIT progressed();
            });
}

void TopicOpener::add(const QString& path) {
    m_unopened.append(path);
    if (!m_isOpening) {
        openNext();
    }
}

void TopicOpener::replaceAll(const QStringList& paths) {
    m_unopened = paths;
    m_whenOpened = nullptr;
    m_directory.closeFiles();
    m_picker.clear();
    openNext();
}

bool TopicOpener::defers(std::function<void()> action) {
    m_whenOpened = m_isOpening ? std::move(action) : nullptr;
    return m_isOpening;
}

void TopicOpener::openNext() {
    m_isOpening = !m_unopened.isEmpty();
    if (m_isOpening) {
        m_directory.open(m_unopened.takeFirst());
    } else if (m_whenOpened) {
        std::exchange(m_whenOpened, {})();
    } else {
        Q_EMIT finished();
    }
    Q_EMIT progressed();
}

}  // namespace brokerscope
