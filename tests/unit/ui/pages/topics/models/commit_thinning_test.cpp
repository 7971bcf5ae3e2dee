#include "ui/pages/topics/models/commit_thinning.h"

#include "core/workbench/topics/topic_scan.h"
#include "tests/unit/core/workbench/state/offsets_log.h"
#include "ui/pages/topics/models/topic_rows_model.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;

SharedTopicPiece searchedCommits(const OffsetsLog& log) {
    TopicScan scan;
    scan.group = "g";
    TopicRowBuilder builder(SchemaRegistry::embedded(), {.decodedAs = std::string(kOffsetsTopic), .hasInfo = true},
                            scan);
    log.read([&](const BatchEntry& entry) {
        addBatch(builder, log.partition(), {entry.bytes.begin(), entry.bytes.end()});
    });
    return builder.take();
}

QStringList foldedLinesOf(const SharedTopicPiece& chunk) {
    TopicRowsModel model;
    model.begin({&SchemaRegistry::embedded(), std::string(kOffsetsTopic), std::string(kOffsetsTopic), {}});
    model.append({chunk});
    QStringList lines;
    for (int row = 0; row < model.rowCount(); ++row) {
        lines.append(model.index(row, TopicRowsModel::InfoColumn).data().toString());
    }
    return lines.replaceInStrings(QStringLiteral(" (not all listed)"), QString());
}

TEST(CommitThinning, LeavesTheSameLines) {
    OffsetsLog log;
    log.writeRecords({classic(1, {{"a", {}, ""}})});
    for (int round = 1; round <= 100; ++round) {
        log.wait(1000);
        log.writeRecords(OffsetsLog::commits(round == 20 ? 5 : 4, round == 50 ? 1 : round));
    }
    for (int round = 101; round <= 150; ++round) {
        log.write(inTransaction(7, {commit(0, round)}));
        log.write(markerBatch(7, round != 120));
    }
    log.writeRecords({classic(2, {})});
    log.wait(60'000);
    log.writeRecords(OffsetsLog::commits(4, 1000));
    const SharedTopicPiece whole = searchedCommits(log);
    const SharedTopicPiece thinned = withoutInnerCommits(*whole);
    EXPECT_LT(thinned->rows.size(), whole->rows.size() / 8);
    EXPECT_EQ(foldedLinesOf(thinned).join(u'\n').toStdString(), foldedLinesOf(whole).join(u'\n').toStdString());
}

}  // namespace
}  // namespace brokerscope
