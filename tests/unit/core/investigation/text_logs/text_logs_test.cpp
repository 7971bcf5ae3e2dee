#include "core/groups/events/log_details.h"
#include "core/investigation/text_logs/log_excerpt.h"
#include "core/investigation/text_logs/text_logs.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

MemoryByteSource logOf(std::string_view text) {
    return MemoryByteSource(ByteBuffer(text.begin(), text.end()));
}

constexpr std::string_view kAroundMidnight = "23:59:59.000 Member a in group g has failed, removing it\n"
                                             "23:59:59.500 Group g with generation 2 is now empty\n"
                                             "00:00:01.000 Member b in group h has failed, removing it\n";

TEST(TextLogs, ClockTimesPassMidnightAndLeadToTheirLines) {
    TextLogs logs;
    ASSERT_TRUE(logs.read("a.log", logOf(kAroundMidnight), [](std::uint64_t) { return true; }));
    auto events = logs.takeEvents();
    std::erase_if(events, [](const GroupEvent& event) { return !std::holds_alternative<MemberGone>(event.said); });
    ASSERT_EQ(events.size(), 2U);
    EXPECT_EQ(events[1].timeMs - events[0].timeMs, 2000);

    const auto excerpt = readLogExcerpt(logOf(kAroundMidnight), *events[1].evidence.line);
    ASSERT_TRUE(excerpt);
    EXPECT_EQ(excerpt->lines.size(), 3U);
    EXPECT_EQ(excerpt->values.at(0).text, "b");
    EXPECT_FALSE(readLogExcerpt(logOf("it\nwas\nrotated\n"), *events[1].evidence.line));
}

TEST(TextLogs, AnAssignmentIsForgottenOnceWhenAGenerationLacksIt) {
    std::string log;
    for (const std::string generation : {"1", "2", "3"}) {
        const std::string start = "2026-12-20 14:0" + generation + ":00,000 ";
        log += start + "Stabilized group g generation " + generation + " with 1 members.\n";
        log += start + "Assignment received from leader c-1 for group g for generation " + generation +
               ". The group has 1 members, 0 of which are static.\n";
        if (generation == "1") {
            const std::string client = start + "[Consumer clientId=c, groupId=g] ";
            log += client + "Successfully synced group in generation Generation{generationId=1, memberId='c-1', "
                            "protocol='range'}\n";
            log += client + "Notifying assignor about the new Assignment(partitions=[t-0])\n";
        }
    }
    TextLogs logs;
    ASSERT_TRUE(logs.read("a.log", logOf(log), [](std::uint64_t) { return true; }));
    std::vector<std::uint64_t> lines;
    for (const GroupEvent& event : logs.takeEvents()) {
        if (event.log && event.log->forgetsAssignment) {
            lines.push_back(event.evidence.line->number);
        }
    }
    EXPECT_EQ(lines, std::vector<std::uint64_t>{6});
}

TEST(TextLogs, CancellingKeepsWhatWasRead) {
    TextLogs logs;
    ASSERT_TRUE(logs.read(
        "a.log", logOf(std::string(kAroundMidnight) + std::string(300'000, 'x') + '\n' + std::string(kAroundMidnight)),
        [](std::uint64_t) { return false; }));
    EXPECT_EQ(logs.reports().at(0).usedLines, 3U);
    EXPECT_FALSE(logs.takeEvents().empty());
}

}  // namespace
}  // namespace brokerscope
