#include "ui/models/message/comparison_model.h"

#include "tests/support/compared_messages.h"
#include "tests/support/decoding.h"
#include "tests/unit/ui/models/reading.h"

#include <QAbstractItemModelTester>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;

class ComparisonModelTest : public ::testing::Test {
protected:
    // The rows as they are first shown.
    std::vector<std::string> compare(const std::shared_ptr<const ValueTree>& left,
                                     const std::shared_ptr<const ValueTree>& right) {
        const std::array copies{copyForComparison(*testing::documentOf(left)),
                                copyForComparison(*testing::documentOf(right))};
        model.setRows(std::make_shared<const ComparisonRows>(compareDocuments(copies, false, {})));
        std::vector<std::string> texts;
        for (int top = 0; top < model.rowCount(); ++top) {
            const QModelIndex parent = model.index(top, 0);
            texts.push_back(text(parent));
            const bool isGroup = model.rowAt(parent)->kind == ComparisonRow::Kind::Group;
            for (int row = 0; isGroup && row < model.rowCount(parent); ++row) {
                texts.push_back(' ' + text(model.index(row, 0, parent)));
            }
        }
        return texts;
    }
    static std::string text(const QModelIndex& row) {
        QStringList cells;
        for (int column = 0; column < ComparisonModel::ColumnCount; ++column) {
            cells.append(row.siblingAtColumn(column).data().toString().simplified());
        }
        return cells.join(u'|').toStdString();
    }
    static std::shared_ptr<const ValueTree> produce(std::string_view batch) {
        return testing::produceOfBatch(9, 1, testing::batchFromJson(batch));
    }

    ComparisonModel model;
    QAbstractItemModelTester tester{&model, QAbstractItemModelTester::FailureReportingMode::Fatal};
};

TEST_F(ComparisonModelTest, ShowsThatOneProducerIsIdempotent) {
    EXPECT_THAT(compare(produce(testing::kPlainBatch), produce(testing::kIdempotentBatch)),
                ElementsAre("scratch-0, batch||", " Compression|none|lz4",
                            " ProducerId, epoch, sequence|none|8, 0, 0 idempotent", " Record 0|equal|equal",
                            "4 expected differences|sizes, times, CRC|"));
    EXPECT_EQ(model.rows()->differenceCount, 2U);
    const QModelIndex producer = model.index(1, 0, model.index(0, 0));
    const ByteSpan bytes = model.bytesOf(producer, 1);
    EXPECT_EQ(bytes.length, 14U);
    EXPECT_EQ(model.indexOfByte(1, BufferId::Main, bytes.end() - 1), producer);
}

TEST_F(ComparisonModelTest, ShowsValuesAndFoldsRecordsThatOneSideLacks) {
    EXPECT_THAT(
        compare(produce(R"({"records":[{"value":"b25l"}]})"), produce(R"({"records":[{"value":"dHdv"},{},{}]})")),
        ElementsAre("scratch-0, batch||", " RecordsCount|1|3", " Record 0 › Value|one|two",
                    " Records 1–2|absent|2 records", "3 expected differences|sizes, CRC|"));
}

TEST_F(ComparisonModelTest, ShowsALongValueFromWhereItDiffers) {
    const auto batch = [](const std::string& value) {
        return produce(R"({"records":[{"value":")" + toBase64(asBytes(std::string(500, '.') + value)) + R"("}]})");
    };
    EXPECT_THAT(compare(batch("one"), batch("two")),
                ::testing::Contains(" Record 0 › Value|…........one|…........two"));
}

TEST_F(ComparisonModelTest, FieldsAfterAMistakeAreNotRead) {
    EXPECT_THAT(compare(testing::decodeBody("HeartbeatResponse", 1, "00000005001b"),
                        testing::decodeBody("HeartbeatResponse", 1, "0000")),
                ::testing::Contains("ErrorCode|27 REBALANCE_IN_PROGRESS|not read"));
}

TEST_F(ComparisonModelTest, SecretsStayHidden) {
    EXPECT_THAT(compare(testing::decodeBody("SaslAuthenticateRequest", 1, "00000003616263"),
                        testing::decodeBody("SaslAuthenticateRequest", 1, "00000003616264")),
                ElementsAre("AuthBytes|***|***"));
}

}  // namespace
}  // namespace brokerscope
