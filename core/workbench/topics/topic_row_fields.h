#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/document/nested_opener.h"
#include "core/payloads/record_content.h"
#include "core/storage/history/record_phrase.h"
#include "core/storage/layouts/topic_record_reader.h"
#include "core/value/filter/field_source.h"
#include "core/value/filter/search_tally.h"
#include "core/value/node_ref.h"
#include "core/workbench/topics/topic_record_cursor.h"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

class FlatRecordText;
class PayloadDecoder;
class PendingRow;
struct PayloadSettings;

// Whose rows a filter is asked of.
struct TopicRowContext {
    const SchemaRegistry* registry = nullptr;  // outlives whatever uses it
    std::string topic;
    std::string decodedAs;  // the internal topic whose definitions fit; empty: an ordinary topic
    Limits limits = {};
    ZoneOffset zone = {};                                  // that filters are written in; empty: UTC
    TopicNameOf nameOf = {};                               // any thread
    std::shared_ptr<const PayloadSettings> payloads = {};  // null: no schemas
};

// The columns of a record, as filters call them: partition, offset, time, type, group, topic, member, about, says,
// tombstone, control, transactional, producer, faulty, size, key, value, header, text. Also
// the fields of key and value by their paths: key.topic:orders, value.members[].clientId~app.
FilterVocabulary topicRowVocabulary(const ZoneOffset& zone = {});

// A filter over such columns, with its cheap tests first. Errors: as Filter::parse, and UnknownField for a path that
// no record of an internal topic can have, or that a selected and cached schema lacks.
Result<Filter> parseRowFilter(std::string_view text, const TopicRowContext& context);

// A word that stands alone in the filter and names a column, so that it is not searched for; empty: there is none.
std::string bareColumnOf(const Filter& filter);

// A row as a filter asks it. Columns come from the row but for key, value and text, which open its batch; paths decode
// the record. Rows are best asked in their order. Not thread safe.
class TopicRowFields : public FieldSource {
public:
    explicit TopicRowFields(TopicRowContext context);
    TopicRowFields(const TopicRowFields&) = delete;
    TopicRowFields& operator=(const TopicRowFields&) = delete;
    ~TopicRowFields() override;

    // Pieces outlive what is asked about them.
    void setRow(const TopicPiece& piece, const TopicRow& row);
    // Only the texts that a filter asks for are made.
    void setRow(PendingRow& row);
    void visitColumn(std::size_t column, const FieldVisitor& visit) const override;
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override;
    void visitTexts(std::span<const std::size_t> columns, const FilterLiteral& word,
                    const FieldVisitor& visit) const override;
    bool mayPass(const FilterTest& test) const override;

    const TopicRowContext& context() const { return m_context; }
    const TopicPiece& piece() const { return *m_piece; }
    const TopicBatch& batch() const { return *m_batch; }
    const TopicRow& row() const { return *m_row; }
    RowPosition place() const { return {m_batch->partition, m_row->offset}; }
    // The row, after the given function has completed a part of a pending one.
    const TopicRow& rowAfter(void (PendingRow::*describe)()) const;
    const RecordView* record() const;  // null: not there any more
    bool isFaulty() const;

    // Those that key and value of an internal topic's record name, by name or by a known id.
    void visitTopics(const FieldVisitor& visit) const;
    void visitContent(bool (RecordContent::*visitPart)(const FieldVisitor&) const, const FieldVisitor& visit) const;

private:
    RecordContent content() const;
    PayloadDecoder& payloads() const;
    void notePayloadProblems() const;
    const FlatRecordText* flatRecord() const;  // null: it needs trees
    // Of an internal topic. Invalid: it has none, and `visit` was given the reason if there may be some.
    NodeRef fieldsOf(RecordSide side, const FieldVisitor& visit) const;
    void visitRawBytes(RecordSide side, const FieldVisitor& visit) const;

    TopicRowContext m_context;
    TopicRecordReader m_reader;
    NestedOpener m_opener;
    const InternalTopicFacts* m_topic;
    const TopicPiece* m_piece = nullptr;
    const TopicBatch* m_batch = nullptr;
    const TopicRow* m_row = nullptr;
    PendingRow* m_pending = nullptr;  // null: the row is complete, and the next three read its record
    mutable TopicRecordCursor m_cursor;
    std::unique_ptr<PayloadDecoder> m_payloads;
    std::unique_ptr<FlatRecordText> m_flat;
};

}  // namespace brokerscope
