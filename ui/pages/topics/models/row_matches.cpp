#include "ui/pages/topics/models/row_matches.h"

#include "ui/pages/topics/models/topic_words.h"

namespace brokerscope {
namespace {

class FieldsWithOutcome : public FieldSource {
public:
    FieldsWithOutcome(const TopicRowFields& fields, TransactionState state)
        : m_fields(fields), m_outcome(transactionWord(state).toStdString()) {}

    void visitColumn(std::size_t column, const FieldVisitor& visit) const override {
        static const FilterVocabulary kVocabulary = topicRowVocabulary();
        if (kVocabulary.columns.at(column).name != "says" || !visit({std::string_view(m_outcome), {}})) {
            m_fields.visitColumn(column, visit);
        }
    }
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override {
        m_fields.visitPath(path, visit);
    }

private:
    const TopicRowFields& m_fields;
    std::string m_outcome;
};

RecordLines::Outcomes matchingOutcomes(const Filter& filter, const TopicRowFields& fields) {
    const TopicBatch& batch = fields.piece().batchOf(fields.row());
    if (batch.transaction == 0 || fields.context().decodedAs.empty()) {
        return filter.matches(fields) ? RecordLines::kAnyOutcome : 0;
    }
    RecordLines::Outcomes outcomes = 0;
    for (const auto state : {TransactionState::Pending, TransactionState::Committed, TransactionState::Aborted}) {
        if (filter.matches(FieldsWithOutcome(fields, state))) {
            outcomes |= RecordLines::bitOf(state);
        }
    }
    return outcomes;
}

}  // namespace

std::vector<RecordLines::Match> rowMatches(const Filter& filter, const TopicPiece& piece, TopicRowFields& fields,
                                           const CancelToken& cancel, std::uint32_t firstRow) {
    std::vector<RecordLines::Match> found;
    for (std::uint32_t row = firstRow; row < piece.rows.size() && !cancel.isCancelled(); ++row) {
        fields.setRow(piece, piece.rows[row]);
        if (const RecordLines::Outcomes outcomes = matchingOutcomes(filter, fields); outcomes != 0) {
            found.push_back({row, outcomes});
        }
    }
    return found;
}

}  // namespace brokerscope
