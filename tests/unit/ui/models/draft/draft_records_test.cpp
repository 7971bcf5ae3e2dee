#include "core/base/hex.h"
#include "core/records/batch_header.h"
#include "core/records/record_reader.h"
#include "core/records/writing/record_json.h"
#include "core/value/node_lookup.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/embedded_values.h"
#include "ui/models/message/open_document.h"

#include <QAbstractItemModelTester>
#include <algorithm>
#include <array>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;

constexpr const char* kRecordsOfDraft = "topicData[0].partitionData[0].records";
constexpr const char* kTwoRecords =
    R"([{"key":"k0","value":"v0","timestamp":1700000000000},{"key":"","timestamp":1700000000007}])";

class DraftRecords : public ::testing::Test {
protected:
    DraftRecords() {
        model.setCompact(true);
        open(kTwoRecords);
    }
    void open(const std::string& records) {
        auto body = bodyFromJson(SchemaRegistry::embedded().spec("ProduceRequest").value(),
                                 R"({"topicData":[{"name":"t","partitionData":[{"records":)" + records + "}]}]}");
        model.setDraft(std::move(body.value().draft), 9);
    }
    QModelIndex at(const std::string& path) const {
        return model.indexOfPath(QString::fromStdString(kRecordsOfDraft + path)).siblingAtColumn(TreeColumn::Value);
    }
    std::string text(const std::string& path) const { return at(path).data().toString().toStdString(); }
    void set(const std::string& path, const QVariant& value) {
        model.endTyping();
        ASSERT_TRUE(model.setData(at(path), value)) << path;
    }
    ByteBuffer bytes() const {
        const ByteView content = model.node(at("")).content();
        return {content.begin(), content.end()};
    }
    std::string bytesOfRow(const std::string& path) const {
        const NodeRef node = model.node(at(path));
        return node.isValid() ? toHex(node.tree().view(node.node())) : "none";
    }
    // "key=value@timestamp", as the bulk reader sees them.
    std::vector<std::string> read() const {
        std::vector<std::string> records;
        const ByteBuffer set = bytes();
        RecordReader reader;
        BatchIterator iterator(set);
        for (BatchEntry entry; iterator.next(entry);) {
            for (reader.open(entry); reader.next();) {
                const auto shown = [](const NullableBytes& one) {
                    return std::string(one.isNull ? "null" : asText(one.bytes));
                };
                const RecordView& record = reader.record();
                records.push_back(shown(record.key) + '=' + shown(record.value) + '@' +
                                  std::to_string(record.timestamp));
            }
        }
        return records;
    }

    DraftModel model{FieldTexts(SchemaRegistry::embedded())};
};

TEST_F(DraftRecords, RowsHaveTheirOwnBytesAndSayWhatIsComputed) {
    EXPECT_EQ(at("").siblingAtColumn(0).data().toString(), QStringLiteral("Batch"));
    EXPECT_THAT(text("[0].crc"), StartsWith("computed"));
    EXPECT_EQ(bytesOfRow("[0].records"), "00000002");
    EXPECT_EQ(bytesOfRow("[0].records[0].key"), "046b30");
    EXPECT_EQ(bytesOfRow("[0].records[1].timestamp"), "0e");
    EXPECT_EQ(text("[0].records[1].key"), "empty");
    EXPECT_EQ(text("[0].records[1].value"), "null");
    EXPECT_THAT(model.problems(), IsEmpty());
}

TEST_F(DraftRecords, EveryFormatAndCodecIsWrittenAndReadAgain) {
    for (int magic = 0; magic < 3; ++magic) {
        for (int codec = 0; codec < (magic == 2 ? 5 : 4); ++codec) {
            SCOPED_TRACE(std::to_string(magic) + ' ' + std::to_string(codec));
            open(kTwoRecords);
            set("[0].more.format", magic);
            set("[0].compression", codec);
            const ByteBuffer written = bytes();
            EXPECT_EQ(written[BatchHeader::kMagicAt], magic);
            EXPECT_THAT(read(), ElementsAre(magic == 0 ? "k0=v0@-1" : "k0=v0@1700000000000", StartsWith("=null@")));
            set("", arrayOf(written));
            EXPECT_THAT(model.overrides(), IsEmpty());
            EXPECT_EQ(bytesOfRow("[0].records[0].value"), magic == 2 ? "047630" : "000000027630");
            set("[0].records[0].key", QByteArray("k0"));
            EXPECT_EQ(bytes(), written);
        }
    }
}

