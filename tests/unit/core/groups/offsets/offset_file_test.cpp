#include "core/groups/offsets/offset_file.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(OffsetFileTest, EveryFormGivesTheSameOffsets) {
    const FileOffsets expected{{{"orders", 0}, 9'007'199'254'740'993}, {{"orders", 1}, 0}};
    for (const char* text :
         {"orders,0,9007199254740993\norders,1,0\n\n", "other,orders,0,5\ng,orders,0,9007199254740993\ng,orders,1,0",
          "\xef\xbb\xbf\"orders\";\"0\";\"9007199254740993\"\r\n;;\r\norders; 1; 0;\r\n",
          "Offsets of g\n\nOffset\tTopic\tPartition\tNote\n9007199254740993\torders\t0\n0\torders\t1\tnew\n",
          R"({"topic":"orders","partition":0,"from":3,"to":9007199254740993}
             {"topic":"orders","partition":1,"from":null,"to":0,"note":"x"})",
          R"([{"topic":"orders","partition":0,"to":9007199254740993}, {"topic":"orders","partition":1,"to":0}])"}) {
        EXPECT_EQ(parseOffsetFile(text, "g").value_or(OffsetFile()).offsets, expected) << text;
    }
}

TEST(OffsetFileTest, SkippedRowsAreCounted) {
    EXPECT_EQ(parseOffsetFile("G,t,0,1\ng,t,1,1\nh,t,0,1", "g")->notice, "skipped 2 rows of group \"G\" and others");
}

TEST(OffsetFileTest, APlanMayRemoveAnOffset) {
    EXPECT_EQ(parseOffsetFile(R"({"topic":"t","partition":0,"from":3,"to":null})", "g")->offsets.at({"t", 0}), -1);
}

TEST(OffsetFileTest, WhatIsDoubtfulIsRefusedWithItsLine) {
    for (const auto& [text, problem] : std::map<std::string, std::string>{
             {"", "it has no offsets"},
             {"t,0,1\nt,1,1.2E+11", "line 2: the offset \"1.2E+11\""},
             {"t,0,1\r\nt,1,1,234", "line 2: it has 4 values"},
             {"t,0,-1", "line 1: the offset \"-1\""},
             {"t,0,99999999999999999999", "line 1: the offset"},
             {"t,0,1\nt,0,2", "line 2: t-0 already has another offset"},
             {"t,0\nt,1,2", "line 1: expected topic,partition,offset"},
             {"other,t,0,1", R"(offsets of group "other", and none of "g")"},
             {"\n{\"topic\":\"t\",\"partition\":0,\"to\":null,\"error\":\"x\"}",
              "line 2: the plan has an error for t-0"},
             {"{\"topic\":\"t\",\"partition\":0,\"to\":1}\n{\"topic\":", "line 2: the entry that starts here"},
             {std::string(100'000, '[') + std::string(100'000, ']'), "line 1: an entry of a plan needs"}}) {
        const auto offsets = parseOffsetFile(text, "g");
        ASSERT_FALSE(offsets.has_value()) << problem;
        EXPECT_THAT(offsets.error().text(), ::testing::HasSubstr(problem));
    }
}

}  // namespace
}  // namespace brokerscope
