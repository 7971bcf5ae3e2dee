#pragma once

#include "core/investigation/group_assessment.h"

#include <QStringList>

#include <functional>
#include <map>
#include <optional>
#include <span>

namespace brokerscope {

// A group has entered Now, or has recovered.
struct NowChange {
    std::string group;
    bool isRecovery = false;
    QString problem = {};  // its line in the list; empty for a recovery
};

// Decides when changes of the groups under Now are worth a notification. Times are ms of any steady clock.
//
// A change is due once it has lasted. A recovery needs a current verdict that says so: a group of which less is known
// has not recovered.
class NowChanges {
public:
    static constexpr std::int64_t kProblemMs = 7'000;  // longer than the time between two readings of lag
    static constexpr std::int64_t kRecoveryMs = 30'000;
    // A group that is back under Now within this time must stay well for as long before it has recovered again.
    static constexpr std::int64_t kRelapseMs = 600'000;
    // After a notification, further changes are collected for this long.
    static constexpr std::int64_t kQuietMs = 30'000;

    // Returns the changes of the `wanted` groups for one notification; mostly none. The others are followed silently,
    // so that a group that is starred during its problem reports only its recovery.
    std::vector<NowChange> update(std::span<const GroupHealth> groups,
                                  const std::function<bool(const std::string&)>& wanted, std::int64_t nowMs);
    void interrupt();  // by a pause or a lost connection: each change must last anew

private:
    struct State {
        bool isUnderNow = false;  // as last reported
        bool hadLagProblem = false;
        bool isRelapse = false;
        std::optional<std::int64_t> differsSinceMs = {};
        std::optional<std::int64_t> recoveredMs = {};

        void observe(const GroupHealth& health, std::int64_t nowMs);
        bool isDue(std::int64_t nowMs) const;
        void change(std::int64_t nowMs);
    };

    std::map<std::string, State> m_states;
    std::optional<std::int64_t> m_reportedMs;
};

// "a, b, c, d and 3 more"
QString notifiedNamesText(const QStringList& names);

// "billing needs attention: stopped", "3 groups have recovered: a, b, c". Plain text.
QString nowChangesText(std::span<const NowChange> changes);

}  // namespace brokerscope
