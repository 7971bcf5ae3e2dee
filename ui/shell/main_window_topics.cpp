#include "ui/pages/groups/file_groups_feed.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/shell/actions.h"
#include "ui/shell/groups_link.h"
#include "ui/shell/main_window.h"
#include "ui/shell/rebalance_notifier.h"
#include "ui/shell/status_line.h"
#include "ui/timeline/timeline_view.h"

#include <QApplication>

namespace brokerscope {

// The Topics page and what leads to it and away from it.
void MainWindow::setUpTopics() {
    const auto on = [this](ActionId id, void (TopicsPage::*handler)()) {
        m_actions->on(id, this, [this, handler] {
            showPage(Page::Topics);
            (m_topics->*handler)();
        });
    };
    on(ActionId::ReadTopic, &TopicsPage::read);
    on(ActionId::PauseReading, &TopicsPage::togglePause);
    on(ActionId::CancelReading, &TopicsPage::cancel);
    on(ActionId::FilterRecords, &TopicsPage::focusFilter);
    on(ActionId::OpenLogFolder, &TopicsPage::askForFolder);
    on(ActionId::OpenTopicFile, &TopicsPage::askForFile);
    m_actions->on(ActionId::ShowTopics, this, [this] { showPage(Page::Topics); });
    m_actions->on(ActionId::GroupOfRecord, m_topics, [this] { m_topics->wantGroup(); });
    m_actions->on(ActionId::FilterGroups, this, [this] {
        showPage(Page::Groups);
        m_groups->focusFilter();
    });
    m_actions->on(ActionId::OpenGroupsFile, this, [this] {
        showPage(Page::Groups);
        m_groupsLink->askForFile();
    });
    m_actions->on(ActionId::RecordGroups, this, [this] {
        showPage(Page::Groups);
        m_groupsLink->toggleRecording();
    });
    onPage(Page::Groups, ActionId::NextRebalance, [this] { m_groups->timeline().goToRebalance(1); });
    onPage(Page::Groups, ActionId::PreviousRebalance, [this] { m_groups->timeline().goToRebalance(-1); });
    m_actions->on(ActionId::RecordsOfGroup, this, [this] { showRecordsOf(m_groups->group()); });
    connect(m_groups, &GroupsPage::rebalanceBegan, this,
            [this, notifier = new RebalanceNotifier(*this)](const QString& group, const QString& sentence) {
                QApplication::alert(this);  // the desktop marks a window that is not looked at
                if (m_actions->action(ActionId::NotifyOfRebalances)->isChecked() && group == m_groups->group() &&
                    notifier->notify(sentence)) {
                    m_status->setPath(sentence);
                }
            });
    connect(m_groups, &GroupsPage::recordsWanted, this, &MainWindow::showRecordsOf);
    connect(m_topics, &TopicsPage::groupWanted, this, [this](const QString& group) {
        showPage(Page::Groups);
        const QString path = m_topics->picker().chosen() != nullptr ? m_topics->picker().chosen()->path() : QString();
        const FileGroupsFeed* file = m_groupsLink->file();
        if (path.isEmpty() && file != nullptr) {
            m_groupsLink->showLive();
        } else if (!path.isEmpty() && (file == nullptr || !file->paths().contains(path))) {
            m_groupsLink->open(path);
        }
        m_groups->chooseGroup(group);
    });
    onPage(Page::Topics, ActionId::CompareWithBrokers, [this] { m_topics->compareWithBrokers(); });
    connect(m_topics, &TopicsPage::connectWanted, m_actions->action(ActionId::Connect), &QAction::trigger);
    connect(m_topics, &TopicsPage::pathHovered, m_status, &StatusLine::setPath);
}

void MainWindow::showRecordsOf(const QString& group) {
    if (!group.isEmpty()) {
        showPage(Page::Topics);
        const FileGroupsFeed* file = m_groupsLink->file();
        m_topics->showRecordsOf(group, file != nullptr ? file->pathOfRecords() : QString());
    }
}

}  // namespace brokerscope
