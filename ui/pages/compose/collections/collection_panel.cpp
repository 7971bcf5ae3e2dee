#include "ui/pages/compose/collections/collection_panel.h"

#include "core/requests/collections/collection_template.h"
#include "core/requests/files/request_draft.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/parts/request_draft.h"
#include "ui/parts/two_line_delegate.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/row_keys.h"

#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QHideEvent>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

enum CollectionPage : std::uint8_t { NoFolderPage, NoRequestsPage, RequestsPage };

using CollectionResult = Result<std::shared_ptr<const ReadCollection>>;
struct OpenedText {
    std::string text;  // of the file
    std::shared_ptr<const OpenedRequestFile> file;
};
using OpenedShared = std::expected<OpenedText, std::vector<FileRemark>>;

OpenedShared openCollectedFile(const ReadCollection& read, const std::string& file, const CollectionTerms& terms,
                               const BrokerVersions* versions) {
    std::size_t index = 0;
    const CollectedChain* chain = read.chainOf(file, index);
    if (chain == nullptr) {
        return std::unexpected<std::vector<FileRemark>>(read.problemsOf(file));
    }
    auto variables = collectionVariables(*read.collection, terms);
    if (!variables) {
        return std::unexpected<std::vector<FileRemark>>({variables.error()});
    }
    auto opened = openRequestFile(*chain, index, std::move(*variables), terms.context, [&](int apiKey) {
        return startingVersion(*terms.context.registry, versions, apiKey);
    });
    if (!opened) {
        return std::unexpected<std::vector<FileRemark>>(std::move(opened.error()));
    }
    const RequestFile& content = chain->requests[index].content;
    if (std::optional<ValueDraft>& body = opened->request.body) {
        if (auto editable = bodyDraft(content, body->spec, opened->scope, terms.context.limits, RequestUse::Editing)) {
            body = std::move(editable->draft);
        }
    }
    return OpenedText{content.text(), std::make_shared<const OpenedRequestFile>(std::move(*opened))};
}

}  // namespace

CollectionPanel::CollectionPanel(Workbench& workbench, const ReadingContext& context, Composed composed,
                                 QWidget* parent)
    : QWidget(parent)
    , m_workbench(workbench)
    , m_context(context)
    , m_composed(std::move(composed))
    , m_model(new CollectionModel(this))
    , m_pages(new QStackedWidget(this))
    , m_messages(new MessageBar(this))
    , m_question(new PreviewPane(this))
    , m_files(new CollectionFiles(*this, m_context.registry()))
    , m_folders(new FolderWriter(*this, m_context))
    , m_runner(new CollectionRunner(*this, workbench)) {
    m_messages->takeUndoOf(*this);
    connect(m_runner, &CollectionRunner::stateChanged, this, &CollectionPanel::updateRunState);
    m_pages->addWidget(makeEmpty(false));
    m_pages->addWidget(makeEmpty(true));
    m_pages->addWidget(makeTree());
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    auto* margins = new QVBoxLayout;
    margins->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, 0);
    margins->setSpacing(Metrics::Spacing);
    margins->addWidget(makeBar());
    m_second = new SecondClusterBox(this);
    margins->addWidget(m_second);
    connect(m_second, &SecondClusterBox::selectionChanged, m_runner, &CollectionRunner::withdraw);
    margins->addWidget(m_messages);
    layout->addLayout(margins);
    layout->addWidget(m_pages, 1);
    layout->addWidget(m_question, 1);
    connect(m_environment, &QComboBox::activated, m_question, &PreviewPane::withdraw);
    connect(m_question, &PreviewPane::focusReleased, m_tree, qOverload<>(&QWidget::setFocus));
    connect(m_model, &CollectionModel::renameWanted, this,
            [this](const QString& file, const QString& name) { m_files->rename(file.toStdString(), name); });
    updateRunState();
}

void CollectionPanel::setAccess(ClusterAccess& access) {
    m_second->setAccess(access);
    m_runner->setAccess(access);
}

void CollectionPanel::followSecondCluster(const QString& profileId) {
    if (m_link->file) {
        m_second->select(profileId);
    }
}

