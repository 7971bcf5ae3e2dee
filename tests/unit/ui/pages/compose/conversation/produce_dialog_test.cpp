#include "ui/pages/compose/conversation/produce_dialog.h"

#include "core/base/hex.h"
#include "core/payloads/schema_store.h"
#include "core/records/batch_header.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/widgets/message_bar.h"

#include <QComboBox>
#include <QJsonArray>
#include <QJsonObject>
#include <QPlainTextEdit>
#include <QPointer>
#include <QTableView>
#include <QTest>

#include "core/workbench/produce/key_placement.h"
#include "ui/forms/draft_tree.h"
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

// The values of the topic "orders" have the Avro schema 7, and had 6 before.
class ProduceDialogTest : public ::testing::Test {
protected:
    static constexpr int kPartitions = 12;

    static Result<SchemaText> lookUp(const SchemaKey& key, const CancelToken& /*cancel*/) {
        if (key.text == "offline-value") {
            return failure(MessageId::SchemaUnavailable, {key.toString(), "connection refused"});
        }
        if (key.text != "orders-value") {
            return failure(MessageId::SchemaNotFound, {key.toString(), "the registry"});
        }
        return SchemaText{.text = R"({"type":"record","name":"Order","fields":[{"name":"amount","type":"int"}]})",
                          .id = key.kind == SchemaKey::Kind::Id ? key.number : 7};
    }
    static ByteBuffer hex(const char* digits) { return fromHex(digits).value(); }

    void open(const char* name, const NewRecord* original = nullptr, int partition = -1) {
        ReadingContext context = testing::reading();
        const auto payloads = std::make_shared<const PayloadSettings>(
            PayloadSettings{std::make_shared<SchemaStore>(std::vector<SchemaSource>{lookUp}, Limits())});
        context.setPayloads(payloads, payloads);
        TopicInfo topic;
        topic.name = name;
        for (int index = 0; index < kPartitions; ++index) {
            topic.partitions.emplace_back().index = index;
        }
        m_sent = {};
        m_dialog = new ProduceDialog(context, topic, partition, original, &m_parent);
        QObject::connect(m_dialog, &ProduceDialog::composed, &m_parent,
                         [this](const QJsonObject& body) { m_sent = body[u"topicData"][0][u"partitionData"][0]; });
        m_dialog->show();
        ASSERT_TRUE(QTest::qWaitFor([this] { return key().isEnabled() && value().isEnabled(); }));
    }
    QPlainTextEdit& key() { return *m_dialog->findChildren<QPlainTextEdit*>().constFirst(); }
    QPlainTextEdit& value() { return *m_dialog->findChildren<QPlainTextEdit*>().constLast(); }
    MessageBar& valueMessage() { return *value().parentWidget()->findChild<MessageBar*>(); }

    void expectProduced(NewRecord record, int partition) {
        m_dialog->accept();
        ASSERT_TRUE(QTest::qWaitFor([this] { return m_sent.isObject(); }));
        const QByteArray batch = QByteArray::fromBase64(m_sent[u"records"].toString().toLatin1());
        record.timestampMs = BatchHeader::read(viewOf(batch)).baseTimestamp;
        EXPECT_EQ(toHex(viewOf(batch)), toHex(batchOfRecords({&record, 1})));
        EXPECT_EQ(m_sent[u"index"].toInt(), partition);
    }
    std::string refusal() {
        m_dialog->accept();
        EXPECT_TRUE(
            QTest::qWaitFor([this] { return m_sent.isObject() || valueMessage().kind() == StatusKind::Error; }));
        return m_sent.isObject() ? "" : valueMessage().cause().toStdString();
    }

    QWidget m_parent;
    QPointer<ProduceDialog> m_dialog;
    QJsonValue m_sent;
};

TEST_F(ProduceDialogTest, ANewRecordHasTheLatestSchemaAndThePartitionOfItsKey) {
    open("orders");
    key().setPlainText(QStringLiteral("k"));
    auto& form = *m_dialog->findChild<DraftTree*>();
    auto& draft = *qobject_cast<DraftModel*>(form.model());
    form.selectFirstField();
    QTest::keyClick(&form, Qt::Key_Insert);
    draft.setData(form.currentIndex(), QStringLiteral("trace"));
    draft.setData(form.currentIndex().parent(), QByteArray("1"));
    value().setPlainText(QStringLiteral(R"({"amount": "three"})"));
    ASSERT_THAT(refusal(), HasSubstr("amount"));
    value().setPlainText(QStringLiteral(R"({"amount": 3})"));
    expectProduced({hex("6b"), hex("00 00000007 06"), {{"trace", hex("31")}}, {}},
                   partitionOfKey(hex("6b"), kPartitions));
}

