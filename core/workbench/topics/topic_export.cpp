#include "core/workbench/topics/topic_export.h"

#include "core/base/files/output_file.h"
#include "core/base/hex.h"
#include "core/base/strings/control_characters.h"
#include "core/base/strings/text_scan.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/csv_text.h"
#include "core/text/payload_text.h"
#include "core/text/record_texts.h"
#include "core/text/topic_record_text.h"
#include "core/value/json_object.h"
#include "core/value/json_text.h"
#include "core/workbench/topics/record_preview.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <fmt/format.h>
#include <fstream>
#include <string_view>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kSpillAt = 262'144;
constexpr std::array<const char*, 4> kStateWords{"", "pending", "committed", "aborted"};

const char* stateWord(TransactionState state) {
    return kStateWords[static_cast<std::size_t>(state)];
}

std::string plainText(const NullableBytes& content) {
    if (content.isNull) {
        return {};
    }
    return isPlainText(content.bytes) ? std::string(asText(content.bytes)) : "0x" + toHex(content.bytes);
}

// As in JSON lines, but with values as plainText(). Empty: it has none.
std::string headersCell(const RecordView& record) {
    std::string out;
    RecordHeaders headers(record);
    for (RecordHeaderView header; headers.next(header);) {
        out += out.empty() ? '[' : ',';
        JsonObject object(out);
        object.add("key", header.key);
        if (header.value.isNull) {
            object.addNull("value");
        } else {
            object.add("value", plainText(header.value));
        }
    }
    return out.empty() ? out : out + ']';
}

class RowWriter {
public:
    RowWriter(const TopicExport& what, std::string& out)
        : m_what(what)
        , m_out(out)
        , m_texts(*what.context.registry, {}, what.context.limits, readable(what))
        , m_topic(m_texts.reader().topic(what.context.decodedAs))
        , m_cursor(what.context.limits)
        , m_payloads({what.context.payloads, what.context.topic, what.context.limits}) {}

    void writeHead() {
        if (m_what.form == TopicExportForm::Csv) {
            m_out += "partition,offset,timestamp,type,typeId,group,about,tombstone,transaction,producerId,key,value,"
                     "record,checkpoint,headers\r\n";
        }
    }
    // False: its bytes are gone.
    bool write(const TopicPiece& piece, const TopicRow& row) {
        const RecordView* view = m_cursor.record(piece, row);
        if (view == nullptr) {
            return false;
        }
        const bool isCsv = m_what.form == TopicExportForm::Csv;
        isCsv ? writeCsv(piece, row, isConnectSecret(*view) ? withMaskedValue(*view) : *view)
              : writeJson(piece, row, *view);
        return true;
    }

private:
    static ReadableOptions readable(const TopicExport& what) {
        ReadableOptions options;
        options.registry = what.context.registry;
        options.mask = true;
        return options;
    }
    bool isDecoded(const TopicBatch& batch) const { return m_topic != nullptr && !batch.isControl; }