QWidget* CollectionPanel::makeEmpty(bool isOpen) {
    auto* empty = new EmptyPage(QStringLiteral("files"), isOpen ? tr("No requests yet") : tr("No collection is open"),
                                tr("A collection is a folder of text files, one per request. Save requests in it and "
                                   "run them with assertions on their responses."),
                                isOpen ? tr("Save request…") : tr("Open folder…"), this);
    connect(empty, &EmptyPage::actionWanted, this, [this, isOpen] { isOpen ? m_files->saveAs() : askForFolder(); });
    empty->setOtherAction(tr("Template…"));
    connect(empty, &EmptyPage::otherActionWanted, this,
            [empty, menu = makeTemplates()] { menu->popup(empty->mapToGlobal(empty->rect().center())); });
    return empty;
}

QMenu* CollectionPanel::makeTemplates() {
    auto* menu = new QMenu(tr("Add template"), this);
    for (const CollectionTemplate& chain : collectionTemplates()) {
        menu->addAction(QString::fromStdString(chain.title), this, [this, &chain] { addTemplate(chain); });
    }
    return menu;
}

QWidget* CollectionPanel::makeBar() {
    auto* bar = new QWidget(this);
    m_environment = new QComboBox(bar);
    m_environment->setAccessibleName(tr("Environment"));
    m_environment->setToolTip(tr("Variables used to load and run the requests"));
    m_environment->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(m_environment, &QComboBox::activated, this, [this] { read(chosenFile()); });
    m_run = new QPushButton(bar);
    connect(m_run, &QPushButton::clicked, m_runner, &CollectionRunner::runOrStop);
    auto* more = new QToolButton(bar);
    more->setIcon(icon(QStringLiteral("more")));
    more->setAutoRaise(true);
    more->setPopupMode(QToolButton::InstantPopup);
    more->setToolTip(tr("Collection actions"));
    more->setAccessibleName(more->toolTip());
    auto* menu = new QMenu(more);
    const auto add = [&](const char* iconName, const QString& text, auto handler) {
        menu->addAction(*iconName != '\0' ? icon(QLatin1String(iconName)) : QIcon(), text, this, handler);
    };
    add("open", tr("Open folder…"), [this] { askForFolder(); });
    menu->addMenu(makeTemplates());
    add("refresh", tr("Reload"), [this] { read(chosenFile()); });
    menu->addSeparator();
    add("compose", tr("Open in form"), [this] { openChosen(); });
    add("note", tr("Edit assertions and text…"), [this] { editChosen(); });
    add("", tr("Edit environment variables…"), [this] { editEnvironment(); });
    add("play", tr("Run this request"), [this] { m_runner->runChosen(); });
    add("save", tr("Save request"), [this] { m_files->save(); });
    add("", tr("Save request as…"), [this] { m_files->saveAs(); });
    menu->addSeparator();
    add("", tr("Rename"), [this] { m_tree->edit(m_tree->currentIndex()); });
    add("delete", tr("Delete…"), [this] { m_files->askToDelete(); });
    more->setMenu(menu);
    m_tree->addActions(menu->actions());
    QAction& remove = *menu->actions().constLast();
    remove.setShortcutContext(Qt::WidgetShortcut);
    RowKeys::follow(remove, RowCommand::Remove, *m_tree);
    m_tree->setContextMenuPolicy(Qt::ActionsContextMenu);
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_environment, 1);
    layout->addStretch(0);
    layout->addWidget(m_run);
    layout->addWidget(more);
    return bar;
}

QWidget* CollectionPanel::makeTree() {
    m_tree = new QTreeView(this);
    m_tree->setModel(m_model);
    m_tree->setItemDelegate(new TwoLineDelegate({CollectionModel::CornerRole, CollectionModel::SummaryRole,
                                                 CollectionModel::OutcomeRole, CollectionModel::OutcomeKindRole},
                                                m_tree));
    m_tree->setAccessibleName(tr("Collection requests"));
    m_tree->setHeaderHidden(true);
    m_tree->setRootIsDecorated(false);
    m_tree->setIndentation(0);
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setEditTriggers(QAbstractItemView::EditKeyPressed);
    m_tree->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_tree, &QTreeView::clicked, this, &CollectionPanel::openChosen);
    connect(m_tree, &QTreeView::activated, this, &CollectionPanel::openChosen);
    return m_tree;
}

