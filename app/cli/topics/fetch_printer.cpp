#include "app/cli/topics/fetch_printer.h"

#include "app/cli/streams/text_stream.h"
#include "app/cli/support/payload_session.h"
#include "app/cli/support/search_report.h"
#include "app/cli/topics/topic_reading.h"
#include "core/base/strings/counted.h"
#include "core/records/batch_crc.h"
#include "core/records/committed_view.h"
#include "core/records/control_record.h"
#include "core/records/first_batch.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <ostream>

namespace brokerscope {

FetchPrinter::FetchPrinter(const CommandContext& context, FetchPrinterOptions options)
    : m_context(context)
    , m_options(std::move(options))
    , m_reader(context.limits)
    , m_lookahead(context.limits)
    , m_topicRecords(context.registry(), context.choice(), context.limits, context.readable()) {}

FetchPrinter::~FetchPrinter() {
    flush();
}

void FetchPrinter::flush() {
    m_context.streams.out << m_out;
    m_context.streams.out.flush();
    m_out.clear();
    m_context.payloads->reportProblems(m_context);
}

void FetchPrinter::spill() {
    if (m_out.size() >= kSpillBytes) {
        m_context.streams.out << m_out;
        m_out.clear();
    }
}

void FetchPrinter::worsen(int status) {
    m_status = std::max(m_status, status);
}

void FetchPrinter::beginPartition(const FetchPiece& piece) {
    if (piece.topic != m_topic || !m_plain) {
        m_topic = piece.topic;
        m_decodedTopic = decodedTopicNamed(m_topicRecords.reader(), m_options.decode, m_topic);
        m_partition = -1;
        const auto& payloads = m_context.payloads->settings();
        m_plain.emplace(m_context,
                        TopicRowContext{&m_context.registry(),
                                        m_topic,
                                        m_decodedTopic != nullptr ? m_decodedTopic->topic : "",
                                        m_context.limits,
                                        {},
                                        {},
                                        payloads},
                        m_options.filter);
        // What is decoded has to be there as a whole.
        m_reader.handOutLarge(m_decodedTopic == nullptr && !m_options.format && !decodesPayloads(*payloads));
    }
    if (piece.partition == m_partition) {
        return;
    }
    m_partition = piece.partition;
    m_prefix.clear();
    if (m_options.isJson) {
        m_prefix = "{\"topic\":";
        appendJsonString(m_prefix, m_topic);
        m_prefix += fmt::format(",\"partition\":{},", m_partition);
    } else {
        m_prefix = fmt::format("{}:", m_partition);
    }
}

bool FetchPrinter::print(const TopicChunk& chunk) {
    m_selected = chunk.selected;
    if (chunk.reachesEnd) {
        m_ended.insert(chunk.partition);
    }
    // A selection has only committed records.
    if (m_options.isJson && m_options.isolation == IsolationLevel::ReadUncommitted && m_selected == nullptr) {
        return printChunks(m_lookahead.add(chunk));
    }
    return printChunk(chunk, {});
}

bool FetchPrinter::printChunks(const std::vector<TransactionLookahead::Chunk>& chunks) {
    return std::ranges::all_of(chunks, [this](const auto& chunk) { return printChunk(chunk.fetched, chunk.open); });
}

bool FetchPrinter::printChunk(const FetchPiece& piece, const TransactionLookahead::OpenTransactions& open) {
    beginPartition(piece);
    tellLarge(piece);
    noteHeld(piece);
    CommittedView committed(piece.aborted);
    BatchIterator entries(piece.records);
    for (BatchEntry entry; entries.next(entry);) {
        if (beginBatch(piece, entry, committed, open) && !printEntry(piece, entry)) {
            return false;
        }
    }
    if (piece.problem) {
        tellProblem(piece);
    }
    // Whoever read the output may have enough of it.
    return m_context.streams.out.good();
}

// False: its records are not printed.
bool FetchPrinter::beginBatch(const FetchPiece& piece, const BatchEntry& entry, CommittedView& committed,
                              const TransactionLookahead::OpenTransactions& open) {
    m_transaction = {};
    if (entry.kind != EntryKind::Batch) {
        return entry.kind == EntryKind::Message;
    }
    const BatchHeader header = BatchHeader::read(entry.bytes);
    const auto records = wantedRecordCount(wantedOf(piece), header);
    const CommittedState state = committed.visit(header, header.isControl() ? firstControlRecord(m_reader, entry)
                                                                            : std::optional<ControlRecord>());
    if (state == CommittedState::Control) {
        m_controls += records;
        return false;
    }
    if (state == CommittedState::Aborted && m_options.isolation == IsolationLevel::ReadCommitted) {
        m_aborted += records;
        return false;
    }
    const auto pending = header.isTransactional() ? open.find(header.producerId) : open.end();
    if (state == CommittedState::Aborted) {
        m_transaction = "aborted";
    } else if (pending != open.end() && pending->second <= header.baseOffset) {
        m_transaction = "pending";
    }
    return true;
}

bool FetchPrinter::printEntry(const FetchPiece& piece, const BatchEntry& entry) {
    const WantedRows wanted = wantedOf(piece);
    m_plain->beginEntry(piece.partition, entry, wanted);
    if (m_options.warnsOfUnknown && !m_plain->unknownText().empty()) {
        m_options.warnsOfUnknown = false;
        m_context.payloads->addProblem("--filter: so far, " + m_plain->unknownText());
    }
    if (m_plain->canSkipEntry()) {
        return true;
    }
    if (const auto crc = checkCrc(entry)) {
        if (const auto remark = crc->remark(0)) {
            tellRemark(piece, entry, *remark);
        }
    }
    bool goesOn = true;
    std::int64_t number = 0;
    for (m_reader.open(entry); goesOn && m_reader.next();) {
        const RecordView& record = m_reader.record();
        if (!m_plain->admits(number++) || (!wanted.contains(record) && !record.isOffsetMissing)) {
            continue;
        }
        if (m_options.warnsOfTransactions && entry.kind == EntryKind::Batch && m_reader.header().isTransactional()) {
            warnOfTransaction(record);
        }
        printRecord(record);
        goesOn = !m_options.most || ++m_printed < *m_options.most;
    }
    for (const Diagnostic& remark : m_reader.takeRemarks()) {
        tellRemark(piece, entry, remark);
    }
    for (const Diagnostic& remark : std::exchange(m_decodeRemarks, {})) {
        tellRemark(piece, entry, remark);
    }
    return goesOn;
}

void FetchPrinter::printRecord(const RecordView& record) {
    if (m_options.format) {
        appendFormatted(record);
    } else if (m_options.isJson) {
        m_out += m_prefix;
        appendMembers(record);
        if (!m_transaction.empty()) {
            m_out.pop_back();
            m_out += fmt::format(R"(,"transaction":"{}"}})", m_transaction);
        }
        m_out += '\n';
    } else {
        appendText(record);
    }
    spill();
}

void FetchPrinter::appendFormatted(const RecordView& record) {
    const auto masked =
        isDecoded(record)
            ? m_topicRecords.masked(m_topicRecords.reader().read(*m_decodedTopic, record.key, record.value), record)
            : std::nullopt;
    worsen(m_plain->appendFormatted(m_out, *m_options.format, m_partition, masked ? masked->view : record)
               ? kDone
               : kDataError);
}

// Of its object, behind where it is.
void FetchPrinter::appendMembers(const RecordView& record) {
    if (!isDecoded(record)) {
        worsen(m_plain->appendMembers(m_out, record, m_spill) ? kDone : kDataError);
        return;
    }
    const std::size_t first = m_decodeRemarks.size();
    const TopicRecord read = m_topicRecords.reader().read(*m_decodedTopic, record.key, record.value);
    const auto masked = m_topicRecords.masked(read, record);
    appendRecordMembers(m_out, masked ? masked->view : record,
                        m_topicRecords.json(read, record, m_reader.bytes(), m_decodeRemarks), masked.has_value(),
                        m_spill);
    for (std::size_t i = first; i < m_decodeRemarks.size(); ++i) {
        m_decodeRemarks[i].span.offset += m_reader.bytesAt();
    }
}

void FetchPrinter::appendText(const RecordView& record) {
    m_out += m_prefix;
    if (!isDecoded(record)) {
        worsen(m_plain->appendLines(m_out, record, 2, m_spill) ? kDone : kDataError);
        return;
    }
    if (!m_topicRecords.appendRecord(m_out, *m_decodedTopic, record, 1)) {
        worsen(kDataError);
    }
}

// Of a record that was not read whole nobody knows what it says.
bool FetchPrinter::isDecoded(const RecordView& record) const {
    return m_decodedTopic != nullptr && !record.key.isMissing && !record.value.isMissing;
}

void FetchPrinter::warnOfTransaction(const RecordView& record) {
    m_options.warnsOfTransactions = false;
    flush();
    m_context.remark(fmt::format(
        "bscope: warning: {}-{} has transactional records (offset {}), and read_uncommitted includes those of "
        "aborted and open transactions. Pass --isolation read_committed to omit them",
        m_topic, m_partition, record.offset));
}

void FetchPrinter::noteHeld(const FetchPiece& piece) {
    if (m_options.isolation != IsolationLevel::ReadCommitted || piece.lastStableOffset < 0) {
        return;
    }
    // Without --follow, the end stays where it was at the start, even if that transaction ends meanwhile.
    if (piece.lastStableOffset < piece.highWatermark && piece.lastStableOffset <= piece.endOffset) {
        m_held[{piece.topic, piece.partition}] = {piece.lastStableOffset, piece.highWatermark};
    } else if (piece.endOffset == FetchPiece::kNoEnd) {
        m_held.erase({piece.topic, piece.partition});
    }
}

void FetchPrinter::tellProblem(const FetchPiece& piece) {
    flush();
    worsen(tellFetchProblem(m_context, piece));
}

// What is no fault, but would surprise whoever counts bytes.
void FetchPrinter::tellLarge(const FetchPiece& piece) {
    const auto remark = firstBatchRemark(piece.records, piece.maxBytes);
    if (remark) {
        flush();
        m_context.fail(kDone, fmt::format("{}-{}, from offset {}: {}", piece.topic, piece.partition, piece.firstOffset,
                                          diagnosticLine(*remark)));
    }
}

void FetchPrinter::tellRemark(const FetchPiece& piece, const BatchEntry& entry, const Diagnostic& remark) {
    if (remark.severity == Severity::Note) {
        return;
    }
    flush();
    m_context.fail(kDone,
                   fmt::format("{}-{}, batch at offset {}: {}{}", piece.topic, piece.partition, entry.offset,
                               remark.span.buffer == BufferId::Main ? "" : "decompressed, ", diagnosticLine(remark)));
    if (remark.severity == Severity::Error) {
        worsen(kDataError);
    }
}

void FetchPrinter::finish() {
    if (!hasEnough()) {
        printChunks(m_lookahead.takeAll());
    }
    flush();
    tellCounts();
    tellHeld();
}

void FetchPrinter::reportFilter() {
    m_plain.reset();
    if (!m_options.filter.isEmpty()) {
        worsen(reportSearch(m_context, m_options.filter, m_context.payloads->search(), "record"));
    }
}

void FetchPrinter::tellCounts() const {
    std::string omitted = m_controls == 0 ? "" : counted(m_controls, "control record");
    if (m_aborted > 0) {
        omitted += omitted.empty() ? "" : " and ";
        omitted += counted(m_aborted, "aborted record");
    }
    if (!omitted.empty()) {
        m_context.remark("not shown: " + omitted);
    }
}

void FetchPrinter::tellHeld() const {
    // Whoever asked for so many did not come to the end.
    if (hasEnough()) {
        return;
    }
    for (const auto& [place, offsets] : m_held) {
        if (m_ended.contains(place.second)) {
            continue;
        }
        // Also with --quiet, because committed records may follow.
        m_context.fail(kDone, fmt::format("{}-{}: stopped at the last stable offset {}, before the high watermark {}: "
                                          "a transaction is still open",
                                          place.first, place.second, offsets.first, offsets.second));
    }
}

}  // namespace brokerscope
