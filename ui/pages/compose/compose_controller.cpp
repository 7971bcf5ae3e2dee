#include "ui/pages/compose/compose_controller.h"

#include "core/value/json_reader.h"
#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/message_navigator.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/compose/clusters/cluster_access.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/conversation/conversation_panel.h"
#include "ui/pages/compose/conversation/produce_launcher.h"
#include "ui/pages/compose/history/history_panel.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/last_responses.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/compose/response_editing.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/edit_copy_action.h"

#include <QAction>
#include <QComboBox>
#include <QJsonDocument>
#include <QMenu>
#include <QShortcut>
#include <QUndoStack>

namespace brokerscope {

namespace {

const QString kEnvironmentKey = QStringLiteral("compose/environment");

// All windows store their layouts in one place.
QString secondClusterKey(const WindowSettings& settings) {
    return QStringLiteral("compose/alsoSendTo-") + QString::fromLatin1(settings.profile.id.toUtf8().toHex());
}

}  // namespace

ComposeController::ComposeController(PageContext& context)
    : PageController(Page::Compose, ActionId::ShowCompose, context)
    , m_page(new ComposePage(context.workbench, context.reading, &context.window))
    , m_directory(new EntityDirectory(context.workbench, m_page->draft())) {
    auto* launcher = new ProduceLauncher(context, m_page->tabs(), m_page->response(), m_page->conversation(), m_page);
    connect(launcher, &ProduceLauncher::sendRequested, m_page, &ComposePage::sendForOtherPage);
    connect(m_page, &ComposePage::answered, launcher, &ProduceLauncher::linkToRecord);
    followSession();
    addRequestActions();
    addTabActions();
    addPaneActions();
    addCollectionActions();
    addResponseEditing();
    connect(m_directory, &EntityDirectory::changed, m_page, &ComposePage::renewExample);
    connect(m_directory, &EntityDirectory::changed, this, &PageController::destinationsChanged);
    connect(m_page, &ComposePage::connectWanted, this, &ComposeController::requestConnect);
    connect(m_page, &ComposePage::pathHovered, &context.status, &StatusLine::setPath);
    connect(&m_page->response().views(), &AnswerViews::bytesWanted, this, &PageController::comparisonRequested);
    connect(&m_page->conversation(), &ConversationPanel::fieldsFilled, &m_page->request().form(),
            &DraftForm::scrollToLastOf);
    connect(&m_page->conversation(), &ConversationPanel::inputWanted, this, [this](const QString& path) {
        m_page->request().focusEditor();
        m_page->request().form().goTo(path);
    });
    connect(&m_page->conversation(), &ConversationPanel::timelineWanted, this,
            [this](const QString& group) { go({.page = Page::Groups, .object = {group}, .source = SourceId::Live}); });
    QUndoStack* const bookmarks = &m_page->response().inspector().navigator().changes();
    connect(&m_page->draft(), &DraftModel::draftChanged, bookmarks, &QUndoStack::clear);
    connect(&m_page->request(), &RequestPane::bytesEdited, bookmarks, &QUndoStack::clear);
    context.composedFrame = [this] {
        if (m_page->notices().reportResponseTab() ||
            m_page->inputGuard().blocks(tr("The request was not forwarded."))) {
            go({id()});
            return ByteBuffer();
        }
        return m_page->request().frame();
    };
}

void ComposeController::addResponseEditing() {
    context().editResponse = [this](const std::shared_ptr<const ValueTree>& response) {
        go({id()});
        m_page->responseEditing().openCopy(response);
    };
    addEditCopyAction(m_page->response().inspector(), context(), false);
    connect(&m_page->responseEditing(), &ResponseEditing::ruleMade, this,
            [this](const QString& rule, const QString& previous) { context().useRule(rule, previous); });
}

void ComposeController::followSession() {
    const ClusterSession* session = &context().session;
    m_page->clusters().setSession(context().session);
    connect(session, &ClusterSession::stateChanged, m_page, &ComposePage::setState);
    connect(session, &ClusterSession::clusterChanged, m_directory, &EntityDirectory::setCluster);
    connect(session, &ClusterSession::clusterChanged, m_page, &ComposePage::setCluster);
    connect(session, &ClusterSession::stateChanged, this, [this, session](ClusterState state) {
        m_page->header().setClusterName(state == ClusterState::Disconnected ? QString() : session->title());
    });
    connect(session, &ClusterSession::loginSkipped, this, [this] { go({id()}); });
    connect(session, &ClusterSession::profileChanged, this,
            [this](const Profile& profile) { m_page->collection().preferEnvironment(profile.environment); });
    connect(session, &ClusterSession::leaving, this, [this] {
        m_page->collection().runner().leaveCluster();
        m_page->tools().leaveCluster();
    });
    connect(session, &ClusterSession::readOnlyChanged, this, [this](bool readOnly) {
        m_page->updateSendState();
        if (!readOnly && m_page->messages().kind() == StatusKind::Error) {
            m_page->messages().clear();  // the refusal
        }
    });
}

void ComposeController::addRequestActions() {
    // Only a request that is on screen can be sent.
    connect(&context().workspace, &Workspace::changed, this, [this] {
        for (const ActionId action :
             {ActionId::Send, ActionId::NextStep, ActionId::SendAtAllVersions, ActionId::RepeatRequest}) {
            context().actions.action(action)->setEnabled(isShown());
        }
    });
    whenShown(ActionId::Send, [this] { m_page->send(); });
    whenShown(ActionId::NextStep, [this] {
        if (QPushButton* next = m_page->conversation().nextButton()) {
            next->click();
        }
    });
    whenShown(ActionId::SendAtAllVersions, [this] { m_page->tools().sendAtAllVersions(); });
    whenShown(ActionId::CopySummary, [this] { m_page->tools().copyReport(); });
    whenShown(ActionId::RepeatRequest, [this] { m_page->tools().askToRepeat(); });
    whenShown(ActionId::NextVersion, [this] { m_page->stepVersion(1); });
    whenShown(ActionId::PreviousVersion, [this] { m_page->stepVersion(-1); });
    whenShown(ActionId::NewestVersion, [this] { m_page->chooseNewestVersion(); });
    whenShown(ActionId::ResetToExample, [this] { m_page->tools().resetToExample(); });
    on(ActionId::PasteRequest, [this] { m_page->tools().paste(); });
    connect(&m_page->tools(), &RequestTools::configPasted, &context().workspace, &Workspace::configPasted);
    on(ActionId::ShowRequestTools, [this] { m_page->tools().showMenu(); });
    on(ActionId::FilterApis, [this] { m_page->focusFilter(); });
    on(ActionId::MalformRequest, [this] { m_page->tools().showFaults(); });
    on(ActionId::SetSizePrefix, [this] { m_page->request().setSizePrefix(); });
    on(ActionId::WriteInPieces, [this] { m_page->tools().askForDelivery(); });
    on(ActionId::EditBytes, [this] { m_page->setEditingBytes(!m_page->isEditingBytes()); });
    connect(m_page, &ComposePage::editingBytesChanged, context().actions.action(ActionId::EditBytes),
            &QAction::setChecked);
    on(ActionId::EditJson, [&request = m_page->request()] {
        request.setShowingJson(!request.isShowingJson());
        if (request.isShowingJson()) {
            request.json().editor().setFocus(Qt::ShortcutFocusReason);
        }
    });
}

void ComposeController::addTabActions() {
    TabController& tabs = m_page->tabs();
    new LastResponses(m_page->current(), tabs, m_page->history(), m_page);
    connect(m_page, &ComposePage::answered, &tabs.store(), &TabStore::noteChange);
    connect(&m_page->opener(), &ExchangeOpener::topicIdsOutdated, &m_page->notices(),
            &RequestNotices::offerToDropTopicIds);
    on(ActionId::NewTab, [&tabs] { tabs.addNew(); });
    on(ActionId::ReopenTab, [&tabs] { tabs.reopen(); });
    whenShown(ActionId::DuplicateTab, [&tabs] { tabs.duplicate(); });
    whenShown(ActionId::CloseTab, [&tabs] { tabs.close(tabs.current()); });
    whenShown(ActionId::CloseOtherTabs, [&tabs] { tabs.closeOthers(); });
    whenShown(ActionId::NextTab, [&tabs] { tabs.step(1); });
    whenShown(ActionId::PreviousTab, [&tabs] { tabs.step(-1); });
    // macOS keeps Cmd+Tab for itself; elsewhere these are expected beside the page keys.
    new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_Tab), m_page, this, [&tabs] { tabs.step(1); });
    new QShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Tab), m_page, this, [&tabs] { tabs.step(-1); });
    for (const ActionId id : {ActionId::NewTab, ActionId::DuplicateTab, ActionId::CloseTab, ActionId::CloseOtherTabs,
                              ActionId::ReopenTab}) {
        tabs.bar().addAction(context().actions.action(id));
    }
}

