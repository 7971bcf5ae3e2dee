#include "core/text/formats/byte_literal.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(ByteLiteral, HasTheSyntaxOfEachLanguage) {
    const ByteBuffer bytes{0x7f, 0x80};
    EXPECT_EQ(byteLiteral(bytes, {}, SourceLanguage::Go, {"two"}), "// two\nvar data = []byte{\n\t0x7f, 0x80,\n}\n");
    EXPECT_EQ(byteLiteral(bytes, {}, SourceLanguage::Java), "byte[] data = {\n    0x7f, (byte) 0x80,\n};\n");
    EXPECT_EQ(byteLiteral(bytes, {}, SourceLanguage::Python, {"two"}), "# two\ndata = bytes([\n    0x7f, 0x80,\n])\n");
    EXPECT_EQ(byteLiteral(bytes, {}, SourceLanguage::Rust), "const DATA: &[u8] = &[\n    0x7f, 0x80,\n];\n");
    EXPECT_EQ(byteLiteral(bytes, {}, SourceLanguage::C),
              "static const unsigned char data[] = {\n    0x7f, 0x80,\n};\n");
}

TEST(ByteLiteral, ACommentCannotReachTheNextLine) {
    for (const auto& [comment, written] : {std::pair{"a\\", "a<U+005C>"},
                                           {"a?\?/", "a?\?<U+002F>"},
                                           {"a\r\n", "a<U+000D><U+000A>"},
                                           {"\xf0\x9f\x98\x80\xff", "<U+1F600><U+FFFD>"}}) {
        const std::vector<CommentedBytes> runs{{1, comment}};
        EXPECT_THAT(byteLiteral(ByteBuffer{1, 2}, runs, SourceLanguage::C),
                    ::testing::HasSubstr("// " + std::string(written) + "\n    0x02,\n"));
    }
}

}  // namespace
}  // namespace brokerscope
