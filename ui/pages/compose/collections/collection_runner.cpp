#include "ui/pages/compose/collections/collection_runner.h"

#include "core/workbench/client/write_outcome.h"
#include "core/workbench/collections/planned_collection.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/clusters/cluster_access.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/collections/second_run.h"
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

bool hasPassed(const CollectedOutcome& outcome) {
    return outcome.verdict.outcome == RequestVerdict::Outcome::Passed || outcome.verdict.isUnneeded;
}

// Why it was not sent. Empty: its response shows what happened.
QString secondProblem(const SecondOutcome& second, const std::string& file, const ClusterPair& clusters) {
    const CollectedOutcome& outcome = second.outcome;
    QString problem;
    if (outcome.error) {
        problem = withFullStop(QString::fromStdString(outcome.error->text()));
    } else if (outcome.sent && !hasPassed(outcome)) {
        const SchemaRegistry& registry = clusters.second.source.registry();
        const int apiKey = outcome.sent->exchange->apiKey.value_or(-1);
        const int version = outcome.sent->exchange->apiVersion.value_or(-1);
        if (version > clusters.commonVersion(registry, apiKey).value_or(-1)) {
            problem = CollectionRunner::tr("It was sent as v%1. %2")
                          .arg(version)
                          .arg(clusters.versionsText(registry, apiKey));
        }
    }
    if (problem.isEmpty()) {
        return {};
    }
    return CollectionRunner::tr("%1 on %2: %3").arg(requestTitle(file), second.cluster.name, problem);
}

struct PreparedRun {
    std::shared_ptr<const ReadCollection> read;
    std::shared_ptr<const SecondRun> second;
};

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

CollectionRunner::~CollectionRunner() {
    if (m_connecting) {
        m_connecting->cancel();
    }
}

void CollectionRunner::withdraw() {
    if (auto connecting = std::exchange(m_connecting, std::nullopt)) {
        connecting->cancel();
        reportProgress();
    }
    withdrawQuestions();
}

void CollectionRunner::runChosen() {
    if (const std::string file = m_panel.chosenFile(); !file.empty()) {
        run(QString::fromStdString(file));
    }
}

void CollectionRunner::runOrStop() {
    if (m_connecting) {
        withdraw();
    } else if (isRunning()) {
        m_stop.cancel();
    } else {
        run();
    }
}

// A run that waits for the connection stays: connecting begins with this call.
void CollectionRunner::leaveCluster() {
    m_stopCleanup.cancel();
    m_stop.cancel();
    withdrawQuestions();
}

void CollectionRunner::withdrawQuestions() {
    m_preparing.cancel();
    m_question.withdraw();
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
    if (!m_panel.hasRequests() || isRunning()) {
        return;
    }
    const bool connects = m_access != nullptr && m_access->canConnectOwn();
    if (m_state == ClusterState::Disconnected && !connects) {
        m_messages.showMessage(StatusKind::Info, tr("Nothing was sent: not connected to a cluster."),
                               tr("Connect to a broker first."));
        connect(m_messages.addAction(tr("Connect…")), &QPushButton::clicked, this, &CollectionRunner::connectWanted);
        return;
    }
    withdrawQuestions();
    const QString secondId = m_panel.secondCluster().profileId();
    if (m_access == nullptr || (secondId.isEmpty() && !connects)) {
        prepare(file, std::nullopt);
        return;
    }
    m_connecting.emplace();
    reportProgress();
    m_access->reach(
        secondId, *m_connecting,
        [this, file](const std::optional<ClusterPair>& clusters) {
            withdraw();
            prepare(file, clusters);
        },
        [this](const QString& reason) {
            withdraw();
            m_messages.showMessage(StatusKind::Error, tr("Nothing was sent. %1").arg(reason));
        });
}