TEST_F(DraftRecords, EveryByteLeadsToARowThatHasIt) {
    for (const auto& [magic, codec] : {std::pair{2, 0}, {2, 4}, {1, 0}, {1, 1}, {0, 0}}) {
        open(kTwoRecords);
        set("[0].more.format", magic);
        set("[0].compression", codec);
        ASSERT_TRUE(model.node(at("[0].records[0].key")).isValid());
        const auto document = model.document();
        const BufferId buffer = document->buffers().back();
        const ByteSpan span = codec == 0 ? contentSpan(model.node(at("")))
                                         : ByteSpan{buffer, 0, document->wholeOf(buffer)->tree->bytes->size()};
        for (std::uint64_t offset = span.offset; offset < span.end(); ++offset) {
            const ByteSpan own = model.node(model.indexOf(document->nodeAt(buffer, offset))).span();
            EXPECT_TRUE(own.offset <= offset && offset < own.end() && own.length <= 8)
                << magic << codec << ' ' << offset;
        }
    }
}

TEST_F(DraftRecords, AnOverrideIsCountedSurvivesItsBytesAndIsReset) {
    const ByteBuffer right = bytes();
    set("[0].crc", QStringLiteral("0x01020304"));
    set("[0].more.lastOffsetDelta", 77);
    set("[0].records[1].more.offsetDelta", 0);
    const ByteBuffer wrong = bytes();
    EXPECT_EQ(BatchHeader::read(wrong).crc, 0x01020304U);
    EXPECT_EQ(BatchHeader::read(wrong).lastOffsetDelta, 77);
    set("", arrayOf(wrong));
    EXPECT_EQ(model.overrides().size(), 3U);
    EXPECT_THAT(text("[0].crc"), EndsWith("overridden"));
    EXPECT_THAT(model.problems().front().text(), HasSubstr("checksum mismatch"));
    for (const char* path : {"[0].crc", "[0].more.lastOffsetDelta", "[0].records[1].more.offsetDelta"}) {
        model.editor().resetToDefault(at(path));
    }
    EXPECT_EQ(bytes(), right);
    model.undo();
    EXPECT_EQ(model.overrides().size(), 1U);
}

TEST_F(DraftRecords, LengthsAndCountsMayBeWrong) {
    ASSERT_TRUE(model.editor().setWrittenLength(at("[0].records"), 7));
    EXPECT_EQ(BatchHeader::read(bytes()).recordsCount, 7);
    set("[0].more.batchLength", 1000);
    EXPECT_EQ(BatchHeader::read(bytes()).batchLength, 1000);
    EXPECT_EQ(text("[0].records[0].value"), "v0");
    EXPECT_EQ(model.overrides().size(), 2U);
}

TEST_F(DraftRecords, FlagsAreBitsOfTheAttributes) {
    set("[0].more.transactional", true);
    set("[0].compression", 3);
    EXPECT_EQ(BatchHeader::read(bytes()).attributes, 0x13);
    set("[0].more.attributes", 0x113);
    set("", arrayOf(bytes()));
    EXPECT_THAT(model.overrides(), ElementsAre(EndsWith("more.attributes")));
}

TEST_F(DraftRecords, AnotherWritersCompressionStaysWhileTheRecordsAreTheSame) {
    set("[0].compression", 1);
    const ByteBuffer own = bytes();
    ByteBuffer other = own;
    other[BatchHeader::kSize + 9] ^= 1;  // the operating system in the gzip header
    set("", arrayOf(other));
    model.editor().resetToDefault(model.indexOfPath(QStringLiteral("topicData[0].name")));
    EXPECT_EQ(text("[0].records[0].value"), "v0");
    EXPECT_EQ(bytes(), other);
    model.editor().resetToDefault(at("[0].crc"));
    const ByteBuffer checked = bytes();
    EXPECT_THAT(model.problems(), IsEmpty());
    EXPECT_EQ(toHex(ByteView(checked).subspan(BatchHeader::kSize)), toHex(ByteView(other).subspan(BatchHeader::kSize)));
    set("[0].records[0].value", QByteArray("v1"));
    EXPECT_THAT(read(), ElementsAre(StartsWith("k0=v1@"), StartsWith("=null@")));
    set("[0].records[0].value", QByteArray("v0"));
    EXPECT_EQ(bytes(), checked);
    while (model.canUndo() && bytes() != other) {
        model.undo();
    }
    EXPECT_EQ(bytes(), other);
}

