#pragma once

#include "core/exchange/request_frame.h"
#include "core/net/cluster/lookup_flow.h"
#include "core/value/json_reader.h"
#include "core/workbench/send_request.h"
#include "core/workbench/session_job.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace brokerscope {

// Sends one request: finds the broker, chooses the version, encodes, sends, waits. Steps that the request does not need
// are left out, so that a raw frame to an address is the first thing on its connection.
class SendJob : public SessionJob<SendJob, SendResult> {
public:
    SendJob(WorkbenchSession& session, SendRequest request, Done done);

    // `done` is called once, later.
    void run();
    // In its place: looks the broker up and sends nothing. `done` gets a result with `broker` and `routing` alone.
    void runToTarget();
    void cancel() override;
    // `mayProceed` is called just before the request is handed to its connection; false cancels it.
    void setBeforeSending(std::function<bool()> mayProceed) { m_beforeSending = std::move(mayProceed); }
    // `compose` sets the request's version and body once the broker's versions are known (null: not negotiated).
    using Composer = std::function<Result<void>(const BrokerVersions* versions, SendRequest& request)>;
    void setComposer(Composer compose) { m_compose = std::move(compose); }
    // The request is about groups that exist, so nothing is sent to check that it creates no internal topic.
    void assumeCoordinatorTopics() { m_assumesTopics = true; }

private:
    void findGuide();
    void guidePrepared(const PreparedResult& result);
    void readTopicIds(const std::shared_ptr<const BrokerVersions>& versions);
    void timeIsOver();
    Result<void> encode(const BrokerVersions* versions);
    Result<void> encodeRaw();
    Result<std::int16_t> chooseVersion(const BrokerVersions* versions) const;
    std::int16_t layoutVersionOf(std::int16_t version) const;
    Result<DraftWithRemarks> makeBody(const MessageLayout& layout, const BrokerVersions* versions);
    Result<void> refuseChange() const;
    bool mayMakeTopics() const;
    void noteVersion(const BrokerVersions* versions);
    void lookUp();
    std::vector<CoordinatorLookUp> doubtfulLookUps(const LookupFlow& routing) const;
    // Runs `routing` once none of the look-ups would create a topic.
    void checkLookUps(std::vector<CoordinatorLookUp> lookUps, const std::shared_ptr<LookupFlow>& routing);
    void targetFound(const ResolvedTarget& target);
    void targetPrepared(const PreparedResult& result);
    void prepare(const Endpoint& endpoint, void (SendJob::*done)(const PreparedResult&));
    void sendFrame();
    std::vector<std::shared_ptr<const ByteBuffer>> frames() const;
    ConnectionPool* pool() const;         // null: no cluster is in use
    ConnectionPool* sendingPool() const;  // the same
    void answered(const AnsweredResult& result);
    void decodeAndFinish(SendResult sent);
    SendResult routed() const;
    void fail(const Error& error);
    void release(const Result<SendResult>& result) override;
    bool needsCluster() const;
    bool isRouted() const;

    SendRequest m_request;
    std::int64_t m_deadlineNs = 0;
    std::int64_t m_lookUpUntilNs = 0;
    std::int64_t m_timeoutMs = 0;
    Endpoint m_home;
    std::int16_t m_version = -1;
    RequestFrame m_frame;
    std::vector<Diagnostic> m_remarks;
    std::vector<std::string> m_topicNames;    // of the body, which are sent as ids
    std::vector<TopicInfo> m_topics;          // as they were read for this request
    std::shared_ptr<const ValueTree> m_tree;  // over m_frame
    ResolvedTarget m_target;
    std::shared_ptr<const BrokerVersions> m_targetVersions;
    bool m_endsAtTarget = false;
    bool m_assumesTopics = false;
    bool m_isConnecting = false;            // a connection is opened, which has a deadline of its own
    bool m_isLate = false;                  // the time was over meanwhile
    std::vector<quint64> m_tokens;          // of the frames that were handed to the pool
    std::size_t m_unanswered = 0;           // of them
    std::optional<AnsweredResult> m_first;  // what came of the first
    ConnectionPool* m_ownPool = nullptr;    // of an unusual delivery
    std::function<bool()> m_beforeSending = {};
    Composer m_compose = {};
};

}  // namespace brokerscope
