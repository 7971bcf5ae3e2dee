#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/comparison_window.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/message_search.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/cluster/cluster_page.h"
#include "ui/pages/collections/collection_panel.h"
#include "ui/pages/compose/answer_views.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/conversation_panel.h"
#include "ui/pages/compose/request_pane.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response_panel.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/history/history_panel.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/pages/traffic/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/shell/actions.h"
#include "ui/shell/clipboard_actions.h"
#include "ui/shell/help_window.h"
#include "ui/shell/main_window.h"
#include "ui/shell/quick_go.h"
#include "ui/shell/settings_dialog.h"
#include "ui/shell/status_line.h"
#include "ui/style/fonts.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/title_bar.h"

#include <QApplication>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QTableView>
#include <QUndoStack>

#include <QStackedWidget>
#include <algorithm>

namespace brokerscope {

void MainWindow::onPage(Page page, ActionId id, std::function<void()> handler) {
    m_actions->on(id, this, [this, page, handler = std::move(handler)] {
        showPage(page);
        handler();
    });
}

void MainWindow::setUpActions() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    on(ActionId::Connect, [this] {
        showPage(Page::Cluster);
        m_cluster->focusAddress();
    });
    on(ActionId::Disconnect, [this] { disconnectFromCluster(); });
    on(ActionId::Refresh, [this] { m_workbench.refresh(); });
    on(ActionId::EditProfiles, [this] { Q_EMIT profilesWanted(); });
    on(ActionId::Quit, &QApplication::closeAllWindows);
    on(ActionId::ShowCluster, [this] { showPage(Page::Cluster); });
    on(ActionId::ShowCompose, [this] { showPage(Page::Compose); });
    on(ActionId::ShowTraffic, [this] { showPage(Page::Traffic); });
    on(ActionId::ShowGroups, [this] { showPage(Page::Groups); });
    on(ActionId::ShowFiles, [this] { showPage(Page::Files); });
    on(ActionId::ShowReference, [this] { showPage(Page::Reference); });
    on(ActionId::QuickGo, [this] {
        m_quickGo->setFocus(Qt::ShortcutFocusReason);
        m_quickGo->selectAll();
    });
    setUpFrameActions();
    setUpMessageActions();
    setUpViewActions();
    setUpRequestActions();
    setUpKeepingActions();
    setUpTrafficActions();
}

void MainWindow::setUpFrameActions() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    const auto openSettings = [this](SettingsDialog::Tab tab) {
        auto* dialog = new SettingsDialog(settings(), *m_actions, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, [this, dialog] {
            const WindowSettings edited = dialog->settings();
            takeLook(edited);
            setHexOptions(edited.hex);
            setLimits(edited.limits);
        });
        dialog->showTab(tab);
        dialog->open();
    };
    on(ActionId::EditSettings, [=] { openSettings(SettingsDialog::Tab::Appearance); });
    on(ActionId::EditShortcuts, [=] { openSettings(SettingsDialog::Tab::Shortcuts); });
    on(ActionId::ShowAbout, [this] { showAboutBox(*this); });
    on(ActionId::ShowUserGuide, [this] {
        auto* help = findChild<HelpWindow*>();
        help = help != nullptr ? help : new HelpWindow(this);
        help->show();
        help->activateWindow();
    });
    on(ActionId::ReadOnly, [this, hasAsked = std::make_shared<bool>(false)] {
        const bool asks = m_readOnly && !*hasAsked;
        setReadOnly(asks || !m_readOnly);
        if (!asks) {
            return;
        }
        auto* box = new QMessageBox(QMessageBox::Warning, tr("Read-only"), tr("Leave read-only mode?"),
                                    QMessageBox::Cancel, this);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->setInformativeText(tr("This window will be able to send requests that modify the cluster."));
        connect(box->addButton(tr("Allow writes"), QMessageBox::AcceptRole), &QPushButton::clicked, this,
                [this, hasAsked] {
                    *hasAsked = true;
                    if (m_compose->messages().kind() == StatusKind::Error) {
                        m_compose->messages().clear();  // the refusal
                    }
                    setReadOnly(false);
                });
        box->setDefaultButton(QMessageBox::Cancel);
        box->open();
    });
}

