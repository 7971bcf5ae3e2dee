#include "core/investigation/topic_files/segment_gaps.h"

#include "core/investigation/kept_groups.h"
#include "core/investigation/source_files.h"
#include "core/investigation/topic_files/topic_segment_reader.h"
#include "tests/unit/core/storage/consumer_offsets/group_values.h"
#include "tests/unit/core/workbench/state/folded_topic.h"
#include "tests/unit/core/workbench/topics/written_topic.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Segments of __consumer_offsets-18, each of commits at these offsets, in batches of one.
class SegmentsOnDisk {
public:
    SegmentsOnDisk() { std::filesystem::create_directories(folder()); }
    ~SegmentsOnDisk() { std::filesystem::remove_all(m_path); }
    SegmentsOnDisk(const SegmentsOnDisk&) = delete;
    SegmentsOnDisk& operator=(const SegmentsOnDisk&) = delete;

    void write(std::int64_t base, const std::vector<std::int64_t>& offsets) {
        std::ofstream log(folder() / fmt::format("{:020}.log", base), std::ios::binary);
        for (const std::int64_t offset : offsets) {
            WrittenBatch batch;
            batch.records = {commit(static_cast<std::int32_t>(offset % 3), offset)};
            batch.timestamp = 1000 + offset;
            const ByteBuffer bytes = sealed(batch, offset);
            log.write(reinterpret_cast<const char*>(bytes.data()), static_cast<std::streamsize>(bytes.size()));
        }
    }
    // What the cleaner of the broker notes: up to which offset it has come.
    void cleanedUpTo(std::int64_t offset) {
        std::ofstream(m_path / "cleaner-offset-checkpoint") << "0\n1\n__consumer_offsets 18 " << offset << '\n';
    }
    std::vector<std::string> missing() const {
        SegmentGaps gaps;
        TopicSegmentReader reader(listFileTopics(m_path.string()).value().front().segments);
        using Step = TopicSegmentReader::Step;
        for (Step step{}; (step = reader.next()) != Step::End;) {
            if (step == Step::Part) {
                gaps.take(reader.segment(), reader.part().entry);
            }
        }
        std::vector<std::string> texts;
        for (const MissingRecords& missing : gaps.missing()) {
            texts.push_back(fmt::format("{}:{}-{}", missing.partition, missing.first, missing.last));
        }
        return texts;
    }
    std::string path() const { return m_path.string(); }

private:
    std::filesystem::path folder() const { return m_path / "__consumer_offsets-18"; }
    std::filesystem::path m_path = temporaryPath("segment-gaps");
};

TEST(SegmentGaps, ASegmentThatIsNotThere) {
    SegmentsOnDisk log;
    log.write(0, {0, 1, 2});
    log.write(3, {3, 4});
    EXPECT_THAT(log.missing(), IsEmpty());
    log.write(9, {9, 10});
    EXPECT_THAT(log.missing(), ElementsAre("18:5-8"));
}

TEST(SegmentGaps, WhatTheCleanerTookIsNotMissing) {
    SegmentsOnDisk log;
    log.write(0, {0, 2});
    log.write(6, {6, 7});
    EXPECT_THAT(log.missing(), IsEmpty()) << "it was in the first segment";
    log.write(0, {0, 1, 2});
    log.write(6, {6, 9});
    EXPECT_THAT(log.missing(), IsEmpty()) << "it was in the second one, and comes from the beginning";
}

TEST(SegmentGaps, TheCleanersOwnWordCounts) {
    SegmentsOnDisk log;
    log.write(0, {0, 1, 2});
    log.write(6, {6, 7});
    log.cleanedUpTo(6);
    EXPECT_THAT(log.missing(), IsEmpty());
    log.write(0, {0, 2});
    log.cleanedUpTo(3);
    EXPECT_THAT(log.missing(), ElementsAre("18:3-5"));
}

TEST(SegmentGaps, ALogWithoutItsBeginning) {
    SegmentsOnDisk log;
    log.write(7, {9, 10});
    EXPECT_THAT(log.missing(), ElementsAre("18:0-6"));
}

