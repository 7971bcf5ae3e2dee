#include "ui/pages/compose/collections/collection_runner.h"

#include "core/workbench/client/write_outcome.h"
#include "core/workbench/collections/planned_collection.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/message_bar.h"

#include <QTreeView>

namespace brokerscope {
namespace {

std::size_t requestCount(const Collection& collection) {
    std::size_t count = 0;
    for (const CollectedChain& chain : collection.chains()) {
        count += chain.requests.size();
    }
    return count;
}

}  // namespace

CollectionRunner::CollectionRunner(CollectionPanel& panel, Workbench& workbench)
    : QObject(&panel)
    , m_panel(panel)
    , m_workbench(workbench)
    , m_model(panel.model())
    , m_messages(panel.messages())
    , m_question(panel.question()) {
    connect(&m_messages, &MessageBar::cleared, this, [this] { m_showsPlainSummary = false; });
}

void CollectionRunner::runChosen() {
    if (const std::string file = m_panel.chosenFile(); !file.empty()) {
        run(QString::fromStdString(file));
    }
}

void CollectionRunner::runOrStop() {
    if (m_running.isRunning()) {
        m_stop.cancel();
    } else {
        run();
    }
}

void CollectionRunner::leaveCluster() {
    m_preparing.cancel();
    m_question.withdraw();
    m_stopCleanup.cancel();
    m_stop.cancel();
    if (!m_problemsQuestion.isEmpty() && m_messages.cause() == m_problemsQuestion) {
        m_messages.clear();
    }
    m_problemsQuestion.clear();
}

void CollectionRunner::run(const QString& file) {
    const std::string edited = m_panel.link().file ? m_panel.link().file->path() : std::string();
    const bool isRun = file.isEmpty() ? m_model.indexOf(edited).isValid() : file.toStdString() == edited;
    if (edited.empty() || !isRun || !m_panel.hasUnsavedChanges()) {
        runSaved(file);
        return;
    }
    m_messages.showMessage(StatusKind::Warning, tr("This tab has unsaved changes, but a run sends its file."));
    connect(m_messages.addAction(tr("Save and run")), &QPushButton::clicked, this, [this, file] {
        m_panel.files().save();
        if (!m_panel.hasUnsavedChanges()) {
            runSaved(file);
        }
    });
    connect(m_messages.addAction(tr("Run the file")), &QPushButton::clicked, this, [this, file] { runSaved(file); });
}

// One request is a collection of its own, which begins with what those before it left when they were last run.
void CollectionRunner::runSaved(const QString& file) {
    if (!m_panel.hasRequests() || m_running.isRunning()) {
        return;
    }
    if (m_state == ClusterState::Disconnected) {
        m_messages.showMessage(StatusKind::Info, tr("Nothing was sent: not connected to a cluster."),
                               tr("Connect to a broker first."));
        connect(m_messages.addAction(tr("Connect…")), &QPushButton::clicked, this, &CollectionRunner::connectWanted);
        return;
    }
    m_question.withdraw();
    // Files may have changed since they were read.
    m_preparing.start(
        this,
        [path = file.isEmpty() ? m_panel.path().toStdString() : file.toStdString(),
         terms = m_panel.terms(file.toStdString())](const CancelToken& /*cancel*/) {
            return readCollection(path, terms);
        },
        [this, isWhole = file.isEmpty()](const Result<std::shared_ptr<const ReadCollection>>& read) {
            if (!read) {
                m_panel.showError(read.error());
                return;
            }
            if (isWhole) {
                m_panel.takeRead(*read, m_panel.chosenFile());
            }
            begin((*read)->collection, (*read)->prepared);
        });
}

// Asks about files with errors, then about changes of the cluster; then starts.
void CollectionRunner::begin(const std::shared_ptr<const Collection>& collection, const PreparedCollection& prepared) {
    const auto goOn = [this, collection, prepared] {
        m_messages.clear();
        PreparedCollection without = prepared;
        without.problems.clear();
        begin(collection, without);
    };
    if (!prepared.problems.empty()) {
        m_messages.showMessage(
            StatusKind::Error,
            tr("%1 in the files. First: %2")
                .arg(countText(prepared.problems.size(), tr("error"), tr("errors")),
                     QString::fromStdString(prepared.problems.front().line())),
            tr("Nothing was sent. You can skip requests with errors; the rest of their folder is then skipped too."));
        m_problemsQuestion = m_messages.cause();
        connect(m_messages.addAction(tr("Run the rest")), &QPushButton::clicked, this, goOn);
        return;
    }
    if (prepared.changes.empty()) {
        start(collection, prepared.variables, false);
    } else {
        askForChanges(collection, prepared);
    }
}

void CollectionRunner::askForChanges(const std::shared_ptr<const Collection>& collection,
                                     const PreparedCollection& prepared) {
    const CollectionChange& first = prepared.changes.front();
    const QString sentence =
        tr("%1: %2.").arg(QString::fromStdString(first.path), QString::fromStdString(first.sentence));
    if (m_workbench.settings().readOnly) {
        m_messages.showMessage(StatusKind::Error, sentence, tr("Not allowed in read-only mode. Nothing was sent."));
        return;
    }
    m_messages.clear();
    disconnect(&m_question, &PreviewPane::confirmed, this, nullptr);
    connect(&m_question, &PreviewPane::confirmed, this,
            [this, collection, variables = prepared.variables] { start(collection, variables, true); });
    m_question.ask({{&m_workbench, m_workbench.settings(), m_panel.cluster()},
                    plannedCollection(collection, prepared.variables, m_panel.terms().context),
                    requestCount(*collection) > 1 ? tr("Run requests") : tr("Run request")});
}

void CollectionRunner::start(const std::shared_ptr<const Collection>& collection, const VariableScope& variables,
                             bool mayWrite) {
    CollectionRunOptions options;
    options.variables = variables;
    if (mayWrite) {
        for (const WritePreview& listed : m_question.previews()) {
            options.mayChangeBy.insert(listed.origin.label);
        }
        options.checkAddress =
            unlistedAddressCheck({&m_workbench, m_workbench.settings(), m_panel.cluster()}, m_question.previews());
    }
    m_stop = CancelToken();
    options.isCancelled = [stop = m_stop] { return stop.isCancelled(); };
    m_stopCleanup = CancelToken();
    options.mayCleanUp = [stop = m_stopCleanup] { return !stop.isCancelled(); };
    m_messages.clear();
    m_runs = collection;
    m_outcomeCount = 0;
    m_passed = 0;
    if (requestCount(*collection) > 1) {
        m_model.clearOutcomes();
    }
    if (!collection->chains().empty()) {
        m_model.setRunning(collection->chains().front().requests.front().file);
    }
    m_running.start(
        this, runCollection(m_workbench, collection, m_panel.terms().context, std::move(options)),
        [this](const CollectedOutcome& outcome) {
            ++m_outcomeCount;
            reportProgress();
            m_passed +=
                outcome.verdict.outcome == RequestVerdict::Outcome::Passed || outcome.verdict.isUnneeded ? 1 : 0;
            m_model.setOutcome(outcome);
            if (m_panel.link().isOf(outcome.file().file)) {
                Q_EMIT m_panel.outcomeShown(outcome);
            }
            if (outcome.request + 1 < outcome.chain->requests.size()) {
                m_model.setRunning(outcome.chain->requests[outcome.request + 1].file);
            }
        },
        [this] { finishRun(); });
    reportProgress();
}

void CollectionRunner::finishRun() {
    const std::size_t all = requestCount(*m_runs);
    const QString sentence = tr("%1 of %2 passed.").arg(m_passed).arg(countText(all, tr("request"), tr("requests")));
    const bool isGood = m_passed == all;
    QStringList details;
    std::string failed;
    for (const CollectedChain& chain : m_runs->chains()) {
        for (const CollectedRequest& request : chain.requests) {
            m_model.endRunning(request.file);
            const CollectedOutcome* outcome = m_model.outcome(request.file);
            if (outcome != nullptr && failed.empty() && isFailure(outcome->verdict.outcome)) {
                failed = request.file;
            }
            if (outcome != nullptr && outcome->writeOutcome != WriteOutcome::None && details.isEmpty()) {
                details.append(tr("%1: %2").arg(QString::fromStdString(request.path),
                                                QString::fromUtf8(writeOutcomeText(outcome->writeOutcome))));
            }
        }
    }
    const StatusKind passedKind = details.isEmpty() ? StatusKind::Ok : StatusKind::Warning;
    if (m_stop.isCancelled() && !isGood) {
        details.prepend(tr("The run was stopped."));
    }
    m_messages.showMessage(isGood ? passedKind : StatusKind::Error, sentence, details.join(u' '));
    m_showsPlainSummary = details.isEmpty();
    // The response pane has the details of the first failure, else of the selected request.
    if (const QModelIndex row = m_model.indexOf(failed); row.isValid()) {
        m_panel.tree().setCurrentIndex(row);
    }
    if (const std::string shown = m_panel.chosenFile();
        m_model.outcome(shown) != nullptr && !m_panel.link().isOf(shown) && !m_stop.isCancelled()) {
        m_panel.openRequest(shown, true);
    }
    reportProgress();
}

void CollectionRunner::reportProgress() {
    tellJob(*this,
            isRunning() ? tr("running collection: %1 of %2").arg(m_outcomeCount).arg(requestCount(*m_runs)) : QString(),
            [this] { m_stop.cancel(); });
    Q_EMIT stateChanged();
}

}  // namespace brokerscope
