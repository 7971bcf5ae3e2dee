#include "app/cli/topics/topic_reading.h"

#include "app/cli/captures/file_problems.h"
#include "app/cli/streams/freed_memory.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/support/input_files.h"
#include "app/cli/topics/topic_lookup.h"
#include "core/records/batch_crc.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/storage/files/topic_of_file.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/assignment_text.h"
#include "core/workbench/sources/cluster_topic_source.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace brokerscope {
namespace {

bool isAnswer(const FetchProblem& problem) {
    return problem.errorCode != 0 || statusOfError(problem.error) != kNoAnswer;
}

int failMetadataLog(const CommandContext& context, LiveCluster& cluster, const Error& error) {
    if (error.id == MessageId::Other) {
        return context.fail(kDataError, fmt::format("{}: {}", kMetadataTopic, error.text()));
    }
    context.remark(fmt::format("bscope: {} is read from the quorum leader: use --bootstrap with its controller "
                               "listener, or --file with a copy of the topic's folder",
                               kMetadataTopic));
    return cluster.fail(context, error);
}

int failTopic(const CommandContext& context, LiveCluster& cluster, const std::string& topic,
              const FetchProblem& problem) {
    if (topic == kMetadataTopic) {
        return failMetadataLog(context, cluster, problem.error);
    }
    if (problem.error.id == MessageId::LimitExceeded && problem.error.arguments.front() == "state") {
        return context.fail(kUsageError, fmt::format("{}: {}. One partition at a time ({}:0) needs less", topic,
                                                     problem.error.text(), topic));
    }
    if (!isAnswer(problem)) {
        return cluster.fail(context, problem.error);
    }
    const ClusterSnapshot* known = cluster.view().snapshot.get();
    if (problem.errorCode != error_code::kUnknownTopicOrPartition ||
        (known != nullptr && known->topic(topic) != nullptr)) {
        return context.fail(kDataError, topic + ": " + errorLine(problem.error));
    }
    std::string message = missingTopicSentence(known, topic);
    if (topic == kOffsetsTopic) {
        message += fmt::format(
            " If the cluster has groups, it hides {}, as some hosted services do. Use bscope groups describe.",
            kOffsetsTopic);
    }
    return context.fail(kDataError, message);
}

// Entries of segments were checked when they were scanned.
bool takeChecked(const CommandContext& context, const TopicChunk& chunk, const TakeTopicEntry& take, int& status) {
    return forEachEntry(chunk, [&](const TopicEntry& entry) {
        const auto crc = entry.segment == nullptr ? checkCrc(entry.entry) : std::nullopt;
        if (const auto remark = crc ? crc->remark(0) : std::nullopt) {
            const std::string line = fmt::format("{}-{}, batch at offset {}: {}", chunk.topic, entry.partition,
                                                 entry.entry.offset, diagnosticLine(*remark));
            status = std::max(status, context.fail(kDataError, line));
        }
        return take(entry);
    });
}

TopicReadingStatus statusOfSource(const TopicSource& source) {
    TopicReadingStatus status;
    source.tell(status);
    return status;
}

}  // namespace

int readChunks(const CommandContext& context, LiveCluster& cluster, const FetchOptions& fetch, TopicSource& source,
               const std::function<bool(const TopicChunk&)>& take, const std::function<void()>& idle) {
    if (fetch.topic == kMetadataTopic && fetch.partition.value_or(0) != 0) {
        return context.fail(kDataError, fmt::format("{} has only partition 0", kMetadataTopic));
    }
    keepFreedMemory();
    std::optional<Interruption> interruption;
    if (fetch.follow) {
        interruption.emplace();
    }
    bool hasGap = false;
    bool isWanted = true;
    const auto goOn = [&] { return isWanted = isWanted && !(interruption && interruption->isAsked()); };
    const auto takeChunk = [&](const TopicChunk& chunk) {
        hasGap = hasGap || (chunk.problem && chunk.problem->isGap);
        if (chunk.problem && fetch.topic == kMetadataTopic) {
            context.remark(fmt::format("bscope: {}: {} (retrying)", kMetadataTopic, chunk.problem->error.text()));
        } else {
            isWanted = take(chunk);
        }
        return goOn();
    };
    const auto wait = [&] {
        idle();
        return goOn();
    };
    const std::optional<FetchProblem> problem = source.read({takeChunk, wait});
    idle();
    source.close();
    if (problem) {
        return failTopic(context, cluster, fetch.topic, *problem);
    }
    if (const std::string deleted = statusOfSource(source).deleted; isWanted && !deleted.empty()) {
        context.remark(fmt::format("bscope: {}: {}", escapedName(fetch.topic), deleted));
    }
    return hasGap && !fetch.follow ? kDataError : kDone;
}

int tellFetchProblem(const CommandContext& context, const FetchPiece& piece) {
    const FetchProblem& problem = *piece.problem;
    context.fail(kDone, fmt::format("{}-{}: {}{}", piece.topic, piece.partition, errorLine(problem.error),
                                    problem.isFinal || problem.isGap ? "" : " (retrying)"));
    if (!problem.isFinal) {
        return kDone;
    }
    return isAnswer(problem) ? kDataError : kNoAnswer;
}

int readTopicFiles(const CommandContext& context, TopicPaths paths, const TakeTopicEntry& take) {
    int worst = kDone;
    FileTopicSource source(context.registry(), std::move(paths), captureFilesOptions(context),
                           printFileProblems(context, worst));
    source.read({[&](const TopicChunk& chunk) { return takeChecked(context, chunk, take, worst); }});
    return worst;
}

int readTopicOfBroker(const CommandContext& context, LiveCluster& cluster, const FetchOptions& fetch,
                      const TakeTopicEntry& take, const std::function<void()>& idle, const TellOffsets& offsets,
                      StateBeginning beginning) {
    const auto source = clusterTopicSource(cluster.workbench(), context.registry(), fetch,
                                           beginning == StateBeginning::WholeLog, context.limits);
    int worst = kDone;
    std::set<std::int32_t> heldBack;
    const auto takeChunk = [&](const TopicChunk& chunk) {
        if (offsets) {
            const TopicReadingStatus status = statusOfSource(*source);
            offsets(static_cast<std::int64_t>(status.done), static_cast<std::int64_t>(status.wanted));
        }
        if (chunk.lastStableOffset >= 0 && chunk.lastStableOffset < chunk.highWatermark &&
            heldBack.insert(chunk.partition).second) {
            context.remark(
                fmt::format("{}-{}: a transaction is open: the last stable offset is {}, the high watermark {}",
                            chunk.topic, chunk.partition, chunk.lastStableOffset, chunk.highWatermark));
        }
        const bool goesOn = takeChecked(context, chunk, take, worst);
        if (chunk.problem) {
            idle();
            worst = std::max(worst, tellFetchProblem(context, chunk));
        }
        return goesOn;
    };
    const int status = readChunks(context, cluster, fetch, *source, takeChunk, idle);
    return std::max(status, worst);
}

}  // namespace brokerscope
