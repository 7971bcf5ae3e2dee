#include "ui/shell/source_switcher.h"

#include "ui/models/base/value_format.h"
#include "ui/workspace/connection_bar.h"

#include <QAction>
#include <QApplication>
#include <QFileDialog>
#include <QMenu>
#include <QScopedValueRollback>
#include <QWidget>

namespace brokerscope {
namespace {

bool g_isQuitting = false;

}  // namespace

void quitAllWindows() {
    const QScopedValueRollback quitting(g_isQuitting, true);
    QApplication::closeAllWindows();
}

SourceSwitcher::SourceSwitcher(PageContext& context, ConnectionBar& bar, UnsavedCheck hasUnsaved)
    : QObject(&context.window)
    , m_context(context)
    , m_hasUnsaved(std::move(hasUnsaved))
    , m_bar(bar)
    , m_messages(new MessageBar(&context.window)) {
    Workspace* const workspace = &context.workspace;
    for (const ActionId id : {ActionId::GoBack, ActionId::GoForward}) {
        context.actions.on(id, workspace, [workspace, id] { workspace->step(id == ActionId::GoBack ? -1 : 1); });
    }
    context.notices.insertWidget(0, m_messages);
    auto* menu = new QMenu(&bar.sourceButton());
    bar.sourceButton().setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillMenu(*menu); });
    connect(workspace, &Workspace::changed, this, &SourceSwitcher::showSource);
    connect(workspace, &Workspace::logsJoined, this,
            [this, workspace](const QStringList& before, const QStringList& added) {
                m_messages->showMessage(StatusKind::Info,
                                        tr("Added to the timelines of %1.").arg(nameOf(workspace->source())));
                connect(m_messages->addAction(tr("Open separately")), &QPushButton::clicked, workspace,
                        [workspace, before, added] {
                            workspace->open(before, Page::Groups);
                            workspace->open(added, Page::Groups);
                            workspace->close(workspace->source().id);
                        });
            });
    addSourceActions();
}

void SourceSwitcher::addSourceActions() {
    Workspace* const workspace = &m_context.workspace;
    const auto on = [this, workspace](ActionId id, std::function<void()> handler) {
        m_context.actions.on(id, workspace, std::move(handler));
    };
    for (const auto& [id, page] : {std::pair{ActionId::OpenTraffic, Page::Traffic},
                                   {ActionId::OpenGroupsFile, Page::Groups},
                                   {ActionId::OpenTopicFile, Page::Topics}}) {
        on(id, [this, workspace, page = page] {
            workspace->open(QFileDialog::getOpenFileNames(&m_bar, tr("Open files")), page);
        });
    }
    for (const ActionId id : {ActionId::OpenFolder, ActionId::OpenLogFolder}) {
        on(id, [this, workspace, id] {
            if (const QString folder = QFileDialog::getExistingDirectory(&m_bar, tr("Open folder"));
                !folder.isEmpty()) {
                workspace->open({folder}, id == ActionId::OpenFolder ? std::nullopt : std::optional(Page::Topics));
            }
        });
    }
    const auto add = [this, workspace] {
        if (workspace->source().files.saved) {
            m_messages->showMessage(StatusKind::Info, tr("Saved timelines cannot be extended."),
                                    tr("Open the files together to build new timelines from this file's exchanges."));
        } else if (const QStringList paths = QFileDialog::getOpenFileNames(&m_bar, tr("Add files to the source"));
                   !paths.isEmpty()) {
            workspace->source().isLive() && m_context.session.address().isEmpty() ? workspace->open(paths)
                                                                                  : workspace->add(paths);
        }
    };
    on(ActionId::AddFiles, [this, add] { unlessUnsaved(add); });
    on(ActionId::ReloadSource, [this, workspace] { unlessUnsaved([workspace] { workspace->reload(); }); });
    on(ActionId::CloseSource,
       [this, workspace] { unlessUnsaved([workspace] { workspace->close(workspace->source().id); }); });
}

void SourceSwitcher::unlessUnsaved(const std::function<void()>& action) {
    if (!m_hasUnsaved(m_context.workspace.source())) {
        action();
        return;
    }
    ask(tr("%1 has unsaved pins and notes.").arg(nameOf(m_context.workspace.source())), tr("Discard"), action);
}