// What was set before the gap may have been set again in it.
TEST(SegmentGaps, FactsBeforeAGapAreDoubtful) {
    SegmentsOnDisk log;
    log.write(0, {0, 1, 2});
    log.write(6, {6});
    FoldedTopic topic("offsets");
    TopicSegmentReader reader(listFileTopics(log.path()).value().front().segments);
    using Step = TopicSegmentReader::Step;
    for (Step step{}; (step = reader.next()) != Step::End;) {
        if (step == Step::Part) {
            topic.fold.take(entryOf(reader.segment(), reader.part().entry));
        }
    }
    topic.fold.finish();
    auto group = topic.fold.states().at(18)->object({StateObjectKind::Group, "g"});
    ASSERT_TRUE(group);
    topic.fold.addDoubts(*group, 18);
    std::vector<std::string> doubts;
    for (const DoubtfulFact& fact : group->doubtful) {
        doubts.push_back(fact.name + ": " + fact.sentence());
    }
    EXPECT_THAT(doubts,
                ElementsAre("offsets[t-1]: records 18:3-5 are missing", "offsets[t-2]: records 18:3-5 are missing"));
}

TEST(SegmentGaps, FactsOfADamagedBatchAreDoubtful) {
    FoldedTopic topic("offsets");
    WrittenBatch batch;
    batch.records = {commit(0, 5)};
    const ByteBuffer bytes = sealed(batch, 0);
    BatchEntry entry;
    BatchIterator(bytes).next(entry);
    TopicEntry damaged{0, entry};
    damaged.isDamaged = true;
    topic.fold.take(damaged);
    topic.fold.finish();
    auto group = topic.state().object({StateObjectKind::Group, "g"});
    ASSERT_TRUE(group);
    topic.fold.addDoubts(*group, 0);
    ASSERT_EQ(group->doubtful.size(), 1u);
    EXPECT_EQ(group->doubtful[0].sentence(), "the batch with records 0:0 is corrupt");
}

TEST(SegmentGaps, SegmentsThatAreOpenedTogetherAreOneLog) {
    SegmentsOnDisk log;
    log.write(0, {0, 1});
    log.write(2, {2});
    const auto segments = listFileTopics(log.path()).value().front().segments;
    KeptGroups kept(SchemaRegistry::embedded());
    std::vector<GroupEvent> events;
    kept.read(classifyFiles({segments.at(1).path, segments.at(0).path}, {}), std::nullopt,
              [&](KeptGroupsPiece piece) { std::ranges::move(piece.events, std::back_inserter(events)); });
    EXPECT_GE(events.size(), 3u);
    EXPECT_TRUE(std::ranges::is_sorted(events, {}, &GroupEvent::timeMs));
    EXPECT_NE(kept.batchOf({18, 0}), nullptr);
    EXPECT_NE(kept.batchOf({18, 2}), nullptr);
}

TEST(SegmentGaps, GroupsAreNotSeenWhereASegmentIsNotThere) {
    SegmentsOnDisk log;
    log.write(0, {0, 1, 2});
    log.write(6, {6});
    KeptGroups kept(SchemaRegistry::embedded());
    std::vector<GroupEvent> events;
    RecordFaults faults;
    kept.read(classifyFiles({log.path()}, {}), std::nullopt, [&](KeptGroupsPiece piece) {
        events.insert(events.end(), piece.events.begin(), piece.events.end());
        faults = piece.faults;
    });
    const auto blind = std::ranges::find_if(
        events, [](const GroupEvent& event) { return std::holds_alternative<SourceBlind>(event.said); });
    ASSERT_NE(blind, events.end());
    EXPECT_EQ(blind->earliestMs, 1002);
    EXPECT_EQ(blind->timeMs, 1006);
    EXPECT_EQ(std::get<SourceBlind>(blind->said).why, "records 3 to 5 are missing from the segments");
    ASSERT_EQ(faults.count(), 1u);
    EXPECT_THAT(faults.first().front().sentence, HasSubstr("records 3 to 5 are missing"));
}

}  // namespace
}  // namespace brokerscope
