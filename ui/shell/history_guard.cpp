#include "ui/shell/history_guard.h"

#include "ui/models/base/value_format.h"

#include <QAction>
#include <QPushButton>

namespace brokerscope {
namespace {

// The members' own requests show more than the coordinator's records do.
bool wasSeenThroughProxy(const TimelineSnapshot& timeline) {
    const auto isOfRequest = [](const auto& item) { return item.evidence.source == EventSource::Exchange; };
    const auto hasInterval = [&](const MemberLane& member) {
        return std::ranges::any_of(member.intervals, isOfRequest);
    };
    const auto hasTrigger = [&](const Rebalance& one) { return std::ranges::any_of(one.triggers, isOfRequest); };
    return std::ranges::any_of(timeline.lanes.members, hasInterval) ||
           std::ranges::any_of(timeline.rebalances, hasTrigger);
}

}  // namespace

std::uint64_t countIrreplaceableRebalances(const InvestigationSnapshot& snapshot, const HistoryRisk& risk) {
    // What a new watch reads by default. Older records may be compacted away.
    constexpr std::chrono::milliseconds kRebuiltHistory = std::chrono::hours(1);
    std::uint64_t count = 0;
    for (const SharedTimeline& timeline : snapshot.timelines) {
        const bool isInRecords = snapshot.cluster.commitsSinceMs >= 0 && !wasSeenThroughProxy(*timeline);
        const auto isIrreplaceable = [&](const Rebalance& rebalance) {
            const std::int64_t timeMs = rebalance.span.fromMs;
            const bool isRebuilt =
                timeMs < risk.watchedSinceMs || (isInRecords && risk.nowMs - timeMs < kRebuiltHistory.count());
            return timeMs > risk.savedUntilMs && (risk.isClusterGone || !isRebuilt);
        };
        count += static_cast<std::uint64_t>(std::ranges::count_if(timeline->rebalances, isIrreplaceable));
    }
    return count;
}

HistoryGuard::HistoryGuard(PageContext& context) : MessageBar(&context.window), m_context(context) {
    context.session.setDiscardGuard(std::bind_front(&HistoryGuard::holdBack, this));
    connect(this, &MessageBar::cleared, this, [this] { m_retry = {}; });
    connect(&context.session, &ClusterSession::connecting, this, &MessageBar::clear);
    connect(&context.workspace, &Workspace::feedReplaced, this, [this](SourceId id) {
        if (id == SourceId::Live) {
            m_risk = {.watchedSinceMs = nowMs()};
        }
    });
}

// A broker's clock may be ahead of this machine's.
std::int64_t HistoryGuard::nowMs() const {
    const InvestigationFeed& feed = *m_context.workspace.feed(SourceId::Live);
    return std::max(feed.nowMs(), feed.snapshot().lastMs);
}

std::uint64_t HistoryGuard::countUnsaved(bool isClusterGone) {
    m_risk.nowMs = nowMs();
    m_risk.isClusterGone = isClusterGone;
    return countIrreplaceableRebalances(m_context.workspace.feed(SourceId::Live)->snapshot(), m_risk);
}

bool HistoryGuard::holdBack(bool isClusterGone, const std::function<void()>& retry) {
    const InvestigationFeed& feed = *m_context.workspace.feed(SourceId::Live);
    const std::uint64_t count = countUnsaved(isClusterGone);
    if (count == 0) {
        return false;
    }
    showMessage(
        StatusKind::Warning, tr("Connecting discards the unsaved group history of %1.").arg(feed.name()),
        tr("%1 cannot be rebuilt from __consumer_offsets.").arg(countText(count, tr("rebalance"), tr("rebalances"))));
    m_retry = retry;
    connect(addAction(tr("Discard and connect")), &QPushButton::clicked, this, [this] { release(nowMs()); });
    // Last, because that is where the pointer is after a click on Reconnect.
    QPushButton* save = addAction(tr("Save…"));
    connect(save, &QPushButton::clicked, this, [this] {
        m_context.workspace.select(SourceId::Live);
        m_context.actions.action(ActionId::SaveWorkspace)->trigger();
    });
    save->setFocus(Qt::OtherFocusReason);
    return true;
}

void HistoryGuard::followSave(const QDialog& saving) {
    if (m_context.workspace.source().isLive()) {
        connect(&saving, &QDialog::accepted, this, [this, untilMs = nowMs()] { release(untilMs); });
    }
}

void HistoryGuard::release(std::int64_t untilMs) {
    m_risk.savedUntilMs = untilMs;
    if (const auto retry = std::exchange(m_retry, {})) {
        clear();
        retry();
    }
}

}  // namespace brokerscope