// Of the message that the shown page has.
void MainWindow::setUpMessageActions() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    on(ActionId::FindInMessage, [this] { find(SearchMode::Text); });
    on(ActionId::GoToOffset, [this] { find(SearchMode::Offset); });
    const auto onMessage = [this, on](ActionId id, std::function<void(MessageNavigator&)> handler) {
        on(id, [this, handler = std::move(handler)] {
            if (MessageNavigator* shown = navigator()) {
                handler(*shown);
            }
        });
    };
    onMessage(ActionId::ToggleBookmark, &MessageNavigator::toggleBookmark);
    onMessage(ActionId::NextBookmark, [](MessageNavigator& shown) { shown.stepBookmark(false); });
    onMessage(ActionId::PreviousBookmark, [](MessageNavigator& shown) { shown.stepBookmark(true); });
    onMessage(ActionId::GoToOrigin, [](MessageNavigator& shown) { shown.bytes().goToOrigin(); });
    onMessage(ActionId::CopyField, [](MessageNavigator& shown) { shown.bytes().showMenuOfChosen(); });
    onMessage(ActionId::SaveBytes, [](MessageNavigator& shown) { shown.bytes().saveChosen(); });
    on(ActionId::FirstError, [this] {
        if (Inspector* shown = inspector()) {
            shown->goToFirstError();
        }
    });
    on(ActionId::ChooseForComparison, [this] { chooseForComparison(); });
    on(ActionId::CompareWithChosen, [this] { compareWithChosen(); });
    connect(
        &m_compose->response().views(), &AnswerViews::bytesWanted, this,
        [this](const ComparedMessage& before, const ComparedMessage& after) { comparison().compare(before, after); });
    on(ActionId::ShowSecrets, [this] {
        if (Inspector* shown = inspector()) {
            const bool isCompose = page() == Page::Compose;
            const bool shows = !shown->showsSecrets() && !(isCompose && m_compose->draft().showsSecrets());
            shown->showSecrets(shows);
            if (isCompose) {
                m_compose->draft().showSecrets(shows);
            }
        }
    });
}

void MainWindow::setUpViewActions() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    on(ActionId::LargerText, [this] { setFontSize(fontSize() + 1); });
    on(ActionId::SmallerText, [this] { setFontSize(fontSize() - 1); });
    on(ActionId::DesktopText, [this] { setFontSize(0); });
    on(ActionId::NextRowLength, [this] {
        const auto next = std::ranges::upper_bound(kHexRowLengths, m_settings.hex.columns);
        setHexOptions({next != kHexRowLengths.end() ? *next : 0, m_settings.hex.offsets});
    });
    QMenu& rowLengths = m_actions->menuOf(ActionId::NextRowLength);
    QAction* const separator = rowLengths.insertSeparator(m_actions->action(ActionId::NextRowLength));
    const auto offer = [this, &rowLengths, separator](const QString& label, int length) {
        auto* action = new QAction(label, &rowLengths);
        action->setCheckable(true);
        rowLengths.insertAction(separator, action);
        connect(action, &QAction::triggered, this, [this, length] { setHexOptions({length, m_settings.hex.offsets}); });
        connect(&rowLengths, &QMenu::aboutToShow, action,
                [this, action, length] { action->setChecked(m_settings.hex.columns == length); });
    };
    for (const int length : kHexRowLengths) {
        offer(QString::number(length), length);
    }
    offer(tr("Fit to width"), 0);
    on(ActionId::SwitchOffsets, [this] {
        const bool isHex = m_settings.hex.offsets == HexOffsets::Hex;
        setHexOptions({m_settings.hex.columns, isHex ? HexOffsets::Decimal : HexOffsets::Hex});
    });
    for (const auto& [theme, id] : kThemeActions) {
        on(id, [this, theme = theme] { setTheme(theme); });
    }
}

void MainWindow::setUpRequestActions() {
    setUpEditing();
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    const auto onCompose = std::bind_front(&MainWindow::onPage, this, Page::Compose);
    on(ActionId::Send, [this] { m_compose->send(); });
    on(ActionId::SendAtAllVersions, [this] { m_compose->tools().sendAtAllVersions(); });
    on(ActionId::RepeatRequest, [this] { m_compose->tools().askToRepeat(); });
    // Only a request that is on screen can be sent.
    const auto enableSending = [this](int shown) {
        for (const ActionId id : {ActionId::Send, ActionId::SendAtAllVersions, ActionId::RepeatRequest}) {
            m_actions->action(id)->setEnabled(shown == static_cast<int>(Page::Compose));
        }
    };
    connect(m_pages, &QStackedWidget::currentChanged, m_actions, enableSending);
    enableSending(m_pages->currentIndex());
    connect(&m_compose->conversation(), &ConversationPanel::timelineWanted, this, [this](const QString& group) {
        if (m_groupsLink->file() != nullptr) {
            m_groupsLink->showLive();
        }
        showPage(Page::Groups);
        m_groups->chooseGroup(group);
    });
    onCompose(ActionId::PasteRequest, [this] { m_compose->tools().paste(); });
    onCompose(ActionId::ShowRequestTools, [this] { m_compose->tools().showMenu(); });
    onCompose(ActionId::FilterApis, [this] { m_compose->focusFilter(); });
    onCompose(ActionId::MalformRequest, [this] { m_compose->tools().showFaults(); });
    onCompose(ActionId::SetSizePrefix, [this] { m_compose->request().setSizePrefix(); });
    onCompose(ActionId::WriteInPieces, [this] { m_compose->tools().askForDelivery(); });
    on(ActionId::NextVersion, [this] { stepVersion(1); });
    on(ActionId::PreviousVersion, [this] { stepVersion(-1); });
    on(ActionId::NewestVersion, [this] {
        if (page() == Page::Reference) {
            m_reference->showNewestVersion();
        } else {
            m_compose->chooseNewestVersion();
        }
    });
}

