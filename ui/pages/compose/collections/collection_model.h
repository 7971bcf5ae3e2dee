#pragma once

#include "core/workbench/collections/collection_preparation.h"
#include "core/workbench/collections/collection_run.h"
#include "ui/style/cluster_label.h"

#include <QStandardItemModel>

#include <map>
#include <memory>
#include <string>

namespace brokerscope {

// A collection as it was read, with what is said of its requests. Immutable.
struct ReadCollection {
    std::shared_ptr<const Collection> collection;
    PreparedCollection prepared;
    std::map<std::string, std::string> summaries;  // by CollectedRequest::file: "Metadata v13 · Who is there?"

    // A request by CollectedRequest::file; null: it is not there.
    const CollectedChain* chainOf(const std::string& file, std::size_t& index) const;
    std::vector<FileRemark> problemsOf(const std::string& file) const;
};

// What became of a request on the second cluster of a run.
struct SecondOutcome {
    CollectedOutcome outcome;
    ClusterLabel cluster;
    ClusterLabel ownCluster;
    std::optional<std::size_t> differenceCount = {};  // real ones; nothing: the responses were not compared
};

// A request file as it is called: its name without the folder and the ending.
QString requestTitle(const std::string& file);
// Reads a folder, or one request file. Errors: as Collection::open.
Result<std::shared_ptr<const ReadCollection>> readCollection(const std::string& path, const CollectionTerms& terms);

// The requests of a collection below their folders, each with what came of it when it was run. The name of a request is
// edited in place; the model itself renames nothing. GUI thread.
class CollectionModel : public QStandardItemModel {
    Q_OBJECT

public:
    enum Role : int {
        FileRole = Qt::UserRole + 1,  // CollectedRequest::file; not set: a folder
        CornerRole,
        SummaryRole,     // not set: a folder
        OutcomeRole,     // "passed", "2 errors"; empty: it was not run
        OutcomeKindRole  // int: StatusKind
    };

    explicit CollectionModel(QObject* parent = nullptr);

    // Forgets all outcomes of requests that are not there any more.
    void setCollection(std::shared_ptr<const ReadCollection> read);
    void clearOutcomes();
    void setRunning(const std::string& file);
    void endRunning(const std::string& file);  // whatever came of it is shown
    void setOutcome(const CollectedOutcome& outcome);
    const CollectedOutcome* outcome(const std::string& file) const;  // null: it was not run
    // After setOutcome(), which forgets it.
    void setSecondOutcome(const std::string& file, SecondOutcome second);
    const SecondOutcome* secondOutcome(const std::string& file) const;  // null: it was not run there
    QModelIndex indexOf(const std::string& file) const;

    bool setData(const QModelIndex& index, const QVariant& value, int role = Qt::EditRole) override;

Q_SIGNALS:
    void renameWanted(const QString& file, const QString& name);

private:
    void addRequest(QStandardItem& folder, const std::string& file, const QString& name);
    void addUnreadable();
    void show(QStandardItem& item, const QString& text, int kind);
    void showOutcome(QStandardItem& item);
    QStandardItem* itemOf(const std::string& file) const;

    std::shared_ptr<const ReadCollection> m_read;
    std::map<std::string, CollectedOutcome> m_outcomes;
    std::map<std::string, SecondOutcome> m_secondOutcomes;
    std::map<std::string, QStandardItem*> m_items;
};

// What came of a request: "passed", "failed", "no answer", "not sent", "skipped".
QString outcomeName(RequestVerdict::Outcome outcome);

}  // namespace brokerscope
