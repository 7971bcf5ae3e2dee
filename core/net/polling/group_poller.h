#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/flow.h"
#include "core/net/cluster/group_requests.h"
#include "core/net/polling/describe_rate.h"
#include "core/net/polling/group_poll_news.h"
#include "core/net/polling/group_poll_options.h"
#include "core/net/polling/poll_links.h"
#include "core/net/polling/polled_group.h"
#include "core/net/polling/request_budget.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

// Asks a cluster about its groups again and again, as a state machine without sockets and clocks:
//
//   Metadata -> of each broker: ListGroups -> Describe… of the groups that it coordinates
//                                          -> DescribeConfigs of those among them whose members' sessions it sets
//
// A broker lists the groups that it coordinates, so that a list tells coordinators too; groups that were named and that
// no list has are looked for with FindCoordinator, once __consumer_offsets or any group is there: a broker that is
// asked before makes that topic. One request a broker, API and tick: all groups of a type that are due go into one.
// Trouble (a broker away, NOT_COORDINATOR, a coordinator that loads) is tried again every 100 ms with new metadata and
// lists, less often if it lasts (ReconnectBackoff); what does not decode, is refused or not served at the
// next regular time. While a broker hangs, the others are asked every second who took its groups over. Nothing ends the
// poll, and whatever cannot be asked is told as news: at once, but a coordinator that is not ready, or does not list
// for that reason, after a second, and one that hangs after five. Lists are not missed where groups were named, nor are
// the configurations of groups, which only say how long sessions are. Times are steady-clock ns. Not thread safe.
// A late response describes the time at which its request was sent.
class GroupPoller : public Flow {
public:
    struct Context {
        const SchemaRegistry& registry;
        SchemaChoice choice;
        Limits limits;
        std::vector<Endpoint> brokers;  // whom to ask for metadata, in turn; not empty
        std::int64_t timeoutNs = 0;     // of each request
    };

    GroupPoller(Context context, GroupPollOptions options);

    FlowSteps start(std::int64_t nowNs) override { return wake(nowNs); }
    FlowSteps prepared(const Endpoint& broker, const PreparedResult& result, std::int64_t nowNs) override;
    FlowSteps answered(std::uint64_t id, const AnsweredResult& result, std::int64_t nowNs) override;
    FlowSteps wake(std::int64_t nowNs) override;
    // A source that sees more than describe answers says that something goes on in the group, or no more.
    FlowSteps setBusy(const std::string& group, bool isBusy, std::int64_t nowNs);
    // The groups on the screen: they are described every `calmMs`, however many others there are.
    FlowSteps setVisible(std::set<std::string> groups, std::int64_t nowNs);
    // Topics that metadata is asked of, now and then, beside __consumer_offsets.
    FlowSteps setTopics(std::vector<std::string> topics, std::int64_t nowNs);
    // All is asked and told once more, as at the start, and from then on at that pace.
    FlowSteps askAnew(std::int64_t calmMs, std::int64_t nowNs);
    void setIdle(bool isIdle) { m_options.isIdle = isIdle; }  // from the next responses on

    // In the order in which they came. Their `wallMs` is not set.
    std::vector<GroupPollNews> takeNews() { return std::exchange(m_news, {}); }
    // Why wanted groups may be missing from the news at present; empty: none is.
    std::string problem() const;
    std::uint64_t requests() const { return m_lastId; }  // since the start

private:
    static constexpr std::int64_t kMsInNs = 1'000'000;
    static constexpr std::size_t kMostGroupsAsked = 500;  // in one request, whose response must fit the frame limit

    using Link = PollLink;
    using LinkState = PollLink::State;
    using Group = PolledGroup;
    struct Asked {
        std::int16_t apiKey = 0;
        Endpoint broker;
        std::vector<std::string> groups;
        std::int64_t sentNs = 0;
    };

    FlowSteps advance();
    void lookAfterStalled();
    void wantMetadata();
    void drive(const Endpoint& broker, Link& link, const DueGroups& due);
    void findCoordinators();
    void askList(const Endpoint& broker, Link& link);
    void askConfigs(const Endpoint& broker, Link& link);
    void askDescribe(const Endpoint& broker, Link& link, std::int16_t apiKey, const std::vector<std::string>& groups);
    // Why it cannot be asked, in words; empty: it is.
    std::string ask(const Endpoint& broker, Link& link, std::int16_t apiKey, std::int16_t version,
                    Result<ValueDraft> body, std::vector<std::string> groups);
    bool ready(const Endpoint& broker, Link& link);
    std::int16_t versionOf(const Link& link, std::int16_t apiKey) const;  // -1: none that both sides know

    void takeAnswer(const Asked& asked, const Exchange& exchange);
    void metadataAnswered(const Exchange& exchange);
    void offsetsTopicListed(const TopicInfo* topic);
    void listAnswered(const Asked& asked, const Exchange& exchange);
    void coordinatorsAnswered(const Asked& asked, const Exchange& exchange);
    void describeAnswered(const Asked& asked, const Exchange& exchange);
    void answerIsMalformed(const Asked& asked, const std::string& why);
    void cannotAskMetadata(const std::string& why);
    void listRefused(const Endpoint& broker, std::int16_t errorCode);
    void cannotList(const Endpoint& broker, const std::string& why);
    void tellListBlind(Link& link, const std::string& why);
    // Asks again after the pause; tells of groups that were not blind before.
    void cannotAsk(const std::vector<std::string>& groups, const std::string& why, std::int64_t pauseMs,
                   std::int16_t errorCode = 0);
    std::string notServed(const Endpoint& broker, std::int16_t apiKey) const;
    void linkFailed(const Endpoint& broker, const TransportError& error);
    void lookAround();
    void wakeWhenDue();

    Context m_context;
    GroupPollOptions m_options;
    std::int64_t m_nowNs = 0;
    FlowSteps m_steps;
    std::vector<GroupPollNews> m_news;
    PollLinks m_links;
    PolledGroups m_groups;
    std::map<std::uint64_t, Asked> m_asked;
    std::vector<std::string> m_topics;
    std::set<std::string> m_visible;
    RequestBudget m_budget{m_options.maxRequestsPerSecond};
    std::uint64_t m_lastId = 0;
    std::size_t m_metadataRefusals = 0;  // in a row
    std::int64_t m_metadataDueNs = 0;
    std::int64_t m_wakeNs = 0;             // of the last Wake
    std::int64_t m_metadataSentNs = 0;     // of the newest response
    std::int64_t m_stallLookNs = 0;        // when brokers are next asked about one that is stalled
    std::int64_t m_offsetsTopicDueNs = 0;  // Metadata omits it until then
    DenialBackoff m_offsetsTopicDenials;
    DescribeRate m_describeRate{m_options.maxGroupsPerSecond, m_options.maxGroupBytesPerSecond};
    bool m_hasListedAny = false;  // a list had a group
    std::string m_listProblem;    // why a broker will not list; empty: none is known
    bool m_hasOffsetsTopic = false;
    bool m_isTopicMissing = false;  // __consumer_offsets is not there: a look-up would make it
    bool m_isLost = false;          // reported that no broker can be reached
    std::string m_metadataProblem;  // why none gives metadata; empty: one does
};

}  // namespace brokerscope
