#include "ui/pages/topics/models/record_lines.h"

#include "core/storage/consumer_offsets/fact_slot.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kMinCommitRun = 3;

bool isListedBefore(const RecordLines::Record& left, const RecordLines::Record& right) {
    if (left.time != right.time) {
        return left.time < right.time;
    }
    return left.piece != right.piece ? left.piece < right.piece : left.row < right.row;
}

int lineAfterRun(const RecordLines::Run& run) {
    return run.line + 1 + (run.isExpanded ? run.count : 0);
}

}  // namespace

void RecordLines::add(const TopicPiece& piece, std::uint32_t number, std::span<const Match> rows) {
    for (const RecordedReset& reset : piece.resets) {
        if (reset.isWithdrawn) {
            m_resets.erase(reset.first);
        } else {
            m_resets.insert_or_assign(reset.first, reset);
        }
    }
    for (const auto& [index, outcomes] : rows) {
        const TopicRow& row = piece.rows[index];
        const TopicBatch& batch = piece.batchOf(row);
        std::int64_t& latest = m_latest[batch.partition];
        latest = std::max(latest, row.timestamp);
        const bool isMarker = batch.isControl && batch.transaction != 0 && row.info.size > 0 && !batch.isFaulty;
        (outcomes == kAnyOutcome ? m_added : m_undecided)
            .push_back({latest, number, index, commitKeyOf(piece, row), batch.transaction, outcomes, isMarker, false,
                        batch.partition, row.roundOffset,
                        index == batch.firstRow ? batch.omittedBefore : OmittedRecords()});
        m_dependsOnOutcomes = m_dependsOnOutcomes || outcomes != kAnyOutcome;
    }
}

std::int32_t RecordLines::commitKeyOf(const TopicPiece& piece, const TopicRow& row) {
    const TopicBatch& batch = piece.batchOf(row);
    const bool isTransactionalCommit = batch.transaction != 0 && !batch.isControl && row.info.size > 0 &&
                                       isOffsetCommit(row.typeId) && !row.isTombstone && !row.isBackwardCommit;
    if ((!row.isOrdinaryCommit && !isTransactionalCommit) || row.isFaulty || batch.isFaulty) {
        return -1;
    }
    const auto [key, isNew] =
        m_commitKeys.try_emplace(std::string(piece.text(row.about)), static_cast<std::int32_t>(m_commitKeys.size()));
    if (isNew) {
        m_groupOfKey.push_back(m_groups.try_emplace(std::string(piece.text(row.group)), m_groups.size()).first->second);
    }
    return key->second;
}

void RecordLines::dropPiecesBefore(std::uint32_t number) {
    for (std::vector<Record>* records : {&m_records, &m_undecided}) {
        std::erase_if(*records, [number](const Record& record) { return record.piece < number; });
    }
}

void RecordLines::setExpanded(const Run& run, bool isExpanded) {
    std::for_each_n(m_records.begin() + run.first, run.count,
                    [isExpanded](Record& record) { record.isExpanded = isExpanded; });
}

void RecordLines::applyOutcomes(const TransactionStates& states) {
    const auto isListed = [&states](const Record& record) {
        return (record.outcomes & bitOf(states.of(record.transaction))) != 0;
    };
    std::erase_if(m_records, std::not_fn(isListed));
    std::ranges::copy_if(m_undecided, std::back_inserter(m_added), isListed);
    std::erase_if(m_undecided, [&](const Record& record) {
        return isListed(record) || states.of(record.transaction) != TransactionState::Pending;
    });
}

void RecordLines::arrange(bool foldsCommits, const TransactionStates& states) {
    if (m_dependsOnOutcomes) {
        applyOutcomes(states);
    }
    if (std::vector<Record> added = std::exchange(m_added, {}); !added.empty()) {
        if (!std::is_sorted(added.begin(), added.end(), isListedBefore)) {
            std::sort(added.begin(), added.end(), isListedBefore);
        }
        const auto middle = m_records.insert(m_records.end(), added.begin(), added.end());
        std::inplace_merge(std::upper_bound(m_records.begin(), middle, *middle, isListedBefore), middle,
                           m_records.end(), isListedBefore);
    }
    m_runs.clear();
    if (foldsCommits && !(m_commitKeys.empty() && m_resets.empty())) {
        findRuns(states);
    }
    m_count = lineOf(static_cast<int>(m_records.size()));
}