TEST_F(DraftRecords, AnotherFramingOrCodecCompressesAgain) {
    set("[0].compression", 2);
    const ByteBuffer framed = bytes();
    set("[0].more.framing", 1);
    const ByteBuffer raw = bytes();
    ASSERT_NE(raw, framed);
    set("[0].compression", 4);
    const ByteBuffer zstd = bytes();
    set("", arrayOf(raw));
    set("[0].more.framing", 0);
    EXPECT_EQ(bytes(), framed);
    set("[0].compression", 4);
    EXPECT_EQ(bytes(), zstd);
}

class CapturedRecords : public DraftRecords {
protected:
    // Gzip as another writer's, with the right checksum.
    ByteBuffer capture(int magic) {
        constexpr std::size_t kOperatingSystemAt = 9;
        open(kTwoRecords);
        set("[0].more.format", magic);
        set("[0].compression", 1);
        ByteBuffer other = bytes();
        const std::size_t gzipAt = asText(other).find("\x1f\x8b\x08");
        other.at(gzipAt + kOperatingSystemAt) ^= 1U;
        set("", arrayOf(other));
        model.editor().resetToDefault(at("[0].crc"));
        EXPECT_EQ(bytes().at(gzipAt + kOperatingSystemAt), other.at(gzipAt + kOperatingSystemAt));
        return bytes();
    }

    void expectOnlyOwnBytesChange(const ByteBuffer& captured, const std::string& path) {
        SCOPED_TRACE(path);
        set("", arrayOf(captured));
        const std::uint64_t start = contentSpan(model.node(at(""))).offset;
        const std::array spans{model.node(at(path)).span(), model.node(at("[0].crc")).span()};
        set(path, 4);
        ByteBuffer changed = bytes();
        ASSERT_EQ(changed.size(), captured.size());
        EXPECT_EQ(changed.at(spans[0].end() - start - 1), 4);
        for (const ByteSpan& span : spans) {
            std::ranges::copy(ByteView(captured).subspan(span.offset - start, span.length),
                              &changed.at(span.offset - start));
        }
        EXPECT_EQ(toHex(changed), toHex(captured));
    }
};

TEST_F(CapturedRecords, AFieldOfABatchChangesOnlyItsBytesAndTheChecksum) {
    const ByteBuffer captured = capture(2);
    expectOnlyOwnBytesChange(captured, "[0].crc");
    for (const std::string name :
         {"baseOffset", "batchLength", "partitionLeaderEpoch", "magic", "attributes", "lastOffsetDelta",
          "baseTimestamp", "maxTimestamp", "producerId", "producerEpoch", "baseSequence"}) {
        expectOnlyOwnBytesChange(captured, "[0].more." + name);
    }
}

TEST_F(CapturedRecords, AFieldOfAWrapperChangesOnlyItsBytesAndTheChecksum) {
    const ByteBuffer captured = capture(1);
    expectOnlyOwnBytesChange(captured, "[0].crc");
    for (const std::string name : {"offset", "messageSize", "magic", "attributes", "timestamp"}) {
        expectOnlyOwnBytesChange(captured, "[0].more." + name);
    }
}

TEST_F(CapturedRecords, ABaseTimestampThatIsNoRecordsStaysTheBaseOfTheDeltas) {
    ByteBuffer compacted = bytes();
    compacted.at(BatchHeader::kSize + 2) = 2;  // the first record's timestamp delta is 1
    set("", arrayOf(compacted));
    model.editor().resetToDefault(at("[0].crc"));
    EXPECT_THAT(read(), ElementsAre(EndsWith("@1700000000001"), EndsWith("@1700000000007")));
    expectOnlyOwnBytesChange(bytes(), "[0].more.baseTimestamp");
}

