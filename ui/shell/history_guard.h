#pragma once

#include "ui/widgets/message_bar.h"
#include "ui/workspace/page_controller.h"
#include <QDialog>

namespace brokerscope {

// What decides whether the cluster can supply a watched history again. Times are ms since 1970.
struct HistoryRisk {
    std::int64_t nowMs = 0;
    std::int64_t watchedSinceMs = 0;
    std::int64_t savedUntilMs = 0;  // or knowingly discarded
    bool isClusterGone = false;
};

// The unsaved rebalances that a new watch would not read back from __consumer_offsets.
std::uint64_t countIrreplaceableRebalances(const InvestigationSnapshot& snapshot, const HistoryRisk& risk);

// Holds back a connection that would discard such rebalances, and offers to save them. GUI thread.
class HistoryGuard : public MessageBar {
    Q_OBJECT

public:
    explicit HistoryGuard(PageContext& context);

    // Once `saving` is accepted, the history until now counts as saved, and a held connection goes ahead.
    void followSave(const QDialog& saving);
    std::uint64_t countUnsaved(bool isClusterGone);  // as countIrreplaceableRebalances()

private:
    bool holdBack(bool isClusterGone, const std::function<void()>& retry);
    void release(std::int64_t untilMs);
    std::int64_t nowMs() const;

    PageContext& m_context;
    HistoryRisk m_risk;
    std::function<void()> m_retry;
};

}  // namespace brokerscope
