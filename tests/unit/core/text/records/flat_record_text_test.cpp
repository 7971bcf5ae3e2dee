#include "core/text/records/flat_record_text.h"

#include "core/base/hex.h"
#include "core/text/value_summary.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class FlatRecordTextTest : public ::testing::Test {
protected:
    // Whether the record is flat. If so, its output must be that of the trees.
    bool check(const ByteBuffer& key, const ByteBuffer& value) {
        RecordView view;
        view.key = {key, false};
        view.value = {value, false};
        if (!flat.read(view)) {
            return false;
        }
        SCOPED_TRACE(toHex(key) + " " + toHex(value));
        const TopicRecord record = texts.reader().read(topic, view.key, view.value);
        std::string lines;
        EXPECT_TRUE(texts.writeTrees(record, view, 1, [&](std::string_view line) { (lines += line) += '\n'; }));
        std::string flatLines;
        flat.appendTrees(flatLines);
        EXPECT_EQ(flatLines, lines);
        std::vector<Diagnostic> diagnostics;
        std::string members;
        flat.appendMembers(members);
        EXPECT_EQ('{' + members.substr(1) + '}', texts.json(record, view, key, diagnostics));
        EXPECT_TRUE(diagnostics.empty());
        EXPECT_EQ(flat.phrase().text, phraseOf(record, view).text);
        EXPECT_EQ(flat.phrase().fields, phraseOf(record, view).fields);
        EXPECT_EQ(flat.heading(), TopicRecordText::heading(record, flat.phrase().text));
        for (const std::size_t maxBytes : {12U, 192U}) {
            std::string summary;
            EXPECT_TRUE(flat.appendSummary(summary, maxBytes, options.longest));
            EXPECT_EQ(summary, valueSummary(texts.reader(), record, view.value, options, limits, maxBytes).text);
        }
        return true;
    }

    const Limits limits;
    const ReadableOptions options{&SchemaRegistry::embedded(), true};
    const TopicRecordText texts{SchemaRegistry::embedded(), {}, limits, options};
    const InternalTopicFacts& topic = *texts.reader().topicByWord("offsets");
    FlatRecordText flat{texts.reader(), topic, limits, options};
    const ByteBuffer commitKey = *fromHex("000100016700017400000003");
    // v0, v1, v3, and v4 without and with a topic id.
    const std::vector<ByteBuffer> commitValues{
        *fromHex("0000000000000000002a00016d0000018bcfe56800"),
        *fromHex("0001000000000000002a00000000018bcfe56800ffffffffffffffff"),
        *fromHex("0003000000000000002a0000000600000000018bcfe56800"),
        *fromHex("0004000000000000002affffffff026d0000018bcfe5680000"),
        *fromHex("0004000000000000002a00000006010000018bcfe56800010010773dface74c64293fbff000000000001")};
};

TEST_F(FlatRecordTextTest, CommitsOfEachVersionPrintAsTheirTreesDo) {
    for (const ByteBuffer& value : commitValues) {
        EXPECT_TRUE(check(commitKey, value)) << toHex(value);
    }
}

TEST_F(FlatRecordTextTest, AChangedByteGivesTheSameOutputOrIsLeftToTheTrees) {
    std::array<int, 2> outcomes{};
    for (const ByteBuffer& value : commitValues) {
        for (std::size_t at = 0; at < commitKey.size() + value.size(); ++at) {
            for (const int byte : {0x00, 0x01, 0x02, 0x09, 0x22, 0x5c, 0x7f, 0x80, 0xff}) {
                ByteBuffer changedKey = commitKey;
                ByteBuffer changedValue = value;
                (at < commitKey.size() ? changedKey[at] : changedValue[at - commitKey.size()]) =
                    static_cast<std::uint8_t>(byte);
                ++outcomes.at(check(changedKey, changedValue) ? 1 : 0);
            }
        }
    }
    EXPECT_GT(outcomes[0], 100);
    EXPECT_GT(outcomes[1], 100);
}

TEST_F(FlatRecordTextTest, TruncatedAndPaddedValuesAreNotFlat) {
    ByteBuffer value = commitValues.back();
    ASSERT_TRUE(check(commitKey, value));
    value.push_back(0);
    EXPECT_FALSE(check(commitKey, value));
    for (value.resize(value.size() - 2); !value.empty(); value.pop_back()) {
        EXPECT_FALSE(check(commitKey, value));
    }
}

TEST_F(FlatRecordTextTest, OutputDoesNotDependOnThePreviousRecord) {
    for (const ByteBuffer& value : commitValues) {
        for (std::size_t at = 0; at < value.size(); ++at) {
            ByteBuffer changed = value;
            ++changed[at];
            check(commitKey, changed);
            EXPECT_TRUE(check(commitKey, value));
        }
    }
}

}  // namespace
}  // namespace brokerscope
