#pragma once

#include "ui/pictures/picture_tour.h"
#include "ui/shell/window_set.h"

#include <QTemporaryDir>

namespace brokerscope {

struct TourOptions {
    QString directory;
    QSize size;
    QStringList files;  // as PictureTour takes them
    QStringList schemas;
    Profile profile;  // of the cluster; it needs no name
};

// Runs each chapter of the picture tour in a new window, so that no picture shows what an earlier chapter left behind,
// nor the user's profiles. It fails at the end if a text was truncated. GUI thread.
class TourRunner : public QObject {
    Q_OBJECT

public:
    explicit TourRunner(TourOptions options) : m_options(std::move(options)) {}

    void begin();

Q_SIGNALS:
    void finished(int exitStatus);

private:
    void endChapter(int exitStatus);
    void fail(const QString& message);

    TourOptions m_options;
    QTemporaryDir m_emptyFolder;
    std::size_t m_chapter = 0;
    QStringList m_truncated;
    std::optional<WindowSet> m_windows;
    std::optional<PictureTour> m_tour;
};

}  // namespace brokerscope