void SourceSwitcher::ask(const QString& question, const QString& discard, const std::function<void()>& action) {
    m_messages->showMessage(StatusKind::Warning, question);
    connect(m_messages->addAction(tr("Save…")), &QPushButton::clicked, this, [this] {
        m_messages->clear();
        m_context.actions.action(ActionId::SaveWorkspace)->trigger();
    });
    connect(m_messages->addAction(discard), &QPushButton::clicked, this, [this, action] {
        m_messages->clear();
        action();
    });
}

bool SourceSwitcher::mayClose(std::uint64_t unsavedRebalances, const QString& failedSave) {
    QStringList losses;
    SourceId toSave = SourceId::Live;
    for (const auto& [id, source] : m_context.workspace.sources()) {
        if (m_hasUnsaved(source)) {
            losses.append(tr("%1 has unsaved pins and notes.").arg(nameOf(source)));
            toSave = id;
        }
    }
    if (unsavedRebalances > 0) {
        losses.append(tr("The unsaved group history has %1 that cannot be rebuilt from __consumer_offsets.")
                          .arg(countText(unsavedRebalances, tr("rebalance"), tr("rebalances"))));
    }
    if ((losses.isEmpty() && failedSave.isEmpty()) || m_mayDiscard) {
        return true;
    }
    const auto closeAgain = [this, quits = g_isQuitting] {
        if (m_context.window.close() && quits) {
            quitAllWindows();
        }
    };
    const auto discard = [this, closeAgain] {
        m_mayDiscard = true;
        closeAgain();
    };
    const QString discardLabel = g_isQuitting ? tr("Discard and quit") : tr("Discard and close");
    m_context.window.raise();
    if (failedSave.isEmpty()) {
        m_context.workspace.select(toSave);
        ask(losses.join(u' '), discardLabel, discard);
        return false;
    }
    losses.prepend(failedSave);
    m_messages->showMessage(StatusKind::Warning, tr("Closing would lose your latest edits in Compose."),
                            losses.join(u'\n'));
    connect(m_messages->addAction(tr("Try again")), &QPushButton::clicked, this, closeAgain, Qt::QueuedConnection);
    connect(m_messages->addAction(discardLabel), &QPushButton::clicked, this, discard);
    return false;
}

QString SourceSwitcher::nameOf(const Source& source) const {
    constexpr int kMaxLetters = 30;
    const QString name = !source.isLive()         ? source.fileNames()
                         : source.paths.isEmpty() ? m_bar.clusterName()
                                                  : tr("%1 + %2").arg(m_bar.clusterName(), source.fileNames());
    return m_bar.fontMetrics().elidedText(name, Qt::ElideMiddle, kMaxLetters * m_bar.fontMetrics().averageCharWidth());
}

void SourceSwitcher::fillMenu(QMenu& menu) {
    Workspace* const workspace = &m_context.workspace;
    menu.clear();
    menu.setToolTipsVisible(true);
    for (const auto& [id, source] : workspace->sources()) {
        QAction* action = menu.addAction(nameOf(source).replace(u'&', QStringLiteral("&&")), workspace,
                                         [workspace, id = id] { workspace->select(id); });
        action->setCheckable(true);
        action->setChecked(id == (workspace->showsCluster() ? SourceId::Live : workspace->source().id));
        action->setToolTip(source.paths.join(u'\n'));
    }
    menu.addSeparator();
    Q_EMIT profilesWanted(menu);
    for (const ActionId id : {ActionId::Connect, ActionId::EditProfiles, ActionId::Disconnect}) {
        menu.addAction(m_context.actions.action(id));
    }
    menu.addSeparator();
    for (const ActionId id : {ActionId::OpenFiles, ActionId::OpenFolder, ActionId::AddFiles, ActionId::SaveWorkspace,
                              ActionId::ReloadSource, ActionId::CloseSource}) {
        menu.addAction(m_context.actions.action(id));
    }
}

void SourceSwitcher::showSource() {
    const Workspace& workspace = m_context.workspace;
    const Source& source = workspace.source();
    if (std::exchange(m_shown, source.id) != source.id) {
        m_messages->clear();
    }
    m_bar.setSource(workspace.showsCluster() && !source.isLive() ? QString() : source.fileNames(),
                    workspace.showsCluster());
    m_context.actions.action(ActionId::GoBack)->setEnabled(workspace.canGo(-1));
    m_context.actions.action(ActionId::GoForward)->setEnabled(workspace.canGo(1));
    for (const ActionId id : {ActionId::ReloadSource, ActionId::CloseSource}) {
        m_context.actions.action(id)->setEnabled(!source.paths.isEmpty());
    }
}

}  // namespace brokerscope
