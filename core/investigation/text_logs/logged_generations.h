#pragma once

#include "core/investigation/text_logs/log_entry.h"

namespace brokerscope {

// All that logs have about one generation of a classic group. Clients write their part after the coordinator has
// finished, so it is collected before any event is written.
struct LoggedGeneration {
    struct Share {
        SharedAssignment partitions;
        const LogEntry* source = nullptr;
    };

    bool isOfBroker = false;   // a broker logged its rebalance
    bool isCompleted = false;  // some line shows the end of its join phase
    bool isSynced = false;
    bool hasRoster = false;      // `shares` has all members
    bool isSecondRound = false;  // of a cooperative rebalance
    std::int32_t members = -1;
    std::string protocol;
    std::vector<std::string> joiners;  // by their own logs
    std::map<std::string, Share> shares;
    std::map<std::string, const LogEntry*> causes;  // why members asked for it

    bool hasAllOwners() const { return hasRoster || (members >= 0 && std::ssize(shares) >= members); }
};

// The entries are of one life of a group, in order of time, and must outlive the result. Those of clients that log no
// generation get the broker's.
std::map<std::int32_t, LoggedGeneration> loggedGenerations(std::span<LogEntry> entries);

// What a member owns after an entry; `owned` if it is not about that.
SharedAssignment ownedAfter(const SharedAssignment& owned, const LogEntry& entry);

}  // namespace brokerscope
