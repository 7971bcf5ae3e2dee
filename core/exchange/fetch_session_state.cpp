#include "core/exchange/fetch_session_state.h"

#include "core/base/strings/counted.h"

#include <fmt/format.h>
#include <ranges>

namespace brokerscope {

FetchPositions FetchSessionState::positions() const {
    std::vector<const FetchSessionState*> chain;
    for (const FetchSessionState* state = this; state != nullptr; state = state->m_before.get()) {
        chain.push_back(state);
    }
    FetchPositions all;
    for (const FetchSessionState* state : chain | std::views::reverse) {
        for (const auto& [partition, position] : state->m_changes) {
            if (!position) {
                all.erase(partition);
                continue;
            }
            FetchPosition& kept = all[partition] = *position;
            kept.isNew = kept.isNew && state == this;
        }
    }
    return all;
}

std::uint64_t FetchSessionState::heldBytes() const {
    std::uint64_t bytes = sizeof(FetchSessionState);
    for (const auto& [partition, position] : m_changes) {
        bytes += sizeof(Changes::value_type) + partition.topic.size();
    }
    return bytes;
}

std::string FetchSessionState::describe() const {
    const std::string cached = (isWhole ? "" : "at least ") + counted(partitions, "partition");
    switch (kind) {
        case FetchKind::Closed:
            return "closed";
        case FetchKind::Lost:
            return "not found on the broker, or wrong epoch";
        case FetchKind::Full:
            return fmt::format("opened with {}", counted(partitions, "partition"));
        case FetchKind::Incremental:
            break;
    }
    if (!isAnswered) {
        return forgotten == 0 ? fmt::format("requests {}, {} added or updated", cached, named)
                              : fmt::format("requests {}, {} added or updated, {} forgotten", cached, named, forgotten);
    }
    return named == 0 ? fmt::format("no changes ({} cached)", cached) : fmt::format("{} of {} changed", named, cached);
}

}  // namespace brokerscope