    void writeJson(const TopicPiece& piece, const TopicRow& row, const RecordView& view) {
        const TopicBatch& batch = piece.batchOf(row);
        if (!isDecoded(batch) && !batch.isControl) {
            m_out += "{\"topic\":";
            appendJsonString(m_out, m_what.context.topic);
            m_out += fmt::format(",\"partition\":{}", batch.partition);
            const std::size_t brace = m_out.size();
            const bool isMasked = isConnectSecret(view);
            appendRecordJson(m_out, isMasked ? withMaskedValue(view) : view, {}, isMasked);
            if (!isMasked && m_payloads.decode(view)) {
                m_payloads.extendObject(m_out);
            }
            m_out[brace] = ',';
            const TransactionState state = m_what.transactions.of(batch.transaction);
            if (state == TransactionState::Aborted || state == TransactionState::Pending) {
                m_out.pop_back();
                m_out += fmt::format(R"(,"transaction":"{}"}})", stateWord(state));
            }
        } else {
            writeObject(piece, row, view);
        }
        m_out += '\n';
    }
    void writeObject(const TopicPiece& piece, const TopicRow& row, const RecordView& view) {
        const TopicBatch& batch = piece.batchOf(row);
        JsonObject object(m_out);
        object.add("topic", m_what.context.topic);
        object.add("partition", batch.partition);
        object.add("offset", row.offset);
        if (batch.place.checkpoint >= 0) {
            object.add("checkpoint", batch.place.checkpoint);
        }
        object.add("timestamp", row.timestamp);
        if (batch.isControl) {
            object.addJson("control", controlText(*m_what.context.registry, view, m_what.context.limits).json);
        } else {
            addDecoded(object, piece, row, view);
        }
        if (row.info.size > 0) {
            object.add("info", piece.text(row.info));
        }
        object.add("transactional", batch.isTransactional);
        if (batch.isTransactional) {
            object.add("producerId", batch.producerId);
            object.add("transaction", stateWord(m_what.transactions.of(batch.transaction)));
        }
    }
    void addDecoded(JsonObject& object, const TopicPiece& piece, const TopicRow& row, const RecordView& view) {
        const TopicRecord read = m_texts.reader().read(*m_topic, view.key, view.value);
        std::vector<Diagnostic> remarks;
        m_texts.addTo(object, read, view, m_cursor.bytes(), remarks);
        const auto add = [&](std::string_view key, PieceText text, bool isSaid) {
            if (isSaid && text.size > 0) {
                object.add(key, piece.text(text));
            } else {
                object.addNull(key);
            }
        };
        add("group", row.group, true);
        add("about", row.about, true);
        add("deletes", row.about, row.isTombstone);
        object.addKey("diagnostics");
        appendDiagnosticsJson(m_out, remarks);
    }
    void writeCsv(const TopicPiece& piece, const TopicRow& row, const RecordView& view) {
        const TopicBatch& batch = piece.batchOf(row);
        m_out += fmt::format("{},{},{},", batch.partition, row.offset, row.timestamp);
        appendCsv(m_out, piece.typeOf(row));
        m_out += row.typeId >= 0 ? fmt::format(",{},", row.typeId) : std::string(",,");
        appendCsv(m_out, piece.text(row.group));
        m_out += ',';
        appendCsv(m_out, isDecoded(batch) || batch.isControl ? piece.text(row.about) : std::string_view());
        m_out += fmt::format(",{},{},", row.isTombstone, stateWord(m_what.transactions.of(batch.transaction)));
        m_out += batch.producerId >= 0 ? std::to_string(batch.producerId) : std::string();
        const bool isPlain = !isDecoded(batch);
        for (const std::string& text :
             {isPlain ? plainText(view.key) : std::string(), isPlain ? plainText(view.value) : std::string(),
              batch.isControl ? std::string()
              : isPlain       ? payloadsText(view)
                              : decodedText(view)}) {
            m_out += ',';
            appendCsv(m_out, text);
        }
        m_out += batch.place.checkpoint >= 0 ? fmt::format(",{},", batch.place.checkpoint) : ",,";
        appendCsv(m_out, headersCell(view));
        m_out += "\r\n";
    }
    std::string payloadsText(const RecordView& view) {
        if (!m_payloads.decode(view)) {
            return {};
        }
        std::string object = "{}";
        m_payloads.extendObject(object);
        return object.erase(1, 1);  // the first comma
    }

    std::string decodedText(const RecordView& view) const {
        std::vector<Diagnostic> remarks;
        return m_texts.json(m_texts.reader().read(*m_topic, view.key, view.value), view, m_cursor.bytes(), remarks);
    }

    const TopicExport& m_what;
    std::string& m_out;
    TopicRecordText m_texts;
    const InternalTopicFacts* m_topic;
    TopicRecordCursor m_cursor;
    RecordPayloads m_payloads;
};

}  // namespace

Result<ExportedRows> exportRows(const TopicExport& what, const std::string& path, const CancelToken& cancel) {
    auto file = OutputFile::toFile(path);
    if (!file) {
        return std::unexpected(file.error());
    }
    file->makePrivate();
    Result<void> written;
    std::string out;
    ExportedRows done;
    RowWriter writer(what, out);
    writer.writeHead();
    for (const ChosenRows& chosen : what.chosen) {
        for (const std::uint32_t row : chosen.rows) {
            if (cancel.isCancelled() || !written) {
                break;
            }
            ++(writer.write(*chosen.piece, chosen.piece->rows[row]) ? done.written : done.missing);
            if (out.size() >= kSpillAt) {
                written = file->write(out);
                out.clear();
            }
        }
    }
    return written.and_then([&] { return file->write(out); }).and_then([&] { return file->finish(); }).transform([&] {
        return done;
    });
}

}  // namespace brokerscope
