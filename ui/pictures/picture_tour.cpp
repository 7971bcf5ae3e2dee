#include "ui/pictures/picture_tour.h"

#include "ui/inspector/save_bytes.h"
#include "ui/pictures/cut_texts.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/tables/column_fitter.h"

#include <QCoreApplication>
#include <QDir>
#include <QTextStream>
#include <QTimer>

#include <chrono>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kPause{600};    // for an answer, and for the layout to come to rest
constexpr std::chrono::milliseconds kRepaint{150};  // for the other colours

}  // namespace

PictureTour::PictureTour(MainWindow& window, QString directory, QSize size, QStringList files)
    : m_window(window), m_directory(std::move(directory)), m_size(size), m_files(std::move(files)) {}

void PictureTour::begin(const std::function<void()>& connectWindow) {
    m_window.resize(m_size);
    m_window.show();
    if (!QDir().mkpath(m_directory)) {
        fail(tr("The folder %1 could not be created.").arg(m_directory));
    } else if (m_needsCluster) {
        connect(&m_window, &MainWindow::connected, this, &PictureTour::next);
        connect(&m_window, &MainWindow::connectFailed, this, &PictureTour::fail);
        connectWindow();
    } else {
        next();
    }
}

void PictureTour::addStep(std::function<void()> prepare) {
    m_steps.push_back({std::move(prepare), {}, nullptr});
}

void PictureTour::addWait(const QString& what, const std::function<bool()>& condition) {
    constexpr qint64 kMaxWaitMs = 120'000;
    addStep([this] { m_waiting.start(); });
    addStep([this, what] {
        if (m_waiting.hasExpired(kMaxWaitMs)) {
            fail(tr("Timed out waiting for %1.").arg(what));
        }
    });
    m_steps.back().isDone = condition;
}

void PictureTour::addScene(const QString& name, std::function<void()> prepare, QWidget* shown) {
    addStep(std::move(prepare));
    const auto file = [&](const char* theme) {
        return QStringLiteral("%1/%2-%3.png").arg(m_directory, name, QLatin1String(theme));
    };
    m_steps.push_back({[this] { m_window.setTheme(Theme::Light); }, file("light"), shown});
    m_steps.push_back({[this] { m_window.setTheme(Theme::Dark); }, file("dark"), shown});
}

void PictureTour::next() {
    if (m_step == m_steps.size()) {
        Q_EMIT finished(0);
        return;
    }
    m_steps[m_step].prepare();
    const QString file = m_steps[m_step].file;
    QWidget* shown = m_steps[m_step].shown != nullptr ? m_steps[m_step].shown : &m_window;
    QTimer::singleShot(file.isEmpty() ? kPause : kRepaint, this, [this, file, shown] {
        // The status bar's counters may have just grown.
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        // So may the rows of a live table, which are measured at intervals.
        for (ColumnFitter* fitter : shown->window()->findChildren<ColumnFitter*>()) {
            fitter->fitIfDue();
        }
        if (!file.isEmpty() && !savePicture(shown->grab(), file)) {
            fail(tr("The picture %1 could not be saved.").arg(file));
            return;
        }
        for (const QString& text :
             file.isEmpty() ? QStringList() : cutTexts(*shown->window()) + lookalikeRows(*shown->window())) {
            m_cut.append(tr("%1: “%2”").arg(file, text));
        }
        m_step += !m_steps[m_step].isDone || m_steps[m_step].isDone() ? 1 : 0;
        next();
    });
}

void PictureTour::fail(const QString& sentence) {
    QTextStream(stderr) << tr("brokerscope: %1").arg(sentence) << '\n';
    Q_EMIT finished(1);
}

}  // namespace brokerscope
