#include "core/groups/group_timeline.h"
#include "core/groups/sources/group_sources.h"
#include "tests/unit/core/workbench/state/answer_lines.h"
#include "tests/unit/core/workbench/state/offsets_log.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;

// The life of group "g" beside a busy group. Its protocol, size and intervals vary with the seed. The overview, the
// rows and the timeline must find the same resets in it.
class Resets : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kMinuteMs = 60'000;

    std::int64_t between(std::int64_t min, std::int64_t max) {
        return min + static_cast<std::int64_t>(m_random() % static_cast<std::uint64_t>(max - min + 1));
    }
    void pause(std::int64_t minMs, std::int64_t maxMs) {
        m_log.writeRecords({commit(0, m_log.nextOffset(), "neighbour")});
        m_log.wait(between(minMs, maxMs));
    }
    void join() {
        const std::string id = fmt::format("m-{}", ++m_epoch);
        m_member = id;
        if (m_isClassic) {
            m_log.writeRecords({classic(m_epoch, {{id, {}, ""}})});
        } else {
            m_log.writeRecords({member(5, id), epoch(3, m_epoch), target(7, id, {0}), targetEpoch(6, m_epoch),
                                current(8, id, {m_epoch, 0, 0, {0}, {}, {}})});
        }
        m_log.wait(100);
    }
    void leave() {
        ++m_epoch;
        if (m_isClassic) {
            m_log.writeRecords({classic(m_epoch, {})});
        } else {
            m_log.writeRecords(
                {gone(8, m_member), gone(7, m_member), gone(5, m_member), epoch(3, m_epoch), targetEpoch(6, m_epoch)});
        }
    }
    // Moves every partition, in that many requests.
    void move(std::int64_t distance, std::int32_t requests = 1) {
        m_position += distance;
        for (std::int32_t request = 0; request < requests; ++request) {
            const std::int32_t first = m_partitions * request / requests;
            const std::int32_t end = m_partitions * (request + 1) / requests;
            if (request > 0) {
                pause(5, 4000);
            }
            m_log.writeRecords(OffsetsLog::commits(end - first, m_position, "g", first));
        }
    }
    void consume(std::int64_t intervalMs, std::int32_t requests = 1) {
        for (std::int64_t round = between(4, 12); round > 0; --round) {
            pause(intervalMs, intervalMs + intervalMs / 5);
            move(between(1, 500), requests);
        }
    }
    void runAndStop() {
        join();
        consume(5000);
        m_log.wait(100);
        leave();
        pause(1000, 10 * kMinuteMs);
    }
    void reset(std::int64_t distance, std::int32_t requests = 1) {
        m_expected.push_back(text(m_log.nextOffset(), distance < 0 ? m_partitions : 0, distance > 0 ? m_partitions : 0,
                                  m_partitions * std::abs(distance)));
        m_expectedMarks.emplace_back(m_log.nowMs(),
                                     distance < 0 ? LaneMark::Kind::OffsetReset : LaneMark::Kind::OffsetsSet);
        move(distance, requests);
    }
    std::int64_t anyDistance() { return between(1, 900) * (between(0, 1) == 0 ? -1 : 1); }

    static std::string text(std::int64_t first, auto back, auto forward, auto offsets) {
        return fmt::format("at {}: {} back, {} forward, by {}", first, back, forward, offsets);
    }
    static std::string text(const auto& reset) {
        return text(reset.first.offset, reset.partitionsBack, reset.partitionsForward,
                    reset.offsetsBack + reset.offsetsForward);
    }

    void expectInOverview(std::int64_t from) const {
        std::vector<std::string> found;
        for (const GroupReset& reset : answerRows<GroupReset>(foldOffsets({&m_log}, {}, from).answers)) {
            found.insert(found.begin(), text(reset));
        }
        EXPECT_EQ(found, m_expected) << "overview";
    }
    void expectInRows(std::int64_t from) const {
        TopicRowBuilder builder(SchemaRegistry::embedded(), {.decodedAs = std::string(kOffsetsTopic), .hasInfo = true});
        std::map<std::int64_t, RecordedReset> resets;
        std::map<std::int64_t, std::int32_t> rows;
        const auto take = [&](const BatchEntry& entry) {
            builder.add(m_log.partition(), entry, {}, {.first = from});
            const SharedTopicPiece piece = builder.take();
            for (const RecordedReset& reset : piece->resets) {
                resets[reset.first.offset] = reset;
            }
            for (const TopicRow& row : piece->rows) {
                ++rows[row.roundOffset];
            }
        };
        m_log.read(take, from);
        std::vector<std::string> found;
        for (const auto& [first, reset] : resets) {
            if (!reset.isWithdrawn) {
                found.push_back(text(reset));
                EXPECT_EQ(rows[first], m_partitions);
            }
        }
        EXPECT_EQ(found, m_expected) << "rows";
    }
    // `isShuffled`: events arrive out of order, so that the timeline takes back what it concluded.
    void expectInTimeline(bool isShuffled) {
        GroupSources sources(SchemaRegistry::embedded());
        std::vector<GroupEvent> events;
        sources.recordsFromStart(m_log.partition());
        m_log.read([&](const BatchEntry& entry) { sources.records(m_log.partition(), entry.bytes, events); });
        std::erase_if(events, [](const GroupEvent& event) { return event.group != "g"; });
        for (std::size_t at = 1; isShuffled && at < events.size(); at += 2) {
            std::swap(events[at - 1], events[at]);
        }
        TimelineLimits limits;
        limits.reorderMs = 1000 * kMinuteMs;
        GroupTimeline timeline("g", limits);
        for (const GroupEvent& event : events) {
            timeline.append({&event, 1});
        }
        timeline.finish();
        std::vector<std::pair<std::int64_t, LaneMark::Kind>> marks;
        std::vector<std::string> details;
        for (const LaneMark& mark : timeline.lanes().marks) {
            if (mark.kind == LaneMark::Kind::OffsetReset || mark.kind == LaneMark::Kind::OffsetsSet) {
                marks.emplace_back(mark.timeMs, mark.kind);
                EXPECT_THAT(mark.words, ::testing::EndsWith(fmt::format(" and {} more", m_partitions - 1)));
            }
            if (mark.kind == LaneMark::Kind::OffsetReset) {
                details.push_back(mark.words);
            }
        }
        EXPECT_EQ(marks, m_expectedMarks) << "timeline";
        std::vector<std::string> incidents;
        for (const GroupIncident& incident : timeline.snapshot()->incidents) {
            if (incident.kind == GroupIncident::Kind::OffsetsReset) {
                incidents.push_back(incident.details);
            }
        }
        EXPECT_EQ(incidents, details);
    }
    void expectInRecords(std::int64_t from = 0) const {
        expectInOverview(from);
        expectInRows(from);
    }
    void expectEverywhere() {
        expectInRecords();
        expectInTimeline(false);
        expectInTimeline(true);
    }

    OffsetsLog& log() { return m_log; }
    bool isClassic() const { return m_isClassic; }
    std::vector<WrittenRecord> commitsMovedBy(std::int64_t distance) {
        return OffsetsLog::commits(m_partitions, m_position += distance);
    }

