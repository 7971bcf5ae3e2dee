#include "core/investigation/detectors/restart_findings.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/causes/fatal_partition.h"
#include "core/groups/lag/progress_verdicts.h"
#include "core/groups/timeline/shared_host.h"
#include "core/investigation/detectors/lag_findings.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMsPerLifeSecond = 1'000;
// A member may die on any record of its first poll, which has this many by default.
constexpr int kRecordsAfterCommit = 500;

class RestartRules {
public:
    RestartRules(const TimelineSnapshot& timeline, const GroupLag& lag, const RestartContext& context,
                 FindingTallies& tallies)
        : m_timeline(timeline), m_runs(rebalanceRuns(timeline)), m_lag(lag), m_context(context), m_tallies(tallies) {}

    std::map<MemberIndex, bool> apply() {
        for (std::size_t position = 0; position < m_runs->list.size(); ++position) {
            if (m_runs->list[position].isLoop && m_context.duplicates.empty() && reportSharedCause(position)) {
                m_explained.insert(position);
            }
        }
        reportClients();
        std::map<MemberIndex, bool> churning;
        for (const auto& [everyone, run] :
             successiveLifetimes(m_timeline, [](const MemberLane&) { return std::string(); })) {
            if (run.size() >= kMinLoopLifetimes) {
                const bool doesHarm = isHarmful(run);
                std::ranges::for_each(run, [&](const GroupIncident* one) { churning[one->member] = doesHarm; });
            }
        }
        for (std::size_t position = 0; position < m_runs->list.size(); ++position) {
            reportNamelessLoop(position);
        }
        return churning;
    }

private:
    const MemberLane& lane(const GroupIncident& departure) const {
        return m_timeline.lanes.members[static_cast<std::size_t>(departure.member)];
    }

    std::size_t positionOf(const Departures& run) const { return m_runs->positionAt(run.back()->timeMs); }

    // Most of them timed out, made other members rebalance more often than a job would, or got nothing done.
    bool isHarmful(const Departures& run) const {
        const auto timeouts = std::ranges::count_if(run, [this](const GroupIncident* one) {
            return one->reason == GroupReason::SessionTimeout && lane(*one).instanceId.empty();
        });
        const std::size_t position = positionOf(run);
        const bool isFrequent = run.back()->joinedMs - run.front()->joinedMs < kMinJobPeriodMs * (std::ssize(run) - 1);
        return (!m_context.neverLeave && 2 * timeouts > std::ssize(run)) ||
               (isFrequent && position < m_runs->list.size() && m_runs->list[position].interruptsOthers) ||
               !stallsThroughout(m_lag, run.front()->joinedMs, run.back()->timeMs).empty();
    }

    // It goes on until the next death is overdue. A restart may be delayed for twice as long as the previous one.
    Occurrence wholeLoop(std::size_t position) const {
        const RebalanceRun& run = m_runs->list[position];
        const std::int64_t endMs = std::min(run.toMs, m_timeline.lastMs);
        Occurrence loop{.timeMs = endMs, .evidence = {}, .isInferred = true, .lastedMs = endMs - run.fromMs};
        std::int64_t previousMs = run.fromMs;
        std::int64_t overdueMs = kMinSilentOwnerMs;
        for (const GroupIncident* departure : runDepartures(m_timeline, position)) {
            overdueMs = std::max(overdueMs, 2 * (departure->timeMs - std::exchange(previousMs, departure->timeMs)));
            loop.events.insert(loop.events.end(), departure->evidence.begin(), departure->evidence.end());
        }
        loop.values.isOngoing = m_timeline.lastMs - previousMs < overdueMs;
        return loop;
    }

    std::string departuresText(std::size_t position, const Occurrence& loop) const {
        return fmt::format("Members came and went {} times in {}", m_runs->list[position].departures.size(),
                           roundedDuration(loop.lastedMs));
    }