// Files may have changed since they were read.
void CollectionRunner::prepare(const QString& file, const std::optional<ClusterPair>& clusters) {
    m_preparing.start(
        this,
        [path = file.isEmpty() ? m_panel.path().toStdString() : file.toStdString(), clusters,
         terms = m_panel.terms(file.toStdString()),
         secondTerms = m_panel.terms(file.toStdString(), true)](const CancelToken& /*cancel*/) {
            return readCollection(path, terms).transform([&](const std::shared_ptr<const ReadCollection>& read) {
                return PreparedRun{
                    read, clusters ? std::make_shared<const SecondRun>(planSecondRun(*read, secondTerms, *clusters))
                                   : nullptr};
            });
        },
        [this, isWhole = file.isEmpty()](const Result<PreparedRun>& prepared) {
            if (!prepared) {
                m_panel.showError(prepared.error());
                return;
            }
            if (isWhole) {
                m_panel.takeRead(prepared->read, m_panel.chosenFile());
            }
            m_second = prepared->second;
            begin(prepared->read->collection, prepared->read->prepared);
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
    if (m_workbench.settings().readOnly) {
        const CollectionChange& first = prepared.changes.front();
        m_messages.showMessage(
            StatusKind::Error,
            tr("%1: %2.").arg(QString::fromStdString(first.path), QString::fromStdString(first.sentence)),
            tr("Not allowed in read-only mode. Nothing was sent."));
        return;
    }
    m_messages.clear();
    disconnect(&m_question, &PreviewPane::confirmed, this, nullptr);
    connect(&m_question, &PreviewPane::confirmed, this,
            [this, collection, variables = prepared.variables] { start(collection, variables, true); });
    const PlanContext context = m_panel.terms().context;
    WriteQuestion own{{&m_workbench, m_workbench.settings(), m_panel.cluster()},
                      plannedCollection(collection, prepared.variables, context),
                      requestCount(*collection) > 1 ? tr("Run requests") : tr("Run request")};
    if (m_second != nullptr) {
        own.requests = m_second->withCommonVersions(std::move(own.requests));
        own.refusal = m_second->clusters.own.failure;
        own.warning = tr("Writes are not sent to %1.").arg(m_second->clusters.second.label.name);
    }
    m_question.ask(std::move(own));
}

CollectionRunOptions CollectionRunner::optionsOf(const VariableScope& variables) const {
    CollectionRunOptions options;
    options.variables = variables;
    options.isCancelled = [stop = m_stop] { return stop.isCancelled(); };
    options.mayCleanUp = [stop = m_stopCleanup] { return !stop.isCancelled(); };
    return options;
}

void CollectionRunner::start(const std::shared_ptr<const Collection>& collection, const VariableScope& variables,
                             bool mayWrite) {
    m_stop = CancelToken();
    m_stopCleanup = CancelToken();
    CollectionRunOptions options = optionsOf(variables);
    if (mayWrite) {
        for (const WritePreview& listed : m_question.previews()) {
            options.mayChangeBy.insert(listed.origin.label);
        }
        options.checkAddress = unlistedAddressCheck(m_question.question().source, m_question.previews());
    }
    m_messages.clear();
    m_runs = collection;
    m_outcomeCount = 0;
    m_passed = 0;
    if (requestCount(*collection) > 1) {
        m_model.clearOutcomes();
    }
    m_refusals = {};
    std::function<void()> afterwards = [this] { finishRun(); };
    if (m_second != nullptr) {
        m_refusals = {m_second->clusters.own.failure, m_second->refusal};
        options.adapt = m_second->adaptToOwn();
        CollectionRunOptions second = optionsOf(m_second->prepared.variables);
        second.adapt = m_second->adaptToSecond();
        afterwards = [this, second] { runOnSecond(second); };
    }
    if (!m_refusals[0].isEmpty()) {
        skipOwnCluster(m_refusals[0]);
        afterwards();
        return;
    }
    if (!collection->chains().empty()) {
        m_model.setRunning(collection->chains().front().requests.front().file);
    }
    m_running.start(this, runCollection(m_workbench, collection, m_panel.terms().context, std::move(options)),
                    std::bind_front(&CollectionRunner::takeOutcome, this), afterwards);
    reportProgress();
}

void CollectionRunner::takeOutcome(const CollectedOutcome& outcome) {
    ++m_outcomeCount;
    reportProgress();
    m_passed += hasPassed(outcome) ? 1 : 0;
    m_model.setOutcome(outcome);
    if (m_panel.link().isOf(outcome.file().file)) {
        Q_EMIT m_panel.outcomeShown(outcome);
    }
    if (outcome.request + 1 < outcome.chain->requests.size()) {
        m_model.setRunning(outcome.chain->requests[outcome.request + 1].file);
    }
}

void CollectionRunner::skipOwnCluster(const QString& refusal) {
    for (const CollectedChain& chain : m_runs->chains()) {
        for (std::size_t i = 0; i < chain.requests.size(); ++i) {
            CollectedOutcome outcome;
            outcome.chain = &chain;
            outcome.request = i;
            outcome.verdict.outcome = RequestVerdict::Outcome::NotSent;
            outcome.verdict.problems = {refusal.toStdString()};
            takeOutcome(outcome);
        }
    }
}

void CollectionRunner::runOnSecond(CollectionRunOptions options) {
    if (m_stop.isCancelled() || !m_refusals[1].isEmpty()) {
        finishRun();
        return;
    }
    const ClusterPair& clusters = m_second->clusters;
    m_running.start(
        this, runCollection(*clusters.second.source.workbench, m_runs, m_panel.terms().context, std::move(options)),
        [this, own = clusters.own.label, second = clusters.second.label](const CollectedOutcome& outcome) {
            ++m_outcomeCount;
            reportProgress();
            m_model.setSecondOutcome(outcome.file().file, {outcome, second, own});
        },
        [this] { compareResponses(); });
    reportProgress();
}

void CollectionRunner::compareResponses() {
    m_comparing.start(this, differenceCounter(m_panel.context(), *m_runs, m_model),
                      [this](const DifferenceCounts& counts) {
                          for (const auto& [file, count] : counts) {
                              if (const SecondOutcome* known = m_model.secondOutcome(file)) {
                                  SecondOutcome compared = *known;
                                  compared.differenceCount = count;
                                  m_model.setSecondOutcome(file, std::move(compared));
                              }
                          }
                          const std::string shown = m_panel.link().path();
                          if (m_model.secondOutcome(shown) != nullptr && m_model.outcome(shown) != nullptr) {
                              Q_EMIT m_panel.outcomeShown(*m_model.outcome(shown));
                          }
                          finishRun();
                      });
}

// The first line is about both clusters, and the others are details.
QStringList CollectionRunner::secondSummary(StatusKind& kind) const {
    const ClusterPair& clusters = m_second->clusters;
    const std::size_t all = requestCount(*m_runs);
    std::size_t passed = 0;
    bool differs = false;
    QString firstProblem;
    std::size_t leftOut = 0;
    for (const CollectedChain& chain : m_runs->chains()) {
        bool hasWritten = false;
        for (const CollectedRequest& request : chain.requests) {
            const SecondOutcome* second = m_model.secondOutcome(request.file);
            if (second == nullptr) {
                continue;
            }
            hasWritten = hasWritten || (m_second->isWrite(request.path) && !second->outcome.verdict.isUnneeded);
            if (hasWritten && !hasPassed(second->outcome)) {
                ++leftOut;
                continue;
            }
            passed += hasPassed(second->outcome) ? 1 : 0;
            differs = differs || second->differenceCount.value_or(0) > 0;
            if (firstProblem.isEmpty()) {
                firstProblem = secondProblem(*second, request.file, clusters);
            }
        }
    }
    const auto sentenceOf = [](const ClusterLabel& cluster, std::size_t count, std::size_t total,
                               const QString& refusal) {
        return refusal.isEmpty() ? tr("%1: %2 of %3 passed.").arg(cluster.name).arg(count).arg(total)
                                 : tr("Nothing was sent to %1: %2").arg(cluster.name, withFullStop(refusal));
    };
    QStringList lines{sentenceOf(clusters.own.label, m_passed, all, m_refusals[0]) + u' ' +
                      sentenceOf(clusters.second.label, passed, all - leftOut, m_refusals[1])};
    if (m_refusals[0].isEmpty() && m_refusals[1].isEmpty()) {
        lines += differenceLines(*m_runs, m_model);
    }
    if (leftOut > 0) {
        lines.append(tr("%1 did not get %2: it gets no write, and nothing that follows one in a folder.")
                         .arg(clusters.second.label.name, countText(leftOut, tr("request"), tr("requests"))));
    }
    lines << firstProblem;
    if (!m_second->environment.empty() && m_refusals[1].isEmpty()) {
        lines.append(tr("%1 used the environment %2.")
                         .arg(clusters.second.label.name, QString::fromStdString(m_second->environment)));
    }
    if (passed + leftOut < all) {
        kind = StatusKind::Error;
    } else if (differs && kind == StatusKind::Ok) {
        kind = StatusKind::Warning;
    }
    lines.removeAll(QString());
    return lines;
}

void CollectionRunner::finishRun() {
    const std::size_t all = requestCount(*m_runs);
    QString sentence = tr("%1 of %2 passed.").arg(m_passed).arg(countText(all, tr("request"), tr("requests")));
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
    if (m_stop.isCancelled() && (!isGood || m_second != nullptr)) {
        details.prepend(tr("The run was stopped."));
    }
    StatusKind kind = isGood ? passedKind : StatusKind::Error;
    if (m_second != nullptr) {
        details = secondSummary(kind) + details;
        sentence = details.takeFirst();
    }
    m_messages.showMessage(kind, sentence, details.join(m_second != nullptr ? u'\n' : u' '));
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
    QString job;
    if (m_connecting) {
        job = tr("connecting for the collection");
    } else if (isRunning()) {
        const std::size_t clusterCount = m_second != nullptr ? 2 : 1;
        job = tr("running collection: %1 of %2").arg(m_outcomeCount).arg(clusterCount * requestCount(*m_runs));
    }
    tellJob(*this, job, [this] { m_connecting ? withdraw() : m_stop.cancel(); });
    Q_EMIT stateChanged();
}

}  // namespace brokerscope
