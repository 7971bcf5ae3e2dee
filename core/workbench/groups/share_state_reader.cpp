#include "core/workbench/groups/share_state_reader.h"

#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/schema/definitions/api_keys.h"
#include "core/storage/coordinators/share_drafts.h"
#include "core/workbench/groups/byte_budget.h"
#include "core/workbench/workbench.h"

namespace brokerscope {
namespace {

constexpr double kShareStateBytes = ByteBudget::kWatchBytes / 3.0;
constexpr double kShareStateBytesPerSecond = ByteBudget::kBytesPerSecond / 5.0;
constexpr std::uint64_t kFetchOverheadBytes = 200;
constexpr std::int32_t kMaxShareFetchBytes = 256 * 1024;
constexpr std::chrono::seconds kSamplingPause{45};           // shorter than the time for which drops count as ongoing
constexpr std::chrono::seconds kIdleShareFetchInterval{30};  // likewise
constexpr std::chrono::seconds kMaxLoadingSilence{5};

}  // namespace

void ShareStateReader::step(bool isIdle, ClusterNews& news) {
    const Clock::time_point now = Clock::now();
    const std::chrono::duration<double> passed = now - m_refilled.value_or(now);
    const double fullBytes = static_cast<double>(m_bytes) + kShareStateBytes;
    const bool isUnlimited = !m_refilled || (m_readsAllPast && !m_hasCaughtUp);
    m_allowedBytes =
        isUnlimited ? fullBytes : std::min(fullBytes, m_allowedBytes + passed.count() * kShareStateBytesPerSecond);
    m_refilled = now;
    if (m_stream == nullptr && now >= m_notBefore) {
        begin();
    }
    if (m_stream == nullptr) {
        return;
    }
    m_stream->setFollowInterval(isIdle ? kIdleShareFetchInterval : std::chrono::seconds(0));
    takeChunks();
    // After the chunks, so that the exchanges of all of them are there.
    for (const auto& exchange : m_workbench.exchanges()->since(m_lastExchange)) {
        m_lastExchange = exchange->id;
        if (exchange->internal && exchange->apiKey == api_key::kFetch) {
            news.ownReads.push_back(exchange);
        }
    }
    if (const auto end = m_stream->end()) {
        m_failure = end->problem ? end->problem->error.text() : m_problems.text();
        m_notBefore = now + std::chrono::milliseconds(m_retries.nextMs());
        stop();
    } else if (static_cast<double>(m_bytes) > m_allowedBytes && !(m_readsAllPast && isUnlimited)) {
        m_allowedBytes = static_cast<double>(m_bytes);
        m_notBefore = m_hasCaughtUp ? now + kSamplingPause : now;
        m_hasCaughtUp = true;
        m_sinceMs = -1;
        m_nextOffsets.clear();
        stop();
    }
}

void ShareStateReader::begin() {
    m_lastExchange = ExchangeId{m_workbench.exchanges()->status().appended};
    m_streamBytes = 0;
    m_problems = {};
    m_progressed = Clock::now();
    m_stream = m_workbench.fetch({.topic = std::string(kShareStateTopic),
                                  .partition = {},
                                  .from = m_sinceMs < 0 ? FetchFrom::End : FetchFrom::Timestamp,
                                  .value = m_sinceMs,
                                  .follow = true,
                                  .isInternal = true,
                                  .partitionMaxBytes = kMaxShareFetchBytes,
                                  .maxBytes = kMaxShareFetchBytes,
                                  .startOffsets = m_nextOffsets});
}

void ShareStateReader::takeChunks() {
    const FetchProgress progress = m_stream->progress();
    while (const auto chunk = m_stream->next()) {
        m_progressed = Clock::now();
        if (chunk->problem && !chunk->problem->isGap) {
            m_problems.lost(chunk->partition, chunk->problem->error.text());
        } else {
            m_problems.seen(chunk->partition);
        }
        BatchIterator batches(chunk->records);
        for (BatchEntry entry; batches.next(entry) && entry.kind == EntryKind::Batch;) {
            m_nextOffsets[chunk->partition] = BatchHeader::read(entry.bytes).lastOffset() + 1;
        }
    }
    const std::uint64_t bytes = progress.bytes + progress.answers * kFetchOverheadBytes;
    m_bytes += bytes - std::exchange(m_streamBytes, bytes);
    if (progress.answers > 0 && progress.offsetsDone >= progress.offsetsWanted && m_problems.text().empty()) {
        m_hasCaughtUp = true;
        m_failure.clear();
        m_retries.reset();
    }
}

void ShareStateReader::stop() {
    if (m_stream != nullptr) {
        m_stream->cancel();
        m_stream = nullptr;
    }
}

bool ShareStateReader::isLoading() const {
    return m_stream != nullptr && !m_hasCaughtUp && m_failure.empty() && m_problems.text().empty() &&
           Clock::now() - m_progressed < kMaxLoadingSilence;
}

std::string ShareStateReader::problem() const {
    const std::string why = m_failure.empty() ? m_problems.text() : m_failure;
    if (!why.empty()) {
        return "cannot be read (" + why + ')';
    }
    return m_hasCaughtUp ? "" : "has not been read yet";
}

}  // namespace brokerscope
