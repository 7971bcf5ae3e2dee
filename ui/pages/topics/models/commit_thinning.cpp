#include "ui/pages/topics/models/commit_thinning.h"

#include "core/storage/consumer_offsets/fact_slot.h"

#include <algorithm>
#include <set>
#include <span>
#include <unordered_set>

namespace brokerscope {
namespace {

std::span<const TopicRow> rowsOfBatch(const TopicPiece& chunk, const TopicBatch& batch) {
    return std::span(chunk.rows).subspan(batch.firstRow, batch.rows);
}

// Whether each batch has only rows that RecordLines folds into a run of commits.
std::vector<bool> foldingBatches(const TopicPiece& chunk) {
    std::set<TransactionNumber> committed{0};
    for (const DecidedTransaction& transaction : chunk.decided) {
        if (transaction.isCommitted) {
            committed.insert(transaction.number);
        }
    }
    std::set<std::int64_t> resets;
    for (const RecordedReset& reset : chunk.resets) {
        if (reset.isWithdrawn) {
            resets.erase(reset.first.offset);
        } else {
            resets.insert(reset.first.offset);
        }
    }
    std::vector<bool> folds;
    for (const TopicBatch& batch : chunk.batches) {
        const auto isFolded = [&](const TopicRow& row) {
            const bool isCommit = isOffsetCommit(row.typeId) && !row.isTombstone && !row.isBackwardCommit;
            const bool isOrdinary = batch.transaction != 0 ? batch.isControl || isCommit : row.isOrdinaryCommit;
            return isOrdinary && !row.isFaulty && !resets.contains(row.roundOffset);
        };
        folds.push_back(batch.rows > 0 && !batch.isFaulty && committed.contains(batch.transaction) &&
                        std::ranges::all_of(rowsOfBatch(chunk, batch), isFolded));
    }
    return folds;
}

void appendBatch(TopicPiece& thinned, const TopicPiece& chunk, TopicBatch batch) {
    const std::span<const TopicRow> rows = rowsOfBatch(chunk, batch);
    batch.firstRow = static_cast<std::uint32_t>(thinned.rows.size());
    for (TopicRow row : rows) {
        row.batch = static_cast<std::uint32_t>(thinned.batches.size());
        for (PieceText* text : {&row.about, &row.says, &row.group, &row.member, &row.info}) {
            const auto start = static_cast<std::uint32_t>(thinned.texts.size());
            thinned.texts += chunk.text(*text);
            text->at = start;
        }
        thinned.rows.push_back(row);
    }
    thinned.bytes += batch.size;
    thinned.batches.push_back(std::move(batch));
}

}  // namespace

SharedTopicPiece withoutInnerCommits(const TopicPiece& chunk) {
    auto thinned = std::make_shared<TopicPiece>();
    thinned->typeNames = chunk.typeNames;
    thinned->decided = chunk.decided;
    thinned->resets = chunk.resets;
    const std::vector<bool> folds = foldingBatches(chunk);
    const auto continuesRun = [&](std::size_t at) {
        return at > 0 && at < folds.size() && folds[at - 1] && folds[at] &&
               chunk.batches[at - 1].partition == chunk.batches[at].partition;
    };
    std::unordered_set<std::string_view> keysOfRun;
    OmittedRecords omitted;
    for (std::size_t at = 0; at < chunk.batches.size(); ++at) {
        TopicBatch batch = chunk.batches[at];
        if (!continuesRun(at)) {
            keysOfRun = {};
        }
        bool hasNewKey = false;
        for (const TopicRow& row : rowsOfBatch(chunk, batch)) {
            hasNewKey = (folds[at] && !batch.isControl && keysOfRun.insert(chunk.text(row.about)).second) || hasNewKey;
        }
        if (continuesRun(at) && continuesRun(at + 1) && !hasNewKey) {
            (batch.isControl ? omitted.markers : omitted.commits) += static_cast<int>(batch.rows);
        } else {
            batch.omittedBefore = std::exchange(omitted, {});
            appendBatch(*thinned, chunk, std::move(batch));
        }
    }
    return thinned;
}

}  // namespace brokerscope
