#include "ui/pages/groups/stars/group_alerts.h"

#include "ui/pages/groups/stars/group_notifier.h"
#include "ui/pages/groups/stars/group_stars.h"

#include <QActionGroup>
#include <QTime>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kAlertInterval{2};

}  // namespace

GroupAlerts::GroupAlerts(PageContext& context, const GroupStars& stars)
    : m_context(context), m_stars(stars), m_notifier(new GroupNotifier(context.window, this)) {
    auto* scopes = new QActionGroup(this);
    for (const ActionId id : kNotificationActions) {
        scopes->addAction(context.actions.action(id));
    }
    m_clock.start();
    m_timer.callOnTimeout(this, &GroupAlerts::check);
    connect(m_notifier, &GroupNotifier::notified, &context.status, [status = &context.status](const QString& message) {
        status->setPath(QTime::currentTime().toString(Qt::ISODate) + QStringLiteral(" · ") + message);
    });
    connect(&context.session, &ClusterSession::replaced, this, [this] {
        m_assessing.cancel();
        m_changes = {};
    });
}

NotifiedGroups GroupAlerts::scope() const {
    for (const NotifiedGroups scope : {NotifiedGroups::All, NotifiedGroups::None}) {
        if (m_context.actions.action(notificationAction(scope))->isChecked()) {
            return scope;
        }
    }
    return NotifiedGroups::Starred;
}

void GroupAlerts::setScope(NotifiedGroups scope) {
    m_context.actions.action(notificationAction(scope))->setChecked(true);
}

void GroupAlerts::setWatching(bool isWatching) {
    if (isWatching == m_timer.isActive()) {
        return;
    }
    if (isWatching) {
        m_timer.start(kAlertInterval);
    } else {
        m_timer.stop();
    }
    m_changes.interrupt();
    check();
}

void GroupAlerts::check() {
    if (!m_timer.isActive()) {
        m_assessing.cancel();
        takeGroups({}, false);
    } else if (!m_assessing.isRunning()) {
        const InvestigationFeed& feed = *m_context.workspace.feed(SourceId::Live);
        m_assessing.start(
            this,
            [snapshot = feed.sharedSnapshot(), nowMs = feed.nowMs()](const CancelToken& /*cancel*/) {
                return std::make_shared<const std::vector<GroupHealth>>(assessGroups(*snapshot, nowMs));
            },
            [this, isCurrent = feed.snapshot().cluster.isCurrent](const auto& groups) {
                takeGroups(*groups, isCurrent);
            });
    }
}

void GroupAlerts::takeGroups(const std::vector<GroupHealth>& groups, bool isCurrent) {
    const auto count = static_cast<int>(std::ranges::count(groups, GroupHealth::Section::Now, &GroupHealth::section));
    if (std::exchange(m_count, count) != count) {
        Q_EMIT countChanged();
    }
    if (!groups.empty()) {
        notifyOfChanges(groups, isCurrent);
    }
}

void GroupAlerts::notifyOfChanges(const std::vector<GroupHealth>& groups, bool isCurrent) {
    if (!isCurrent || m_context.session.isClusterGone()) {
        m_changes.interrupt();
        return;
    }
    const auto isWanted = [this, scope = scope()](const std::string& group) {
        return scope == NotifiedGroups::All || (scope == NotifiedGroups::Starred && m_stars.names().contains(group));
    };
    if (const auto changes = m_changes.update(groups, isWanted, m_clock.elapsed()); !changes.empty()) {
        m_notifier->notify(nowChangesText(changes),
                           changes.size() == 1 ? QString::fromStdString(changes.front().group) : QString());
    }
}

}  // namespace brokerscope