void CollectionPanel::showError(const Error& error) {
    m_messages->showMessage(StatusKind::Error, QString::fromStdString(error.text()));
}

CollectionTerms CollectionPanel::terms(const std::string& file, bool isOfSecond) const {
    CollectionTerms terms;
    terms.environment = m_environment->currentData().toString().toStdString();
    terms.context = collectionContext(m_context.registry(), m_workbench.settings());
    terms.context.limits = m_context.limits();
    std::size_t index = 0;
    const CollectedChain* chain = m_read && !file.empty() ? m_read->chainOf(file, index) : nullptr;
    // One request is run with the id that the form shows of it. Who begins the chain again begins another run.
    const bool isFirstRun = chain != nullptr && m_model->outcome(chain->requests.front().file) == nullptr;
    if (const VariableValue* runId = isFirstRun ? m_read->prepared.variables.find("runId") : nullptr) {
        terms.handedOn.emplace_back("runId", *runId);
    }
    for (std::size_t before = 0; chain != nullptr && before < index; ++before) {
        const CollectedOutcome* outcome = m_model->outcome(chain->requests[before].file);
        if (isOfSecond) {
            const SecondOutcome* second = m_model->secondOutcome(chain->requests[before].file);
            const bool isOfSelected = second != nullptr && second->cluster.profileId == m_second->profileId();
            outcome = isOfSelected ? &second->outcome : nullptr;
        }
        if (outcome != nullptr) {
            const NamedVariables& handedOn = outcome->verdict.handedOn;
            terms.handedOn.insert(terms.handedOn.end(), handedOn.begin(), handedOn.end());
        }
    }
    return terms;
}

void CollectionPanel::askForFolder() {
    const QString path = QFileDialog::getExistingDirectory(this, tr("Open collection"), m_path);
    if (!path.isEmpty()) {
        open(path);
    }
}

void CollectionPanel::open(const QString& path) {
    const QString clean = QDir::cleanPath(path);
    if (clean != m_path) {
        m_opening.cancel();
        m_environment->clear();
        for (const auto& link : m_links) {
            link->file.reset();
        }
        m_path = clean;
        m_messages->clear();
    }
    read();
}

void CollectionPanel::read(const std::string& choose, bool opensIt) {
    if (m_path.isEmpty()) {
        return;
    }
    m_reading.start(
        this,
        [path = m_path.toStdString(), terms = terms()](const CancelToken& /*cancel*/) {
            return readCollection(path, terms);
        },
        [this, choose, opensIt](const CollectionResult& read) {
            if (read) {
                takeRead(*read, choose);
                if (opensIt) {
                    openRequest(choose);
                }
            } else {
                showNone(read.error());
            }
        });
}

void CollectionPanel::showNone(const Error& error) {
    m_opening.cancel();
    m_read.reset();
    m_model->setCollection(nullptr);
    m_pages->setCurrentIndex(NoFolderPage);
    updateRunState();
    showError(error);
}

void CollectionPanel::takeRead(const std::shared_ptr<const ReadCollection>& read, const std::string& choose) {
    m_read = read;
    m_model->setCollection(read);
    m_tree->expandAll();
    m_pages->setCurrentIndex(m_model->rowCount() == 0 ? NoRequestsPage : RequestsPage);
    showEnvironments();
    const QModelIndex chosen = m_model->indexOf(choose);
    m_tree->setCurrentIndex(chosen.isValid() ? chosen : m_model->index(0, 0, m_model->index(0, 0)));
    updateRunState();
    completeLinks();
}

void CollectionPanel::restoreLink(const std::shared_ptr<CollectionLink>& link) {
    m_links.push_back(link);
    completeLinks();
}

