#include "core/codec/encoder.h"
#include "core/schema/schema_registry.h"
#include "core/text/exchanges/table_rows.h"
#include "core/value/json_reader.h"
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class MessageTableTest : public ::testing::Test {
protected:
    void load(const char* message, int version, const std::string& document) {
        const auto layout = m_text.registry->layout(message, version).value();
        m_body = NodeRef::root(encodeMessage(layout, draftFromJson(layout->spec, document).value().draft));
    }
    std::string csv(const char* filter = "", std::optional<std::size_t> sortColumn = {}) const {
        const MessageTable table = MessageTable::of(m_body).value();
        const RowQuery query{Filter::parse(filter, tableVocabulary(table)).value(), sortColumn};
        return delimitedRows(table, m_text, queryRows(table, m_text, query), ',');
    }

    CellText m_text{&SchemaRegistry::embedded()};
    NodeRef m_body;
};

TEST_F(MessageTableTest, InnermostRowsHaveTheirParentsKeysAndSortByValue) {
    load("DeleteRecordsResponse", 0, R"({"topics":[
        {"name":"a","partitions":[{"lowWatermark":100},{"partitionIndex":1,"lowWatermark":9}]},
        {"name":"b","partitions":[{"lowWatermark":-1,"errorCode":1}]}]})");
    const std::string header = "Topic,Partition,LowWatermark,ErrorCode\n";
    EXPECT_EQ(csv("", 2), header + "b,0,-1,OFFSET_OUT_OF_RANGE\na,1,9,NONE\na,0,100,NONE\n");
    EXPECT_EQ(csv("none lowwatermark<10"), header + "a,1,9,NONE\n");
    EXPECT_EQ(MessageTable::of(m_body)->cell(1, 2).path(), "topics[0].partitions[1].lowWatermark");
    EXPECT_EQ(MessageTable::of(m_body, "topics")->rowCount(), 2U);
    EXPECT_THAT(MessageTable::of(m_body, "other").error().text(), ::testing::HasSubstr("topics[].partitions"));
}

TEST_F(MessageTableTest, AParentWithoutRowsKeepsItsError) {
    load("DescribeConfigsResponse", 1,
         R"({"results":[{"errorCode":3,"errorMessage":"gone","resourceType":2,"resourceName":"t"}]})");
    EXPECT_THAT(csv(), ::testing::HasSubstr("\nTOPIC,t,UNKNOWN_TOPIC_OR_PARTITION,gone,"));
}

TEST_F(MessageTableTest, ACellIsNeverAFormula) {
    load("ListGroupsResponse", 0,
         R"({"groups":[{"groupId":"=1+1","protocolType":"-2+3"},{"groupId":" @a","protocolType":"b;=\"c"}]})");
    EXPECT_EQ(csv(), "GroupId,ProtocolType\n'=1+1,'-2+3\n' @a,\"b;=\"\"c\"\n");
}

TEST_F(MessageTableTest, ASecretIsNeitherShownNorFound) {
    load("DescribeDelegationTokenResponse", 1, R"({"tokens":[{"hmac":"q83v"}]})");
    EXPECT_THAT(csv(), ::testing::HasSubstr("***"));
    EXPECT_EQ(std::ranges::count(csv("abcdef"), '\n'), 1);
    m_text.masksSecrets = false;
    EXPECT_THAT(csv("abcdef"), ::testing::HasSubstr("abcdef"));
}

}  // namespace
}  // namespace brokerscope
