#include "ui/pages/groups/stars/group_alerts.h"

#include "ui/pages/groups/stars/group_notifier.h"
#include "ui/pages/groups/stars/group_stars.h"
#include "ui/widgets/behaviour/process_activity.h"

#include <QActionGroup>
#include <QTime>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kAlertInterval{2};

}  // namespace

GroupAlerts::GroupAlerts(PageContext& context, const GroupStars& stars)
    : QObject(&context.window)
    , m_context(context)
    , m_stars(stars)
    , m_notifier(new GroupNotifier(context.window, this))
    , m_activity(new ProcessActivity(QStringLiteral("Watching groups"), this)) {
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
        m_gaps = {};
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
    m_gaps.interrupt();
    check();
}

void GroupAlerts::check() {
    m_activity->setActive(m_timer.isActive() && (!m_stars.names().empty() || scope() == NotifiedGroups::All));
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
        notifyOfGaps(groups);
        notifyOfChanges(groups, isCurrent);
    }
}

bool GroupAlerts::isWanted(const std::string& group) const {
    const NotifiedGroups wanted = scope();
    return wanted == NotifiedGroups::All || (wanted == NotifiedGroups::Starred && m_stars.names().contains(group));
}

std::string GroupAlerts::clusterFailure() const {
    if (!m_context.session.isClusterGone()) {
        return m_context.workspace.feed(SourceId::Live)->snapshot().cluster.failure;
    }
    const ConnectionMonitor& monitor = m_context.session.monitor();
    if (const QString outage = monitor.message(); !outage.isEmpty()) {
        return outage.toStdString();
    }
    return monitor.summary().toStdString();
}

void GroupAlerts::notifyOfGaps(const std::vector<GroupHealth>& groups) {
    const std::int64_t nowMs = m_context.workspace.feed(SourceId::Live)->nowMs();
    const auto gaps = m_gaps.update(groups, clusterFailure(), std::bind_front(&GroupAlerts::isWanted, this), nowMs);
    if (!gaps.empty()) {
        const QString group = gaps.size() == 1 ? QString::fromStdString(gaps.front().group) : QString();
        m_notifier->notify(watchGapsText(gaps), group);
    }
}

void GroupAlerts::notifyOfChanges(const std::vector<GroupHealth>& groups, bool isCurrent) {
    if (!isCurrent || m_context.session.isClusterGone()) {
        m_changes.interrupt();
        return;
    }
    const auto wanted = std::bind_front(&GroupAlerts::isWanted, this);
    if (const auto changes = m_changes.update(groups, wanted, m_clock.elapsed()); !changes.empty()) {
        m_notifier->notify(nowChangesText(changes),
                           changes.size() == 1 ? QString::fromStdString(changes.front().group) : QString());
    }
}

}  // namespace brokerscope