void ComposeController::addPaneActions() {
    context().actions.on(ActionId::MaximizePane, this, [this] { MaximizeButton::toggleFocused(context().window); });
    const auto reveal = [this](const QWidget& pane) {
        if (!pane.isVisible()) {
            MaximizeButton::restoreAll(*m_page);
        }
    };
    whenShown(ActionId::FocusRequest, [this, reveal] {
        reveal(m_page->request());
        m_page->request().focusEditor();
    });
    whenShown(ActionId::FocusResponse, [this, reveal] {
        reveal(*inspector());
        inspector()->focusView();
    });
    whenShown(ActionId::NextResponseView, [this, reveal] {
        reveal(*inspector());
        inspector()->showNextView();
        inspector()->focusView();
    });
    whenShown(ActionId::FocusBytes, [this, reveal] {
        reveal(m_page->panes().bytes());
        m_page->panes().bytes().hexView().setFocus(Qt::ShortcutFocusReason);
    });
    connect(&m_page->panes(), &ComposePanes::recordRequested, this,
            [this](const QString& topic, int partition, qint64 offset) {
                go({.page = Page::Topics,
                    .object = {.topic = topic, .partition = partition, .offset = offset},
                    .source = SourceId::Live});
            });
}

void ComposeController::addCollectionActions() {
    context().saveToCollection = [this](std::vector<std::shared_ptr<const Exchange>> exchanges) {
        const auto all = std::make_shared<const decltype(exchanges)>(std::move(exchanges));
        const bool isLive = context().workspace.source().isLive();
        go({id()});
        m_page->collectionInSight().addExchanges(
            {QStringLiteral("traffic"), all->size(), [all](std::size_t position) { return (*all)[position]; }, isLive});
    };
    connect(&m_page->conversation(), &ConversationPanel::collectionCreated, this,
            [this](const CollectionTemplate& created) { m_page->collectionInSight().addTemplate(created); });
    connect(&m_page->historyPanel(), &HistoryPanel::saveRequested, this,
            [this](const ExchangeSelection& selection) { m_page->collectionInSight().addExchanges(selection); });
    on(ActionId::ShowHistory, [this] { m_page->showHistory(); });
    on(ActionId::ClearHistory, [this] {
        m_page->showHistory();
        m_page->historyPanel().removeAll();
    });
    // The Save key saves what is on screen.
    context().actions.on(ActionId::SaveRequest, this, [this] {
        if (!isShown()) {
            context().actions.action(ActionId::SaveWorkspace)->trigger();
        } else if (!m_page->notices().reportResponseTab()) {
            m_page->collectionInSight().files().save();
        }
    });
    on(ActionId::SaveRequestAs, [this] {
        if (!m_page->notices().reportResponseTab()) {
            m_page->collectionInSight().files().saveAs();
        }
    });
    on(ActionId::ShowCollection, [this] { m_page->showCollection(); });
    const auto onCollection = [this](ActionId id, void (CollectionPanel::*handler)()) {
        on(id, [this, handler] {
            m_page->showCollection();
            (m_page->collection().*handler)();
        });
    };
    onCollection(ActionId::OpenCollection, &CollectionPanel::askForFolder);
    // A hidden collection is shown first, not run.
    for (const auto& [id, run] : {std::pair{ActionId::RunCollection, &CollectionRunner::runOrStop},
                                  std::pair{ActionId::RunRequest, &CollectionRunner::runChosen}}) {
        context().actions.action(id)->setAutoRepeat(false);
        context().actions.on(id, this, [this, run = run] {
            CollectionPanel& collection = m_page->collection();
            const bool mayRun = collection.isVisibleTo(&context().window) || collection.runner().isRunning();
            go({Page::Compose});
            m_page->showCollection();
            if (mayRun) {
                (collection.runner().*run)();
            }
        });
    }
    onCollection(ActionId::EditExpectations, &CollectionPanel::editChosen);
    onCollection(ActionId::EditEnvironment, &CollectionPanel::editEnvironment);
}

