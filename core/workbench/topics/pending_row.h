#pragma once

#include "core/payloads/payload_decoder.h"
#include "core/records/record_reader.h"
#include "core/text/records/flat_record_text.h"
#include "core/workbench/topics/topic_piece.h"

#include <map>
#include <optional>
#include <string>

namespace brokerscope {

struct TopicRowOptions;

// The row that a TopicRowBuilder is about to add. It starts with the record's position and sizes. Each text is made
// when it is first needed, so a filter that rejects the record pays only for what it names. Borrows its arguments. Not
// thread safe.
class PendingRow {
public:
    PendingRow(const TopicRecordReader& reader, const TopicRowOptions& options, const CancelToken& lookups);

    // Texts go to this chunk from now on.
    void setChunk(TopicPiece& chunk);
    void beginBatch(const TopicBatch& batch, const BatchEntry& entry);
    // The texts of a control record are left to the caller.
    void begin(const RecordView& record, std::uint32_t number);
    // Removes the texts that were made since begin().
    void discard();

    // Each fills in its part of the row, unless it has done so.
    void describeSubject();  // of internal topics: type, group, member, about and isTombstone
    void describeKey();      // also `about` of other topics
    void describeValue();
    void describeAll();

    const TopicPiece& chunk() const { return *m_chunk; }
    const TopicBatch& batch() const { return *m_batch; }
    TopicRow& row() { return m_row; }
    const RecordView& record() const { return *m_record; }
    // Null: it is no flat record of an internal topic.
    const FlatRecordText* flat();
    PayloadDecoder& payloads() { return m_decoder; }
    // Reads the whole batch, once.
    bool isBatchFaulty();
    // Of an ordinary record: neither its key nor its value is decoded or masked.
    bool isPlain() const;
    // False: the preview of this side of a plain record has the word only if its bytes have it.
    bool mayAddWord(RecordSide side, std::string_view word) const;

    PieceText store(std::string_view text);
    std::uint32_t storeType(std::string_view name);
    // The first reason why a schema is missing; a note if there is no source of schemas.
    const std::optional<Diagnostic>& schemaProblem() const { return m_schemaProblem; }

private:
    void setSubject(const TopicRecord& read, const RecordPhrase& phrase);
    PieceText internalValueText();
    PieceText previewText(const RecordView& record, RecordSide side);

    const TopicRecordReader& m_reader;
    const TopicRowOptions& m_options;
    const InternalTopicFacts* m_topic;  // null: an ordinary topic
    CancelToken m_lookups;
    ReadableOptions m_readable;
    PayloadDecoder m_decoder;
    Payload m_payload;
    std::optional<FlatRecordText> m_flat;
    std::optional<Diagnostic> m_schemaProblem;

    TopicPiece* m_chunk = nullptr;
    std::map<std::string, std::uint32_t, std::less<>> m_types;  // of the chunk

    const TopicBatch* m_batch = nullptr;
    const BatchEntry* m_entry = nullptr;
    RecordReader m_batchReader;
    std::optional<bool> m_isBatchFaulty;

    const RecordView* m_record = nullptr;
    TopicRow m_row;
    std::size_t m_firstText = 0;
    std::optional<bool> m_isFlat;
    TopicRecord m_read;  // these two are set with the subject of a record that is not flat
    RecordPhrase m_phrase;
    bool m_hasKey = false;
    bool m_hasValue = false;
};

// Whether a batch counts as faulty. `isOpen` and `diagnostics` are those of a RecordReader that has read it.
bool isFaultyEntry(const BatchEntry& entry, bool isOpen, const std::vector<Diagnostic>& diagnostics);

}  // namespace brokerscope