// Not before the environment is read too: saving must find the file's variables with their values.
void CollectionPanel::completeLinks() {
    for (const std::shared_ptr<CollectionLink>& link : m_links) {
        const std::string file = link->path();
        if (link->file || file.empty() || m_reading.isRunning() || !m_model->indexOf(file).isValid()) {
            continue;
        }
        const auto opening = onPool([read = m_read, file, terms = terms(file), versions = m_view.versions] {
            return openCollectedFile(*read, file, terms, versions.get());
        });
        whenDone(opening, this, [this, link, file](const OpenedShared& opened) {
            const auto restored = std::exchange(link->restored, std::nullopt);
            if (!restored || link->file) {
                return;
            }
            if (opened && checksumOfFile(opened->text) == restored->checksum) {
                link->file.emplace(file, opened->text, opened->file->request.clone(), opened->file->scope);
            } else {
                m_messages->showMessage(StatusKind::Info,
                                        tr("%1 was modified by another program.").arg(requestTitle(file)),
                                        tr("Its tab keeps what it had, and is no longer linked to the file."));
            }
            Q_EMIT linkChanged();
        });
    }
}

void CollectionPanel::showEnvironments() {
    const bool isFirst = m_environment->count() == 0;
    const QVariant chosen = isFirst ? m_preferred : m_environment->currentData();
    m_environment->clear();
    m_environment->addItem(tr("No environment"), QString());
    for (const std::string& name : m_read->collection->environments()) {
        m_environment->addItem(QString::fromStdString(name), QString::fromStdString(name));
    }
    m_environment->setCurrentIndex(std::max(m_environment->findData(chosen), 0));
    m_environment->setEnabled(m_environment->count() > 1);
    if (isFirst && m_environment->currentIndex() > 0) {
        read();  // with its variables
    }
}

std::string CollectionPanel::chosenFile() const {
    return m_tree->currentIndex().data(CollectionModel::FileRole).toString().toStdString();
}

void CollectionPanel::openChosen() {
    const std::string file = chosenFile();
    if (m_read && !file.empty()) {
        openRequest(file);
    }
}

void CollectionPanel::openRequest(const std::string& file, bool isQuiet) {
    m_opening.start(
        this,
        [read = m_read, file, terms = terms(file), versions = m_view.versions](const CancelToken& /*cancel*/) {
            return openCollectedFile(*read, file, terms, versions.get());
        },
        [this, file, isQuiet](const OpenedShared& opened) {
            if (opened) {
                takeOpened({file, opened->text, opened->file->request.clone(), opened->file->scope}, opened->file,
                           isQuiet);
            }
            if (opened || isQuiet) {
                return;
            }
            m_messages->showMessage(StatusKind::Error,
                                    opened.error().empty() ? tr("%1 cannot be opened.").arg(requestTitle(file))
                                                           : QString::fromStdString(opened.error().front().line()),
                                    tr("The form is unchanged. Fix the file and reload the collection."));
            const std::string faulty = opened.error().empty() ? file : opened.error().front().file;
            const std::size_t line =
                opened.error().empty() ? 1 : opened.error().front().place.value_or(TextPlace()).line;
            connect(m_messages->addAction(tr("Edit…")), &QPushButton::clicked, this,
                    [this, faulty, line] { m_files->editText(faulty, {}, line); });
            connect(m_messages->addAction(tr("Reload")), &QPushButton::clicked, this, [this, file] {
                m_messages->clear();
                read(file);
            });
        });
}

void CollectionPanel::takeOpened(EditedRequest edited, const std::shared_ptr<const OpenedRequestFile>& opened,
                                 bool isQuiet) {
    const std::string file = edited.path();
    if (!m_messages->offersUndo() && !isQuiet) {
        m_messages->clear();
    }
    Q_EMIT requestOpened(opened, file);  // which may set the link of another tab
    const bool keepsEdits = std::exchange(m_link->keepsEdits, false);
    if (!keepsEdits) {
        m_link->assertions = edited.assertions();
        m_link->file = std::move(edited);
        m_link->savedForm = formText();
        Q_EMIT linkChanged();
    }
    if (const CollectedOutcome* outcome = m_model->outcome(file); outcome != nullptr && (!keepsEdits || isQuiet)) {
        Q_EMIT outcomeShown(*outcome);
    }
    QStringList waiting;
    for (const StandIn& standIn : opened->standIns) {
        waiting.append(tr("%1 (set by %2)").arg(QString::fromStdString(standIn.text()), requestTitle(standIn.setBy)));
    }
    if (!waiting.isEmpty() && !keepsEdits && !isQuiet) {
        m_messages->showMessage(
            StatusKind::Info, tr("Unresolved variables: %1").arg(waiting.join(QStringLiteral(", "))),
            tr("Run the preceding requests or enter a value. Numeric fields show %1 as a placeholder.")
                .arg(StandIn::kNumber));
    }
}

