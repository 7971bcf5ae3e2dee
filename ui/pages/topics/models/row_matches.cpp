#include "ui/pages/topics/models/row_matches.h"

#include "ui/pages/topics/models/topic_words.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr std::array kOutcomeStates{TransactionState::Pending, TransactionState::Committed, TransactionState::Aborted};

class FieldsWithOutcomes : public FieldSource {
public:
    FieldsWithOutcomes(const TopicRowFields& fields, std::span<const std::string> words)
        : m_fields(fields), m_words(words) {}

    void visitColumn(std::size_t column, const FieldVisitor& visit) const override {
        static const auto kSays = topicRowVocabulary().columnIndex("says");
        if (column != kSays || !visitWords(visit)) {
            m_fields.visitColumn(column, visit);
        }
    }
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override {
        m_fields.visitPath(path, visit);
    }
    void visitTexts(std::span<const std::size_t> columns, const FilterLiteral& word,
                    const FieldVisitor& visit) const override {
        if (!visitWords(visit)) {
            m_fields.visitTexts(columns, word, visit);
        }
    }
    // Whether a test held because of an outcome.
    bool wereWordsUsed() const { return m_wereWordsUsed; }

private:
    bool visitWords(const FieldVisitor& visit) const {
        const bool hasEnough = std::ranges::any_of(m_words, [&](std::string_view word) { return visit({word, {}}); });
        m_wereWordsUsed = m_wereWordsUsed || hasEnough;
        return hasEnough;
    }

    const TopicRowFields& m_fields;
    std::span<const std::string> m_words;
    mutable bool m_wereWordsUsed = false;
};

std::array<std::string, kOutcomeStates.size()> outcomeWords() {
    std::array<std::string, kOutcomeStates.size()> words;
    std::ranges::transform(kOutcomeStates, words.begin(),
                           [](TransactionState state) { return transactionWord(state).toStdString(); });
    return words;
}

}  // namespace

RecordLines::Outcomes matchingOutcomes(const Filter& filter, const TopicRowFields& fields, SearchTally& tally) {
    static const auto kWords = outcomeWords();
    const TopicBatch& batch = fields.batch();
    // The batch of a pending row has no transaction number yet.
    const bool isInTransaction = batch.transaction != 0 || (batch.isTransactional && !batch.isControl);
    if (!isInTransaction || fields.context().decodedAs.empty()) {
        return tally.test(filter, fields, fields.place()) ? RecordLines::kAnyOutcome : 0;
    }
    const FieldsWithOutcomes withAll(fields, kWords);
    const bool matchesWithAll = tally.test(filter, withAll, fields.place());
    RecordLines::Outcomes outcomes = 0;
    for (std::size_t i = 0; i < kWords.size(); ++i) {
        const FieldsWithOutcomes withOne(fields, std::span(kWords).subspan(i, 1));
        if (withAll.wereWordsUsed() ? filter.matches(withOne) : matchesWithAll) {
            outcomes |= RecordLines::bitOf(kOutcomeStates.at(i));
        }
    }
    return outcomes;
}

std::vector<RecordLines::Match> rowsOfGroup(const std::optional<std::string>& group, const TopicPiece& piece) {
    std::vector<RecordLines::Match> rows;
    for (std::uint32_t row = 0; row < piece.rows.size(); ++row) {
        if (!group || piece.text(piece.rows[row].group) == *group) {
            rows.push_back({row});
        }
    }
    return rows;
}

std::vector<RecordLines::Match> rowMatches(const Filter& filter, const std::optional<std::string>& group,
                                           const TopicPiece& piece, TopicRowFields& fields, SearchTally& tally,
                                           const CancelToken& cancel) {
    std::vector<RecordLines::Match> found;
    for (const RecordLines::Match& candidate : rowsOfGroup(group, piece)) {
        if (cancel.isCancelled()) {
            break;
        }
        fields.setRow(piece, piece.rows[candidate.row]);
        if (const RecordLines::Outcomes outcomes = matchingOutcomes(filter, fields, tally); outcomes != 0) {
            found.push_back({candidate.row, outcomes});
        }
    }
    return found;
}

}  // namespace brokerscope
