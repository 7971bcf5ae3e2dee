#include "core/exchange/comparison/step_alignment.h"

#include "core/schema/definitions/api_keys.h"

#include <algorithm>

namespace brokerscope {
namespace {

using ClientSteps = std::vector<ClientStep>;

constexpr std::size_t kMaxCycleSteps = 8;
constexpr std::int16_t kPushTelemetryKey = 72;
constexpr std::int16_t kShareAcknowledgeKey = 79;
// Sent by a timer, or whenever there is data: their order among each other is accidental.
constexpr std::array kPeriodicApis{api_key::kProduce,
                                   api_key::kFetch,
                                   api_key::kMetadata,
                                   api_key::kOffsetCommit,
                                   api_key::kHeartbeat,
                                   api_key::kConsumerGroupHeartbeat,
                                   api_key::kShareGroupHeartbeat,
                                   api_key::kShareFetch,
                                   api_key::kStreamsGroupHeartbeat,
                                   kPushTelemetryKey,
                                   kShareAcknowledgeKey};

bool isPeriodic(const Exchange& exchange) {
    return std::ranges::find(kPeriodicApis, exchange.apiKey.value_or(-1)) != kPeriodicApis.end();
}

bool isRepetition(const Exchange& first, const Exchange& second) {
    const auto firstError = [](const Exchange& exchange) {
        return exchange.errors.findings.empty() ? 0 : exchange.errors.findings.front().code;
    };
    return first.apiKey == second.apiKey && first.apiVersion == second.apiVersion &&
           firstError(first) == firstError(second) && first.failure.has_value() == second.failure.has_value() &&
           first.malformed.has_value() == second.malformed.has_value();
}

// Folds the last steps into those before them if they repeat them.
void foldLastCycle(ClientSteps& steps) {
    for (std::size_t length = 1; length <= kMaxCycleSteps && 2 * length <= steps.size(); ++length) {
        const std::span<ClientStep> last = std::span(steps).last(length);
        const std::span<ClientStep> before = std::span(steps).last(2 * length).first(length);
        if (std::ranges::equal(before, last, [](const ClientStep& one, const ClientStep& other) {
                return isRepetition(*one.first, *other.first);
            })) {
            for (std::size_t i = 0; i < length; ++i) {
                before[i].count += last[i].count;
            }
            steps.resize(steps.size() - length);
            return;
        }
    }
}

// Null: the exchange begins a new step.
ClientStep* periodicStepOf(ClientSteps& steps, const Exchange& exchange) {
    constexpr std::size_t kMaxLookBack = 64;
    for (std::size_t back = 1; back <= std::min(steps.size(), kMaxLookBack); ++back) {
        ClientStep& step = steps[steps.size() - back];
        if (!isPeriodic(*step.first)) {
            break;
        }
        if (isRepetition(*step.first, exchange)) {
            return &step;
        }
    }
    return nullptr;
}

// Whether a consumer fetches before its first heartbeat is chance, and must not keep those steps from being paired.
// Metadata and Produce stay in place, since one leads to the other.
void sortConcurrentSteps(ClientSteps& steps) {
    const auto isConcurrent = [](const ClientStep& step) {
        return isPeriodic(*step.first) && step.first->apiKey != api_key::kMetadata &&
               step.first->apiKey != api_key::kProduce;
    };
    for (auto first = steps.begin(); first != steps.end();) {
        first = std::find_if(first, steps.end(), isConcurrent);
        const auto end = std::find_if_not(first, steps.end(), isConcurrent);
        std::ranges::stable_sort(first, end, {}, [](const ClientStep& step) { return step.first->apiKey; });
        first = end;
    }
}

ClientSteps foldedSteps(std::span<const std::shared_ptr<const Exchange>> exchanges, std::size_t& omitted) {
    ClientSteps steps;
    omitted = exchanges.size();
    for (const auto& exchange : exchanges) {
        if (ClientStep* step = isPeriodic(*exchange) ? periodicStepOf(steps, *exchange) : nullptr) {
            ++step->count;
        } else if (steps.size() == kMaxAlignedSteps) {
            break;
        } else if (!exchange->isOutage()) {
            steps.push_back({.first = exchange, .count = 1});
            foldLastCycle(steps);
        }
        --omitted;
    }
    sortConcurrentSteps(steps);
    return steps;
}

// An API in common counts more than a version or an outcome in common. 0: the steps do not belong together.
std::uint16_t matchScore(const ClientStep& left, const ClientStep& right) {
    constexpr std::uint16_t kSameApi = 4;
    if (left.first->apiKey != right.first->apiKey) {
        return 0;
    }
    const bool isSameVersion = left.first->apiVersion == right.first->apiVersion;
    const bool isSameOutcome = left.first->errors.isEmpty() == right.first->errors.isEmpty();
    return static_cast<std::uint16_t>(kSameApi + (isSameVersion ? 1 : 0) + (isSameOutcome ? 1 : 0));
}

// The common subsequence with the highest score.
std::vector<std::array<ClientStep, 2>> alignedRows(const ClientSteps& left, const ClientSteps& right) {
    // best[i][j] is the score of the steps from left[i] and right[j] on.
    std::vector best(left.size() + 1, std::vector<std::uint16_t>(right.size() + 1));
    for (std::size_t i = left.size(); i-- > 0;) {
        for (std::size_t j = right.size(); j-- > 0;) {
            const auto paired = static_cast<std::uint16_t>(best[i + 1][j + 1] + matchScore(left[i], right[j]));
            best[i][j] = std::max({paired, best[i + 1][j], best[i][j + 1]});
        }
    }
    std::vector<std::array<ClientStep, 2>> rows;
    for (std::size_t i = 0, j = 0; i < left.size() || j < right.size();) {
        const std::uint16_t score = i < left.size() && j < right.size() ? matchScore(left[i], right[j]) : 0;
        if (score > 0 && best[i][j] == best[i + 1][j + 1] + score) {
            rows.push_back({left[i++], right[j++]});
        } else if (i < left.size() && best[i][j] == best[i + 1][j]) {
            rows.push_back({left[i++], ClientStep()});
        } else {
            rows.push_back({ClientStep(), right[j++]});
        }
    }
    return rows;
}

}  // namespace

StepAlignment alignSteps(std::span<const std::shared_ptr<const Exchange>> left,
                         std::span<const std::shared_ptr<const Exchange>> right) {
    StepAlignment alignment;
    alignment.rows = alignedRows(foldedSteps(left, alignment.omitted[0]), foldedSteps(right, alignment.omitted[1]));
    return alignment;
}

}  // namespace brokerscope
