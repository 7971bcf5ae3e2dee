#pragma once

#include "core/groups/assignors/group_settings.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// Whether the coordinator would convert a classic group when a member joins it with group.protocol=consumer (KIP-848).
// The conditions are those that Kafka 3.9 and 4.4 apply.
struct MigrationCheck {
    std::vector<std::string> obstacles;  // messages, not escaped
    std::vector<std::string> unknowns;   // conditions that could not be read
    std::string loss;                    // what a conversion would discard; empty: nothing

    std::optional<bool> isPossible() const;
    std::string text() const;  // "Online migration to the consumer protocol is not possible: …"
};

// For the group's latest members. Nothing: it is no classic group. `settings` may be null.
std::optional<MigrationCheck> checkMigration(const TimelineSnapshot& timeline, const GroupSettings* settings);

}  // namespace brokerscope
