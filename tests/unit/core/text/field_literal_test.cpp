#include "core/text/field_literal.h"

#include "core/base/notation/read_notation.h"
#include "core/value/overlay_values.h"
#include "tests/support/decoding.h"
#include "tests/support/literal_samples.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

MessageRange wholeRange(const std::shared_ptr<const ValueTree>& tree) {
    return {tree, {BufferId::Main, 0, tree->bytes->size()}, hiddenSpans(NodeRef::root(tree))};
}

void expectPastedBack(const MessageRange& range) {
    using enum SourceLanguage;
    const std::string hex = toHex(ByteView(*range.tree->bytes).subspan(range.span.offset, range.span.length));
    for (const SourceLanguage language : {Go, Java, Python, Rust, C}) {
        const std::string text = fieldLiteral(range, {}, language);
        const auto readings = readNotation(text, {});
        ASSERT_TRUE(readings) << readings.error().text() << '\n' << text;
        ASSERT_EQ(toHex(readings->front().bytes), hex) << text;
    }
}

TEST(FieldLiteral, HasOneFieldOnEachLine) {
    const std::string text =
        fieldLiteral(wholeRange(testing::decodeRequest(testing::kPlainProduceHex)), {}, SourceLanguage::Go);
    EXPECT_THAT(text, ::testing::StartsWith("// ProduceRequest v9: 113 bytes\n"));
    EXPECT_THAT(text, ContainsRegex("\t0x00, 0x09, +// header.requestApiVersion: 9\n"));
    EXPECT_THAT(text, ContainsRegex("\t0x02, +// topicData: 1 element\n"));
    EXPECT_THAT(text, ContainsRegex("\t0x07, 0x6f, 0x72, 0x64, 0x65, 0x72, 0x73, +// topicData.0..name: \"orders\"\n"));
    EXPECT_THAT(text, HasSubstr("// topicData[0].partitionData[0].records.batches[0].records[0].value: \"hello\"\n"));
}

TEST(FieldLiteral, CompressedRecordsAreOneField) {
    const auto range = wholeRange(testing::decodeRequest(testing::kGzipProduceHex));
    EXPECT_THAT(fieldLiteral(range, {}, SourceLanguage::C),
                AllOf(HasSubstr("batches[0].records: 33 bytes, compressed\n"), Not(HasSubstr("hello"))));
    expectPastedBack(range);
}

TEST(FieldLiteral, NamesTheBodyAndAPartOfAField) {
    const auto tree = testing::decodeRequest(testing::kPlainProduceHex);
    EXPECT_THAT(fieldLiteral({tree, frameBodySpan(tree).value_or(ByteSpan())}, {}, SourceLanguage::C),
                AllOf(HasSubstr("v9: body, 98 bytes\n"), Not(HasSubstr("// header"))));
    EXPECT_THAT(fieldLiteral({tree, {BufferId::Main, 24, 2}}, {}, SourceLanguage::C),
                AllOf(HasSubstr("2 bytes from offset 24\n"), HasSubstr("name: in part\n")));
}

TEST(FieldLiteral, MasksSecretsAndSaysSo) {
    // SaslAuthenticate with "\0app\0hunter2".
    const auto tree = testing::decodeRequest("0000001a 0024 0001 00000000 0000 0000000c 006170700068756e74657232");
    EXPECT_THAT(fieldLiteral(wholeRange(tree), {}, SourceLanguage::Python),
                AllOf(HasSubstr("# Secrets are masked"), HasSubstr("0x0c, 0x2a, 0x2a,"), HasSubstr("authBytes: ***\n"),
                      Not(HasSubstr("0x68")), Not(HasSubstr("hunter"))));
}

TEST(FieldLiteral, IsPastedBackWhateverItsCommentsQuote) {
    expectPastedBack(wholeRange(testing::hostileRequest()));
    // Java's second array has the last two bytes.
    expectPastedBack({testing::responseWithApis(700), {BufferId::Main, 0, 4098}});
}

TEST(FieldLiteral, HasEveryByteOnceOfAnyRangeAndOfDamagedFrames) {
    const auto whole = testing::decodeRequest(testing::kPlainProduceHex);
    for (std::size_t at = 0; at < whole->bytes->size(); ++at) {
        expectPastedBack({whole, {BufferId::Main, at, std::min<std::size_t>(at % 7 + 1, whole->bytes->size() - at)}});
        expectPastedBack(wholeRange(testing::decodeRequest(testing::kPlainProduceHex.substr(0, 2 * (at + 1)))));
        const auto damaged = testing::decodeRequest(std::string(testing::kPlainProduceHex).replace(2 * at, 2, "7f"));
        expectPastedBack({damaged, {BufferId::Main, 0, damaged->bytes->size()}});
    }
}

}  // namespace
}  // namespace brokerscope
