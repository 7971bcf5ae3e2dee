#include "core/text/formats/byte_literal.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(ByteLiteral, EachLanguageGetsWhatItCompiles) {
    const ByteBuffer bytes{0x7f, 0x80};
    EXPECT_EQ(byteLiteral(bytes, SourceLanguage::C), "static const unsigned char bytes[2] = {\n    0x7f, 0x80,\n};\n");
    EXPECT_EQ(byteLiteral(bytes, SourceLanguage::Java), "byte[] bytes = {\n    0x7f, (byte) 0x80,\n};\n");
    EXPECT_EQ(byteLiteral(bytes, SourceLanguage::Go), "var data = []byte{\n    0x7f, 0x80,\n}\n");
    EXPECT_EQ(byteLiteral(bytes, SourceLanguage::Python), "data = bytes(\n    b\"\\x7f\\x80\"\n)\n");
}

}  // namespace

}  // namespace brokerscope