TEST_F(DraftRecords, AFormatReportsWhatItDoesNotSend) {
    ASSERT_TRUE(model.editor().addLines(at("[0].records[0].headers"), QStringLiteral("trace\tab")));
    EXPECT_EQ(at("[0].records[0].headers[0]").siblingAtColumn(0).data().toString(), QStringLiteral("trace"));
    EXPECT_EQ(text("[0].records[0].headers[0]"), "ab");
    set("[0].more.format", 1);
    ASSERT_EQ(model.problems().size(), 1U);
    EXPECT_THAT(model.problems().front().path, EndsWith("records[0].headers"));
    set("[0].more.format", 2);
    EXPECT_EQ(bytesOfRow("[0].records[0].headers[0]"), "0a7472616365046162");
}

TEST_F(DraftRecords, OnlyRecordsWithoutATimestampAreStamped) {
    model.editor().resetToDefault(at("[0].records[1].timestamp"));
    EXPECT_EQ(text("[0].records[1].timestamp"), "now");
    model.stampRecords(1700000000500);
    EXPECT_THAT(read(), ElementsAre(EndsWith("@1700000000000"), EndsWith("@1700000000500")));
    set("", arrayOf(bytes()));
    EXPECT_EQ(text("[0].records[1].timestamp"), "now");
}

TEST_F(DraftRecords, BatchesAndRecordsAreElements) {
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.editor().duplicate(at("[0]"));
    set("[1].records[0].value", QByteArray("copy"));
    model.editor().move(at("[1]"), -1);
    model.editor().removeElement(at("[1].records[0]"));
    model.editor().move(at("[0].records[0]"), 1);
    EXPECT_THAT(read(), ElementsAre(StartsWith("=null"), StartsWith("k0=copy"), StartsWith("=null")));
    model.editor().addElement(at(""));
    EXPECT_EQ(read().size(), 4U);
    EXPECT_THAT(model.problems(), IsEmpty());
    model.editor().setNull(at(""), true);
    EXPECT_EQ(text(""), "null");
    model.undo();
    EXPECT_EQ(read().size(), 4U);
}

TEST_F(DraftRecords, InvalidTextRestoresTheBytesOfBeforeTheTyping) {
    const ByteBuffer before = bytes();
    set("[0].more.producerId", QStringLiteral("1"));
    EXPECT_FALSE(model.setData(at("[0].more.producerId"), QStringLiteral("1,067")));
    EXPECT_EQ(bytes(), before);
}

TEST_F(DraftRecords, AnotherVersionKeepsTheRows) {
    set("[0].more.batchLength", 1000);
    const ByteBuffer before = bytes();
    for (const int version : {3, 13, 0, 9}) {
        model.setVersion(version);
        EXPECT_EQ(bytes(), before) << version;
    }
    model.setVersion(2);
    EXPECT_THAT(model.problems().front().text(), HasSubstr("set magic to 1"));
}

// Damaged bytes stay as they are. Rows that were read from them give the same records after an edit.
TEST_F(DraftRecords, AnyBytesAreSentUnchanged) {
    std::mt19937 random(7);
    for (const auto& [magic, codec] : {std::pair{2, 0}, {2, 2}, {1, 0}, {1, 3}, {0, 1}}) {
        open(kTwoRecords);
        set("[0].more.format", magic);
        set("[0].compression", codec);
        const ByteBuffer whole = bytes();
        for (std::size_t position = 0; position < whole.size(); ++position) {
            ByteBuffer changed = whole;
            changed[position] ^= static_cast<std::uint8_t>(1 + (random() % 255));
            set("", arrayOf(changed));
            ASSERT_EQ(bytes(), changed) << magic << codec << ' ' << position;
            model.problems();
            if (codec == 0 && at("[0].records").data(InVersionRole).toBool()) {
                set("[0].compression", at("[0].compression").data(Qt::EditRole));
                EXPECT_EQ(bytes(), changed) << magic << ' ' << position;
            }
        }
    }
}

}  // namespace
}  // namespace brokerscope
