#pragma once

#include "app/cli/requests/producer_program.h"
#include "core/workbench/collections/scenario_result.h"

namespace brokerscope {

// The first that applies, in this order.
enum class ProducerVerdict : std::uint8_t { Lost, Duplicated, Reordered, NotRun, Failed, Ok };

inline constexpr std::array<const char*, 6> kProducerVerdictNames{"lost",   "duplicated", "reordered",
                                                                  "notRun", "failed",     "ok"};

// What a producer claimed under one fault, compared with the log. Counts are records.
struct ProducerResult {
    ProducerVerdict verdict = ProducerVerdict::NotRun;
    std::string message = {};
    std::uint64_t written = 0;
    std::uint64_t lost = 0;
    std::uint64_t duplicated = 0;
    std::uint64_t reordered = 0;
    std::uint64_t failed = 0;

    std::string verdictName() const { return kProducerVerdictNames.at(static_cast<std::size_t>(verdict)); }
};

// `fetch` has read the topic as a committed reader does.
ProducerResult judgeProducer(const ProducerClaims& claims, const SendResult& fetch);

}  // namespace brokerscope
