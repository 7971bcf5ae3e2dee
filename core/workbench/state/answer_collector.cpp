#include "core/workbench/state/answer_collector.h"

#include "core/storage/consumer_offsets/group_topic_state.h"
#include "core/storage/history/make_topic_state.h"

#include <algorithm>
#include <numeric>

namespace brokerscope {
namespace {

constexpr std::string_view kOffsetsWord = "offsets";
constexpr std::string_view kTransactionsWord = "transactions";

const GroupStateReplay* replayOf(const TopicState& state) {
    const auto* groups = dynamic_cast<const GroupTopicState*>(&state);
    return groups == nullptr ? nullptr : &groups->replay();
}

// The commit that was made last; null: there is none.
const CommittedOffset* lastCommit(const GroupState& group) {
    const auto last =
        std::ranges::max_element(group.offsets, {}, [](const auto& offset) { return offset.second.commitTimestampMs; });
    return last == group.offsets.end() ? nullptr : &last->second;
}

// The record that says most of a group.
std::int64_t recordOf(const GroupState& group) {
    if (group.classic != nullptr) {
        return group.classic->record.offset;
    }
    const CommittedOffset* commit = lastCommit(group);
    return group.epoch != nullptr ? group.epoch->record.offset : commit != nullptr ? commit->record : -1;
}

// Moves `count` rows to the front, in their order: the first of each group, then the second, and so on.
template <class Row>
void takeGroupsInTurn(std::vector<Row>& rows, std::size_t count) {
    std::map<std::string_view, std::size_t> seen;
    std::vector<std::size_t> turns;
    turns.reserve(rows.size());
    for (const Row& row : rows) {
        turns.push_back(seen[row.group]++);
    }
    std::vector<std::size_t> order(rows.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [&turns](std::size_t row) { return turns[row]; });
    order.resize(count);
    std::ranges::sort(order);
    for (std::size_t at = 0; at < count; ++at) {
        std::swap(rows[at], rows[order[at]]);
    }
}

// The rows of every question, of all partitions together.
class AnswerWriter {
public:
    AnswerWriter(const TopicStateFold& fold, const OffsetsOverview& overview, const AnswerOptions& options)
        : m_fold(fold), m_overview(overview), m_options(options) {}

    TopicAnswer pendingOffsets() const;
    TopicAnswer largestGroups() const;
    TopicAnswer offsetsAlone() const;
    TopicAnswer missingTopics() const;
    TopicAnswer backwardCommits(const CommitActivity& activity) const;
    TopicAnswer busiestGroups(const CommitActivity& activity) const;
    TopicAnswer resets(const OffsetsSurvey& survey) const;
    TopicAnswer removals() const;
    TopicAnswer compactions() const;
    TopicAnswer hangingTransactions() const;
    TopicAnswer openTransactions() const;
    TopicAnswer recordTypes(const TypeAmounts& sums, bool isCompacted) const;
    TopicAnswer controlRecords(const RecordAmount& amount) const;

private:
    template <class Take>
    void forEachReplay(Take take) const {
        for (const auto& [partition, state] : m_fold.states()) {
            if (const GroupStateReplay* replay = replayOf(*state)) {
                take(*replay, partition);
            }
        }
    }

    template <class Row>
    bool isWanted(const Row& row) const {
        if constexpr (requires { row.group; }) {
            return m_options.groups.empty() || m_options.groups.contains(row.group);
        } else {
            return m_options.groups.empty();
        }
    }

    template <class Row>
    TopicAnswer limited(std::vector<Row> rows) const {
        std::erase_if(rows, [this](const Row& row) { return !isWanted(row); });
        const std::size_t count = std::min(rows.size(), m_options.mostRows);
        if constexpr (std::is_same_v<Row, BackwardCommit> || std::is_same_v<Row, GroupReset>) {
            takeGroupsInTurn(rows, count);
        }
        const auto question = static_cast<TopicQuestion>(AnswerRow(std::in_place_type<Row>).index());
        return {question, {rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(count)}, rows.size() - count};
    }