    bool reportSharedCause(std::size_t position) {
        Occurrence loop = wholeLoop(position);
        if (const auto fatal = fatalPartition(m_timeline, position, m_lag)) {
            loop.detail = fatal->deathsText();
            if (fatal->stall) {
                loop.detail += ". " + fatal->stallText();
                loop.blockingRecord = {
                    .topic = fatal->topic, .partition = fatal->partition, .offset = fatal->recordOffset()};
                loop.next = fetchRecordCommand(*loop.blockingRecord);
                if (fatal->odd.offset < 0) {
                    loop.next = fetchRecordCommand(*loop.blockingRecord, kRecordsAfterCommit);
                }
                loop.values.isOngoing = fatal->stall->isOpen;
                loop.values.onsetMs = fatal->stall->fromMs;
                loop.values.untilMs = fatal->stall->toMs;
            }
            m_tallies.hit(fatal->odd.offset >= 0 ? "RESTART_LOOP/record" : "RESTART_LOOP/partition",
                          {.group = m_timeline.group, .topic = fatal->topic}, loop);
            return true;
        }
        const std::string host =
            m_runs->list[position].kind == EventKind::CrashLoop ? sharedHostText(m_timeline, position) : std::string();
        if (!host.empty()) {
            loop.detail = fmt::format("{}. {}", departuresText(position, loop), host);
            m_tallies.hit("RESTART_LOOP/host", {.group = m_timeline.group}, loop);
        }
        return !host.empty();
    }

    void reportClients() {
        const auto lifetimes = successiveLifetimes(m_timeline, clientIdentity);
        std::map<std::size_t, std::set<std::string>> loopingClients;  // by event
        for (const auto& [identity, run] : lifetimes) {
            if (run.size() >= kMinLoopLifetimes) {
                loopingClients[positionOf(run)].insert(identity);
            }
        }
        for (const auto& [identity, run] : lifetimes) {
            if (run.size() >= kMinLoopLifetimes && !m_context.duplicates.contains(identity) &&
                !m_explained.contains(positionOf(run))) {
                reportClient(run, loopingClients[positionOf(run)].size());
            }
        }
        for (const auto& [position, clients] : loopingClients) {
            m_explained.insert(position);
        }
    }

    // `clients` loop at that time.
    void reportClient(const Departures& run, std::size_t clients) {
        const MemberLane& last = lane(*run.back());
        std::string_view code = "RESTART_LOOP";
        std::string who = last.instanceId.empty() ? last.clientId : last.instanceId;
        FindingSubject subject{.group = m_timeline.group};
        if (run.front()->reason == GroupReason::StaticReplaced) {
            code = "RESTART_LOOP/static";
        } else if (!isHarmful(run)) {
            code = "RESTART_LOOP/job";
        } else if (clients > 1) {
            code = "RESTART_LOOP/several";
            who = fmt::format("{} clients", clients);
        }
        if (code != "RESTART_LOOP/several" && !last.clientId.empty()) {
            subject.clientId = last.clientId;
        }
        for (const GroupIncident* departure : withOverlappingLifetimes(m_timeline, run)) {
            const std::int64_t lifeSeconds = (departure->timeMs - departure->joinedMs) / kMsPerLifeSecond;
            m_tallies.hit(code, subject,
                          {.timeMs = departure->timeMs,
                           .evidence = {},
                           .detail = who.empty() ? last.memberId : who,
                           .value = static_cast<double>(lifeSeconds),
                           .memberId = lane(*departure).memberId,
                           .isInferred = departure->certainty != Certainty::Observed,
                           .events = departure->evidence,
                           .values = {.onsetMs = departure->joinedMs}});
        }
    }

    // No single client came back often enough, because the group is large or each start has a new name.
    void reportNamelessLoop(std::size_t position) {
        const RebalanceRun& run = m_runs->list[position];
        if (run.kind == EventKind::CrashLoop && !m_explained.contains(position) && m_context.duplicates.empty() &&
            !m_context.neverLeave) {
            Occurrence loop = wholeLoop(position);
            loop.detail = departuresText(position, loop);
            m_tallies.hit("RESTART_LOOP/members", {.group = m_timeline.group}, loop);
        }
    }

    const TimelineSnapshot& m_timeline;
    std::shared_ptr<const RebalanceRuns> m_runs;
    const GroupLag& m_lag;
    const RestartContext& m_context;
    FindingTallies& m_tallies;
    std::set<std::size_t> m_explained;  // the positions of the runs that have their findings
};

}  // namespace

std::map<MemberIndex, bool> reportRestarts(const TimelineSnapshot& timeline, const GroupLag& lag,
                                           const RestartContext& context, FindingTallies& tallies) {
    return RestartRules(timeline, lag, context, tallies).apply();
}

}  // namespace brokerscope