void CollectionPanel::preferEnvironment(const QString& name) {
    if (std::exchange(m_preferred, name) != name) {
        m_environment->clear();
        read();
    }
}

VariableScope CollectionPanel::variables() const {
    return m_read != nullptr
               ? collectionVariables(*m_read->collection, terms(m_link->file ? m_link->file->path() : std::string()))
                     .value_or(VariableScope())
               : VariableScope();
}

void CollectionPanel::setLink(const std::shared_ptr<CollectionLink>& link) {
    if (link != m_link && m_files->isAskingToSave()) {
        m_messages->clear();  // the question was about another tab
    }
    m_link = link;
    std::erase_if(m_links, [this](const auto& known) { return known == m_link || known.use_count() == 1; });
    m_links.push_back(link);
}

QString CollectionPanel::folderToSaveIn() {
    if (m_path.isEmpty()) {
        return QFileDialog::getExistingDirectory(this, tr("Select collection folder"));
    }
    const QFileInfo open(m_path);
    return open.isDir() ? m_path : open.path();
}

// Only the tree: the form may have been changed meanwhile, and its answer is still looked at.
void CollectionPanel::readSaved(const std::string& file) {
    if (m_path.isEmpty()) {
        m_path = QFileInfo(QString::fromStdString(file)).path();
    }
    m_reading.start(
        this,
        [root = m_path.toStdString(), terms = terms()](const CancelToken& /*cancel*/) {
            return readCollection(root, terms);
        },
        [this, file](const CollectionResult& read) {
            if (!read) {
                showError(read.error());
                return;
            }
            takeRead(*read, file);
            const QString folder = QFileInfo(QString::fromStdString(file)).path();
            if (!m_model->indexOf(file).isValid() && folder != m_path) {
                m_path = folder;
                readSaved(file);
            }
        });
}

// A form with changes of its own keeps them.
void CollectionPanel::readEdited(const std::string& file) {
    if (!file.ends_with(kRequestSuffix)) {
        const QFileInfo environment(QString::fromStdString(file));
        m_preferred = environment.exists() ? environment.completeBaseName() : QString();
        m_environment->clear();
    }
    const bool isInForm = m_link->isOf(file) && !hasUnsavedChanges();
    read(isInForm ? file : chosenFile(), isInForm);
}

std::string CollectionPanel::formText() const {
    const auto request = m_composed();
    return request ? m_link->formText(*request, m_context.registry()) : std::string();
}

// Where none is chosen: the one that the profile prefers, which may be new.
void CollectionPanel::editEnvironment() {
    if (m_read == nullptr) {
        return;
    }
    const QString chosen = m_environment->currentData().toString();
    const std::string name = !chosen.isEmpty()       ? chosen.toStdString()
                             : m_preferred.isEmpty() ? "local"
                                                     : m_preferred.toStdString();
    const Collection& collection = *m_read->collection;
    m_files->editText(collection.environments().empty()
                          ? folderToSaveIn().toStdString() + "/environments/" + name + ".json"
                          : collection.environmentFile(name),
                      QStringLiteral("{\n  \"group\": \"my-group\"\n}\n"));
}

// The result of a run does not stay above other work.
void CollectionPanel::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (!event->spontaneous() && m_runner->showsPlainSummary()) {
        m_messages->clear();
    }
}

bool CollectionPanel::hasRequests() const {
    return m_read != nullptr && !m_read->collection->isEmpty();
}

void CollectionPanel::updateRunState() {
    const bool isRunning = m_runner->isRunning();
    m_run->setText(isRunning ? tr("Stop") : tr("Run all"));
    m_run->setIcon(icon(isRunning ? QStringLiteral("stop") : QStringLiteral("play")));
    m_run->setEnabled(isRunning || hasRequests());
    m_run->setToolTip(isRunning ? tr("Stop the run and skip the remaining requests")
                                : tr("Send the requests in order"));
    m_environment->setVisible(m_read != nullptr);
}

}  // namespace brokerscope
