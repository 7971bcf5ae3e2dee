#include "core/investigation/topic_files/compaction_horizon.h"

#include "core/storage/consumer_offsets/group_topic_state.h"
#include "tests/unit/core/workbench/state/offsets_log.h"

#include <gtest/gtest.h>
#include <random>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;

bool isThinnedAt(const OffsetsLog& log, const StateMoment& moment) {
    CompactionHorizon horizon(log.partition());
    log.read([&horizon](const BatchEntry& entry) { horizon.take(entry); });
    return horizon.thinnedAt(moment).has_value();
}

std::string groupJsonAt(const OffsetsLog& log, const StateMoment& moment) {
    const TopicRecordReader reader(SchemaRegistry::embedded());
    TopicStateFold fold([&](std::int32_t partition) { return std::make_unique<GroupTopicState>(reader, partition); },
                        moment);
    log.read([&](const BatchEntry& entry) { fold.take({log.partition(), entry}); });
    fold.finish();
    std::string json;
    if (const auto group = fold.states().at(log.partition())->object({StateObjectKind::Group, "g"})) {
        appendObjectJson(json, *group);
    }
    return json;
}

TEST(CompactionHorizon, ItEndsWhereAKeyIsRepeated) {
    OffsetsLog log;
    for (const std::int32_t partition : {9, 0, 0, 1, 2, 0, 0}) {
        log.writeRecords({commit(partition, log.nextOffset())});
        log.wait(1000);
        if (log.nextOffset() == 4) {
            EXPECT_FALSE(isThinnedAt(log, {.partition = 4, .offset = 2}));
            log.compact();
        }
    }
    for (std::int64_t offset = 0; offset < log.nextOffset(); ++offset) {
        EXPECT_EQ(isThinnedAt(log, {.partition = 4, .offset = offset}), offset >= 1 && offset < 4) << offset;
        EXPECT_EQ(isThinnedAt(log, {.partition = {}, .timeMs = OffsetsLog::kStartMs + offset * 1000 + 500}),
                  offset < 4);
    }
}

TEST(CompactionHorizon, AStateThatIsNotMarkedIsExact) {
    for (unsigned seed = 0; seed < 20; ++seed) {
        std::mt19937 random(seed);
        OffsetsLog whole;
        OffsetsLog compacted;
        const auto cleanedAt = static_cast<std::int64_t>(random() % 30);
        for (std::int64_t offset = 0; offset < 30; ++offset) {
            const WrittenRecord record = commit(static_cast<std::int32_t>(random() % 8), offset);
            for (OffsetsLog* log : {&whole, &compacted}) {
                log->writeRecords({record});
                log->wait(1000);
            }
            if (offset == cleanedAt) {
                compacted.compact();
            }
        }
        for (std::int64_t second = 0; second < 30; ++second) {
            const StateMoment moment{.partition = {}, .timeMs = OffsetsLog::kStartMs + second * 1000 + 500};
            if (!isThinnedAt(compacted, moment)) {
                EXPECT_EQ(groupJsonAt(compacted, moment), groupJsonAt(whole, moment)) << seed << ' ' << second;
            }
        }
        EXPECT_FALSE(isThinnedAt(compacted, {.partition = {}, .timeMs = compacted.nowMs()}));
    }
}

}  // namespace
}  // namespace brokerscope