void MainWindow::setUpKeepingActions() {
    const auto onCompose = std::bind_front(&MainWindow::onPage, this, Page::Compose);
    onCompose(ActionId::ShowHistory, [this] { m_compose->showHistory(); });
    onCompose(ActionId::ClearHistory, [this] {
        m_compose->showHistory();
        m_compose->historyPanel().removeAll();
    });
    onCompose(ActionId::SaveRequest, [this] { m_compose->collectionInSight().save(); });
    onCompose(ActionId::SaveRequestAs, [this] { m_compose->collectionInSight().saveAs(); });
    onCompose(ActionId::ShowCollection, [this] { m_compose->showCollection(); });
    const auto onCollection = [this, onCompose](ActionId id, void (CollectionPanel::*handler)()) {
        onCompose(id, [this, handler] {
            m_compose->showCollection();
            (m_compose->collection().*handler)();
        });
    };
    onCollection(ActionId::OpenCollection, &CollectionPanel::askForFolder);
    // A hidden collection is shown first, not run.
    for (const auto& [id, run] : {std::pair{ActionId::RunCollection, &CollectionPanel::runOrStop},
                                  std::pair{ActionId::RunRequest, &CollectionPanel::runChosen}}) {
        m_actions->action(id)->setAutoRepeat(false);
        m_actions->on(id, this, [this, run = run] {
            CollectionPanel& collection = m_compose->collection();
            const bool mayRun = collection.isVisibleTo(this) || collection.isRunning();
            showPage(Page::Compose);
            m_compose->showCollection();
            if (mayRun) {
                (collection.*run)();
            }
        });
    }
    onCollection(ActionId::EditExpectations, &CollectionPanel::editChosen);
    onCollection(ActionId::EditEnvironment, &CollectionPanel::editEnvironment);
}

void MainWindow::setUpTrafficActions() {
    m_actions->on(ActionId::OpenInCompose, this, [this] { m_traffic->openInCompose(); });
    m_actions->on(ActionId::SendAgain, this, [this] {
        const auto exchange = m_traffic->chosenAsShown();
        if (exchange != nullptr && m_traffic->table().currentIndex().isValid() && page() == Page::Traffic) {
            showPage(Page::Compose);
            m_compose->sendAgain(exchange, !m_traffic->sources().isCapture());
        }
    });
    QMenu& menu = *m_traffic->tools().menu();
    QAction* const ownEntries = menu.insertSeparator(menu.actions().constFirst());
    for (const ActionId id : {ActionId::SendAgain, ActionId::ChooseForComparison, ActionId::CompareWithChosen}) {
        menu.insertAction(ownEntries, m_actions->action(id));
    }
    const auto onTraffic = std::bind_front(&MainWindow::onPage, this, Page::Traffic);
    onTraffic(ActionId::FilterTraffic, [this] { m_traffic->focusFilter(); });
    onTraffic(ActionId::PinExchange, [this] { m_traffic->tools().togglePin(); });
    onTraffic(ActionId::NoteExchange, [this] { m_traffic->tools().askForNote(); });
    onTraffic(ActionId::NextError, [this] { m_traffic->tools().stepToProblem(false); });
    onTraffic(ActionId::PreviousError, [this] { m_traffic->tools().stepToProblem(true); });
    for (const auto& [id, own] : {std::pair{ActionId::FollowTraffic, &m_traffic->tools().following()},
                                  std::pair{ActionId::GroupTraffic, &m_traffic->tools().grouping()}}) {
        onTraffic(id, [own = own] { own->trigger(); });
        m_actions->action(id)->setChecked(own->isChecked());
        connect(own, &QAction::toggled, m_actions->action(id), &QAction::setChecked);
    }
    onTraffic(ActionId::EditColourRules, [this] { m_traffic->tools().askForRules(); });
    onTraffic(ActionId::ChooseColumns, [this] { m_traffic->tools().askForColumns(); });
    onTraffic(ActionId::ExportTraffic, [this] { m_traffic->askForExportForm(); });
    onTraffic(ActionId::ShowStatistics, [this] { m_traffic->tools().showStatistics(); });
    onTraffic(ActionId::OpenTraffic, [this] { m_traffic->askForFile(); });
    onTraffic(ActionId::SaveRecording, [this] { m_traffic->askForExport(ExchangeForm::Recording); });
    onTraffic(ActionId::ReplayRecording, [this] { m_traffic->askForReplay(); });
    connect(m_traffic, &TrafficPage::replayWanted, this, [this](const Exchanges& exchanges, const QString& from) {
        replay().setExchanges(exchanges, from);
        replay().show();
        replay().raise();
        replay().activateWindow();
    });
}