Location ComposeController::location() const {
    Location here{id(), {.apiKey = m_page->apiKey(), .version = m_page->version()}};
    if (m_page->tab().isResponse()) {
        here.view[u"response"] = true;
    }
    return here;
}

void ComposeController::show(const Location& location) {
    const KafkaObject& object = location.object;
    if (object.exchange != nullptr && location.view.contains(u"send")) {
        m_page->opener().sendAgain(object.exchange, context().workspace.source().isLive());
    } else if (object.exchange != nullptr) {
        location.view.contains(u"paused") ? m_page->opener().openPausedExchange(object.exchange)
                                          : m_page->opener().openExchange(object.exchange);
    } else if (location.view.contains(u"body")) {
        const std::string json = QJsonDocument(location.view[u"body"].toObject()).toJson().toStdString();
        if (auto body = context()
                            .reading.registry()
                            .request(object.apiKey, object.version)
                            .and_then([&json](const auto& layout) { return draftFromJson(layout->spec, json); })) {
            m_page->openComposed({static_cast<std::int16_t>(object.apiKey),
                                  static_cast<std::int16_t>(object.version),
                                  "auto",
                                  {},
                                  std::move(body->draft),
                                  {}},
                                 tr("Check the request, then send it."));
        }
    } else if (location.view.contains(u"response")) {
        m_page->responseEditing().showApi(object.apiKey, object.version);
    } else if (object.apiKey >= 0 && (object.apiKey != m_page->apiKey() || object.version != m_page->version() ||
                                      m_page->tab().isResponse())) {
        m_page->tabs().showApi(object.apiKey, object.version);
    }
}

