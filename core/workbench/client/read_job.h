#pragma once

#include "core/net/cluster/reconnect_backoff.h"
#include "core/workbench/client/known_routes.h"
#include "core/workbench/client/pending_read.h"
#include "core/workbench/send_job.h"

namespace brokerscope {

// Carries out one ReadPlan under the policy that ClusterClient describes. The look-up of a leader or coordinator is a
// ReadJob too. Errors: Cancelled, and NoBroker without a cluster. All others belong to items.
class ReadJob : public SessionJob<ReadJob, ReadParts> {
public:
    ReadJob(WorkbenchSession& session, ReadPlan plan, ReadOptions options, std::shared_ptr<KnownRoutes> routes,
            Done done);

    void run();
    // Before run(): `sender` gets every request, those of look-ups too, and calls their `done` later. Cancelling the
    // read then leaves them in flight.
    using Sender = std::function<void(SendRequest, SendJob::Composer, const SendJob::Done&)>;
    void setSender(Sender sender) { m_sender = std::move(sender); }

private:
    void dispatch(const ReadItems& items, bool isLookedUp);
    void lookUp(const ReadItems& items);
    void lookedUp(const ReadItems& items, const ReadParts& found);
    void send(std::int32_t brokerId, const ReadItems& items);
    Result<void> compose(ReadItems& items, const BrokerVersions* versions, SendRequest& request);
    void received(std::int32_t brokerId, const ReadItems& items, Result<SendResult> result);
    void takeResponse(std::int32_t brokerId, const ReadItems& items, const std::shared_ptr<const SendResult>& sent);
    // Records an item's result. True: it is to be retried, and the result stands only if nothing better comes.
    bool record(const ReadItem& item, ReadResult<ReadPart> result, bool isRetriable);
    bool isRetriable(const ReadItem& item, std::int16_t code) const;
    bool mayFailOver();  // may open connections to find that out
    ReadError errorOf(std::int16_t code, std::int32_t brokerId, std::shared_ptr<const SendResult> sent = {}) const;
    void proceed(ReadItems toRetry);
    void release(const Result<ReadParts>& result) override;

    ReadPlan m_plan;
    ReadOptions m_options;
    std::shared_ptr<KnownRoutes> m_routes;
    Sender m_sender;
    std::string m_api;
    std::int64_t m_retryUntilNs = INT64_MAX;
    ReconnectBackoff m_backoff;
    std::map<ReadKey, ReadResult<ReadPart>> m_results;
    std::size_t m_openItems = 0;
    std::vector<std::weak_ptr<Job>> m_children;
};

}  // namespace brokerscope
