#pragma once

#include "core/net/cluster/flow.h"
#include "core/net/cluster/own_fetch_session.h"
#include "core/net/cluster/reconnect_backoff.h"
#include "core/net/fetch/fetch_partitions.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace brokerscope {

// Reads one topic from the leaders of its partitions, as a state machine without sockets and clocks:
//
//   Metadata -> of each leader: ListOffsets of the end, of the start -> Fetch, Fetch … -> its session is closed
//
// One request a broker is under way at a time (beside Metadata), and none while there is no room for its answer.
//
//   trouble that passes   by the error table or because a broker is away: tried again with new metadata until a
//                         partition has been without success for the timeout; when following, for good
//   a broker that hangs   metadata is asked of another one, and partitions continue at their new leaders
//   a new leader          is asked whether it has all that was read (KIP-320)
//   out of range          is reported; a fetch from the beginning, or one that follows, goes on at the new beginning
//
// A preferred replica (KIP-392) and a throttle time (KIP-219) are honoured. One that follows looks for partitions that
// the topic has got, and reads them from their beginning. Times are steady-clock ns. Not thread safe.
class FetchPlanner : public Flow {
public:
    struct Context {
        const SchemaRegistry& registry;
        SchemaChoice choice;
        Limits limits;
        std::vector<Endpoint> brokers;  // whom to ask for metadata, in turn; not empty
        std::int64_t timeoutNs = 0;
    };

    FetchPlanner(Context context, FetchOptions options);

    FlowSteps start(std::int64_t nowNs) override;
    FlowSteps prepared(const Endpoint& broker, const PreparedResult& result, std::int64_t nowNs) override;
    FlowSteps answered(std::uint64_t id, const AnsweredResult& result, std::int64_t nowNs) override;
    FlowSteps wake(std::int64_t nowNs) override;
    // Whether answers may come: false holds Fetch requests back.
    FlowSteps setRoom(bool hasRoom, std::int64_t nowNs);
    // With `follow`: a broker whose partitions are read to their end is asked only so often, and metadata is read less
    // often too. 0: at once.
    FlowSteps setFollowInterval(std::int64_t intervalNs, std::int64_t nowNs);
    // No more of it is wanted; this takes effect with the next call that returns steps.
    void endPartition(std::int32_t partition) { m_partitions.finishEarly(partition); }
    // No more records are wanted; Done follows once the sessions are closed.
    FlowSteps stop(std::int64_t nowNs);

    std::vector<FetchPiece> takePieces() { return m_partitions.takePieces(); }
    // After Done: of the topic as a whole, before any of its partitions was known.
    const std::optional<FetchProblem>& problem() const { return m_problem; }
    const FetchProgress& progress() const { return m_partitions.progress(); }

private:
    enum class LinkState : std::uint8_t { New, Preparing, Ready };
    static constexpr std::int64_t kFirstMaxBytes = 524'288;
    struct Link {  // to one broker
        LinkState state = LinkState::New;
        std::shared_ptr<const BrokerVersions> versions;
        OwnFetchSession session;
        bool isBusy = false;
        bool isAskingMetadata = false;
        std::int64_t preparingSinceNs = 0;
        std::int64_t notBeforeNs = 0;
        std::int64_t fetchedNs = 0;  // when the latest Fetch was sent
        ReconnectBackoff backoff;
        int sessionsLost = 0;                    // in a row
        std::int64_t maxBytes = kFirstMaxBytes;  // of its next response; it grows while they come quickly
    };
    enum class Question : std::uint8_t { Metadata, End, Start, Epoch, Fetch, Close };
    struct Asked {
        Question question = Question::Metadata;
        Endpoint broker;
        std::int16_t version = 0;
        std::int64_t sentNs = 0;
        std::vector<std::int32_t> partitions;
    };

    FlowSteps advance();
    bool isStalled(const Endpoint& broker);
    bool isMetadataWanted();
    void wantMetadata();
    void drive(const Endpoint& broker, Link& link);
    bool ready(const Endpoint& broker, Link& link);
    void askOffsets(const Endpoint& broker, Link& link, Question question);
    void askEpochs(const Endpoint& broker, Link& link);
    void askFetch(const Endpoint& broker, Link& link);
    void closeSession(const Endpoint& broker, Link& link);
    void finishIfOver();
    void ask(Asked asked, std::int16_t apiKey, Result<ValueDraft> body, std::int64_t patienceMs);
    std::int16_t versionOf(const Link& link, int apiKey) const;  // -1: none that both sides know

    void metadataAnswered(const Asked& asked, const Exchange& exchange);
    void metadataFailed(const FetchProblem& problem, std::int64_t sinceNs);
    void topicUnknown(std::int64_t sinceNs);
    void adopt(const ClusterSnapshot& snapshot, const TopicInfo& topic, std::int64_t sinceNs);
    void offsetsAnswered(const Asked& asked, const Exchange& exchange);
    void epochsAnswered(const Asked& asked, const Exchange& exchange);
    // Null: the partition has moved on since the request was sent.
    FetchPartition* askedPartition(const Asked& asked, std::int32_t index, FetchPhase phase);
    void answerIsMalformed(const Asked& asked, const FetchProblem& problem);
    void fetchAnswered(const Asked& asked, const Exchange& exchange);
    bool sessionAnswered(const Asked& asked, Link& link, const FetchAnswer& answer);
    void linkFailed(const Endpoint& broker, const TransportError& error, std::int64_t sinceNs);
    void giveUp(const FetchProblem& problem);
    const Endpoint& metadataBroker() const { return m_context.brokers[m_metadataAt % m_context.brokers.size()]; }
    void setNow(std::int64_t nowNs);
    void wakeAt(std::int64_t atNs);

    Context m_context;
    FetchOptions m_options;
    std::int64_t m_nowNs = 0;
    FlowSteps m_steps;
    FetchPartitions m_partitions;
    std::optional<FetchProblem> m_problem;
    std::map<Endpoint, Link> m_links;
    std::map<std::uint64_t, Asked> m_asked;
    std::uint64_t m_lastId = 0;
    std::size_t m_metadataAt = 0;  // in m_context.brokers
    std::int64_t m_metadataNotBeforeNs = 0;
    std::int64_t m_partitionsKnownNs = 0;  // when metadata last told them
    std::int64_t m_startNs = 0;
    std::int64_t m_wakeNs = 0;  // of the last Wake
    std::int64_t m_followIntervalNs = 0;
    std::int64_t m_fetchNotBeforeNs = 0;  // for FetchOptions::maxBytesPerSecond
    int m_unknownTopic = 0;               // responses in a row
    bool m_hasRoom = true;
    bool m_isStopped = false;
    bool m_isOver = false;
};

}  // namespace brokerscope
