#pragma once

#include "core/capture/recording_selection.h"
#include "core/net/cluster/cluster_settings.h"
#include "core/workbench/recordings/exchange_differences.h"
#include "core/workbench/recordings/replay_identities.h"
#include "core/workbench/send_request.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

class Workbench;
struct PlannedRequest;
enum class WriteOutcome : std::uint8_t;

struct ReplayOptions {
    // What recorded bytes are read by is taken from the settings of the cluster.
    explicit ReplayOptions(const ClusterSettings& settings) : schemas(settings.schemas), limits(settings.limits) {}

    SchemaChoice schemas;
    Limits limits;
    bool verbatim = false;   // the recorded bytes; else ids that the recorded cluster made up are mapped
    bool mayChange = false;  // requests that may change the cluster are allowed; else each of them is not sent
    bool mask = true;        // secrets in differences
    RequestTarget target;
    // Of the recorded clusters, for ids that nothing in the recording names: it may be a part of another.
    std::set<std::shared_ptr<const TopicNames>> topicNames;
    std::function<bool()> isCancelled;  // asked every few ms while an answer is waited for: true ends the replay
};

// What became of one recorded request.
struct ReplayOutcome {
    CapturedExchange recorded;
    std::optional<SendResult> sent;  // nothing: it was not sent, or nothing came of that
    std::string notSent;             // why; empty: it was
    std::optional<Error> error;      // why sending failed, where it did
    std::vector<ReplacedValue> replaced;
    ExchangeDifferences differences;  // of the answers
    WriteOutcome writeOutcome = {};

    bool isSame() const { return sent && !differences.areReal(); }
};

// How a replayed request went. An answer that the recorded request had, and this one has not, did not come.
enum class ReplayVerdict : std::uint8_t { Same, Different, Failed, NotSent };
ReplayVerdict verdictOf(const ReplayOutcome& outcome);
// Why it was not sent, or has no answer; empty: it has one.
std::string reasonOf(const ReplayOutcome& outcome);

// A request that may change the cluster.
struct ReplayChange {
    std::uint64_t number = 0;  // of the exchange in its recording
    std::string sentence;      // "CreateTopics changes the cluster (…)"
};

// Sends the requests of a recording to the workbench's cluster, one after another in the order in which they were sent,
// each when the one before it was answered, and compares the answers. Requests are routed as Workbench::send does.
// Mapped ones get a correlation id of the connection and keep everything else; what cannot be said by fields (wrong
// sizes, cut off bytes) goes out as it was. Not sent: requests whose secrets are masked in the recording, and raw SASL
// tokens, which belong to another login. Made and used in one thread, which waits in next(); it may be another than the
// workbench's. The selection and the workbench outlive it.
class RecordingReplay {
public:
    // The selection must keep what it has of secrets, else requests with some are not sent.
    RecordingReplay(Workbench& workbench, const RecordingSelection& selection, const SchemaRegistry& registry,
                    ReplayOptions options);

    // What would change the cluster.
    std::vector<ReplayChange> changes() const;
    // The next request that is concluded; nothing: all were, or the replay was ended.
    std::optional<ReplayOutcome> next();
    // Instead of next(), for a review: the next request that would be sent. Only topic ids are mapped by then.
    std::optional<PlannedRequest> nextPlanned();

private:
    ReplayOutcome replay(std::size_t position);
    std::string whyNotSent(const Exchange& exchange, const RecordedPlace& place) const;
    SendRequest requestOf(const Exchange& exchange, std::vector<ReplacedValue>& replaced);
    bool isTooEarly(const Exchange& recorded, const Exchange& now) const;
    void send(ReplayOutcome& outcome);
    void compare(ReplayOutcome& outcome);
    std::optional<std::string> recordedTopicName(const Uuid& recorded) const;
    std::optional<Uuid> topicNow(const Uuid& recorded);
    std::optional<Uuid> askedTopic(const std::string& name);
    std::optional<Result<SendResult>> wait(SendRequest request);
    bool isCancelled() const { return m_options.isCancelled && m_options.isCancelled(); }

    Workbench& m_workbench;
    const RecordingSelection& m_selection;
    const SchemaRegistry& m_registry;
    ReplayOptions m_options;
    ReplayIdentities m_identities;
    GroupFacts m_groups{m_registry};
    std::vector<std::size_t> m_order;  // positions in the selection, by the time of the request
    std::size_t m_next = 0;
    int m_retries = 0;           // for coordinators that were not ready
    std::uint32_t m_run = 0;     // of the request that is being replayed
    bool m_mayHaveSent = false;  // the request of the last wait()
};

// Whether a coordinator was not ready for a request, which then had no effect: it says so of the whole, or, for the
// commits of one group, at each partition. Not so of one among several groups: the others may have had theirs.
// Or it was asked for offsets whose transaction has ended, and whose marker has not reached it yet (KIP-447).
bool isRefusedByCoordinator(const ErrorSummary& errors);

}  // namespace brokerscope