void MainWindow::setUpEditing() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    on(ActionId::EditBytes, [this] {
        showPage(Page::Compose);
        m_compose->setEditingBytes(!m_compose->isEditingBytes());
    });
    onPage(Page::Compose, ActionId::EditJson, [&request = m_compose->request()] {
        request.setShowingJson(!request.isShowingJson());
        if (request.isShowingJson()) {
            request.json().editor().setFocus(Qt::ShortcutFocusReason);
        }
    });
    setUpUndo();
    new ClipboardActions(*m_pages, *m_actions);
}

// What is not seen is not undone. Bookmarks are, as long as nothing else has been changed on their page.
void MainWindow::setUpUndo() {
    const auto on = [this](ActionId id, std::function<void()> handler) { m_actions->on(id, this, std::move(handler)); };
    QUndoStack* const ofAnswer = &m_compose->response().inspector().navigator().changes();
    connect(&m_compose->draft(), &DraftModel::draftChanged, ofAnswer, &QUndoStack::clear);
    connect(&m_compose->request(), &RequestPane::bytesEdited, ofAnswer, &QUndoStack::clear);
    connect(&m_traffic->tools().changes(), &QUndoStack::indexChanged, &m_traffic->inspector().navigator().changes(),
            &QUndoStack::clear);
    on(ActionId::UndoChange, [this] {
        if (MessageBar::undoAround(focusWidget())) {
            return;
        }
        if (MessageNavigator* shown = navigator(); shown != nullptr && shown->changes().canUndo()) {
            shown->changes().undo();
        } else if (page() == Page::Compose) {
            m_compose->draft().undo();
        } else if (page() == Page::Traffic) {
            m_traffic->tools().changes().undo();
        }
    });
    on(ActionId::RedoChange, [this] {
        if (MessageNavigator* shown = navigator(); shown != nullptr && shown->changes().canRedo()) {
            shown->changes().redo();
        } else if (page() == Page::Compose) {
            m_compose->draft().redo();
        } else if (page() == Page::Traffic) {
            m_traffic->tools().changes().redo();
        }
    });
}

// Versions of the page that is shown; those of Compose where it has none.
void MainWindow::stepVersion(int by) {
    if (page() == Page::Reference) {
        m_reference->stepVersion(by);
    } else {
        m_compose->stepVersion(by);
    }
}

void MainWindow::setUpReference() {
    m_actions->on(ActionId::FilterReference, this, [this] {
        showPage(Page::Reference);
        m_reference->focusFilter();
    });
    m_actions->on(ActionId::ShowInReference, this, [this] { showInReference(); });
    connect(m_reference, &ReferencePage::composeWanted, this, [this](int apiKey, int version) {
        showPage(Page::Compose);
        m_compose->chooseApi(apiKey);
        m_compose->setVersion(version);
    });
}

// The request that the shown page has: the chosen exchange of Traffic, else what Compose holds.
void MainWindow::showInReference() {
    int apiKey = m_compose->apiKey();
    int version = m_compose->version();
    if (const auto exchange =
            page() == Page::Traffic ? m_traffic->model().exchange(m_traffic->table().currentIndex()) : nullptr) {
        apiKey = exchange->apiKey.value_or(apiKey);
        version = exchange->apiVersion.value_or(-1);
    }
    showPage(Page::Reference);
    if (const ApiInfo* api = m_registry->api(apiKey)) {
        m_reference->showDefinition(QString::fromStdString(api->name + "Request"), version);
    }
}

