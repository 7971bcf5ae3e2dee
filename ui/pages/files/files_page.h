#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"
#include "core/base/files/input_path.h"
#include "core/investigation/topic_files/file_entry.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <QWidget>

#include <deque>
#include <list>
#include <memory>
#include <optional>
#include <vector>

class QCheckBox;
class QComboBox;
class QSplitter;
class QTreeView;

namespace brokerscope {

class ElidedLabel;
class FileFilterModel;
class FileListModel;
class FileView;
class MessageBar;
class SearchField;
struct Identification;

// Files of a broker's disk, packet captures and pasted bytes: opened by dialog, drop or command line, recognised by
// content, listed with kind and size; the chosen one shows at the right. Captures are handed on: they open in Traffic.
// GUI thread. The registry must outlive it and the work of the pool.
class FilesPage : public QWidget {
    Q_OBJECT

public:
    explicit FilesPage(const ReadingContext& context, QWidget* parent = nullptr);
    ~FilesPage() override;

    // Files and folders, listed in that order; the first one of them is shown. What cannot be read is said on the page.
    void open(const QStringList& paths);
    void openText(const QString& hex);        // shown a little later
    void setPaths(const QStringList& paths);  // in place of those that are listed
    // Ends what is read in the background.
    void cancel();
    // Ends the listing of what was opened; what was found of it so far is listed.
    void cancelListing();
    bool isListing() const { return !m_asked.empty(); }
    QWidget& listing() const { return *m_busy; }

    FileListModel& model() const { return *m_model; }
    QTreeView& tree() const { return *m_tree; }
    FileView& view() const { return *m_view; }
    MessageBar& messages() const { return *m_messages; }
    QComboBox& candidates() const { return *m_candidates; }  // of the pasted bytes
    SearchField& filter() const { return *m_filter; }
    // "bad.log: 4 problems · in all files: 6"; of what was read so far.
    QString status() const;
    QString shownName() const;  // of the selected file; empty: none

Q_SIGNALS:
    void pasteRequested();
    void statusChanged();
    void openRequested();
    void filePasted(const QString& path);  // pasted text is a log or a capture, which this path names
    void captureActivated(const QString& path);
    void pathHovered(const QString& text);
    void listed();  // what was opened stands in the list

private:
    // One of the paths that were asked for together.
    struct Asked {
        QString path;
        CancelToken cancel;
        std::optional<Result<std::vector<FileEntry>>> files = {};  // once it was listed
    };

    QWidget* makeBar();
    QWidget* makeCandidates();
    QWidget* makeList();
    QWidget* makeEmpty();
    void setUpTree();
    void identifyFile(const FileEntry& file);
    void showIdentified(const QString& title, const Identification& found);
    void showPasted(const Result<Identification>& pasted);
    void showCandidate(int index);
    void showTroubles();
    void takeListed();
    void take(const QString& path, const Result<std::vector<FileEntry>>& files, bool isCancelled);
    void choose(const std::string& path);
    const FileEntry* chosen() const;  // null: none
    void watchChosen(const QString& path);
    QWidget* makeListing();
    void showListing();
    void showChosen();
    void updateShown();
    void closeChosen();

    ReadingContext m_context;
    CancelToken m_listing;                       // of all paths that are being listed
    std::deque<std::shared_ptr<Asked>> m_asked;  // paths that are to be listed, in their order
    std::string m_toShow;                        // the first file that came, until all are listed
    QStringList m_troubles;                      // with those that were, until they are said
    LatestWork m_pasting;
    LatestWork m_describing;  // the chosen file, which is another one now
    FileListModel* m_model = nullptr;
    FileFilterModel* m_filtered = nullptr;
    QTreeView* m_tree = nullptr;
    SearchField* m_filter = nullptr;
    QCheckBox* m_showsEmpty = nullptr;
    QWidget* m_list = nullptr;
    FileView* m_view = nullptr;
    MessageBar* m_messages = nullptr;
    ElidedLabel* m_count = nullptr;
    QSplitter* m_columns = nullptr;
    QWidget* m_busy = nullptr;  // while something is listed
    QWidget* m_empty = nullptr;
    std::shared_ptr<const Identification> m_pasted;  // null: no pasted bytes are shown
    QString m_pastedTitle;
    bool m_hasPasted = false;  // since the listing began
    std::list<NamedInput> m_pastedFiles;
    QComboBox* m_candidates = nullptr;
    QWidget* m_candidatesBar = nullptr;
};

}  // namespace brokerscope