private:
    std::mt19937 m_random{GetParam()};
    bool m_isClassic = GetParam() % 2 == 0;
    std::int32_t m_partitions = static_cast<std::int32_t>(between(4, 30));
    OffsetsLog m_log;
    std::int32_t m_epoch = 1;
    std::string m_member;
    std::int64_t m_position = 100'000;
    std::vector<std::string> m_expected;
    std::vector<std::pair<std::int64_t, LaneMark::Kind>> m_expectedMarks;
};

TEST_P(Resets, OneIsTheLastRecord) {
    runAndStop();
    reset(anyDistance());
    expectEverywhere();
}

TEST_P(Resets, MembersReturnAtOnce) {
    for (int times = 0; times < 3; ++times) {
        runAndStop();
        reset(anyDistance());
        pause(500, 5000);
    }
    runAndStop();
    expectEverywhere();
}

TEST_P(Resets, OneIsSpreadOverSeveralRequests) {
    runAndStop();
    reset(anyDistance(), static_cast<std::int32_t>(between(2, 4)));
    expectEverywhere();
}

TEST_P(Resets, OneIsUndoneByTheNext) {
    runAndStop();
    reset(between(1, 900));
    pause(2 * kMinuteMs, 3 * kMinuteMs);
    reset(-between(1, 900));
    pause(2 * kMinuteMs, 3 * kMinuteMs);
    reset(between(1, 900));
    expectEverywhere();
}

