#include "core/value/json_text.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

std::string jsonStringOf(std::string_view text) {
    std::string out;
    appendJsonString(out, text);
    return out;
}

TEST(JsonText, ACharacterIsEscapedAlikeAtEveryPlaceOfABlock) {
    const std::vector<std::pair<std::string, std::string>> spellings{
        {"\"", "\\\""},
        {"\\", "\\\\"},
        {"\n\t\r", "\\n\\t\\r"},
        {std::string(1, '\0'), "\\u0000"},
        {"\x1b\x7f", "\\u001b\\u007f"},
        {"\xc2\x9b\xc2\xa0", "\\u009b\xc2\xa0"},                  // a C1 control, and a no-break space
        {"\xd8\x9c\xd8\xa7", "\\u061c\xd8\xa7"},                  // the Arabic letter mark, and a letter
        {"\xe2\x80\xa8\xe2\x82\xac", "\\u2028\xe2\x82\xac"},      // a line separator, and the euro sign
        {"\xf0\x9f\x98\x80", "\xf0\x9f\x98\x80"},                 // four bytes
        {"\xff\xe2\x80", "\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd"}  // invalid, and cut
    };
    for (const auto& [character, spelling] : spellings) {
        for (std::size_t before = 0; before < 70; ++before) {
            for (const std::size_t after : {0U, 1U, 15U, 40U}) {
                const std::string start(before, 'a');
                const std::string end(after, 'z');
                ASSERT_EQ(jsonStringOf(start + character + end), '"' + start + spelling + end + '"');
            }
        }
    }
}

TEST(JsonText, ALongTextMayConsistOfEscapes) {
    std::string escaped;
    for (std::size_t size = 0; size < 600; ++size, escaped += "\\u0001") {
        ASSERT_EQ(jsonStringOf(std::string(size, '\x01')), '"' + escaped + '"');
    }
}

}  // namespace
}  // namespace brokerscope
