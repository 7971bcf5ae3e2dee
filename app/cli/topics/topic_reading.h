#pragma once

#include "app/cli/live/live_cluster.h"
#include "core/investigation/topic_files/state_segments.h"
#include "core/workbench/sources/file_topic_source.h"

#include <functional>

namespace brokerscope {

// What is done with each entry of a topic. False: nothing more is wanted.
using TakeTopicEntry = std::function<bool(const TopicEntry& entry)>;

// Reads a source of the cluster for a command: to its end, until `take` has enough or, where the fetch follows, until
// Ctrl+C. `idle` is called when nothing is there for now. Prints why nothing could be read, and returns that status.
// Otherwise the status is 1 if records of a bounded range vanished before they were read, and 0: the problems in chunks
// are for `take` to print.
int readChunks(const CommandContext& context, LiveCluster& cluster, const FetchOptions& fetch, TopicSource& source,
               const std::function<bool(const TopicChunk&)>& take, const std::function<void()>& idle);

// Prints the problem of a chunk. Returns 1 where a response held an error, 3 for want of responses, and 0 where the
// fetch goes on.
int tellFetchProblem(const CommandContext& context, const FetchPiece& piece);

// The next two print every problem, wrong checksums included, and return the status.
int readTopicFiles(const CommandContext& context, TopicPaths paths, const TakeTopicEntry& take);
// `offsets` gets how many of the wanted offsets were read; it may be empty. `beginning` is for __cluster_metadata.
using TellOffsets = std::function<void(std::int64_t done, std::int64_t wanted)>;
int readTopicOfBroker(const CommandContext& context, LiveCluster& cluster, const FetchOptions& fetch,
                      const TakeTopicEntry& take, const std::function<void()>& idle, const TellOffsets& offsets = {},
                      StateBeginning beginning = StateBeginning::WholeLog);

}  // namespace brokerscope
