#pragma once

#include "core/records/record_reader.h"
#include "core/workbench/fetch_stream.h"

#include <deque>
#include <map>
#include <vector>

namespace brokerscope {

// A broker lists aborted transactions only for read_committed. This finds them for read_uncommitted, by holding a
// partition's chunks back until the markers of their transactions are read. It stops waiting at the end of the log, at
// a problem, and when it holds kMaxHeldBytes. For one topic. Not thread safe.
class TransactionLookahead {
public:
    static constexpr std::size_t kMaxHeldBytes = 67'108'864;

    // The first offset of each producer's transaction that has no marker so far, by producer id.
    using OpenTransactions = std::map<std::int64_t, std::int64_t>;

    struct Chunk {
        FetchPiece fetched;  // with its aborted transactions
        OpenTransactions open;
    };

    explicit TransactionLookahead(const Limits& limits) : m_markers(limits) {}

    // Returns the chunks of that partition that need not wait any longer, in order.
    std::vector<Chunk> add(FetchPiece chunk);
    std::vector<Chunk> takeAll();

private:
    struct Held {
        FetchPiece fetched;
        std::int64_t nextOffset = 0;
    };
    struct Partition {
        std::deque<Held> held;
        OpenTransactions open;
    };

    void readMarkers(Partition& partition);
    void releaseFirst(Partition& partition, std::vector<Chunk>& released);

    RecordReader m_markers;
    std::map<std::int32_t, Partition> m_partitions;
    std::size_t m_heldBytes = 0;
};

}  // namespace brokerscope
