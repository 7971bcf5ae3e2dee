#pragma once

#include "core/requests/collections/request_opening.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/compose/clusters/second_cluster_box.h"
#include "ui/pages/compose/collections/collection_files.h"
#include "ui/pages/compose/collections/collection_link.h"
#include "ui/pages/compose/collections/collection_runner.h"
#include "ui/pages/compose/collections/folder_writer.h"
#include "ui/parts/preview_pane.h"

#include <functional>
#include <memory>
#include <string>

class QComboBox;
class QMenu;
class QStackedWidget;
class QTreeView;

namespace brokerscope {

struct ReadCollection;

// A folder of request files: its requests as a tree, with their outcomes. Requests are opened for the
// form; CollectionFiles changes them, and CollectionRunner runs them. Files with errors say where; the others are
// usable all the same. GUI thread. The workbench must outlive it, and with the registry the work of the pool.
class CollectionPanel : public QWidget {
    Q_OBJECT

public:
    using Composed = std::function<std::optional<ComposedRequest>()>;  // the request in the form, if any

    CollectionPanel(Workbench& workbench, const ReadingContext& context, Composed composed, QWidget* parent = nullptr);

    void setCluster(const ClusterView& view) { m_view = view; }
    void setAccess(ClusterAccess& access);               // borrowed; without it, runs connect nothing
    void followSecondCluster(const QString& profileId);  // of the tab in the form, if that is one of its files
    void open(const QString& path);                      // a folder, or one request file
    void askForFolder();
    void addTemplate(const CollectionTemplate& chain) { m_folders->addTemplate(chain); }
    void addExchanges(const ExchangeSelection& selection) { m_folders->addExchanges(selection); }
    void preferEnvironment(const QString& name);  // of the open collection and later ones, where they have it
    QString path() const { return m_path; }       // empty: none is open
    void openChosen();
    VariableScope variables() const;  // of the environment, and what the requests before the open one handed on
    void setLink(const std::shared_ptr<CollectionLink>& link);      // of the tab that is in the form
    void restoreLink(const std::shared_ptr<CollectionLink>& link);  // once the open collection has its file
    bool hasUnsavedChanges() const { return formText() != m_link->savedForm; }
    void editChosen() { m_files->editText(chosenFile()); }
    void editEnvironment();
    bool isReading() const {
        return m_reading.isRunning() || m_opening.isRunning() || m_runner->isPreparing() || m_folders->isWriting();
    }

    // For CollectionFiles and CollectionRunner.
    const ClusterView& cluster() const { return m_view; }
    CollectionLink& link() const { return *m_link; }
    const std::vector<std::shared_ptr<CollectionLink>>& links() const { return m_links; }
    std::optional<ComposedRequest> composed() const { return m_composed(); }
    std::string formText() const;    // as a new file would have it
    std::string chosenFile() const;  // empty: none
    bool hasRequests() const;
    // With what the requests before that file handed on, on the own or on the second cluster.
    CollectionTerms terms(const std::string& file = {}, bool isOfSecond = false) const;
    const ReadingContext& context() const { return m_context; }
    QString folderToSaveIn();                             // empty: none is open, and none was chosen
    void setPath(const QString& path) { m_path = path; }  // for the next read()
    void read(const std::string& choose = {}, bool opensIt = false);
    void readSaved(const std::string& file);
    void readEdited(const std::string& file);
    void takeRead(const std::shared_ptr<const ReadCollection>& read, const std::string& choose);
    void openRequest(const std::string& file, bool isQuiet = false);  // a quiet one leaves the message as it is
    void showError(const Error& error);

    CollectionFiles& files() const { return *m_files; }
    CollectionRunner& runner() const { return *m_runner; }
    CollectionModel& model() const { return *m_model; }
    QTreeView& tree() const { return *m_tree; }
    MessageBar& messages() const { return *m_messages; }   // the page may place it elsewhere
    PreviewPane& question() const { return *m_question; }  // before writes; the page may place it elsewhere
    QComboBox& environment() const { return *m_environment; }
    SecondClusterBox& secondCluster() const { return *m_second; }

Q_SIGNALS:
    void requestOpened(const std::shared_ptr<const brokerscope::OpenedRequestFile>& opened, const std::string& file);
    // Of the request in the form, when it was run.
    void outcomeShown(const brokerscope::CollectedOutcome& outcome);
    void linkChanged();  // the tab has the assertions of its file now

protected:
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeBar();
    QWidget* makeTree();
    QWidget* makeEmpty(bool isOpen);
    QMenu* makeTemplates();
    void completeLinks();
    void showNone(const Error& error);
    void showEnvironments();
    void takeOpened(EditedRequest edited, const std::shared_ptr<const OpenedRequestFile>& opened, bool isQuiet);
    void updateRunState();

    Workbench& m_workbench;
    ReadingContext m_context;
    Composed m_composed;
    ClusterView m_view;
    QString m_path;
    QString m_preferred;
    std::shared_ptr<const ReadCollection> m_read;
    std::shared_ptr<CollectionLink> m_link = std::make_shared<CollectionLink>();
    std::vector<std::shared_ptr<CollectionLink>> m_links{m_link};  // of all tabs
    LatestWork m_reading;
    LatestWork m_opening;
    CollectionModel* m_model = nullptr;
    QStackedWidget* m_pages = nullptr;
    QComboBox* m_environment = nullptr;
    SecondClusterBox* m_second = nullptr;
    QPushButton* m_run = nullptr;
    MessageBar* m_messages = nullptr;
    PreviewPane* m_question = nullptr;
    QTreeView* m_tree = nullptr;
    CollectionFiles* m_files = nullptr;
    FolderWriter* m_folders = nullptr;
    CollectionRunner* m_runner = nullptr;
};

}  // namespace brokerscope