QString ComposeController::saveBeforeClosing() {
    return m_page->tabs().store().saveAndWait();
}

void ComposeController::restore(const WindowSettings& settings) {
    if (!settings.dataFolder.isEmpty()) {
        const QString name = QStringLiteral("/history.bsrec");
        const QString folder = settings.localDataFolder.isEmpty() ? settings.dataFolder : settings.localDataFolder;
        m_page->history().open(folder + name, settings.dataFolder + name);
        m_page->tabs().store().open(settings.dataFolder);
    }
    m_page->collection().preferEnvironment(settings.profile.name.isEmpty()
                                               ? QString::fromUtf8(settings.layouts.value(kEnvironmentKey))
                                               : settings.profile.environment);
    m_page->collection().secondCluster().select(QString::fromUtf8(settings.layouts.value(secondClusterKey(settings))));
    if (!settings.collection.isEmpty()) {
        m_page->collection().open(settings.collection);
    }
}

void ComposeController::store(WindowSettings& settings) const {
    settings.collection = m_page->collection().path();
    if (const QString second = m_page->collection().secondCluster().profileId();
        !second.isEmpty() || settings.layouts.contains(secondClusterKey(settings))) {
        settings.layouts.insert(secondClusterKey(settings), second.toUtf8());
    }
    if (const QComboBox& box = m_page->collection().environment(); box.count() > 0 && settings.profile.name.isEmpty()) {
        settings.layouts.insert(kEnvironmentKey, box.currentData().toByteArray());
    }
}

void ComposeController::addDestinations(std::vector<Destination>& all) {
    for (const ApiInfo& api : context().reading.registry().apis()) {
        if (!api.request.isEmpty()) {
            all.push_back(
                destination(QString::fromStdString(api.name), tr("API %1").arg(api.key), {id(), {.apiKey = api.key}}));
        }
    }
    m_directory->ask();
    for (const QString& topic : m_directory->offers().of(QStringLiteral("topicName"))) {
        all.push_back(destination(topic, tr("topic"),
                                  {.page = Page::Topics, .object = {.topic = topic}, .source = SourceId::Live}));
    }
    for (const QString& group : m_directory->offers().of(QStringLiteral("groupId"))) {
        all.push_back(
            destination(group, tr("group"), {.page = Page::Groups, .object = {group}, .source = SourceId::Live}));
    }
    for (QAction* fault : m_page->tools().faults().actions()) {
        all.push_back({tr("Malform: %1").arg(fault->text()), tr("command"), QStringLiteral("warning"), [this, fault] {
                           go({id()});
                           fault->trigger();
                       }});
    }
    for (const CollectionTemplate& chain : collectionTemplates()) {
        all.push_back({tr("Template: %1").arg(QString::fromStdString(chain.title)), tr("template"), pageIcon(id()),
                       [this, &chain] {
                           go({id()});
                           m_page->showCollection();
                           m_page->collection().addTemplate(chain);
                       }});
    }
}

Inspector* ComposeController::inspector() const {
    return &m_page->response().inspector();
}

// From the form the response is meant, once there is one.
bool ComposeController::isRequestMeant() const {
    return m_page->request().isKeyboardInBytes() || inspector()->document() == nullptr;
}

MessageNavigator* ComposeController::navigator() const {
    return isRequestMeant() ? &m_page->request().navigator() : PageController::navigator();
}

ComparedMessage ComposeController::message() const {
    if (isRequestMeant()) {
        const QString title = m_page->tab().isResponse() ? tr("Edited response v%1") : tr("Request v%1");
        return {title.arg(m_page->version()), m_page->request().bytes().document()};
    }
    // Two responses are mostly compared for their versions.
    ComparedMessage response = PageController::message();
    if (const auto& layouts = response.document->message()->layouts; !layouts.empty()) {
        response.title += tr(" v%1").arg(layouts.back()->version);
    }
    return response;
}

void ComposeController::toggleSecrets() {
    const bool shows = !inspector()->showsSecrets() && !m_page->draft().showsSecrets();
    inspector()->showSecrets(shows);
    m_page->draft().showSecrets(shows);
}

}  // namespace brokerscope
