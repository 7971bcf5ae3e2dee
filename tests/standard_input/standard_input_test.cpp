#include "app/cli/messages/line_reader.h"
#include "app/cli/streams/input_buffer.h"

#include <gtest/gtest.h>
#include <iostream>
#include <unistd.h>

namespace brokerscope {
namespace {

void expectLinesBeforeTheEnd(std::istream& in) {
    std::array<int, 2> ends{};
    ASSERT_EQ(pipe(ends.data()), 0);
    ASSERT_EQ(dup2(ends[0], STDIN_FILENO), STDIN_FILENO);
    ASSERT_EQ(write(ends[1], "1\n2\r\n3", 6), 6);
    LineReader reader(in, 100, [] {});
    std::string_view line;
    EXPECT_TRUE(reader.next(line) && line == "1");
    EXPECT_TRUE(reader.next(line) && line == "2");
    close(ends[1]);
    EXPECT_TRUE(reader.next(line) && line == "3");
    EXPECT_FALSE(reader.next(line));
}

TEST(StandardInput, LinesArriveThroughTheLibrarysStream) {
    expectLinesBeforeTheEnd(std::cin);
}

TEST(StandardInput, LinesArriveThroughTheProgramsBuffer) {
    InputBuffer buffer(STDIN_FILENO);
    std::istream in(&buffer);
    expectLinesBeforeTheEnd(in);
}

}  // namespace
}  // namespace brokerscope
