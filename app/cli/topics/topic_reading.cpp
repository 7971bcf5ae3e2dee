#include "app/cli/topics/topic_reading.h"

#include "app/cli/captures/file_problems.h"
#include "app/cli/support/input_files.h"
#include "app/cli/topics/fetch_run.h"
#include "app/cli/topics/metadata_run.h"
#include "core/exchange/summary/fetched_records.h"
#include "core/records/batch_crc.h"
#include "core/text/diagnostic_json.h"
#include "core/workbench/topics/metadata_log_reading.h"

#include <algorithm>
#include <fmt/format.h>
#include <ostream>
#include <set>

namespace brokerscope {
namespace {

// Of entries in answers: those of segments were checked when they were scanned. The status that it means.
int tellWrongChecksum(const CommandContext& context, const std::string& topic, std::int32_t partition,
                      const BatchEntry& entry) {
    const auto crc = checkCrc(entry);
    const auto remark = crc ? crc->remark(0) : std::nullopt;
    if (!remark) {
        return kDone;
    }
    return context.fail(kDataError, fmt::format("{}-{}, batch at offset {}: {}", topic, partition, entry.offset,
                                                diagnosticLine(*remark)));
}

}  // namespace

int readTopicFiles(const CommandContext& context, const std::vector<std::string>& paths, const std::string& topic,
                   const TakeTopicEntry& take, std::function<std::vector<TopicSegment>(const FileTopic& topic)> choose,
                   const TakeTopicNames& takeNames) {
    const TopicNames none;  // exchanges bring their own
    int worst = kDone;
    const auto takeOutput = [&](const CaptureOutput& output) {
        bool goesOn = true;
        const auto takeSet = [&](std::int32_t partition, ByteView set) {
            BatchIterator entries(set);
            for (BatchEntry entry; goesOn && entries.next(entry);) {
                worst = std::max(worst, tellWrongChecksum(context, topic, partition, entry));
                // A capture may begin anywhere in the log.
                goesOn = take({partition, entry, entry.kind == EntryKind::Batch ? entry.offset : 0});
            }
        };
        for (const CapturedExchange& captured : output.exchanges) {
            if (takeNames && captured.exchange.topicNames != nullptr) {
                takeNames(captured.exchange.topicNames);
            }
            visitFetchedRecords(context.registry(), captured.exchange, none, topic, takeSet, context.choice(),
                                context.limits);
        }
        return goesOn;
    };
    TopicFileReader files(context.registry(), topic, captureFilesOptions(context),
                          {[&take](const TopicSegment& segment, const BatchEntry& entry, bool isDamaged) {
                               TopicEntry wanted = entryOf(segment, entry);
                               wanted.isDamaged = isDamaged;
                               return take(wanted);
                           },
                           [&takeOutput](const CaptureOutput& output, bool) { return takeOutput(output); }, [] {},
                           std::move(choose), printFileProblems(context, worst)});
    files.read(paths);
    return worst;
}

int readTopicOfBroker(const CommandContext& context, LiveCluster& cluster, const FetchOptions& fetch,
                      const TakeTopicEntry& take, const std::function<void()>& idle, const TellOffsets& offsets,
                      StateBeginning beginning) {
    int worst = kDone;
    const auto takeChecked = [&](const std::string& topic, const TopicEntry& entry) {
        worst = std::max(worst, tellWrongChecksum(context, topic, entry.partition, entry.entry));
        return take(entry);
    };
    if (fetch.topic == kMetadataTopic) {
        const auto takeEntry = [&](const TopicEntry& entry) { return takeChecked(fetch.topic, entry); };
        return std::max(runMetadata(context, cluster, fetch, takeEntry, idle, offsets, beginning), worst);
    }
    std::set<std::int32_t> heldBack;
    const auto takePiece = [&](const FetchPiece& piece) {
        if (piece.lastStableOffset >= 0 && piece.lastStableOffset < piece.highWatermark &&
            heldBack.insert(piece.partition).second) {
            context.remark(
                fmt::format("{}-{}: a transaction is open: the last stable offset is {}, the high watermark {}",
                            piece.topic, piece.partition, piece.lastStableOffset, piece.highWatermark));
        }
        bool goesOn = true;
        BatchIterator entries(piece.records);
        for (BatchEntry entry; goesOn && entries.next(entry);) {
            goesOn = takeChecked(piece.topic, {piece.partition, entry, piece.firstOffset, piece.endOffset});
        }
        if (piece.problem) {
            idle();
            worst = std::max(worst, tellFetchProblem(context, piece));
        }
        return goesOn;
    };
    FetchTaker taker{takePiece, idle};
    if (offsets) {
        taker.progress = [&offsets](const FetchProgress& progress) {
            offsets(progress.offsetsDone, progress.offsetsWanted);
        };
    }
    return std::max(runFetch(context, cluster, fetch, taker), worst);
}

}  // namespace brokerscope
