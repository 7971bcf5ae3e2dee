#include "ui/pictures/tour_runner.h"

#include "ui/pictures/tour_chapters.h"
#include "ui/shell/main_window.h"
#include "ui/shell/secret_prompt.h"

#include <QTextStream>

namespace brokerscope {

void TourRunner::begin() {
    m_tour.reset();
    m_windows.emplace(WindowSettings(), m_options.schemas + m_options.profile.schemas,
                      m_emptyFolder.filePath(QStringLiteral("profiles.json")));
    const auto opened = m_windows->open({});
    if (!opened) {
        fail(QString::fromStdString(opened.error().text()));
        return;
    }
    MainWindow& window = **opened;
    m_tour.emplace(window, m_options.directory, m_options.size, m_options.files);
    connect(&*m_tour, &PictureTour::finished, this, &TourRunner::endChapter, Qt::QueuedConnection);
    const auto connectWindow = [this, &window] {
        window.showPage(Page::Compose);  // the Cluster page would start to watch the groups
        withSecrets(window, m_options.profile, [this, &window](const Profile& complete) {
            m_options.profile = complete;
            window.connectAs(complete);
        });
    };
    if (addChapter(*m_tour, window, m_chapter++)) {
        m_tour->begin(connectWindow);
        return;
    }
    if (m_truncated.isEmpty()) {
        Q_EMIT finished(0);
    } else {
        fail(tr("Labels are truncated:\n%1").arg(m_truncated.join(u'\n')));
    }
}

void TourRunner::endChapter(int exitStatus) {
    if (exitStatus != 0) {
        Q_EMIT finished(exitStatus);
        return;
    }
    m_truncated += m_tour->truncatedTexts();
    begin();
}

void TourRunner::fail(const QString& message) {
    QTextStream(stderr) << tr("brokerscope: %1").arg(message) << '\n';
    Q_EMIT finished(1);
}

}  // namespace brokerscope
