#pragma once

#include <QObject>
#include <QStringList>
#include <QTemporaryDir>

#include <optional>

class QMenu;

namespace brokerscope {

class Actions;
class StartPage;
struct PageContext;

// Offers recent files and the built-in samples, in the File menu and on the start page. GUI thread.
class FileLauncher : public QObject {
    Q_OBJECT

public:
    static constexpr int kMaxRecentFiles = 10;

    FileLauncher(PageContext& context, StartPage& start);

    const QStringList& recentFiles() const { return m_recentFiles; }  // absolute paths, the latest first
    void setRecentFiles(const QStringList& paths);
    bool hasOpenedFile() const { return m_hasOpenedFile; }  // or a sample, on any page of the window
    // Readers need real files. Returns the path of a sample's copy; empty: it could not be written.
    QString extract(const QString& name);

private:
    struct Sample;

    void offerSamples(QMenu& fileMenu, QMenu& recentMenu);
    void openSample(const Sample& sample);
    void addRecentFile(const QString& path);  // samples are ignored
    bool isSample(const QString& path) const;

    PageContext& m_context;
    StartPage& m_start;
    const Actions& m_actions;
    QStringList m_recentFiles;
    bool m_hasOpenedFile = false;
    std::optional<QTemporaryDir> m_sampleFolder;
};

}  // namespace brokerscope
