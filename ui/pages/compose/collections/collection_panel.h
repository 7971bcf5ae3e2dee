#pragma once

#include "core/requests/collections/request_opening.h"
#include "core/workbench/collections/collection_preparation.h"
#include "core/workbench/collections/collection_task.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/compose/collections/collection_link.h"
#include "ui/parts/preview_pane.h"
#include "ui/widgets/status_kind.h"

#include <QPointer>
#include <QPushButton>
#include <functional>
#include <memory>
#include <string>

class QComboBox;
class QMenu;
class QPushButton;
class QStackedWidget;
class QTreeView;

namespace brokerscope {

class CollectionModel;
class FileChange;
struct CollectionTemplate;
struct ReadCollection;

// A folder of request files: its requests as a tree, with their outcomes. Requests are opened for the
// form and saved from it, renamed, deleted, and run, one or all. Files with errors say where; the others are usable all
// the same. GUI thread. The workbench must outlive it, and with the registry the work of the pool.
class CollectionPanel : public QWidget {
    Q_OBJECT

public:
    using Composed = std::function<std::optional<ComposedRequest>()>;  // the request in the form, if any

    CollectionPanel(Workbench& workbench, const ReadingContext& context, Composed composed, QWidget* parent = nullptr);
    ~CollectionPanel() override;

    void setCluster(const ClusterView& view);
    void setState(ClusterState state);
    // Another cluster is connected next, or none: a run ends, and what was asked about one is asked anew.
    void leaveCluster();
    void open(const QString& path);  // a folder, or one request file
    void askForFolder();
    void addTemplate(const CollectionTemplate& chain);  // to the open folder; asks for one where none is
    void preferEnvironment(const QString& name);        // of the open collection and later ones, where they have it
    QString path() const { return m_path; }             // empty: none is open
    void openChosen();
    VariableScope variables() const;  // of the environment, and what the requests before the open one handed on
    // Into the file that the form was opened from; asks for one where there is none, and before what the file says is
    // replaced by something else. A file that has other bytes than it had is left alone.
    void save();
    void setLink(const std::shared_ptr<CollectionLink>& link);      // of the tab that is in the form
    void restoreLink(const std::shared_ptr<CollectionLink>& link);  // once the open collection has its file
    bool hasUnsavedChanges() const { return formText() != m_link->savedForm; }
    void saveAs();
    void saveAs(const QString& path);
    void askToDelete();
    void run(const QString& file = {});  // empty: all of them
    void runOrStop();
    void runChosen();  // nothing happens where no request is chosen
    void editChosen() { editText(chosenFile()); }
    void editEnvironment();
    bool isRunning() const { return m_running.isRunning(); }
    bool isReading() const { return m_reading.isRunning() || m_opening.isRunning() || m_preparing.isRunning(); }

    CollectionModel& model() const { return *m_model; }
    QTreeView& tree() const { return *m_tree; }
    MessageBar& messages() const { return *m_messages; }   // the page may place it elsewhere
    PreviewPane& question() const { return *m_question; }  // before writes; the page may place it elsewhere
    QComboBox& environment() const { return *m_environment; }
    void setSaveCheck(std::function<bool()> maySave) { m_maySave = std::move(maySave); }  // it reports why not

Q_SIGNALS:
    void requestOpened(const std::shared_ptr<const brokerscope::OpenedRequestFile>& opened, const std::string& file);
    // Of the request in the form, when it was run.
    void outcomeShown(const brokerscope::CollectedOutcome& outcome);
    void linkChanged();  // the tab has the assertions of its file now
    void connectWanted();

protected:
    void hideEvent(QHideEvent* event) override;

private:
    void runSaved(const QString& file);
    QWidget* makeBar();
    QWidget* makeTree();
    QWidget* makeEmpty(bool isOpen);
    QMenu* makeTemplates();
    QString folderToSaveIn();                                   // empty: none is open, and none was chosen
    CollectionTerms terms(const std::string& file = {}) const;  // with what the requests before that file handed on
    void read(const std::string& choose = {}, bool opensIt = false);
    void editText(const std::string& file, const QString& firstText = {}, std::size_t line = 1);
    std::string formText() const;  // as a new file would have it
    void takeRead(const std::shared_ptr<const ReadCollection>& read, const std::string& choose);
    void completeLinks();
    void showNone(const Error& error);
    void showEnvironments();
    std::string chosenFile() const;                            // empty: none
    void open(const std::string& file, bool isQuiet = false);  // a quiet one leaves the message as it is
    void takeOpened(EditedRequest edited, const std::shared_ptr<const OpenedRequestFile>& opened, bool isQuiet);
    void askToReplace(const QString& what);
    void addSaveAs();
    void saveOver();
    void saveInto(std::string file, EditedRequest edited, const ComposedRequest& request);  // may ask first
    void writeInto(std::string file, EditedRequest edited, const ComposedRequest& request);
    void offerUndo(const FileChange& change, std::function<void()> afterwards);
    void takeEdited(FileChange change);
    void readSaved(const std::string& file);
    void rename(const std::string& file, const QString& name);
    void begin(const std::shared_ptr<const Collection>& collection, const PreparedCollection& prepared);
    void start(const std::shared_ptr<const Collection>& collection, const VariableScope& variables, bool mayWrite);
    void askForChanges(const std::shared_ptr<const Collection>& collection, const PreparedCollection& prepared);
    void finishRun();
    void updateRunState();
    void tell(const Error& error);

    Workbench& m_workbench;
    ReadingContext m_context;
    Composed m_composed;
    std::function<bool()> m_maySave = [] { return true; };
    ClusterView m_view;
    ClusterState m_state = ClusterState::Disconnected;
    QString m_path;
    QString m_preferred;
    std::shared_ptr<const ReadCollection> m_read;
    QPointer<QPushButton> m_saveAnyway;  // null: that question is not shown
    std::shared_ptr<CollectionLink> m_link = std::make_shared<CollectionLink>();
    std::vector<std::shared_ptr<CollectionLink>> m_links{m_link};  // of all tabs
    LatestWork m_reading;
    LatestWork m_opening;
    LatestWork m_preparing;      // a run
    QString m_problemsQuestion;  // about the errors of a run
    LatestPieces<CollectedOutcome> m_running;
    std::shared_ptr<const Collection> m_runs;  // what runs, or ran last
    std::size_t m_told = 0;                    // outcomes of it
    std::size_t m_passed = 0;
    bool m_showsPlainSummary = false;   // of a run, without details that must stay
    CancelToken m_stop, m_stopCleanup;  // unlike cancelling its future, these let the run report the request in flight
    CollectionModel* m_model = nullptr;
    QStackedWidget* m_pages = nullptr;
    QComboBox* m_environment = nullptr;
    QPushButton* m_run = nullptr;
    MessageBar* m_messages = nullptr;
    PreviewPane* m_question = nullptr;
    QTreeView* m_tree = nullptr;
};

}  // namespace brokerscope