void MainWindow::chooseForComparison() {
    if (ComparedMessage shown = shownMessage(); shown.document != nullptr) {
        m_compared = std::move(shown);
        m_status->setPath(tr("%1 selected for comparison. Open another message and press %2.")
                              .arg(m_compared.title, m_actions->keys(ActionId::CompareWithChosen)));
    }
}

void MainWindow::compareWithChosen() {
    const ComparedMessage shown = shownMessage();
    if (shown.document == nullptr) {
        m_status->setPath(tr("Open a message to compare."));
    } else if (m_compared.document == nullptr) {
        chooseForComparison();  // who asks to compare begins with this one
    } else {
        comparison().compare(m_compared, shown);
    }
}

ComparisonWindow& MainWindow::comparison() {
    if (m_comparison == nullptr) {
        m_comparison = new ComparisonWindow(*m_registry, this);
        m_comparison->view().setHexOptions(m_settings.hex);
        for (BytesPane* side : {&m_comparison->view().left(), &m_comparison->view().right()}) {
            connect(side, &BytesPane::optionsChosen, this, &MainWindow::setHexOptions);
        }
        connect(&m_comparison->view(), &ComparisonView::pathHovered, m_status, &StatusLine::setPath);
    }
    return *m_comparison;
}

ReplayWindow& MainWindow::replay() {
    if (m_replay == nullptr) {
        m_replay = new ReplayWindow(m_workbench, m_context, this);
        m_replay->setCluster(m_clusterName);
    }
    return *m_replay;
}

// All that are there now; the one that shows records of a request is made later, and takes over those of the request.
void MainWindow::setHexOptions(const HexOptions& options) {
    m_settings.hex = options;
    m_actions->action(ActionId::SwitchOffsets)->setChecked(options.offsets == HexOffsets::Decimal);
    for (HexView* view : findChildren<HexView*>()) {
        view->setOptions(options);
    }
}

int MainWindow::fontSize() const {
    return m_settings.fontSize > 0 ? std::clamp(m_settings.fontSize, kSmallestFontSize, kLargestFontSize)
                                   : desktopFontSize();
}

void MainWindow::setFontSize(int pixels) {
    m_settings.fontSize = pixels > 0 ? std::clamp(pixels, kSmallestFontSize, kLargestFontSize) : 0;
    setTheme(m_settings.theme);
}

// Of the page that is shown; null where it has none.
Inspector* MainWindow::inspector() const {
    switch (page()) {
        case Page::Compose:
            return &m_compose->response().inspector();
        case Page::Traffic:
            return &m_traffic->inspector();
        case Page::Groups:
            return &m_groups->tables().inspector();
        case Page::Topics:
            return &m_topics->detail().inspector();
        case Page::Files:
            return &m_files->view().inspector();
        default:
            return nullptr;
    }
}

// Compose has two messages. From the form the answer is meant, once there is one.
bool MainWindow::isRequestMeant() const {
    return page() == Page::Compose && (m_compose->request().isKeyboardInBytes() || inspector()->document() == nullptr);
}

MessageNavigator* MainWindow::navigator() const {
    if (isRequestMeant()) {
        return &m_compose->request().navigator();
    }
    return inspector() != nullptr ? &inspector()->navigator() : nullptr;
}

ComparedMessage MainWindow::shownMessage() const {
    if (isRequestMeant()) {
        return {tr("Request v%1").arg(m_compose->version()), m_compose->request().bytes().document()};
    }
    const Inspector* shown = inspector();
    if (shown == nullptr || shown->document() == nullptr) {
        return {};
    }
    // Two answers are mostly compared for their versions.
    const auto& layouts = shown->document()->message()->layouts;
    const QString heading = shown->titleBar().heading();
    const bool isOfCompose = page() == Page::Compose && !layouts.empty();
    return {isOfCompose ? tr("%1 v%2").arg(heading).arg(layouts.back()->version) : heading, shown->document()};
}

void MainWindow::find(SearchMode mode) {
    if (page() == Page::Reference) {
        m_reference->focusFilter();
        return;
    }
    if (page() == Page::Topics) {
        m_topics->detail().setView(TopicRecordPanel::View::Bytes);
    }
    if (page() == Page::Groups && inspector()->document() != nullptr) {
        m_groups->tables().setTable(GroupTables::Table::Evidence);
    } else if (page() == Page::Groups) {
        m_groups->focusFilter();
    }
    if (MessageNavigator* shown = navigator()) {
        shown->find(mode);
    }
}

}  // namespace brokerscope
