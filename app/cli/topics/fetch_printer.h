#pragma once

#include "app/cli/output/plain_record_output.h"
#include "app/cli/support/command_context.h"
#include "app/cli/support/decode_option.h"
#include "app/cli/topics/transaction_lookahead.h"
#include "core/records/record_reader.h"
#include "core/text/record_texts.h"
#include "core/text/records/record_format.h"
#include "core/text/topic_record_text.h"
#include "core/workbench/topics/topic_chunk.h"
#include "core/workbench/workbench.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace brokerscope {

struct FetchPrinterOptions {
    bool isJson = false;
    IsolationLevel isolation = IsolationLevel::ReadUncommitted;
    std::optional<std::uint64_t> most;  // records
    DecodeOption decode;
    std::optional<RecordFormat> format = {};
    bool warnsOfTransactions = false;  // once, at the first transactional record
    Filter filter = {};
    bool warnsOfUnknown = false;  // once, at the first record that the filter cannot evaluate
};

// Prints the records of fetched pieces, one a line, and says on stderr what is wrong with them. Control records are no
// data and are counted alone; with ReadCommitted so are the records of aborted transactions. With ReadUncommitted, JSON
// marks aborted and pending records. Builds no trees but for records of internal topics. Not thread safe.
class FetchPrinter {
public:
    FetchPrinter(const CommandContext& context, FetchPrinterOptions options);
    ~FetchPrinter();

    // False once as many as asked for are printed, or the output takes no more.
    bool print(const TopicChunk& chunk);
    void flush();
    // Prints the records that still wait for a transaction marker. Then, on stderr: what was left out, and where a
    // transaction holds a committed reader back.
    void finish();
    bool hasRead() const { return m_partition >= 0; }
    // After finish(): see reportSearch().
    void reportFilter();

    // 1 where an answer held an error or bytes were malformed, 3 where a partition could not be read to its end for
    // want of answers.
    int status() const { return m_status; }

private:
    void beginPartition(const FetchPiece& piece);
    bool printChunks(const std::vector<TransactionLookahead::Chunk>& chunks);
    bool printChunk(const FetchPiece& piece, const TransactionLookahead::OpenTransactions& open);
    bool beginBatch(const FetchPiece& piece, const BatchEntry& entry, CommittedView& committed,
                    const TransactionLookahead::OpenTransactions& open);
    bool hasEnough() const { return m_options.most && m_printed >= *m_options.most; }
    WantedRows wantedOf(const FetchPiece& piece) const {
        return {.first = piece.firstOffset, .end = piece.endOffset, .selected = m_selected};
    }
    bool printEntry(const FetchPiece& piece, const BatchEntry& entry);
    void printRecord(const RecordView& record);
    void appendText(const RecordView& record);
    void appendFormatted(const RecordView& record);
    void appendMembers(const RecordView& record);
    void tellProblem(const FetchPiece& piece);
    void tellRemark(const FetchPiece& piece, const BatchEntry& entry, const Diagnostic& remark);
    void tellLarge(const FetchPiece& piece);
    bool isDecoded(const RecordView& record) const;
    void warnOfTransaction(const RecordView& record);
    void noteHeld(const FetchPiece& piece);
    void tellCounts() const;
    void tellHeld() const;
    void worsen(int status);
    void spill();

    const CommandContext& m_context;
    FetchPrinterOptions m_options;
    RecordReader m_reader;
    TransactionLookahead m_lookahead;
    SelectedOffsets m_selected;      // of the current chunk
    std::set<std::int32_t> m_ended;  // the partitions that have reached --until
    std::string_view m_transaction;  // "aborted" or "pending", of the current batch; else empty
    TopicRecordText m_topicRecords;
    const InternalTopicFacts* m_decodedTopic = nullptr;  // null: keys and values stay bytes
    std::optional<PlainRecordOutput> m_plain;            // of m_topic
    std::string m_topic;
    std::int32_t m_partition = -1;
    std::string m_prefix;  // of each record of the partition
    std::vector<Diagnostic> m_decodeRemarks;
    std::string m_out;
    const TakeText m_spill = [this](std::string&) { spill(); };
    std::uint64_t m_printed = 0;
    std::uint64_t m_controls = 0;
    std::uint64_t m_aborted = 0;
    // (topic, partition) -> last stable offset and high watermark, where committed readers stop before the latter.
    std::map<std::pair<std::string, std::int32_t>, std::pair<std::int64_t, std::int64_t>> m_held;
    int m_status = kDone;
};

}  // namespace brokerscope