TEST_P(Resets, AMemberThatSeeksBackMakesNone) {
    join();
    consume(5000);
    pause(1000, 5000);
    move(-between(1, 900));
    consume(5000);
    expectEverywhere();
}

TEST_P(Resets, AConsumerThatUsesAssignMakesNone) {
    runAndStop();
    const std::array<std::int64_t, 4> intervalsMs{200, 5000, kMinuteMs, 10 * kMinuteMs};
    consume(intervalsMs[GetParam() / 2 % intervalsMs.size()], static_cast<std::int32_t>(between(1, 3)));
    expectEverywhere();
}

TEST_P(Resets, OneFollowsAConsumerThatUsedAssign) {
    runAndStop();
    consume(5000);
    pause(2 * kMinuteMs, 60 * kMinuteMs);
    reset(anyDistance());
    expectEverywhere();
}

TEST_P(Resets, AJobThatOnlyCommitsIsResetOnlyBackwards) {
    consume(between(1000, 10 * kMinuteMs), static_cast<std::int32_t>(between(1, 3)));
    pause(20 * kMinuteMs, 600 * kMinuteMs);
    move(between(1, 900));
    expectEverywhere();
    pause(1000, kMinuteMs);
    reset(-between(1, 900));
    consume(kMinuteMs);
    expectEverywhere();
}

TEST_P(Resets, ATransactionMakesNone) {
    runAndStop();
    for (int times = 0; times < 4; ++times) {
        log().write(inTransaction(7, commitsMovedBy(anyDistance())));
        log().wait(10);
        log().write(markerBatch(7, times != 2));
        pause(100, 10 * kMinuteMs);
    }
    expectEverywhere();
}

TEST_P(Resets, OneFollowsACompaction) {
    runAndStop();
    pause(10, 20);
    log().compact();
    reset(anyDistance());
    expectEverywhere();
}

TEST_P(Resets, OneFollowsCompactedTransactions) {
    runAndStop();
    log().write(inTransaction(7, commitsMovedBy(50)));
    pause(10, 20);
    log().write(markerBatch(7, true));
    pause(2 * kMinuteMs, 10 * kMinuteMs);
    log().compact();
    reset(anyDistance());
    expectEverywhere();
}

TEST_P(Resets, CompactionMakesNone) {
    runAndStop();
    consume(5000);
    log().compact();
    consume(5000);
    expectEverywhere();
    log().compact();
    expectInRecords();
}

TEST_P(Resets, AReadingThatStartsLateDoesNotKnowTheMembers) {
    join();
    const std::int64_t from = log().nextOffset();
    consume(5000);
    pause(1000, 5000);
    move(-between(1, 900));
    expectInRecords(from);
    leave();
    pause(1000, 5000);
    // Only a classic group's record has all its members.
    if (isClassic()) {
        reset(anyDistance());
    } else {
        move(anyDistance());
    }
    expectInRecords(from);
}

INSTANTIATE_TEST_SUITE_P(Seeds, Resets, ::testing::Range(0U, 16U));

}  // namespace
}  // namespace brokerscope
