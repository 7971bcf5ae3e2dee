#include "core/storage/history/key_history.h"
#include "core/storage/history/make_topic_state.h"
#include "tests/support/segment_source.h"
#include "tests/unit/core/storage/consumer_offsets/replayed_log.h"
#include "tests/unit/core/storage/history/state_log.h"

#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <iterator>

namespace brokerscope {
namespace {

// Batches that a real broker wrote (tests/kafka/members/README.md, "Recorded lives of groups").
ByteBuffer recordedLog(const std::string& name) {
    const auto folder = std::filesystem::path(BROKERSCOPE_SOURCE_DIR) / "tests/kafka/data/groups";
    for (const auto& file : std::filesystem::directory_iterator(folder)) {
        const std::string found = file.path().filename().string();
        if (found.starts_with(name + '.') && found.ends_with(".log")) {
            std::ifstream in(file.path(), std::ios::binary);
            return {std::istreambuf_iterator<char>(in), {}};
        }
    }
    ADD_FAILURE() << name;
    return {};
}

std::vector<BatchEntry> entriesOf(const ByteBuffer& bytes) {
    std::vector<BatchEntry> entries;
    BatchIterator iterator(bytes);
    for (BatchEntry entry; iterator.next(entry);) {
        entries.push_back(entry);
    }
    return entries;
}

TEST(KeyHistory, RealLogsAreMadeAgainAtEveryMoment) {
    for (const std::string name : {"classic-range", "cooperative-sticky", "consumer-uniform", "share", "streams"}) {
        const ByteBuffer bytes = recordedLog(name);
        const InternalTopicFacts& topic = *testing::topicReader().topicByWord("offsets");
        KeyHistory history(testing::topicReader(), topic, 0);
        const auto growing = makeTopicState(testing::topicReader(), topic, 0);
        RecordReader opened;
        std::vector<std::pair<std::int64_t, std::string>> moments;
        for (const BatchEntry& entry : entriesOf(bytes)) {
            ASSERT_TRUE(opened.open(entry));
            history.begin(entry.position, entry.bytes.size());
            growing->entry(opened, entry.bytes.size(),
                           [&](const RecordView& view, const BatchContext& batch) { history.record(view, batch); });
            moments.emplace_back(growing->counts().lastOffset, testing::stateLines(*growing));
        }
        const testing::SegmentSource source(bytes);
        for (const auto& [moment, lines] : moments) {
            const auto rebuilt = makeTopicState(testing::topicReader(), topic, 0);
            const auto made = history.rebuild(moment, source, *rebuilt);
            ASSERT_TRUE(made) << made.error().text();
            EXPECT_EQ(testing::stateLines(*rebuilt), lines) << name << ' ' << moment;
        }
    }
}

}  // namespace
}  // namespace brokerscope
