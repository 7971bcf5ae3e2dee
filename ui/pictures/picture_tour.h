#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QSize>
#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

class QWidget;

namespace brokerscope {

class MainWindow;

// Saves the pictures of one chapter in light and dark, made on the broker that the window connects to:
// DIR/<scene>-<theme>.png. addChapter() supplies the scenes, and TourRunner gives each chapter a new window.
// GUI thread; the window must outlive it.
class PictureTour : public QObject {
    Q_OBJECT

public:
    // `files`: folders of partitions and packet captures to show; empty: what the run itself has fetched.
    PictureTour(MainWindow& window, QString directory, QSize size, QStringList files);

    void begin(const std::function<void()>& connectWindow);
    void skipConnecting() { m_needsCluster = false; }  // begin() does not call `connectWindow`
    void fail(const QString& sentence);
    QSize size() const { return m_size; }
    const QStringList& files() const { return m_files; }
    const QStringList& truncatedTexts() const { return m_cut; }

    void addStep(std::function<void()> prepare);
    void addScene(const QString& name, std::function<void()> prepare, QWidget* shown = nullptr);
    // The tour fails unless the condition holds within two minutes.
    void addWait(const QString& what, const std::function<bool()>& condition);

Q_SIGNALS:
    void finished(int exitStatus);

private:
    struct Step {
        std::function<void()> prepare;
        QString file;                       // empty: only prepares
        QWidget* shown = nullptr;           // null: the main window
        std::function<bool()> isDone = {};  // the step is repeated until then
    };

    void next();

    MainWindow& m_window;
    QString m_directory;
    QSize m_size;
    QStringList m_files;
    std::vector<Step> m_steps;
    bool m_needsCluster = true;
    std::size_t m_step = 0;
    QElapsedTimer m_waiting;
    QStringList m_cut;  // texts, each with its picture
};

}  // namespace brokerscope
