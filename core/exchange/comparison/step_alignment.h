#pragma once

#include "core/exchange/exchange.h"

#include <array>
#include <memory>
#include <span>
#include <vector>

namespace brokerscope {

// An exchange of a client, with its repetitions: those of the same API, version and outcome.
struct ClientStep {
    std::shared_ptr<const Exchange> first;  // null: this side has no such step
    std::size_t count = 0;
};

struct StepAlignment {
    std::vector<std::array<ClientStep, 2>> rows;  // left, right; of one API, perhaps in two versions
    std::array<std::size_t, 2> omitted = {};      // exchanges of each side after its last step
};

inline constexpr std::size_t kMaxAlignedSteps = 2000;  // of each side

// Folds the exchanges of each side, oldest first, into steps, and aligns the steps by API. Folded are
//
//   - periodic requests (heartbeats, fetches, produces, commits, metadata) until another kind of request intervenes;
//   - a step or a cycle of a few steps that is repeated at once, such as a transaction.
//
// The time is linear in the exchanges, plus at most kMaxAlignedSteps squared. Any thread.
StepAlignment alignSteps(std::span<const std::shared_ptr<const Exchange>> left,
                         std::span<const std::shared_ptr<const Exchange>> right);

}  // namespace brokerscope
