#pragma once

#include "ui/inspector/comparison_view.h"
#include "ui/pictures/picture_samples.h"
#include "ui/style/theme.h"

#include <QElapsedTimer>
#include <QObject>
#include <QSize>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

#include <functional>
#include <vector>

namespace brokerscope {

class Inspector;
class MainWindow;

// Saves the pictures of one chapter in light and dark, made on the broker that the window connects to:
// DIR/<scene>-<theme>.png. The scenes show what users meet: each page, an answer, an error, a request that is refused,
// a request that changes the cluster, edited bytes, records, files (those that are given, else what the run itself has
// fetched), and the first start. TourRunner gives each chapter a new window. GUI thread; the window must outlive it.
class PictureTour : public QObject {
    Q_OBJECT

public:
    // `files`: folders of partitions and packet captures to show; empty: none.
    PictureTour(MainWindow& window, QString directory, QSize size, QStringList files);

    // Calls `connectWindow` unless the chapter needs no cluster. False: there is no such chapter; they count from 0.
    bool begin(std::size_t chapter, const std::function<void()>& connectWindow);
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

    std::vector<std::function<void()>> chapters();
    void addSampleRequests();
    void makeStartSteps();
    void makeComposeSteps();
    void makeExchangeSteps();
    void makeToolSteps();
    void makeAnswerSteps();
    void makeKeepingSteps();
    void makeTrafficSteps();
    void makeFrameSteps();
    void addWindowScene(const QString& name, QWidget& window, std::function<void()> prepare);  // hidden afterwards
    void makeRecordSteps();
    void makeInspectorSteps();
    void makeGroupSteps();
    void makeTopicSteps();
    void makeFileSteps();
    void makeSampleSteps();
    void addFolderScenes();
    void addCaptureScenes();
    void openSample(const Result<QString>& path);
    void makeReferenceSteps();
    void makeComposerSteps();
    void composeRecords();
    void send(int apiKey);
    void refuse();
    void sendUnknownVersion();
    void makeProblems();
    void choosePlace(const QString& path);
    void chooseLastExchange();
    void chooseExchange(int fromEnd);  // 1: the last one
    static void chooseRecord(Inspector& inspector, int row);
    void chooseBatch(int row);
    void chooseFirstGroup();
    void chooseTopicRow(int row);
    void next();
    void fail(const QString& sentence);

    MainWindow& m_window;
    QString m_directory;
    QSize m_size;
    QStringList m_files;
    // Set by scripts/run.sh for a broker that it has started. Without it the tour changes nothing in the cluster.
    QString m_demoLogDirectory = qEnvironmentVariable("BROKERSCOPE_DEMO_LOG_DIR");
    std::vector<Step> m_steps;
    bool m_needsCluster = true;
    std::size_t m_step = 0;
    QElapsedTimer m_waiting;
    QStringList m_cut;  // texts, each with its picture
    ComparedMessage m_compared;
    PictureSamples m_samples;
    QTemporaryDir m_folder;  // of history, collection and profiles
};

}  // namespace brokerscope
