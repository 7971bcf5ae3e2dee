#pragma once

#include "core/exchange/brokers/endpoint.h"
#include "core/net/fetch/fetch_piece.h"
#include "core/value/draft/value_draft.h"

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace brokerscope {

// What a fetch wants done. Several may be under way at once.
namespace fetch_step {
struct Prepare {  // a usable connection and what its broker lists
    Endpoint broker;
};
struct Ask {
    std::uint64_t id = 0;
    Endpoint broker;
    std::int16_t apiKey = 0;
    std::int16_t version = 0;
    ValueDraft body;
    std::int64_t patienceMs = 0;  // how long the answer may take
    bool internal = true;
};
struct Wake {  // wake() is wanted then
    std::int64_t atNs = 0;
};
struct Give {
    FetchPiece piece;
};
struct Done {                             // nothing more is wanted
    std::optional<FetchProblem> problem;  // of the topic as a whole, before any of its partitions was known
};
}  // namespace fetch_step
using FetchStep =
    std::variant<fetch_step::Prepare, fetch_step::Ask, fetch_step::Wake, fetch_step::Give, fetch_step::Done>;
using FetchSteps = std::vector<FetchStep>;

}  // namespace brokerscope