const RecordedReset* RecordLines::resetOf(const Record& record) const {
    if (record.roundOffset < 0) {
        return nullptr;
    }
    const auto found = m_resets.find({record.partition, record.roundOffset, -1});
    return found != m_resets.end() ? &found->second : nullptr;
}

std::size_t RecordLines::addResetRun(std::size_t first) {
    const RecordedReset* reset = resetOf(m_records[first]);
    Run run{.first = static_cast<int>(first), .groups = 1, .reset = *reset};
    std::size_t at = first;
    for (; at < m_records.size() && resetOf(m_records[at]) == reset; ++at) {
        run.isExpanded = run.isExpanded || m_records[at].isExpanded;
        ++run.count;
    }
    run.partitions = run.count;
    run.line = lineOf(run.first);
    m_runs.push_back(run);
    return at;
}

void RecordLines::findRuns(const TransactionStates& states) {
    const auto folds = [&](const Record& record) {
        return (record.commitKey >= 0 || record.isMarker) && resetOf(record) == nullptr &&
               (record.transaction == 0 || states.of(record.transaction) == TransactionState::Committed);
    };
    // The run in which each was last counted.
    std::vector<int> keyRuns(m_commitKeys.size(), -1);
    std::vector<int> groupRuns(m_groups.size(), -1);
    for (std::size_t at = 0; at < m_records.size();) {
        if (resetOf(m_records[at]) != nullptr) {
            at = addResetRun(at);
            continue;
        }
        if (!folds(m_records[at])) {
            ++at;
            continue;
        }
        Run run{.first = static_cast<int>(at)};
        for (; at < m_records.size() && folds(m_records[at]); ++at) {
            run.isExpanded = run.isExpanded || m_records[at].isExpanded;
            ++run.count;
            run.omittedCommits += m_records[at].omittedBefore.commits;
            run.omittedMarkers += m_records[at].omittedBefore.markers;
            if (m_records[at].isMarker) {
                ++run.markers;
                continue;
            }
            const auto key = static_cast<std::size_t>(m_records[at].commitKey);
            run.partitions += std::exchange(keyRuns[key], run.first) != run.first ? 1 : 0;
            run.groups += std::exchange(groupRuns[m_groupOfKey[key]], run.first) != run.first ? 1 : 0;
        }
        if (run.commits() >= kMinCommitRun) {
            run.line = lineOf(run.first);
            m_runs.push_back(run);
        }
    }
}

RecordLines::Line RecordLines::at(int line) const {
    const auto next = std::ranges::upper_bound(m_runs, line, {}, &Run::line);
    if (next == m_runs.begin()) {
        return {line};
    }
    const Run& run = *std::prev(next);
    if (line >= lineAfterRun(run)) {
        return {run.first + run.count + line - lineAfterRun(run)};
    }
    return {run.first + std::max(line - run.line - 1, 0), &run, line == run.line};
}

int RecordLines::find(const Record& record) const {
    const auto [first, last] = std::equal_range(m_records.begin(), m_records.end(), record, isListedBefore);
    return first == last ? -1 : static_cast<int>(first - m_records.begin());
}

const RecordLines::Run* RecordLines::runOf(int record) const {
    return at(lineOf(record)).run;
}

int RecordLines::lineOf(int record) const {
    const auto next = std::ranges::upper_bound(m_runs, record, {}, &Run::first);
    if (next == m_runs.begin()) {
        return record;
    }
    const Run& run = *std::prev(next);
    const int within = record - run.first;
    if (within >= run.count) {
        return lineAfterRun(run) + within - run.count;
    }
    return run.isExpanded ? run.line + 1 + within : run.line;
}

}  // namespace brokerscope
