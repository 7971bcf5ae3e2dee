#include "ui/pages/compose/compose_page.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/forms/draft_delegate.h"
#include "ui/forms/draft_form.h"
#include "ui/forms/draft_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/pages/compose/api_panel.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/compose_side.h"
#include "ui/pages/compose/conversation/conversation_panel.h"
#include "ui/pages/compose/conversation/join_bar.h"
#include "ui/pages/compose/history/history_panel.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/password_bar.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/send_confirmation.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_notices.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/assertion_list.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/compose/response/run_outcome.h"
#include "ui/pages/compose/response_editing.h"
#include "ui/pages/compose/send_command.h"
#include "ui/pages/compose/served_partitions.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/version_story.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/message_bar.h"

#include <QApplication>
#include <QDialog>
#include <QPushButton>
#include <QSplitter>
#include <QTreeView>
#include <QVBoxLayout>

#include <utility>

namespace brokerscope {
namespace {

constexpr int kComposeShare = 4;  // of the width, the list of APIs one

}  // namespace

ComposePage::ComposePage(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_current(context, [this] { return editorValues(); })
    , m_draft(m_current.draft())
    , m_sender(workbench, m_current, [this] { return m_notices->reportInvalidInput(); })
    , m_apis(new ApiPanel(context.registry(), this))
    , m_history(new RequestHistory(context, workbench.exchanges(), this))
    , m_historyPanel(new HistoryPanel(context, *m_history, this))
    , m_collection(new CollectionPanel(
          workbench, context, [this] { return composed(); }, this))
    , m_side(new ComposeSide({{tr("APIs"), m_apis}, {tr("History"), m_historyPanel}, {tr("Collection"), m_collection}},
                             this))
    , m_header(new ComposeHeader(context.registry(), this))
    , m_delivery(new DeliveryBar(this))
    , m_messages(new MessageBar(this))
    , m_request(new RequestPane(context, m_draft, this))
    , m_response(new ResponsePanel(context, this)) {
    createParts();
    m_request->form().tree().delegate().setPartitionSource(std::bind_front(&ComposePage::servedPartitions, this));
    m_collection->files().setSaveCheck([this] { return !m_guard->blocks(tr("The request was not saved.")); });
    connect(&workbench, &Workbench::exchangesAppended, m_history, &RequestHistory::takeNew);
    setUpLayout();
    setUpTabs();
    setUpSending();
    setUpConnections();
    m_tabs->showApi(api_key::kMetadata);
}

ComposePage::~ComposePage() {
    m_tabs->store().flush();
    disconnect(qApp, nullptr, m_panes, nullptr);  // the focus moves while the panes are destroyed
}

void ComposePage::createParts() {
    m_tabs = new TabController(m_current, *m_request, target(), *m_delivery, this);
    m_assertions = new AssertionList(m_current, *m_response, [this] { return m_collection->variables(); });
    m_response->inspector().addBelowTitle(&m_response->outcome());  // above the assertions
    m_opener = new ExchangeOpener(m_current, *m_tabs, *m_messages, this);
    m_panes = new ComposePanes(*m_request, *m_response, m_current.names(), this);
    m_confirmation =
        new SendConfirmation(m_current, m_sender, *m_tabs, *m_header, m_panes->preview(), *m_messages, *this);
    m_conversation = new ConversationPanel(
        m_current, m_sender,
        {*m_tabs, *m_confirmation, *m_response, *m_messages, m_header->sendButton(), m_header->steps()}, this);
    m_guard = new InputGuard(m_draft, *m_request, target(), *m_delivery, *m_messages, *this);
    m_notices =
        new RequestNotices(m_current, {*m_tabs, *m_guard, *m_confirmation, target(), *m_response, *m_messages}, this);
    m_tools = new RequestTools(
        m_current, m_sender,
        {*m_tabs, *m_guard, *m_collection, *m_request, target(), *m_delivery, *m_response, *m_messages}, this);
    m_responseEditing =
        new ResponseEditing(m_current, {*m_tabs, *m_header, *m_panes, *m_request, *m_guard, *m_messages}, this);
    connect(m_tools, &RequestTools::originalRequested, m_responseEditing, &ResponseEditing::resetToOriginal);
    m_access = new ClusterAccess(m_sender.workbench(), m_context.registry(), this);
    m_collection->setAccess(*m_access);
    m_command = new SendCommand(
        m_current, m_sender, *m_access,
        {*m_tabs, *m_guard, *m_confirmation, *m_notices, *m_tools, *m_header, *m_response, *m_messages}, this);
}

void ComposePage::setUpLayout() {
    m_header->addTools(*m_tools);
    m_messages->setNarrow();  // its buttons are then never where those of a holding bar appear
    auto* work = new QWidget(this);
    auto* workLayout = new QVBoxLayout(work);
    workLayout->setContentsMargins(Metrics::Spacing / 2, 0, Metrics::Spacing / 2, Metrics::Spacing / 2);
    workLayout->setSpacing(Metrics::Spacing / 2);
    workLayout->addWidget(&m_tabs->bar());
    workLayout->addWidget(m_header);
    workLayout->addWidget(m_delivery);
    workLayout->addWidget(m_conversation);
    workLayout->addWidget(m_messages);
    workLayout->addWidget(&m_collection->messages());
    workLayout->addWidget(&m_conversation->joinBar());
    workLayout->addWidget(new PasswordBar(m_draft, *m_request->form().view(), work));
    workLayout->addWidget(m_panes, 1);
    // A run needs more room than a response has, and has nothing to do with the current tab.
    PreviewPane* runQuestion = &m_collection->question();
    workLayout->addWidget(runQuestion, 1);
    connect(runQuestion, &PreviewPane::askingChanged, this, [this](bool isAsking) {
        m_confirmation->withdraw();
        m_header->setVisible(!isAsking);
        m_panes->setVisible(!isAsking);
    });
    connect(m_tabs, &TabController::currentChanged, runQuestion, &PreviewPane::withdraw);

    auto* columns = new QSplitter(Qt::Horizontal, this);
    columns->addWidget(m_side);
    columns->addWidget(work);
    columns->setStretchFactor(0, 0);
    columns->setStretchFactor(1, 1);
    columns->setChildrenCollapsible(false);
    columns->setHandleWidth(1);
    keepSizes(*columns, "compose/columns");
    columns->setSizes({m_side->sizeHint().width(), kComposeShare * m_side->sizeHint().width()});
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(columns);
    setTabOrder(&m_apis->list(), &m_request->form());
}

void ComposePage::setUpTabs() {
    connect(m_tabs, &TabController::aboutToLoad, this, [this] {
        m_messages->clear();
        m_collection->setLink(tab().link);
    });
    connect(m_tabs, &TabController::currentChanged, this, &ComposePage::showTab);
    connect(m_tabs, &TabController::closingHeldBack, this, &ComposePage::askBeforeClosing);
    connect(m_tabs, &TabController::linkRestored, m_collection, &CollectionPanel::restoreLink);
    connect(m_tabs, &TabController::blankAdded, this, &ComposePage::focusFilter);
    connect(&m_tabs->store(), &TabStore::failed, this, [this](const QString& message, bool canDiscard) {
        m_messages->showMessage(StatusKind::Warning, message);
        if (canDiscard) {
            connect(m_messages->addAction(tr("Discard it")), &QPushButton::clicked, this, [this] {
                m_tabs->store().discardUnreadable();
                m_messages->clear();
            });
        }
    });
    connect(&m_current, &CurrentTab::responseChanged, this, [this] { showResponse(); });
    connect(m_opener, &ExchangeOpener::exchangeOpened, this, &ComposePage::exchangeOpened);
    connect(m_assertions, &AssertionList::edited, m_tabs, &TabController::keepCurrent);
    connect(m_collection, &CollectionPanel::linkChanged, this, [this] {
        m_assertions->refresh();
        m_tabs->store().noteChange();
        m_tabs->bar().updateTitles();
    });
    connect(m_tools, &RequestTools::requestPasted, this, &ComposePage::exchangeOpened);
}

void ComposePage::setUpConnections() {
    connect(m_conversation, &ConversationPanel::responded, m_apis, &ApiPanel::markResponse);
    connect(m_conversation, &ConversationPanel::cleared, m_apis, &ApiPanel::clearMarks);
    connect(m_conversation, &ConversationPanel::cleared, this, [this] { showResponse(); });
    connect(m_tools, &RequestTools::conversationSaveRequested, m_conversation, &ConversationPanel::saveAsCollection);
    connect(m_apis, &ApiPanel::apiChosen, this, &ComposePage::chooseApi);
    connect(m_apis, &ApiPanel::apiClicked, &m_conversation->joinBar(), &JoinBar::focusGroup);
    connect(m_historyPanel, &HistoryPanel::exchangeWanted, m_opener, &ExchangeOpener::restoreExchange);
    connect(m_apis, &ApiPanel::formRequested, m_request, &RequestPane::focusEditor);
    connect(m_response, &ResponsePanel::stepRequested, this, &ComposePage::stepResponse);
    connect(&target(), &TargetBox::targetChanged, m_request->form().view()->viewport(), qOverload<>(&QWidget::update));
    connect(m_collection, &CollectionPanel::requestOpened, this,
            [this](const auto& opened, const std::string& file) { openFile(opened->request, file); });
    connect(m_collection, &CollectionPanel::outcomeShown, this, &ComposePage::showOutcome);
    connect(&m_collection->runner(), &CollectionRunner::connectWanted, this, &ComposePage::connectWanted);
    connect(m_guard, &InputGuard::metadataWanted, &m_sender, &RequestSender::refreshIfConnected);
    connect(m_header, &ComposeHeader::versionChosen, this, &ComposePage::setVersion);
    connect(&m_draft, &DraftModel::draftChanged, this, &ComposePage::updateSendState);
    connect(m_request, &RequestPane::editingBytesChanged, m_conversation, &ConversationPanel::offerJoin);
    connect(m_request, &RequestPane::editingBytesChanged, this, &ComposePage::editingBytesChanged);
    connect(m_request, &RequestPane::editingBytesChanged, this, &ComposePage::followBytes);
    connect(m_request, &RequestPane::bytesEdited, this, &ComposePage::followBytes);
    connect(m_request, &RequestPane::otherRequestRead, this,
            [this](int apiKey, int version, const std::shared_ptr<DraftPair>& drafts) {
                openComposed({static_cast<std::int16_t>(apiKey), static_cast<std::int16_t>(version),
                              target().value().toStdString(), std::move(drafts->header), std::move(drafts->body),
                              std::nullopt, m_delivery->delivery()},
                             {});
                m_tabs->keepCurrent();
            });
    // Undo, or bytes that became the form, may lead to another version.
    connect(&m_draft, &DraftModel::versionChanged, this, [this](int version) {
        if (version != m_header->version()) {
            m_header->setVersion(version);
            showVersion();
        }
    });
    connect(&m_draft, &DraftModel::draftChanged, this, [this] {
        if (m_request->isAncestorOf(focusWidget())) {
            m_panes->showSide(ComposePanes::Request);
        }
    });
    connect(m_request, &RequestPane::pathHovered, this, &ComposePage::pathHovered);
    connect(m_response, &ResponsePanel::pathHovered, this, &ComposePage::pathHovered);
}

void ComposePage::setCluster(const ClusterView& view) {
    const bool wasKnown = m_current.cluster().versions != nullptr;
    m_current.setCluster(view);
    m_collection->setCluster(view);
    m_historyPanel->setCluster(view.snapshot);
    m_apis->setVersions(view.versions.get());
    m_header->setCluster(view);
    m_response->setNames(tab().responseNames(m_current.names()));
    m_draft.setNames(m_current.names());
    if (view.versions && !wasKnown && !m_sender.isCorrelationIdUsed()) {
        m_sender.renewHeader();  // the profile's client id
    }
    showVersion();
    if (view.versions && !wasKnown && m_current.isUntouched() && !isEditorOpen()) {
        adaptExampleToCluster();
    }
    if (view.versions && m_notices->offersToConnect()) {
        m_messages->clear();  // there is a cluster now; what else is said stays
    }
    m_notices->warnOfTypedAddress();
}

// An example that was sent or stored keeps its body, and its version as long as the cluster supports that.
void ComposePage::adaptExampleToCluster() {
    const int newest = m_current.newestVersion(apiKey());
    if (tab().followsCluster && tab().link->assertions.empty()) {
        applyVersion(tab().isReusable() ? newest : version(), ExampleNames::Recent);
    } else if (tab().isReusable() && newest < version()) {
        applyVersion(newest, ExampleNames::Present);
    }
}

// A dialog has not changed the draft yet, and neither has an editor that was only opened.
bool ComposePage::isEditorOpen() const {
    return m_request->form().tree().isEditing() || std::ranges::any_of(findChildren<QDialog*>(), &QWidget::isVisible);
}

void ComposePage::setState(ClusterState state) {
    m_sender.setState(state);
    if (state == ClusterState::Connecting || state == ClusterState::Disconnected) {
        m_confirmation->leaveCluster();
    }
    if (state == ClusterState::Connecting && m_messages->kind() == StatusKind::Error) {
        m_messages->clear();  // a failure of the previous connection
    }
    m_collection->runner().setState(state);
}

EditorValues ComposePage::editorValues() const {
    return {m_request->editedFrame(), target().value(), m_delivery->delivery(), m_delivery->timeout(),
            m_request->secretsAstray()};
}

void ComposePage::chooseApi(int apiKey) {
    if (apiKey != tab().apiKey || tab().isResponse()) {
        m_tabs->showApi(apiKey);
    }
}

void ComposePage::showTab() {
    m_header->setApi(apiKey(), m_draft.version());
    {
        const QSignalBlocker blocker(m_apis);  // choosing an API opens its request
        m_apis->choose(apiKey());
    }
    m_sender.renewHeader();
    m_request->clearVersionMarks();
    followBytes();
    m_response->clear({});
    showResponse();
    m_panes->showSide(ComposePanes::Request);
    if (std::exchange(tab().isRestored, false)) {
        m_notices->offerToDropTopicIds();
    }
    m_notices->warnOfTypedAddress();
}

void ComposePage::askBeforeClosing(const SharedTab& edited) {
    m_tabs->select(edited);
    m_messages->showMessage(StatusKind::Warning, tr("%1 has unsaved changes.").arg(m_tabs->bar().title(*edited)));
    connect(m_messages->addAction(tr("Save and close")), &QPushButton::clicked, this, [this, edited] {
        m_messages->clear();
        m_collection->files().save();
        if (!m_collection->hasUnsavedChanges()) {
            m_tabs->closeWithoutAsking(edited);
        }
    });
    connect(m_messages->addAction(tr("Discard changes")), &QPushButton::clicked, this, [this, edited] {
        m_messages->clear();
        m_tabs->closeWithoutAsking(edited);
    });
}

void ComposePage::showResponse(bool isNew) {
    m_response->setNames(tab().responseNames(m_current.names()));
    m_response->showTab(tab(), m_tabs->bar(), isNew);
    m_assertions->refresh(isNew);
    showAge();
    if (const TabResponse* shown = tab().response()) {
        m_conversation->showReply(shown->reply);
    }
}

void ComposePage::showOutcome(const CollectedOutcome& outcome) {
    addRunOutcome(tab(), outcome, m_collection->model().secondOutcome(tab().link->path()),
                  m_collection->hasUnsavedChanges());
    showResponse();
    m_assertions->refresh(true);
}

void ComposePage::stepResponse(int by) {
    const auto position = static_cast<std::ptrdiff_t>(tab().shownResponse.value_or(tab().responses.size())) + by;
    if (position >= 0 && position < std::ssize(tab().responses)) {
        tab().shownResponse = static_cast<std::size_t>(position);
        showResponse();
    }
}

ServedPartitions ComposePage::servedPartitions(const QModelIndex& array) const {
    const NodeRef topic = topicOfPartitions(m_draft, array);
    if (!topic.isValid() || m_current.cluster().snapshot == nullptr) {
        return {};
    }
    return partitionsOnTarget(m_context.registry(), *m_current.cluster().snapshot, bodyOf(m_draft.preview()), topic,
                              target().target().value_or(RequestTarget()));
}

// Requests that modify the cluster keep their example: it must not come to name another topic unnoticed.
void ComposePage::renewExample() {
    if (m_draft.isEmpty() || !m_current.isUntouched() || !tab().followsCluster || m_sender.isCorrelationIdUsed() ||
        !tab().link->assertions.empty() || !tab().responses.empty() || Workbench::isMutating(tab().apiKey) ||
        m_request->isAncestorOf(focusWidget()) || isEditorOpen()) {
        return;
    }
    applyVersion(version(), ExampleNames::Recent);
}

void ComposePage::setVersion(int version) {
    if (version != m_draft.version()) {
        tab().stored.isVersionChosen = true;
        applyVersion(version, tab().followsCluster ? ExampleNames::Recent : ExampleNames::Present);
        m_tabs->keepCurrent();
    }
}

void ComposePage::applyVersion(int version, ExampleNames names) {
    m_header->setVersion(version);
    // The example of one version may be refused at another (null topics), so an unedited one is generated again.
    if (m_current.isUntouched() && tab().isExampleNew) {
        m_draft.setDraft(m_current.example(apiKey(), version, names), version);
    } else {
        m_draft.setVersion(version);
    }
    showVersion();
}

int ComposePage::version() const {
    return m_header->version();
}

void ComposePage::stepVersion(int by) {
    const ApiInfo* api = m_context.registry().api(tab().apiKey);
    if (api && composableVersions(m_context.registry(), *api).contains(version() + by)) {
        setVersion(version() + by);
    }
}

void ComposePage::chooseNewestVersion() {
    setVersion(m_current.newestVersion(apiKey()));
    tab().stored.isVersionChosen = false;
}

void ComposePage::showVersion() {
    const auto edited = isEditingBytes() && !tab().isResponse() ? m_request->tree() : nullptr;
    const FrameFacts bytes = edited != nullptr ? frameFacts(*edited->bytes) : FrameFacts();
    const int apiKey = bytes.apiKey.value_or(tab().apiKey);
    const int asked = bytes.apiVersion.value_or(version());
    const bool isKnown = edited == nullptr || m_context.registry().request(apiKey, asked);
    const QString unknown = tr("v%1 is unknown").arg(asked);
    m_header->showFacts(apiKey, isKnown ? versionStory(m_context.registry(), apiKey, asked)
                                        : VersionStory{unknown, {}, unknown});
    updateSendState();
    showAge();
}

void ComposePage::openComposed(const ComposedRequest& request, const QString& origin) {
    m_tabs->openComposed(request, origin);
}

// A tab with unsaved changes stays. If its file has changed too, that opens beside it.
void ComposePage::openFile(const ComposedRequest& request, const std::string& file) {
    SharedTab old = m_tabs->latest([&file](const RequestTab& tab) { return tab.link->isOf(file); });
    const SharedTab opened = m_tabs->makeTab(request.clone());
    if (old != nullptr) {
        m_tabs->select(old);
        if (m_collection->hasUnsavedChanges() || !m_draft.invalidFields().isEmpty() || isEditorOpen()) {
            if (old->link->file->isUnchanged()) {
                old->link->keepsEdits = true;
                return;
            }
            old = nullptr;
        } else {
            opened->responses = old->responses;
            opened->stored.isPreview = old->stored.isPreview;
        }
    }
    m_tabs->open(opened, old);
    opened->isFromExample = false;  // its version is the file's
    m_current.showPlaceholder(tr("Request loaded from the collection. Edit, save or send it."));
    m_notices->offerToDropTopicIds();
    QMetaObject::invokeMethod(&m_tabs->bar(), &RequestTabBar::updateTitles, Qt::QueuedConnection);  // once it is linked
}

void ComposePage::setEditingBytes(bool editing) {
    m_request->setEditingBytes(editing);
}

TargetBox& ComposePage::target() const {
    return m_header->target();
}

void ComposePage::focusFilter() {
    MaximizeButton::restoreAll(*this);
    m_side->showList(*m_apis);
    m_apis->focusFilter();
}

void ComposePage::showHistory() {
    m_side->showList(*m_historyPanel);
    m_historyPanel->focusFilter();
}

CollectionPanel& ComposePage::collectionInSight() {
    m_side->showList(*m_collection);
    return *m_collection;
}

void ComposePage::showCollection() {
    collectionInSight().tree().setFocus(Qt::ShortcutFocusReason);
}

void ComposePage::setUpSending() {
    connect(m_header, &ComposeHeader::sendRequested, this, &ComposePage::send);
    connect(m_header, &ComposeHeader::cancelRequested, m_command, &SendCommand::cancel);
    connect(m_command, &SendCommand::busyChanged, this, &ComposePage::updateSendState);
    connect(m_command, &SendCommand::pairArrived, this, [this] { showResponse(true); });
    connect(m_command, &SendCommand::versionWanted, this,
            [this](int version) { applyVersion(version, ExampleNames::Present); });
    connect(m_command, &SendCommand::secondClusterSelected, m_collection, &CollectionPanel::followSecondCluster);
    connect(m_notices, &RequestNotices::fieldWanted, this, [this](const QString& path) {
        MaximizeButton::restoreAll(*this);
        m_request->form().goTo(path);
        m_request->focusEditor();
    });
    connect(m_header, &ComposeHeader::overridesClicked, m_request, &RequestPane::showNextOverride);
    connect(m_tools, &RequestTools::sendRequested, this, &ComposePage::send);
    connect(m_opener, &ExchangeOpener::sendRequested, this, &ComposePage::sendForOtherPage);
    connect(m_request, &RequestPane::bytesEdited, m_confirmation, &SendConfirmation::follow);
    connect(m_opener, &ExchangeOpener::failed, m_notices, &RequestNotices::report);
    connect(m_confirmation, &SendConfirmation::failed, m_notices, &RequestNotices::report);
    connect(&m_current, &CurrentTab::exampleFailed, m_notices, &RequestNotices::report);
    connect(&m_sender, &RequestSender::notConnected, m_notices, &RequestNotices::reportNotConnected);
    connect(&m_sender, &RequestSender::aboutToSend, this, [this] {
        m_request->clearVersionMarks();
        m_messages->clear();
        if (!m_response->isVisibleTo(this)) {
            MaximizeButton::restoreAll(*this);
        }
    });
    connect(&m_sender, &RequestSender::started, m_tabs, &TabController::keepCurrent);
    connect(&m_sender, &RequestSender::started, this, &ComposePage::updateSendState);
    connect(&m_sender, &RequestSender::failed, this, &ComposePage::updateSendState);
    connect(&m_sender, &RequestSender::failed, m_notices, &RequestNotices::showUnsent);
    connect(m_notices, &RequestNotices::connectWanted, this, &ComposePage::connectWanted);
    connect(&m_sender, &RequestSender::responseAdded, this, &ComposePage::showResult);
    connect(&m_sender, &RequestSender::finished, this, [this](const SharedTab& /*tab*/, const SendResult& result) {
        m_tabs->bar().updateTitles();
        Q_EMIT answered(result);
    });
}

void ComposePage::updateSendState() {
    m_command->showSecondButton();
    m_header->setOverrideCount(isEditingBytes() ? 0 : m_draft.overrides().size());
    if (m_command->isBusy()) {
        m_header->setSendState(ComposeHeader::SendState::InFlight);
        return;
    }
    const bool problems = isEditingBytes()
                              ? m_request->areBytesMalformed()
                              : std::ranges::any_of(m_draft.problems(), [](const Diagnostic& one) {
                                    // Send resolves such a topic, or asks for another.
                                    return one.severity != Severity::Note && one.id != MessageId::TopicIdUnknown;
                                });
    const bool isSentAnyway = problems && !m_command->isRefused();
    m_header->setSendState(isSentAnyway ? ComposeHeader::SendState::Problems : ComposeHeader::SendState::Ready);
}

// What the edited bytes ask for may be another API, or another version, than the form's.
void ComposePage::followBytes() {
    FrameFacts facts = isEditingBytes() ? frameFacts(m_request->frame()) : FrameFacts();
    if (isEditingBytes() && tab().isResponse()) {
        facts.apiKey = tab().apiKey;
        facts.apiVersion = m_draft.version();
    }
    m_header->setBytesFacts(facts.apiKey, facts.apiVersion);
    showVersion();
}

void ComposePage::send() {
    if (m_collection->question().isAsking()) {
        return;  // the tab is out of sight
    }
    if (QWidget* completions = QApplication::activePopupWidget()) {
        completions->close();  // it would cover the confirmation
    }
    m_command->sendOrCancel();
}

void ComposePage::sendForOtherPage() {
    m_collection->question().withdraw();
    m_tabs->keepCurrent();
    tab().isOneShot = true;
    send();
}

void ComposePage::showResult(const SharedTab& sender, const QString& outcome, bool isEdited) {
    const SendResult result = sender->responses.back().result;
    if (isEdited && m_messages->isHidden() && result.response != nullptr) {
        m_messages->showMessage(
            StatusKind::Info, tr("The request was edited after it was sent. The response is for the earlier request."));
    }
    updateSendState();
    if (sender == m_tabs->current()) {
        sender->stored.isPreview =
            std::exchange(sender->isOneShot, false) && !m_draft.canUndo() && !hasProblem(*result.exchange);
        showResponse(true);
        if (!m_request->isKeyboardInBytes()) {
            m_panes->showSide(ComposePanes::Response);
        }
    } else {
        m_messages->showMessage(outcome.isEmpty() ? StatusKind::Info : StatusKind::Warning,
                                tr("%1: %2.").arg(apiText(m_context.registry(), *result.exchange),
                                                  outcomeText(m_context.registry(), *result.exchange)),
                                outcome.isEmpty() ? tr("The response is in its tab and in the history.") : outcome);
    }
}

// What the answer below is an answer to, where it is no longer what is being made.
void ComposePage::showAge() {
    const auto frame = m_request->tree();
    if (frame == nullptr) {
        m_response->setFormRequest(tab().apiKey, version());
        return;
    }
    const FrameFacts facts = frameFacts(*frame->bytes);
    m_response->setFormRequest(facts.apiKey.value_or(-1), facts.apiVersion.value_or(-1));
}

}  // namespace brokerscope
