#include "core/investigation/delivery/topic_retries.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxRetryCandidates = 1'000;
constexpr std::int64_t kMaxRestampedRetryMs = 120'000;

}  // namespace

void TopicRetries::await(RetriedRecord& record) {
    m_awaited.emplace(std::pair(record.content.hash, record.content.timestamp), &record);
    m_retriesUntilMs = record.attempts.back().first->sentMs + kMaxRestampedRetryMs;
}

RetriedRecord* TopicRetries::take(const BatchAttempt& batch, const BatchContent::Record& record) {
    for (const bool isByContent : {false, true}) {
        auto one = m_awaited.lower_bound({record.hash, isByContent ? INT64_MIN : record.timestamp});
        const auto end = m_awaited.upper_bound({record.hash, isByContent ? INT64_MAX : record.timestamp});
        for (std::size_t tried = 0; one != end && tried < kMaxRetryCandidates && (!isByContent || batch.mayRestamp);
             ++one, ++tried) {
            RetriedRecord* retried = one->second;
            const BatchAttempt& failed = *retried->attempts.back().first;
            const bool fits =
                isByContent ? batch.sentMs - failed.sentMs < kMaxRestampedRetryMs : batch.partition == failed.partition;
            if (fits && batch.mayRetry(failed)) {
                retried->isMatchedByContent = retried->isMatchedByContent || isByContent;
                m_awaited.erase(one);
                return retried;
            }
        }
    }
    return nullptr;
}

void TopicRetries::forget(const RetriedRecord& record) {
    const auto [first, end] = m_awaited.equal_range({record.content.hash, record.content.timestamp});
    if (const auto own = std::find_if(first, end, [&record](const auto& one) { return one.second == &record; });
        own != end) {
        m_awaited.erase(own);
    }
}

bool TopicRetries::noteAcknowledged(const BatchAttempt& batch, const BatchContent& content) {
    bool repeats = false;
    for (const BatchContent::Record& record : content.records) {
        repeats = std::exchange(m_recent[record.hash % kRecentRecords], record.hash) == record.hash || repeats;
    }
    m_hasEqualRecords = m_hasEqualRecords || repeats;
    return repeats && batch.mayRestamp && batch.sentMs < m_retriesUntilMs;
}

}  // namespace brokerscope