TEST_F(ProduceDialogTest, AnEditedValueKeepsItsSchemaKeyHeadersAndPartition) {
    NewRecord record{hex("ff00"), hex("00 00000006 06"), {{"a", hex("00fe")}, {"a", std::nullopt}}, {}};
    open("orders", &record, 5);
    EXPECT_EQ(value().toPlainText().simplified().toStdString(), R"({ "amount": 3 })");
    value().setPlainText(QStringLiteral(R"({"amount": 4})"));
    record.value = hex("00 00000006 08");
    expectProduced(record, 5);
}

TEST_F(ProduceDialogTest, AnUneditedValueKeepsItsBytes) {
    // A tombstone, an empty value, CRLF, a padded varint and a truncated record.
    for (const auto& bytes : std::vector<PayloadEditor::Bytes>{std::nullopt, ByteBuffer(), hex("610d0a62"),
                                                               hex("00 00000006 8600"), hex("00 00000006 86")}) {
        const NewRecord record{ByteBuffer(), bytes, {}, {}};
        open("orders", &record, 2);
        expectProduced(record, 2);
    }
}

TEST_F(ProduceDialogTest, EditedTextKeepsItsSpacesAndLineEnds) {
    for (const std::string_view text : {"{\"a\":\"1\u00a0kg\"}", "a\r\nb\rc\n", "{\r\n}", "\ufeffa", "a␍"}) {
        NewRecord record{{}, ByteBuffer(text.begin(), text.end()), {}, {}};
        open("plain", &record, 2);
        value().moveCursor(QTextCursor::End);
        value().insertPlainText(QStringLiteral(" "));
        record.value->push_back(' ');
        expectProduced(record, 2);
    }
}

TEST_F(ProduceDialogTest, ATombstoneFollowsTheDetectedPartitioner) {
    const auto placeOf = [](ByteView key) {
        return keyPartition(Partitioner::Librdkafka, key, kPartitions).value_or(-1);
    };
    KeyPlacement placement(kPartitions);
    NewRecord tombstone;
    int partition = -1;
    for (std::uint8_t letter = 'a'; letter <= 'z'; ++letter) {
        const ByteBuffer key{letter};
        placement.add(key, placeOf(key));
        if (placeOf(key) != partitionOfKey(key, kPartitions)) {
            tombstone.key = key;
            partition = placeOf(key);
        }
    }
    open("plain", &tombstone);
    m_dialog->setPartitioner({placement.partitioner()});
    expectProduced(tombstone, partition);
}

TEST_F(ProduceDialogTest, AKeyNeedsAPartitionIfThePartitionerIsUnknown) {
    const NewRecord record{hex("61"), hex("76"), {}, {}};
    open("plain", &record);
    m_dialog->setPartitioner({std::nullopt, false, "partitioner.class=ByRegion"});
    m_dialog->accept();
    ASSERT_TRUE(QTest::qWaitFor([this] { return m_dialog->messages().kind() == StatusKind::Error; }));
    EXPECT_THAT(m_dialog->messages().cause().toStdString(), HasSubstr("ByRegion"));
    EXPECT_FALSE(m_sent.isObject());
    auto& partition = *m_dialog->findChild<QComboBox*>(QString(), Qt::FindDirectChildrenOnly);
    partition.setCurrentIndex(partition.findData(3));
    expectProduced(record, 3);
}

TEST_F(ProduceDialogTest, AnotherKeyGoesToItsOwnPartition) {
    const int ofNewKey = partitionOfKey(hex("62"), kPartitions);
    const NewRecord record{hex("61"), hex("76"), {}, {}};
    open("plain", &record, (ofNewKey + 1) % kPartitions);
    key().setPlainText(QStringLiteral("b"));
    expectProduced({hex("62"), hex("76"), {}, {}}, ofNewKey);
}

TEST_F(ProduceDialogTest, AFramingThatCannotBeWrittenIsEditedAsBytes) {
    const NewRecord record{{}, hex("06"), {{"__value_schema_id", hex("00 00000006")}}, {}};
    open("orders", &record);
    EXPECT_EQ(value().toPlainText().toStdString(), "06");
    EXPECT_THAT(valueMessage().cause().toStdString(), HasSubstr("confluent-header"));
}

TEST_F(ProduceDialogTest, AValueIsTextWithoutASubjectButNotWhileTheRegistryIsDown) {
    open("plain");
    value().setPlainText(QStringLiteral("{}"));
    expectProduced({{}, hex("7b7d"), {}, {}}, 0);
    open("offline");
    value().setPlainText(QStringLiteral("{}"));
    EXPECT_THAT(refusal(), HasSubstr("connection refused"));
}

}  // namespace
}  // namespace brokerscope
