#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/exchange_store.h"
#include "core/groups/lag/recorded_offsets.h"
#include "core/groups/sources/group_sources.h"
#include "core/investigation/text_logs/text_logs.h"
#include "core/investigation/topic_files/file_progress.h"
#include "core/investigation/topic_files/record_faults.h"
#include "core/investigation/topic_files/topic_file_reader.h"
#include "core/value/value_tree.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

class FrameNumbers;
struct SourceFiles;

// What was read since the last call, and how far the reading is.
struct KeptGroupsPiece {
    FileProgress progress;
    std::vector<GroupEvent> events;
    std::uint64_t exchanges = 0;  // so far
    std::uint64_t records = 0;    // record batches and messages of __consumer_offsets in segments, so far
    RecordFaults faults = {};  // of those segments, so far: what is broken, and files that were not read to their end
    std::string damage = {};   // the first part of a capture or recording that could not be read; empty: none
    std::vector<TimedOffsets> offsets = {};          // from a recorded watch, or held by transactions
    std::vector<TextLogReport> logs = {};            // once all files are read
    std::vector<LoggedProblem> loggedProblems = {};  // all of them, in one piece
    CapturePiece captures = {};                      // of captures and recordings, so far
};

struct KeptGroupsOptions {
    CaptureFilesOptions files = {};     // definitions and key log; its limits and cancel token are not used
    std::set<std::string> groups = {};  // empty: all
    // False: no exchanges() and no offsets, and events name an exchange by its packet (exchangeInPacket).
    bool keepsExchanges = true;
    FileProblemSinks problems = {};  // gets every problem; a piece has only the first few
    TextLogOptions logs = {};
    // Gets each exchange with the id and the feed that its events cite. With it, ids outside a store are those of
    // exchangeInOrder(), so that events have the same order as with a store.
    std::function<void(const Exchange& exchange, std::uint32_t feed)> observer = {};
    // With it, events cite stored exchanges by exchangeInOrder() too, whose serial is the id in exchanges().
    std::shared_ptr<FrameNumbers> frames = {};
};

// What files say about groups: a packet capture, a recording (of a watch, or of anything else that was connected), a
// segment of __consumer_offsets, the folder of one of its partitions, a log directory, or text logs. The same events as
// of a live cluster; what the file has not seen is not in them. read() belongs to one thread; the rest to any.
class KeptGroups {
public:
    // The registry must outlive it.
    explicit KeptGroups(const SchemaRegistry& registry, const Limits& limits = {}, KeptGroupsOptions options = {});

    using Take = std::function<void(KeptGroupsPiece piece)>;
    // Gives piece after piece, the last one too where there is nothing in it. Cancelled: what was read stays good. The
    // files behind a segment that cannot be read to its end are read all the same; its failure is that of the progress.
    // The segments of all paths are replayed as one log; each capture or recording begins anew, and counts its frames
    // on from the previous one. The events of several sources come sorted together, a million at a time.
    // `live`: the events that a watch has had so far, which are passed on too; absent without a watch.
    void read(const SourceFiles& files, std::optional<std::vector<GroupEvent>> live, const Take& take,
              const CancelToken& cancel = {});

    // The exchanges that events name; the oldest of a long file are not kept. None of segments.
    const std::shared_ptr<ExchangeStore>& exchanges() const { return m_exchanges; }
    std::shared_ptr<const FrameNumbers> frames() const { return m_options.frames; }
    // The batch that a record of __consumer_offsets is in, out of the segments or of a Fetch answer that brought it.
    // Null: it is not there any more. Reads files: work for a thread of the pool.
    std::shared_ptr<const ValueTree> batchOf(const RecordPlace& place) const;
    std::vector<TopicSegment> segments() const;  // of __consumer_offsets, as found so far

private:
    class Reading;

    std::shared_ptr<const ValueTree> batchOfSegments(const RecordPlace& place) const;
    std::shared_ptr<const ValueTree> batchOfExchanges(const RecordPlace& place) const;

    const SchemaRegistry& m_registry;
    Limits m_limits;
    KeptGroupsOptions m_options;
    std::shared_ptr<ExchangeStore> m_exchanges;
    std::uint32_t m_feeds = 0;  // files that were read
    mutable std::mutex m_mutex;
    std::vector<TopicSegment> m_segments;  // of __consumer_offsets
};

}  // namespace brokerscope
