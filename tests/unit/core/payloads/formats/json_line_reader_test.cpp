#include "core/payloads/formats/json_line_reader.h"

#include "tests/support/json_value_text.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using testing::jsonValueText;

// One reader gets them all, so each line reuses the value of another.
void expectSameAsParsed(const std::vector<std::string>& lines, const Limits& limits) {
    JsonLineReader reader(limits);
    for (const std::string& line : lines) {
        ASSERT_EQ(jsonValueText(reader.read(line)), jsonValueText(parseJson(line, limits))) << line;
    }
}

TEST(JsonLineReader, AgreesWithTheParserAfterAnyChangeOfOneByte) {
    const std::string line = R"({"offset":-10,"key":null, "value":"AAE=","headers":[{"key":"h"},[]],"x":[true,1.5e3]})";
    const std::string letters = std::string("\"\\{}[],:-+.0e nt\t\x7f\xc3\xff") + '\0';
    std::vector<std::string> lines{line};
    for (std::size_t at = 0; at <= line.size(); ++at) {
        lines.push_back(line.substr(0, at));
        lines.push_back(std::string(line).erase(at, 1));
        for (const char letter : letters) {
            lines.push_back(std::string(line).replace(at, 1, 1, letter));
        }
    }
    expectSameAsParsed(lines, {});
}

TEST(JsonLineReader, AgreesWithTheParserOnUnusualValues) {
    expectSameAsParsed({"-0", "9223372036854775807", "9223372036854775808", "-9223372036854775809", "[1e999]", "1.0",
                        "01", R"({"a":1,"a":false})", R"("\ud800")", "\xef\xbb\xbf{}", "{\"\xc3\xa4\":\"\xc3\xbc\"}",
                        "{\"\xed\xa0\x80\":1}", " {} ", "{} {}"},
                       {});
}

TEST(JsonLineReader, HasTheLimitsOfTheParser) {
    std::vector<std::string> lines;
    for (std::size_t size = 1; size < 12; ++size) {
        lines.push_back(std::string(size, '[') + std::string(size, ']'));
    }
    expectSameAsParsed(lines, {.nodes = 5});
    expectSameAsParsed(lines, {.depth = 2});
    expectSameAsParsed(lines, {.jsonInput = 9});
}

}  // namespace
}  // namespace brokerscope