    const TopicStateFold& m_fold;
    const OffsetsOverview& m_overview;
    const AnswerOptions& m_options;
};

TopicAnswer AnswerWriter::pendingOffsets() const {
    std::map<std::pair<std::int32_t, std::int64_t>, std::shared_ptr<const OffsetsTransaction>> transactions;
    for (const auto& transaction : m_overview.transactions) {
        transactions[{transaction->first.partition, transaction->producerId}] = transaction;
    }
    std::vector<UndecidedCommit> rows;
    forEachReplay([&](const GroupStateReplay& replay, std::int32_t partition) {
        for (const GroupState* group : replay.groups()) {
            for (const PendingOffsets::OfGroup& one : replay.pending().of(group->id)) {
                rows.push_back({{group->id,
                                 std::string(replay.topicName(one.key.topic)),
                                 one.key.partition,
                                 one.commit->offset,
                                 {partition, one.commit->record, -1}},
                                transactions.at({partition, one.producerId})});
            }
        }
    });
    std::ranges::stable_sort(rows, {}, &UndecidedCommit::record);
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::largestGroups() const {
    std::vector<LargeGroup> rows;
    forEachReplay([&](const GroupStateReplay& replay, std::int32_t partition) {
        for (const auto& [group, members, partitions, bytes] : groupSizes(replay)) {
            rows.push_back({group->id,
                            group->type,
                            std::string(stateWord(*group)),
                            members,
                            partitions,
                            bytes,
                            {partition, recordOf(*group), -1}});
        }
    });
    std::ranges::stable_sort(rows, std::ranges::greater(), &LargeGroup::bytes);
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::offsetsAlone() const {
    std::vector<SimpleGroup> rows;
    forEachReplay([&](const GroupStateReplay& replay, std::int32_t partition) {
        for (const GroupState* group : groupsOfOffsetsAlone(replay)) {
            const CommittedOffset* last = lastCommit(*group);
            rows.push_back({group->id, group->offsets.size(), last->commitTimestampMs, {partition, last->record, -1}});
        }
    });
    std::ranges::stable_sort(rows, {}, &SimpleGroup::group);
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::missingTopics() const {
    if (!m_options.isTopicThere) {
        return {.question = TopicQuestion::MissingTopics, .isKnown = false};
    }
    std::vector<MissingTopicCommit> rows;
    forEachReplay([&](const GroupStateReplay& replay, std::int32_t partition) {
        for (const auto& [group, topic, number, commit] : offsetsOfMissingTopics(replay, m_options.isTopicThere)) {
            rows.push_back({{group->id, std::string(topic), number, commit->offset, {partition, commit->record, -1}},
                            commit->commitTimestampMs});
        }
    });
    std::ranges::stable_sort(rows, {}, &MissingTopicCommit::group);
    return limited(std::move(rows));
}

// The latest first.
TopicAnswer AnswerWriter::backwardCommits(const CommitActivity& activity) const {
    std::vector<BackwardCommit> rows = activity.displacedBackward();
    rows.insert(rows.end(), activity.backward().begin(), activity.backward().end());
    std::ranges::reverse(rows);
    std::ranges::stable_sort(rows, std::ranges::greater(), &BackwardCommit::timestampMs);
    std::uint64_t count = m_options.groups.empty() ? activity.backwardCount() : 0;
    for (const std::string& group : m_options.groups) {
        count += activity.backwardCount(group);
    }
    TopicAnswer answer = limited(std::move(rows));
    answer.left = count - answer.rows.size();
    return answer;
}

TopicAnswer AnswerWriter::busiestGroups(const CommitActivity& activity) const {
    std::vector<BusyGroup> rows;
    for (const CommitRate& rate : activity.rates(m_options.nowMs)) {
        const auto group = std::ranges::lower_bound(m_overview.groups, rate.group, {}, &GroupOverview::id);
        const bool isKnown = group != m_overview.groups.end() && group->id == rate.group;
        rows.push_back({rate, isKnown ? group->records : rate.commits});
    }
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::resets(const OffsetsSurvey& survey) const {
    TopicAnswer answer = limited(survey.resets());
    answer.left += survey.droppedResets(m_options.groups);
    return answer;
}

// The latest first.
TopicAnswer AnswerWriter::removals() const {
    std::vector<OffsetRemoval> rows;
    for (const GroupOverview& group : m_overview.groups) {
        if (group.lastRemoval) {
            rows.push_back(*group.lastRemoval);
        }
    }
    std::ranges::stable_sort(rows, std::ranges::greater(), &OffsetRemoval::timestampMs);
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::compactions() const {
    std::vector<PartitionCompaction> rows;
    for (const PartitionOverview& partition : m_overview.partitions) {
        if (partition.records > 0) {
            rows.push_back(partition.compaction);
        }
    }
    std::ranges::stable_sort(rows, std::ranges::greater(), &PartitionCompaction::bytes);
    return limited(std::move(rows));
}

HangingTransaction withTransactionalIds(const ProducerTransaction& hanging, const TopicStateFold& fold) {
    HangingTransaction row{hanging};
    for (const auto& [partition, state] : fold.states()) {
        const auto* replay = dynamic_cast<const TransactionStateReplay*>(state.get());
        if (replay != nullptr) {
            for (const auto& [id, fact] : replay->transactionalIds()) {
                if (fact->producerId == hanging.producerId) {
                    row.transactionalIds.push_back(id);
                    row.record = fact->record;
                }
            }
        }
    }
    return row;
}

TopicAnswer AnswerWriter::hangingTransactions() const {
    if (!m_options.hanging) {
        return {.question = TopicQuestion::HangingTransactions, .isKnown = false};
    }
    std::vector<HangingTransaction> rows;
    for (const ProducerTransaction& hanging : *m_options.hanging) {
        rows.push_back(withTransactionalIds(hanging, m_fold));
    }
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::openTransactions() const {
    const std::int64_t now = m_options.nowMs >= 0 ? m_options.nowMs : m_fold.latestMs();
    std::vector<OpenTransaction> rows;
    for (const auto& [partition, state] : m_fold.states()) {
        if (const auto* replay = dynamic_cast<const TransactionStateReplay*>(state.get())) {
            std::ranges::move(brokerscope::openTransactions(*replay, now), std::back_inserter(rows));
        }
    }
    for (OpenTransaction& row : rows) {
        row.isLowerBound = m_options.nowMs < 0;
    }
    std::ranges::stable_sort(rows, std::ranges::greater(), &OpenTransaction::openMs);
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::recordTypes(const TypeAmounts& sums, bool isCompacted) const {
    std::vector<RecordTypeSize> rows;
    rows.reserve(sums.types.size());
    for (const auto& [type, amount] : sums.types) {
        rows.push_back({amount, type, isCompacted});
    }
    return limited(std::move(rows));
}

TopicAnswer AnswerWriter::controlRecords(const RecordAmount& amount) const {
    return limited(std::vector(amount.records > 0 ? 1U : 0U, amount));
}

}  // namespace

AnswerCollector::AnswerCollector(const TopicRecordReader& reader, const InternalTopicFacts& topic, const Limits& limits)
    : m_reader(reader), m_topic(topic), m_limits(limits), m_hasGroups(topic.word == kOffsetsWord) {}

bool AnswerCollector::isOfTransactions() const {
    return m_topic.word == kTransactionsWord;
}

std::unique_ptr<TopicState> AnswerCollector::makeState(std::int32_t partition) {
    if (!m_hasGroups) {
        return makeTopicState(m_reader, m_topic, partition, m_limits);
    }
    const auto takeOperation = [this](const GroupOperation& operation) {
        m_activity.take(operation);
        m_survey.takeOperation(operation);
    };
    return std::make_unique<GroupTopicState>(m_reader, partition, takeOperation, m_limits);
}

void AnswerCollector::beginBatch(const TopicEntry& entry, const TopicStateFold& fold) {
    if (m_hasGroups) {
        m_survey.beginBatch(entry, fold);
    }
}

void AnswerCollector::take(std::int32_t partition, const RecordView& view, const BatchContext& batch) {
    m_sizes.try_emplace(partition, m_reader, m_topic, isCompacted(m_topic)).first->second.add(view, batch);
    if (m_hasGroups) {
        m_activity.takeRecord(partition, view.offset, view.timestamp);
        m_survey.takeRecord(partition, view, batch);
    }
}

OffsetsOverview AnswerCollector::overview(const TopicStateFold& fold, const AnswerOptions& options) const {
    return m_hasGroups ? m_survey.overview(fold, m_activity, options) : OffsetsOverview();
}

TopicAnswers AnswerCollector::answers(const TopicStateFold& fold, const AnswerOptions& options) const {
    TypeAmounts sums;
    for (const auto& [partition, sizes] : m_sizes) {
        sums.add(sizes);
    }
    const OffsetsOverview groups = overview(fold, options);
    const AnswerWriter writer(fold, groups, options);
    TopicAnswers all;
    all.records = sums.control.records;
    for (const auto& [type, amount] : sums.types) {
        all.records += amount.all.records;
    }
    all.unread = fold.faults().count();
    if (isOfTransactions()) {
        all.answers = {writer.hangingTransactions(), writer.openTransactions()};
    } else if (m_hasGroups) {
        all.answers = {writer.pendingOffsets(),
                       writer.largestGroups(),
                       writer.offsetsAlone(),
                       writer.missingTopics(),
                       writer.backwardCommits(m_activity),
                       writer.busiestGroups(m_activity)};
    }
    all.answers.push_back(writer.recordTypes(sums, isCompacted(m_topic)));
    all.answers.push_back(writer.controlRecords(sums.control));
    if (m_hasGroups) {
        all.answers.push_back(writer.resets(m_survey));
        all.answers.push_back(writer.removals());
        all.answers.push_back(writer.compactions());
    }
    return all;
}

std::int64_t AnswerCollector::firstSuperseded(std::int32_t partition) const {
    const auto sizes = m_sizes.find(partition);
    return sizes != m_sizes.end() ? sizes->second.firstSuperseded() : -1;
}

bool AnswerCollector::forget(std::int32_t partition) {
    m_sizes.erase(partition);
    m_survey.forget(partition);
    return m_activity.forget(partition);
}

}  // namespace brokerscope
