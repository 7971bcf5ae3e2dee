#include "core/workbench/state/resumable_fold.h"

#include "core/text/records/answer_text.h"
#include "tests/unit/core/workbench/state/offsets_log.h"

#include <gmock/gmock.h>

#include <random>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;

class ResumedFold : public ::testing::Test {
protected:
    std::vector<ReadResult<BatchAtOffset>> batches(const std::map<std::int32_t, std::int64_t>& offsets) const {
        std::vector<ReadResult<BatchAtOffset>> found;
        for (const auto& wanted : offsets) {
            BatchAtOffset batch;
            logs.at(static_cast<std::size_t>(wanted.first)).read([&](const BatchEntry& entry) {
                if (batch.records.empty() && BatchHeader::read(entry.bytes).lastOffset() >= wanted.second) {
                    batch.records.assign(entry.bytes.begin(), entry.bytes.end());
                }
            });
            found.emplace_back(std::move(batch));
            if (wanted.first == offlinePartition) {
                found.back() = std::unexpected(ReadError{failure(MessageId::Other, {"no leader"}).error()});
            }
        }
        return found;
    }

    void readFrom(std::map<std::int32_t, std::int64_t> starts) {
        for (const OffsetsLog& log : logs) {
            const std::int64_t start = starts[log.partition()];
            const auto take = [&](const BatchEntry& entry) {
                fold.take({log.partition(), entry, start});
                ++batchesRead;
            };
            log.read(take, start);
        }
    }

    // Returns the problem.
    std::string reload(const std::function<void()>& meanwhile = [] {}) {
        const auto fetch = [this](const auto& offsets) { return batches(offsets); };
        batchesRead = 0;
        const ResumableFold::Resumption resumed = fold.resume(fetch, {});
        meanwhile();
        readFrom(resumed.startOffsets);
        if (const ResumableFold::Resumption confirmed = fold.confirm(fetch, {}); confirmed.hasDropped) {
            readFrom(confirmed.startOffsets);
        }
        return resumed.problem;
    }

    static std::vector<std::string> jsonOf(const TopicAnswers& all) {
        std::vector<std::string> lines{std::to_string(all.records)};
        for (const TopicAnswer& answer : all.answers) {
            std::ranges::move(answerOutput(answer, true), std::back_inserter(lines));
        }
        return lines;
    }

    void expectSameAsNewReading() {
        const AnswerOptions options{.nowMs = OffsetsLog::kStartMs + 1'000'000, .isOfCluster = true};
        EXPECT_EQ(jsonOf(fold.conclude(options).first),
                  jsonOf(foldOffsets({&logs.front(), &logs.back()}, options).answers));
    }

    void commitRounds(std::size_t partition, int rounds, const std::string& group = "g") {
        for (int round = 0; round < rounds; ++round) {
            logs.at(partition).wait(1000);
            logs.at(partition).writeRecords(OffsetsLog::commits(2, ++lastCommit, group + std::to_string(partition)));
        }
    }

    std::vector<OffsetsLog> logs{OffsetsLog(0), OffsetsLog(1)};
    ResumableFold fold{SchemaRegistry::embedded(), std::string(kOffsetsTopic), {}};
    std::int32_t offlinePartition = -1;
    std::int64_t lastCommit = 0;
    int batchesRead = 0;
};

TEST_F(ResumedFold, ReadsOnlyWhatIsNewOrCompacted) {
    commitRounds(0, 10);
    commitRounds(1, 10);
    reload();
    commitRounds(0, 2);
    reload();
    EXPECT_EQ(batchesRead, 2);
    expectSameAsNewReading();
    logs[1].compact();
    reload();
    EXPECT_EQ(batchesRead, 1);
    expectSameAsNewReading();
}

TEST_F(ResumedFold, NoticesAnotherLogOfTheSameLength) {
    commitRounds(0, 3);
    reload();
    logs[0] = OffsetsLog(0);
    commitRounds(0, 3, "other");
    reload();
    expectSameAsNewReading();
}

TEST_F(ResumedFold, NoticesAChangeAfterItsFirstCheck) {
    commitRounds(0, 3);
    reload();
    commitRounds(0, 3);
    reload([this] { logs[0].compact(); });
    expectSameAsNewReading();
}

TEST_F(ResumedFold, LeavesAloneWhatItCannotCheck) {
    commitRounds(0, 3);
    reload();
    commitRounds(0, 1);
    offlinePartition = 0;
    EXPECT_EQ(reload(), "partition 0: no leader");
    EXPECT_EQ(batchesRead, 0);
    offlinePartition = -1;
    EXPECT_EQ(reload(), "");
    EXPECT_EQ(batchesRead, 1);
    expectSameAsNewReading();
}

TEST_F(ResumedFold, EqualsANewReadingAfterRandomChanges) {
    std::mt19937 random(116);  // NOLINT(bugprone-random-generator-seed,cert-msc51-cpp,cert-msc32-c)
    std::vector<OffsetsLog> earlier = logs;
    for (int step = 0; step < 200 && !HasFailure(); ++step) {
        const std::size_t partition = random() % 2;
        const std::string group = "g" + std::to_string(random() % 3);
        const auto change = random() % 10;
        if (change == 0) {
            logs[partition].compact();
        } else if (change == 1) {
            logs[partition] = earlier[partition];
        } else if (change == 2) {
            earlier = logs;
        } else if (change == 3) {
            lastCommit /= 2;
        } else if (change == 4) {
            logs[partition].writeRecords({commitGone(0, group + std::to_string(partition))});
        } else {
            commitRounds(partition, 1, group);
        }
        if (random() % 2 == 0) {
            reload();
            expectSameAsNewReading();
        }
    }
}

}  // namespace
}  // namespace brokerscope
