#include "app/cli/topics/fetch_run.h"

#include "app/cli/streams/freed_memory.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/topics/topic_lookup.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/text/diagnostic_json.h"

#include <chrono>
#include <fmt/format.h>
#include <ostream>

namespace brokerscope {
namespace {

// How long a command waits to tell brokers that it goes.
constexpr std::chrono::milliseconds kFarewell{1000};
constexpr std::chrono::milliseconds kPause{100};

// False where the end did not come by itself.
bool takeAll(FetchStream& stream, const FetchTaker& taker, const Interruption* interruption, bool& hasGap) {
    while (!stream.end()) {
        auto piece = stream.next();
        if (!piece) {
            taker.idle();
            piece = stream.next(kPause);
        }
        if (piece && taker.progress) {
            taker.progress(stream.progress());
        }
        hasGap = hasGap || (piece && piece->problem && piece->problem->isGap);
        const bool isEnough = piece && !taker.take(*piece);
        if (isEnough || (interruption != nullptr && interruption->isAsked())) {
            return false;
        }
    }
    return true;
}

void takeLeave(FetchStream& stream) {
    stream.cancel();
    const auto until = std::chrono::steady_clock::now() + kFarewell;
    while (!stream.end() && std::chrono::steady_clock::now() < until) {
        stream.next(kPause);
    }
}

bool isAnswer(const FetchProblem& problem) {
    return problem.errorCode != 0 || statusOfError(problem.error) != kNoAnswer;
}

}  // namespace

int runFetch(const CommandContext& context, LiveCluster& cluster, const FetchOptions& options,
             const FetchTaker& taker) {
    keepFreedMemory();
    std::optional<Interruption> interruption;
    if (options.follow) {
        interruption.emplace();
    }
    const std::shared_ptr<FetchStream> stream = cluster.workbench().fetch(options);
    bool hasGap = false;
    bool hasRecords = false;
    FetchTaker noting = taker;
    noting.take = [&](const FetchPiece& piece) {
        hasRecords = hasRecords || piece.highWatermark > piece.logStartOffset;
        return taker.take(piece);
    };
    const bool isWhole = takeAll(*stream, noting, interruption ? &*interruption : nullptr, hasGap);
    const int status = hasGap && !options.follow ? kDataError : kDone;
    taker.idle();
    if (!isWhole) {
        takeLeave(*stream);
        return status;
    }
    const std::optional<FetchProblem> problem = stream->end()->problem;
    if (!problem) {
        if (const std::string deleted = deletedRecordsText(stream->progress()); !deleted.empty() && !hasRecords) {
            context.remark(fmt::format("bscope: {}: {}", escapedName(options.topic), deleted));
        }
        return status;
    }
    if (!isAnswer(*problem)) {
        return cluster.fail(context, problem->error);
    }
    const ClusterSnapshot* known = cluster.view().snapshot.get();
    if (problem->errorCode != error_code::kUnknownTopicOrPartition ||
        (known != nullptr && known->topic(options.topic) != nullptr)) {
        return context.fail(kDataError, options.topic + ": " + errorLine(problem->error));
    }
    std::string message = missingTopicSentence(known, options.topic);
    if (options.topic == kOffsetsTopic) {
        message += fmt::format(
            " If the cluster has groups, it hides {}, as some hosted services do. Use bscope groups describe.",
            kOffsetsTopic);
    }
    return context.fail(kDataError, message);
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

}  // namespace brokerscope
